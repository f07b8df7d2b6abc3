/**
 * Replaces many delayed and dropped messages with one pause of a node. Such a list hardly shrinks by removal: a message
 * is named by its sender's count, so each removal makes the later faults hit other messages. Pure.
 */
import type { Fault } from "../../shared/search/fault-kinds.ts";
import { durationUsMax, type FaultSpace } from "./fault-space.ts";

/** Up to this many message faults explain a failure more exactly than a fault of a whole node. */
const readableCountMax = 4;
/** Each substitute costs a run. */
const substitutesMax = 16;

export interface Substitute {
	readonly node: string;
	readonly fault: Fault;
}

export const isMessageFault = ({ kind }: Fault): boolean => kind === "delay" || kind === "drop";

/** `a` in `delay a#3 20ms` */
const senderOf = ({ line }: Fault): string => line.split(/[ #]/)[1] ?? "";

/**
 * Faults within the limits of the space, each of which may stand for all message faults of the list. Each pauses a
 * sender from one of its affected messages on. Senders with more such messages come first.
 */
export function messageSubstitutes(faults: readonly Fault[], space: Omit<FaultSpace, "plan">): readonly Substitute[] {
	const messages = faults.filter(isMessageFault);
	if (messages.length <= readableCountMax || !space.kinds.includes("pause")) return [];
	return [...Map.groupBy(messages, senderOf)]
		.filter(([node]) => space.nodes.includes(node))
		.sort(([, a], [, b]) => b.length - a.length)
		.flatMap(([node, sent]) => [...new Set(sent.map(({ atUs }) => atUs))].map((atUs) => pauseOf(space, node, atUs)))
		.slice(0, substitutesMax);
}

function pauseOf(space: Omit<FaultSpace, "plan">, node: string, atUs: number): Substitute {
	const durationUs = Math.min(durationUsMax(space), space.healUs - atUs);
	return { node, fault: { kind: "pause", atUs, line: `pause ${node}`, durationUs } };
}
