/**
 * Exports a ShiViz log. ShiViz requires that a host's own clock starts at 1 and increases by exactly 1, and that no
 * clock names a host without events.
 *
 * Line 1 is the parser regex and line 2 the execution delimiter regex. A delimiter line with the metadata follows, then
 * two lines per event. An empty export omits the delimiter line, which ShiViz would parse as an event.
 *
 * @source Beschastnikh et al., ShiViz log format
 */

import type { Plan } from "../../../shared/plan/plan.ts";
import { eventText } from "../../../shared/projection/event-text.ts";
import { formatMetadataLine } from "../../../shared/session/export-metadata.ts";
import { formatTimestamp } from "../../../shared/time-text.ts";
import { buildMetadata } from "../metadata.ts";
import { decodeEvent, type ExportFilter, type ExportSource, matchesFilter, toEventQuery } from "../source.ts";
import { VectorClocks } from "./vector-clocks.ts";

/**
 * `at` and `kind` become searchable fields. The group order matches the default expression, which ShiViz applies to
 * pasted logs.
 */
const shivizParser = "(?<at>\\S*) (?<kind>\\S*) (?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})";

/** ShiViz shows the `trace` group above the diagram. Host names never contain an equals sign. */
const shivizDelimiter = "=== (?<trace>.*) ===";

/**
 * Unique names without spaces. The last one is the host for network events. ShiViz stores hosts as keys of plain
 * objects, so keys of `Object.prototype` such as `constructor` are avoided.
 */
function hostNames(plan: Plan): readonly string[] {
	const taken = new Set<string>(Object.getOwnPropertyNames(Object.prototype));
	return [...plan.nodes.map(({ name }) => name), "network"].map((name) => {
		let host = name.replace(/[^\p{L}\p{N}_.-]/gu, "_") || "_";
		while (taken.has(host)) host += "_";
		taken.add(host);
		return host;
	});
}

function clockText(clock: Int32Array, names: readonly string[]): string {
	const entries: string[] = [];
	for (let host = 0; host < clock.length; host++)
		if (clock[host] !== 0) entries.push(`${JSON.stringify(names[host])}:${clock[host]}`);
	return `{${entries.join(",")}}`;
}

export function* shivizText(source: ExportSource, filter: ExportFilter): Generator<string> {
	const names = hostNames(source.plan);
	const clocks = new VectorClocks(source.plan.nodes.length);
	let pendingHeader = `${shivizParser}\n${shivizDelimiter}\n=== ${formatMetadataLine(buildMetadata(source, filter, "shiviz"))} ===\n`;
	// Only visible events count, so all clocks are zero before the range, including those of messages sent earlier.
	let scannedCount = 0;
	for (const stored of source.events(toEventQuery(filter))) {
		if (++scannedCount % 1_024 === 0) yield "";
		const event = decodeEvent(stored);
		const isVisible = matchesFilter(stored, filter, source.plan);
		const clock = clocks.advance(event, isVisible);
		if (!isVisible) continue;
		// everything that a regex treats as a line break
		const text = eventText(event, source.plan).replace(/[\r\n\u2028\u2029]/g, " ");
		yield `${pendingHeader}${formatTimestamp(event.atUs)} ${event.kind} ${text}\n${names[clocks.hostOf(event)]} ${clockText(clock, names)}\n`;
		pendingHeader = "";
	}
	if (pendingHeader !== "") yield `${shivizParser}\n\n`;
}
