/**
 * Repairs YAML syntax that a word processor or a typist has unambiguously replaced: list markers, quotation marks, and
 * decimal commas within braces. Each repair swaps one character for another, so offsets stay valid. Prose is left
 * alone. Pure.
 */
import { Lexer } from "yaml";
import { normaliseNumber } from "../text/typed-text.ts";

/** The lexer emits this token before a plain or block scalar. */
export const scalarMarker = "\u001f";
/** The lexer emits this token when an error ends a flow collection. */
const flowErrorMarker = "\u0018";
/** Control tokens of the lexer, which are not part of the text. */
export const controlTokens: readonly string[] = [scalarMarker, "\u0002", flowErrorMarker];

/** Keys whose values are sentences, in which dashes and curly quotation marks are meant as they are. */
const proseKeys = ["title", "shows"];
/** Longer lines and values are not repaired, which bounds the work. */
const repairedCharsMax = 2_000;

const markerLine = /^( *)([-‒–—―•·◦▪‣●○*])[ \t]/;
const keyLine = /^( *(?:-[ \t]+)*)([\w-]+):(?:[ \t]+(.*))?$/;

/**
 * Replaces a dash or a bullet where a list item can begin: after a key without a value, or in the column of an open
 * list.
 */
function repairListMarkers(text: string): string {
	let listColumns: number[] = [];
	let expectsItem = false;
	/** Lines that are indented deeper than this continue a text. */
	let proseColumn = Number.POSITIVE_INFINITY;
	const repairLine = (original: string): string => {
		const column = original.search(/\S/);
		if (column < 0 || column > proseColumn || original[column] === "#" || original.length > repairedCharsMax)
			return original;
		const isItem =
			markerLine.test(original) && (expectsItem || original[column] === "-" || listColumns.includes(column));
		const line = isItem
			? original.replace(markerLine, (start, indent: string) => `${indent}-${start.at(-1)}`)
			: original;
		listColumns = [...listColumns.filter((open) => open < column), ...(isItem ? [column] : [])];
		const [, prefix = "", key, value = ""] = keyLine.exec(line.trimEnd()) ?? [];
		const isProse = key !== undefined && (proseKeys.includes(key.toLowerCase()) || /^[|>]/.test(value));
		proseColumn = isProse ? prefix.length : /^ *- +[|>]/.test(line) ? column : Number.POSITIVE_INFINITY;
		expectsItem = key !== undefined && !isProse && (value === "" || value.startsWith("#"));
		return line;
	};
	return text.split("\n").map(repairLine).join("\n");
}

const quotedValue = /^(?:[“”„‟«»]([^“”„‟«»"\\\n]*)[“”«»"]|[‘’‚]([^‘’‚'\n]*)[‘’'])/;
const blockValueEnd = /^(?:[ \t]*(?:\r?\n|$|:\s)|[ \t]+#)/;
const flowValueEnd = /^[ \t]*(?:\r?\n|$|[,:\]}])/;

/** @returns the length of the value in curly quotation marks at the start of `rest`, or 0 */
function measureQuoted(
	rest: string,
	{ isInFlow, isProse }: { readonly isInFlow: boolean; readonly isProse: boolean },
): number {
	const quoted = quotedValue.exec(rest)?.[0];
	if (quoted === undefined || !(isInFlow ? flowValueEnd : blockValueEnd).test(rest.slice(quoted.length))) return 0;
	// A title in quotation marks keeps them, unless YAML cannot read it without quoting.
	const needsQuoting = /: | #/.test(quoted) || (isInFlow && /[,[\]{}]/.test(quoted));
	return isProse && !needsQuoting ? 0 : quoted.length;
}

/**
 * In `{ latency: 1,5ms }`, `5ms` would be a key without a value. In `[1,5]` the comma can separate two items, so it
 * stays.
 */
function isDecimalComma(valueBefore: string, rest: string): boolean {
	const whole = /(?:^|[\s=<>–—+-])(\d{1,20})$/.exec(valueBefore.slice(-22))?.[1];
	const fraction = /^(,\d+)[^,:{}[\]\n]*(?:,(?!\d)|[}\n])/.exec(rest)?.[1];
	return whole !== undefined && fraction !== undefined && normaliseNumber(whole + fraction) !== whole + fraction;
}

function repairScalars(text: string): string {
	const characters = text.split("");
	const openFlows: string[] = [];
	let at = 0;
	let repairedUntil = 0;
	let previous = "";
	let lastScalar = "";
	let key = "";
	let isBlockScalar = false;
	for (const token of new Lexer().lex(text)) {
		const rest = (): string => text.slice(at, at + repairedCharsMax);
		if (token === flowErrorMarker) openFlows.length = 0;
		else if (at < repairedUntil) {
			// Braces and commas within a repaired value are text.
		} else if (previous === scalarMarker) {
			const context = { isInFlow: openFlows.length > 0, isProse: proseKeys.includes(key.toLowerCase()) };
			const length: number = isBlockScalar || token < "«" ? 0 : measureQuoted(rest(), context);
			if (length > 0) characters[at] = characters[at + length - 1] = /^[‘’‚]/.test(token) ? "'" : '"';
			repairedUntil = at + length;
			lastScalar = token;
			key = "";
			isBlockScalar = false;
		} else if (token === "{" || token === "[") openFlows.push(token);
		else if (token === "}" || token === "]") openFlows.pop();
		else if (token === ":") key = lastScalar;
		else if (/^[|>]/.test(token)) isBlockScalar = true;
		else if (token === "," && openFlows.at(-1) === "{" && previous === lastScalar && isDecimalComma(lastScalar, rest()))
			characters[at] = ".";
		if (!controlTokens.includes(token)) at += token.length;
		previous = token;
	}
	return characters.join("");
}

/** @returns a text of the same length */
export function repairLabText(text: string): string {
	const repaired = repairListMarkers(text);
	return /[“”„‟«»‘’‚]|\d,\d/.test(repaired) ? repairScalars(repaired) : repaired;
}
