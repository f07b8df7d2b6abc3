/** A state timeline as text, for screen readers. Pure. */

import { capitalise } from "../../shared/check/check-sentence.ts";
import { outagePeriodText } from "../../shared/health/outage-list.ts";
import { formatTimeRange } from "../../shared/time-text.ts";
import type { PlacedLane } from "./marks.ts";
import { stateTimelineStrings as strings } from "./strings.ts";
import type { StateTimelineData } from "./timeline-data.ts";
import type { StateTimelineLayout } from "./timeline-layout.ts";
import { showsWork, sumCounts } from "./work-rows.ts";

const listedMax = 20;

function listSome(texts: readonly string[]): string {
	const rest = texts.length > listedMax ? [strings.more(texts.length - listedMax)] : [];
	return [...texts.slice(0, listedMax), ...rest].join("; ");
}

function describeLane({ name, bands }: PlacedLane): string {
	return `${name}: ${listSome(bands.map((band) => strings.period(band.text, formatTimeRange(band))))}.`;
}

function describeWork({ work, outages }: StateTimelineData): readonly string[] {
	if (work === null) return [];
	const { counted, served, failed, outage } = strings.work;
	const periods = outages.map((period) => `${outage} ${outagePeriodText(period)}`);
	const totals = [counted(sumCounts(work.served), served), counted(sumCounts(work.failed), failed)];
	return [`${capitalise(work.nouns.join(", "))}: ${listSome([...totals, ...periods])}.`];
}

/** One sentence for each row, arrow and turning point. */
export function describeTimeline({ plan, data, lanes, arrows, points }: StateTimelineLayout): readonly string[] {
	const nameOf = (node: number): string => plan.nodes[node]?.name ?? "";
	const messages = arrows.lines.map(({ arrow }) => {
		const message = strings.message(arrow.label, { from: nameOf(arrow.from), to: nameOf(arrow.to) });
		return `${strings.moment(message, arrow.sentUs)}${strings.fates[arrow.fate]}.`;
	});
	return [
		...lanes.map(describeLane),
		...messages,
		...(showsWork(data) ? describeWork(data) : []),
		...data.failedChecks.map(
			({ atUs, text }) => `${strings.moment(capitalise(strings.work.checks(1)), atUs)}: ${text}.`,
		),
		...points.map(({ symbol, atUs, sentence }) => `${strings.moment(symbol, atUs)}: ${sentence}.`),
	];
}
