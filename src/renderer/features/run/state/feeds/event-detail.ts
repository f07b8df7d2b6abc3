/** Loads an event with its causal neighbours and its causal past and future. */

import type { LabClient } from "../../../../../contract/client.ts";
import { readEventPage } from "../../../../../contract/event-page.ts";
import { isInjected } from "../../../../../shared/command/fault-events.ts";
import type { Plan } from "../../../../../shared/plan/plan.ts";
import { deserialiseCone } from "../../../../../shared/projection/causal-cone.ts";
import { coneRings } from "../../../../../shared/projection/cone-rings.ts";
import type { RunState } from "../run-state.ts";

/** Maximum number of events fetched for each side of the causal cone: the event's causes and its effects. */
export const causalEventsMax = 5_000;

export async function loadEventDetail(
	client: LabClient,
	{ runId, plan }: { readonly runId: string; readonly plan: Plan },
	index: number,
	signal?: AbortSignal,
): Promise<Pick<RunState, "detail" | "causality">> {
	const options = signal === undefined ? {} : { signal };
	const [reply, { past, future, truncated, ...reached }] = await Promise.all([
		client.call("log.event", { runId, index }, options),
		client.call("log.causality", { runId, index, limit: causalEventsMax }, options),
	]);
	const event = readEventPage(reply.page)[0];
	const cone = deserialiseCone(reached);
	return {
		detail: event === undefined ? null : { event, neighbours: reply.neighbours },
		causality: {
			index,
			past: new Set(past),
			future: new Set(future),
			cone,
			rings: coneRings(cone, plan),
			truncated,
			isInjected: event !== undefined && isInjected(event),
		},
	};
}
