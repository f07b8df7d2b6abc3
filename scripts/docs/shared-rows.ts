/** Tables of settings that name the rows of an earlier table on their page, instead of repeating them. */
import { joinWithAnd } from "../../src/shared/command/wording.ts";
import { blocks, code, table } from "./markdown.ts";

/** The first cell is the name of a setting or option. */
export type Row = readonly [string, ...string[]];

export interface RowGroup {
	/** The service. */
	readonly owner: string;
	readonly rows: readonly Row[];
}

/** Less text is easier to read again than to look up. */
const sharedCharsMin = 280;

const textOf = (row: Row): string => row.join("\n");

/** The earlier group that prints most of these rows. Null if none prints enough of their text, or if no row would remain. */
function findShared(rows: readonly Row[], printed: readonly RowGroup[]): RowGroup | null {
	const candidates = printed.map(({ owner, rows: earlierRows }) => {
		const texts = new Set(earlierRows.map(textOf));
		return { owner, rows: rows.filter((row) => texts.has(textOf(row))) };
	});
	const [best] = candidates.toSorted((a, b) => b.rows.length - a.rows.length);
	if (best === undefined || best.rows.length === rows.length) return null;
	return best.rows.map(textOf).join("").length >= sharedCharsMin ? best : null;
}

/** @param earlier the groups above it on the page, in their order */
export function tableWithoutRepeats(heading: readonly string[], group: RowGroup, earlier: readonly RowGroup[]): string {
	const printed: RowGroup[] = [];
	const split = ({ owner, rows }: RowGroup): { readonly own: RowGroup; readonly shared: RowGroup | null } => {
		const shared = findShared(rows, printed);
		return { own: { owner, rows: rows.filter((row) => !shared?.rows.includes(row)) }, shared };
	};
	for (const other of earlier) printed.push(split(other).own);

	const { own, shared } = split(group);
	if (shared === null) return table(heading, own.rows);
	const names = joinWithAnd(shared.rows.map(([name]) => name));
	const reference = `${code(group.owner)} also has ${names}, which work as in ${code(shared.owner)}.`;
	return blocks(table(heading, own.rows), reference);
}
