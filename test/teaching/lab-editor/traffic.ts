/** Observes the messages of a run, as an independent source of truth for what the editor says about paths. */
import { type DecodedEvent, decodeRecord, kindId } from "../../../src/shared/events/event-record.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { runPlan } from "../../support/runs/lab-run.ts";

export interface Traffic {
	/** The pairs of nodes that sent each other a message, as `a b` with sorted names. */
	readonly pairs: ReadonlySet<string>;
	readonly lostWithoutPath: number;
}

export const pairOf = (a: string, b: string): string => [a, b].sort().join(" ");

export function observeTraffic(plan: Plan, untilUs: number): Traffic {
	const pairs = new Set<string>();
	let lostWithoutPath = 0;
	const nameOf = (node: unknown): string => plan.nodes[node as number]?.name ?? "";
	const onEvent = (words: Int32Array, start: number): void => {
		const event = decodeRecord(words, start) as DecodedEvent;
		if (event.kind === "messageSent" && event.node !== event.fields.to)
			pairs.add(pairOf(nameOf(event.node), nameOf(event.fields.to)));
		if (event.kind === "messageDropped" && event.fields.reason === "noRoute") lostWithoutPath++;
	};
	const kindIds = new Set([kindId("messageSent"), kindId("messageDropped")]);
	runPlan(plan, 1, { untilUs: Math.min(untilUs, plan.untilUs), observers: [{ kindIds, onEvent }] });
	return { pairs, lostWithoutPath };
}
