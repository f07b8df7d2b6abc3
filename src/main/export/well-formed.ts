/**
 * Sanitises text for export. A plan comes from JSON, which can encode lone surrogates. UTF-8 cannot, and strict JSON
 * parsers reject them. Bodies, notes and commands are already well-formed when read.
 *
 * @source RFC 8259, 8.2; RFC 7493, 2.1; Unicode Standard Annex 9 (bidirectional text)
 */
import { type ExportSource, plainSource } from "./source.ts";

/** An escaped surrogate in JSON text, not preceded by an escaping backslash. */
const loneSurrogate = /(?<!\\)(?:\\\\)*\\ud[89a-f]/;

/** Returns `source` itself if its plan is well-formed, as every compiled plan is. */
export function wellFormedSource(source: ExportSource): ExportSource {
	if (!loneSurrogate.test(JSON.stringify([source.plan, source.header]))) return source;
	const plan = deepToWellFormed(source.plan);
	const header = deepToWellFormed(source.header);
	return { ...plainSource(source), plan, header };
}

/** Recurses through plain data, whose depth is bounded by its schema. */
function deepToWellFormed<Value>(value: Value): Value {
	if (typeof value === "string") return value.toWellFormed() as Value;
	if (Array.isArray(value)) return value.map(deepToWellFormed) as Value;
	if (typeof value !== "object" || value === null) return value;
	return Object.fromEntries(
		Object.entries(value).map(([key, item]) => [key.toWellFormed(), deepToWellFormed(item)]),
	) as Value;
}

const bidiOpener = /[\u202a\u202b\u202d\u202e\u2066\u2067\u2068]/;

/** Appends a terminator for each bidirectional embedding, override or isolate that the text leaves open. */
export function closeBidiControls(text: string): string {
	if (!bidiOpener.test(text)) return text;
	const open: string[] = [];
	for (const character of text) {
		if (/[\u2066-\u2068]/.test(character)) open.push("\u2069");
		else if (bidiOpener.test(character)) open.push("\u202c");
		else if (character === "\n")
			open.length = 0; // a paragraph break closes all of them
		else if (character === "\u202c" && open.at(-1) === character) open.pop();
		else if (character === "\u2069" && open.includes(character)) open.length = open.lastIndexOf(character);
	}
	return text + open.reverse().join("");
}
