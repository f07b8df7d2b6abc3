/**
 * Replaces many delayed and dropped messages with one pause of a node. Such a list hardly shrinks by removal: a message
 * is named by its sender's count, so each removal makes the later faults hit other messages. Pure.
 */

import { type Fault, isMessageFault, parseFault } from "../faults/fault.ts";
import { durationUsMax, type FaultSpace, vertexName } from "../faults/fault-space.ts";

/** Up to this many message faults explain a failure more exactly than a fault of a whole node. */
const readableCountMax = 4;
/** Each substitute costs a run. */
const substitutesMax = 16;

export interface Substitute {
	readonly node: string;
	readonly fault: Fault;
}

/**
 * Faults within the limits of the space, each of which may stand for all message faults of the list. Each pauses a
 * sender from one of its affected messages on. Senders with more such messages come first.
 */
export function messageSubstitutes(faults: readonly Fault[], space: FaultSpace): readonly Substitute[] {
	const messages = faults.filter(isMessageFault);
	if (messages.length <= readableCountMax || !space.kinds.includes("pause")) return [];
	return [...Map.groupBy(messages, ({ command }) => vertexName(space, command.from))]
		.filter(([node]) => space.nodes.includes(node))
		.sort(([, a], [, b]) => b.length - a.length)
		.flatMap(([node, sent]) => [...new Set(sent.map(({ atUs }) => atUs))].map((atUs) => pauseOf(space, node, atUs)))
		.slice(0, substitutesMax);
}

function pauseOf(space: FaultSpace, node: string, atUs: number): Substitute {
	const durationUs = Math.min(durationUsMax(space), space.healUs - atUs);
	return { node, fault: parseFault({ kind: "pause", atUs, line: `pause ${node}`, durationUs }, space.plan) };
}
