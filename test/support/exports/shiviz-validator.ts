/**
 * Parses a log as ShiViz does and validates its vector clocks. Line 1 is the event regex, which ShiViz wraps in
 * multiline `^` and `$` and applies to the trimmed rest. ShiViz skips unmatched text; this parser rejects it. Line 2 is
 * the regex of the lines that start (and may name) an execution. Each host's own counter must start at 1 and rise by
 * exactly 1, and every event that a clock refers to must exist.
 *
 * @source ShiViz, its file parser and graph builder (2021)
 */

export interface ShivizEvent {
	readonly host: string;
	readonly clock: ReadonlyMap<string, number>;
	readonly kind: string;
	readonly text: string;
}

function readClock(text: string): ReadonlyMap<string, number> {
	const parsed: unknown = JSON.parse(text);
	if (typeof parsed !== "object" || parsed === null || Array.isArray(parsed)) throw new Error(`no clock: ${text}`);
	const clock = new Map(Object.entries(parsed as { [host: string]: number }));
	for (const [host, count] of clock)
		if (!Number.isInteger(count) || count < 1) throw new Error(`the clock of ${host} is ${count}`);
	return clock;
}

/** Splits the file's only execution into its label and its log. */
function parseExecution(body: string, delimiter: string): { readonly label: string; readonly log: string } {
	if (delimiter === "") return { label: "", log: body };
	const [first, ...others] = body.matchAll(new RegExp(`^${delimiter}$`, "gm"));
	if (first === undefined || others.length > 0 || first.index !== 0)
		throw new Error("expected exactly one execution, starting at the first line");
	return { label: first.groups?.trace ?? "", log: body.slice(first[0].length).trim() };
}

/** The name that ShiViz shows over the diagram. */
export function shivizLabel(file: string): string {
	const [, delimiter = "", ...rest] = file.split("\n");
	return parseExecution(rest.join("\n").trim(), delimiter.trim()).label;
}

/** ShiViz's default event regex. */
const defaultExpression = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})";

/** The log as ShiViz reads it when pasted: with the default regex instead of the file's own. */
export function asPasted(file: string): string {
	return [defaultExpression, ...file.split("\n").slice(1)].join("\n");
}

/** @throws Error naming the first invalid event */
export function checkShivizLog(file: string): readonly ShivizEvent[] {
	const [expression, delimiter, ...rest] = file.split("\n");
	if (expression === undefined || delimiter === undefined) throw new Error("the two header lines are missing");
	const body = rest.join("\n").trim();
	const { log } = parseExecution(body, delimiter.trim());
	const parser = new RegExp(`^${expression}$`, "gm");
	const events: ShivizEvent[] = [];
	const lastClockByHost = new Map<string, ReadonlyMap<string, number>>();
	let offset = 0;
	for (const match of log.matchAll(parser)) {
		if (log.slice(offset, match.index).trim() !== "")
			throw new Error(`unmatched text before event ${events.length}: ${log.slice(offset, match.index)}`);
		offset = match.index + match[0].length;
		const { host = "", clock: clockText = "", kind = "", event: text = "" } = match.groups ?? {};
		if (host === "") throw new Error(`event ${events.length} has no host`);
		if (host in {})
			throw new Error(
				`event ${events.length}: the host name ${host} collides with an Object.prototype property in ShiViz`,
			);
		const clock = readClock(clockText);
		const previous = lastClockByHost.get(host);
		if (clock.get(host) !== (previous?.get(host) ?? 0) + 1)
			throw new Error(
				`event ${events.length}: the clock of ${host} goes from ${previous?.get(host)} to ${clock.get(host)}`,
			);
		for (const [other, count] of previous ?? [])
			if ((clock.get(other) ?? 0) < count)
				throw new Error(`event ${events.length}: the entry for ${other} in the clock of ${host} decreases`);
		lastClockByHost.set(host, clock);
		events.push({ host, clock, kind, text });
	}
	if (log.slice(offset).trim() !== "") throw new Error(`unmatched text at the end: ${log.slice(offset)}`);
	for (const [index, { clock }] of events.entries())
		for (const [host, count] of clock)
			if ((lastClockByHost.get(host)?.get(host) ?? 0) < count)
				throw new Error(`event ${index} refers to event ${count} of ${host}, which does not exist`);
	return events;
}

export function happenedBefore(first: ShivizEvent, second: ShivizEvent): boolean {
	return (second.clock.get(first.host) ?? 0) >= (first.clock.get(first.host) ?? 0) && first !== second;
}
