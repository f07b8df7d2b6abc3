/** Counts the spans of one name that end in a run, and adds up their durations. */
import type { EventObserver } from "../../../core/log-sink.ts";
import { kindId, offsetsOf, readUs, recordAtWord } from "../../../shared/events/event-record.ts";
import { spanStatuses } from "../../../shared/events/event-schema.ts";
import type { Plan } from "../../../shared/plan/plan.ts";

const offsets = offsetsOf("spanFinished");
const errorStatus = spanStatuses.indexOf("error");

export interface SpanTally {
	count: number;
	failed: number;
	totalUs: number;
}

export function tallySpans(
	plan: Plan,
	name: string,
	isCounted: (span: { readonly startedUs: number; readonly endedUs: number }) => boolean,
): { readonly observer: Required<EventObserver>; readonly tally: Readonly<SpanTally> } {
	const nameIndex = plan.names.indexOf(name);
	const tally = { count: 0, failed: 0, totalUs: 0 };
	const onEvent = (words: Int32Array, start: number): void => {
		if (words[start + offsets.name] !== nameIndex) return;
		const startedUs = readUs(words, start + offsets.startedUs);
		const endedUs = readUs(words, start + recordAtWord);
		if (!isCounted({ startedUs, endedUs })) return;
		tally.count++;
		tally.failed += Number(words[start + offsets.status] === errorStatus);
		tally.totalUs += endedUs - startedUs;
	};
	return { observer: { kindIds: new Set([kindId("spanFinished")]), onEvent }, tally };
}
