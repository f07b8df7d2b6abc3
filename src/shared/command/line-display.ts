/** Rewrites the times and lists of a scenario's line for readers. The results need not parse. Pure. */
import { formatAccountDuration, formatAccountTime, longTimeUsMin } from "../time-text.ts";
import { tryParseDurationUs } from "../units.ts";

/** A judge draws the times of its faults to the microsecond. They are shown as precisely as in `formatPreciseDuration`. */
export function withShortTime(line: string): string {
	return line.replace(
		/^(\d+\.\d+)(s|ms)(?= )/,
		(_, value: string, unit: string) => `${Number(Number(value).toFixed(unit === "s" ? 3 : 1))}${unit}`,
	);
}

/** Commands count in seconds, even in a run of a year. */
export function withLongTimes(line: string): string {
	return line.replaceAll(/"(?:[^"\\]|\\.)*"|\S+/g, (word, offset: number) => {
		const us = tryParseDurationUs(word);
		if (us === undefined || Math.abs(us) < longTimeUsMin) return word;
		return offset === 0
			? `${formatAccountTime(us)}:`
			: `${/^[+-]/.exec(word)?.[0] ?? ""}${formatAccountDuration(Math.abs(us))}`;
	});
}

const namesShownMax = 8;
/** A quoted text, a group of a partition, or a series of numbered names such as `web-1 web-2`. */
const quoteOrNames = /"(?:[^"\\]|\\.)*"|(?<=\{)[^{}]+(?=\})|(?<= )[a-z][\w-]*\d(?: [a-z][\w-]*\d)+(?= |$)/g;

export function withShortLists(line: string, shorten: (names: readonly string[]) => string): string {
	return line.replaceAll(quoteOrNames, (text) => {
		const names = text.split(" ");
		// `leader of web-*` is one target.
		const isList = !text.startsWith('"') && !names.includes("of");
		return isList && names.length > namesShownMax ? shorten(names) : text;
	});
}

/** The command line writes a fault as a line of a scenario. The report gives it the same time as its other sections. */
export function withReportTime(line: string): string {
	return line.replace(/^\S+/, (time) => {
		const atUs = tryParseDurationUs(time);
		return atUs === undefined ? time : `${formatAccountTime(atUs)}:`;
	});
}

const requestCharsMax = 200;

/** A request of `ask` can be a whole script. */
export function withShortRequest(line: string): string {
	return line.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"/g, (text) =>
		text.length > requestCharsMax ? `${text.slice(0, requestCharsMax).toWellFormed()}…"` : text,
	);
}
