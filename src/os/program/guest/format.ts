/** Formats values for the log, on one line, in the manner of Node's `util.inspect` and `util.format`. */
import { stringify } from "./host.ts";

const depthMax = 4;
const itemsMax = 100;
const identifierPattern = /^[A-Za-z_$][\w$]*$/;

function formatList<Item>(items: Iterable<Item>, count: number, formatItem: (item: Item) => string): string {
	let text = "";
	let index = 0;
	for (const item of items) {
		if (index === itemsMax) return ` ${text}, ... ${count - itemsMax} more items `;
		text += index++ === 0 ? formatItem(item) : `, ${formatItem(item)}`;
	}
	return index === 0 ? "" : ` ${text} `;
}

function formatObject(value: object, parents: readonly object[]): string {
	const formatChild = (child: unknown): string => formatValue(child, parents);
	if (Array.isArray(value)) return `[${formatList(value, value.length, formatChild)}]`;
	const isPlain = Object.getPrototypeOf(value) === Object.prototype;
	if (!isPlain) {
		if (value instanceof Error) return `${value.name}: ${value.message}`;
		if (value instanceof Date) return value.toJSON() ?? "Invalid Date";
		if (value instanceof RegExp) return String(value);
		if (value instanceof Set) return `Set(${value.size}) {${formatList(value, value.size, formatChild)}}`;
		if (value instanceof Map)
			return `Map(${value.size}) {${formatList(value, value.size, ([key, item]) => `${formatChild(key)} => ${formatChild(item)}`)}}`;
	}
	const keys = Object.keys(value);
	const formatField = (key: string): string =>
		`${identifierPattern.test(key) ? key : `'${key}'`}: ${formatChild(Reflect.get(value, key))}`;
	const className = isPlain ? undefined : value.constructor?.name;
	return `${className ? `${className} ` : ""}{${formatList(keys, keys.length, formatField)}}`;
}

function formatValue(value: unknown, parents: readonly object[]): string {
	if (typeof value === "string") return `'${value}'`;
	if (typeof value === "bigint") return `${value}n`;
	if (typeof value === "function") return `[Function: ${value.name || "anonymous"}]`;
	if (typeof value !== "object" || value === null) return String(value);
	if (parents.includes(value)) return "[Circular]";
	if (parents.length === depthMax) return Array.isArray(value) ? "[Array]" : "[Object]";
	return formatObject(value, [...parents, value]);
}

export const inspect = (value: unknown): string => formatValue(value, []);

const toText = (value: unknown): string => (typeof value === "string" ? value : inspect(value));

function formatPlaceholder(placeholder: string, value: unknown): string {
	if (placeholder === "%s") return toText(value);
	if (placeholder === "%d" || placeholder === "%f") return String(Number(value));
	if (placeholder === "%i") return String(Math.trunc(Number(value)));
	if (placeholder === "%j") return stringify(value);
	return placeholder === "%c" ? "" : inspect(value);
}

export function format(...values: unknown[]): string {
	const first = values[0];
	if (values.length === 1) return toText(first);
	if (typeof first !== "string" || !first.includes("%")) return values.map(toText).join(" ");
	const rest = values.slice(1);
	const text = first.replace(/%[%sdifjoOc]/g, (placeholder) => {
		if (placeholder === "%%") return "%";
		return rest.length === 0 ? placeholder : formatPlaceholder(placeholder, rest.shift());
	});
	return [text, ...rest.map(toText)].join(" ");
}
