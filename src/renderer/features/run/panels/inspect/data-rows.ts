/**
 * Formats plain data as compact tree rows, with a diff against an earlier value. Pure. The input comes from simulated
 * programs and can have any shape.
 */

export interface DataRow {
	readonly name: string;
	/** Null if the value is expanded into `rows`. */
	readonly text: string | null;
	readonly rows: readonly DataRow[];
	/** Number of child rows omitted. */
	readonly hidden: number;
	readonly change: "changed" | "gone" | null;
	/** `name` is an array index. */
	readonly isIndex: boolean;
}

export interface DataRows {
	readonly rows: readonly DataRow[];
	readonly hidden: number;
}

const depthMax = 6;
const rowsMax = 60;
/** Longest value shown on one line; about the panel's width. */
const lineCharsMax = 38;
/** Limit for an array of primitives, which may wrap. */
const listCharsMax = 120;

export function isContainer(value: unknown): value is object {
	return typeof value === "object" && value !== null && !(value instanceof Uint8Array);
}

export function formatLeaf(value: unknown): string {
	if (value instanceof Uint8Array) return `${value.length.toLocaleString("en")} bytes`;
	return typeof value === "string" ? value : String(JSON.stringify(value));
}

/** Formats a value on one line; null if it is too long or too deep. */
function formatInline(value: unknown, depth = 0): string | null {
	if (!isContainer(value)) return formatLeaf(value);
	const entries = Object.entries(value);
	if (entries.length === 0) return Array.isArray(value) ? "[]" : "{}";
	if (depth > 1) return null;
	const charsMax = Array.isArray(value) && !value.some(isContainer) ? listCharsMax : lineCharsMax;
	const parts: string[] = [];
	let length = 0;
	for (const [name, item] of entries) {
		const text = formatInline(item, depth + 1);
		if (text === null) return null;
		const inner = isContainer(item) ? `[${text}]` : text;
		parts.push(Array.isArray(value) ? inner : `${name} ${inner}`);
		length += inner.length + 2 + (Array.isArray(value) ? 0 : name.length + 1);
		if (length - 2 > charsMax) return null;
	}
	return parts.join(Array.isArray(value) ? ", " : " · ");
}

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** @param before the earlier value to diff against; undefined for no diff */
export function buildDataRows(value: object, before?: unknown, depth = 0): DataRows {
	const isDiffed = before !== undefined;
	const previousByName = isContainer(before) ? (before as { readonly [name: string]: unknown }) : {};
	const entries = Object.entries(value);
	const rows = entries.slice(0, rowsMax).map(([name, item]) =>
		buildRow(name, item, {
			previous: previousByName[name],
			isCompared: isDiffed,
			isIndex: Array.isArray(value),
			depth,
		}),
	);
	const removedNames = isDiffed ? Object.keys(previousByName).filter((name) => !Object.hasOwn(value, name)) : [];
	const removedRows = removedNames.map(
		(name): DataRow => ({
			name,
			text: formatInline(previousByName[name]) ?? "…",
			rows: [],
			hidden: 0,
			change: "gone",
			isIndex: Array.isArray(value),
		}),
	);
	return { rows: [...rows, ...removedRows.slice(0, rowsMax)], hidden: Math.max(0, entries.length - rowsMax) };
}

interface RowContext {
	readonly previous: unknown;
	readonly isCompared: boolean;
	readonly isIndex: boolean;
	readonly depth: number;
}

function buildRow(
	name: string,
	item: unknown,
	{ previous, isCompared: isDiffed, isIndex, depth }: RowContext,
): DataRow {
	const line = formatInline(item);
	const change = isDiffed && !isSame(item, previous) ? "changed" : null;
	if (line !== null || !isContainer(item)) return { name, text: line, rows: [], hidden: 0, change, isIndex };
	if (depth >= depthMax) return { name, text: "…", rows: [], hidden: 0, change, isIndex };
	const { rows, hidden } = buildDataRows(item, isDiffed ? (previous ?? {}) : undefined, depth + 1);
	return { name, text: null, rows, hidden, change: null, isIndex };
}

/** Counts the changed and removed rows, recursively. */
export function countChanges(rows: readonly DataRow[]): number {
	return rows.reduce((sum, { change, rows: children }) => sum + (change === null ? 0 : 1) + countChanges(children), 0);
}
