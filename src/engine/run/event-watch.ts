/** A log observer that stops a run at an event of a given kind. */

import type { EventObserver } from "../../core/log-sink.ts";
import { QuorateError } from "../../shared/errors.ts";
import { kindId, readUs, recordAtWord, recordNodeWord } from "../../shared/events/event-record.ts";
import type { EventKind } from "../../shared/events/event-schema.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { planIndexOf } from "../../shared/plan/plan-index.ts";
import { suggestionHint } from "../../shared/text/nearest.ts";

/** An event of this kind, optionally limited to one node and to times after `afterUs`. */
export interface WatchedEvent {
	readonly event: EventKind;
	readonly node?: string;
	readonly afterUs?: number;
}

/** @returns an observer that calls `stop` for each matching event */
export function eventWatch(plan: Plan, breakpoint: WatchedEvent, stop: () => void): EventObserver {
	const node = breakpoint.node === undefined ? -1 : planIndexOf(plan).nodeNames.indexOf(breakpoint.node);
	if (breakpoint.node !== undefined && node < 0)
		throw new QuorateError(
			"usage",
			`Node not found: "${breakpoint.node}"${suggestionHint(breakpoint.node, planIndexOf(plan).nodeNames)}`,
		);
	const afterUs = breakpoint.afterUs ?? -1;
	return {
		kindIds: new Set([kindId(breakpoint.event)]),
		onEvent(words, start) {
			if (node >= 0 && words[start + recordNodeWord] !== node) return;
			if (readUs(words, start + recordAtWord) > afterUs) stop();
		},
	};
}
