/** The locks that each member holds and needs, and the wait-for graph as arrows. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { placeOnEach } from "../../../shared/view/node-shelves.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Arrow, Detail, Token } from "../../../shared/view/shelves.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import { type DeadlockMember, readDetectedCycles } from "./model.ts";
import { deadlockShelfStrings as labels } from "./strings.ts";

const shelf = "locks";
/** With more locks than this, a member's locks move together instead of keeping their slots. */
const slotsMax = 6;

export function outline(plan: Plan): ServiceOutline {
	const nodes = nodesWith(plan, "deadlock");
	return {
		shelves: placeOnEach(shelf, nodes, {
			slots: Math.min(nodes.length, slotsMax),
			sample: String(nodes.length),
			showsGaps: true,
			rowNames: [labels.noun[1]],
			noun: labels.noun,
		}),
	};
}

function readLocks(member: DeadlockMember, members: readonly DeadlockMember[]): readonly Token[] {
	const tokens = members.flatMap((owner, slot): readonly Token[] => {
		// Locks are numbered from 1, like the nodes.
		const text = String(slot + 1);
		// A lock is the member's as soon as it is granted, although the grant is still in transit.
		if (member.heldResources.includes(slot))
			return [
				{
					slot,
					text,
					state: "held",
					legend: labels.legend.held,
					description: labels.holds(text, owner.name),
					event: owner.grantEvent,
				},
			];
		if (member.requestedResource !== slot) return [];
		return [
			{
				slot,
				text,
				state: "pending",
				hue: 1,
				legend: labels.legend.needed,
				description: labels.needs(text, owner.name),
				event: member.requestEvent,
			},
		];
	});
	return members.length <= slotsMax ? tokens : tokens.map((token, slot) => ({ ...token, slot }));
}

function readWait(member: DeadlockMember, members: readonly DeadlockMember[]): readonly Arrow[] {
	const owner = members[member.requestedResource ?? -1];
	const awaited = members[member.waitsFor ?? -1] ?? (owner?.status === "up" ? undefined : owner);
	if (awaited === undefined || awaited === member || member.heldResources.includes(member.requestedResource ?? -1))
		return [];
	const reason = member.isInCycle ? "cycle" : awaited.status === "up" ? "wait" : "stopped";
	return [
		{
			from: { node: member.node },
			to: { node: awaited.node },
			kind: reason === "wait" ? "wait" : "stuck",
			legend: labels.legend[reason],
			description: labels.waitsFor(member.name, awaited.name),
		},
	];
}

export function drawLocks(members: readonly DeadlockMember[]): Pick<Captions, "shelves" | "arrows"> {
	return {
		shelves: members.map((member) => ({ place: placeId(shelf, member.node), tokens: readLocks(member, members) })),
		arrows: members.flatMap((member) => readWait(member, members)),
	};
}

/** How long a member has waited, and the last deadlock that it detected. */
export function listDetails(
	props: CaptionProps,
	{ name, requestedResource, sinceUs, requestEvent }: DeadlockMember,
): readonly Detail[] {
	const wait = {
		label: labels.waited,
		text: formatShortDuration(Math.max(0, props.atUs - sinceUs)),
		event: requestEvent,
	};
	const detections = readDetectedCycles(props)
		.cycles.filter(({ detectedBy }) => detectedBy === name)
		.map((cycle) => ({
			label: labels.lastDetection,
			text: labels.detection(formatShortDuration(cycle.atUs), cycle),
			event: cycle.eventIndex,
		}));
	return requestedResource === null ? detections : [wait, ...detections];
}
