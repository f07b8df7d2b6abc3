/** Partitions and sorts the lines that mappers print. A line's key ends at its first tab. Lines stay bytes. Pure. */
import { contentSum } from "../../common/content.ts";
import { joinBytes } from "../../common/utf8.ts";

export const lineFeed = 10;
const tab = 9;
const carriageReturn = 13;
const linesPerRun = 32_768;

/** Adds a missing line end. */
export function withLineEnd(text: Uint8Array): Uint8Array {
	return text.length === 0 || text.at(-1) === lineFeed ? text : joinBytes([text, Uint8Array.of(lineFeed)]);
}

function lineStartsOf(text: Uint8Array): number[] {
	const starts: number[] = [];
	for (let at = 0; at < text.length; at = text.indexOf(lineFeed, at) + 1) starts.push(at);
	return starts;
}

function joinLines(text: Uint8Array, starts: readonly number[]): Uint8Array {
	const joined = new Uint8Array(starts.reduce((sum, start) => sum + text.indexOf(lineFeed, start) + 1 - start, 0));
	let length = 0;
	for (const start of starts) {
		for (let at = start; at === start || text[at - 1] !== lineFeed; at++) joined[length++] = text[at] as number;
	}
	return joined;
}

/** Without a carriage return at its end, because a file's last line often lacks the line end that the others have. */
function keyOf(text: Uint8Array, start: number): Uint8Array {
	let end = start;
	while (text[end] !== tab && text[end] !== lineFeed) end++;
	return text.subarray(start, end > start && text[end - 1] === carriageReturn ? end - 1 : end);
}

/** Equal keys get into the same part. Each part is empty or ends with a line end. */
export function partitionLines(output: Uint8Array, partCount: number): readonly Uint8Array[] {
	const text = withLineEnd(output);
	const groups = Map.groupBy(lineStartsOf(text), (start) => contentSum(keyOf(text, start)) % partCount);
	return Array.from({ length: partCount }, (_, part) => joinLines(text, groups.get(part) ?? []));
}

/**
 * By key and then by value, so that the result does not depend on the order of arrival. The text ends with a line end.
 * Millions of lines would take longer than a handler may, so it yields the number of lines after each step.
 */
export function* sortLines(text: Uint8Array): Generator<number, Uint8Array> {
	const rankOf = (byte: number, isInKey: boolean): number =>
		byte === lineFeed ? -2 : isInKey && byte === tab ? -1 : byte;
	function compare(left: number, right: number): number {
		let isInKey = true;
		for (let offset = 0; ; offset++) {
			const leftByte = text[left + offset] as number;
			const rightByte = text[right + offset] as number;
			if (leftByte !== rightByte) return rankOf(leftByte, isInKey) - rankOf(rightByte, isInKey);
			if (leftByte === lineFeed) return 0;
			if (leftByte === tab) isInKey = false;
		}
	}
	const starts = lineStartsOf(text);
	const runs: number[][] = [];
	for (let first = 0; first < starts.length; first += linesPerRun) {
		runs.push(starts.slice(first, first + linesPerRun).sort(compare));
		yield Math.min(linesPerRun, starts.length - first);
	}
	while (runs.length > 1) {
		// The engine's sort merges two sorted runs in linear time.
		const merged = runs.splice(0, 2).flat().sort(compare);
		runs.push(merged);
		yield merged.length;
	}
	return joinLines(text, runs[0] ?? []);
}
