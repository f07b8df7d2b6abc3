/**
 * View model for deadlock: resource holders, the wait-for graph and its cycles. Each member owns one resource. Pure.
 */

import {
	latestByNode,
	listMembers,
	type Member,
	selectFacts,
	selectMemoryFacts,
} from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { deadlockFound, resourceHeld, resourceWanted } from "../fact-names.ts";

export const deadlockFacts = [resourceHeld, resourceWanted, deadlockFound];

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;

/** A node in the wait-for graph, whether or not it is waiting. */
export interface DeadlockMember extends Member {
	/** Held resources, identified by their owner's member index. */
	readonly heldResources: readonly number[];
	/** Requested resource; null if none. */
	readonly requestedResource: number | null;
	/** Member index of that resource's holder; null while the grant is in flight. */
	readonly waitsFor: number | null;
	readonly isInCycle: boolean;
	/** Simulation time of the request. */
	readonly sinceUs: number;
	/** Indexes of the events that published its request and the holder of its own resource. */
	readonly requestEvent: number | undefined;
	readonly grantEvent: number | undefined;
}

/** In member order: members identify each other by this index. A crash erases a request and a lock. */
export function readDeadlockMembers(props: ModelInput): readonly DeadlockMember[] {
	const members = listMembers(props, "deadlock");
	const holderFacts = latestByNode(selectMemoryFacts(props, resourceHeld));
	const requestFacts = latestByNode(selectMemoryFacts(props, resourceWanted));
	const indexOrNull = (memberIndex: number): number | null => (members[memberIndex] === undefined ? null : memberIndex);
	const holders = members.map(({ node }) => indexOrNull(holderFacts.get(node)?.value.holder ?? -1));
	const edges = members.map(({ node }, memberIndex) => {
		const requested = indexOrNull(requestFacts.get(node)?.value.resource ?? -1);
		const holder = requested === null ? null : (holders[requested] ?? null);
		return { requested, waitsFor: holder === memberIndex ? null : holder };
	});
	const inCycle = new Set(findCycles(edges.map(({ waitsFor }) => waitsFor)).flat());
	return members.map(
		(member, memberIndex): DeadlockMember => ({
			...member,
			heldResources: holders.flatMap((holder, resource) => (holder === memberIndex ? [resource] : [])),
			requestedResource: edges[memberIndex]?.requested ?? null,
			waitsFor: edges[memberIndex]?.waitsFor ?? null,
			isInCycle: inCycle.has(memberIndex),
			sinceUs: requestFacts.get(member.node)?.atUs ?? 0,
			requestEvent: requestFacts.get(member.node)?.index,
			grantEvent: holderFacts.get(member.node)?.index,
		}),
	);
}

/**
 * Finds the cycles of a wait-for graph. Each node has at most one outgoing edge, so cycles are disjoint. Members are
 * listed in edge order.
 */
export function findCycles(waitsFor: readonly (number | null)[]): readonly (readonly number[])[] {
	const cycles: (readonly number[])[] = [];
	const seen = new Set<number>();
	for (const [start] of waitsFor.entries()) {
		const path: number[] = [];
		let current: number | null = start;
		while (current !== null && !seen.has(current)) {
			seen.add(current);
			path.push(current);
			current = waitsFor[current] ?? null;
		}
		const cycleStart = current === null ? -1 : path.indexOf(current);
		if (cycleStart >= 0) cycles.push(path.slice(cycleStart));
	}
	return cycles;
}

/** Whether there is a cycle, and all members of cycles have been waiting since `sinceUs` or longer. */
export function hasLastingCycle(members: readonly DeadlockMember[], sinceUs: number): boolean {
	const inCycle = members.filter(({ isInCycle }) => isInCycle);
	return inCycle.length > 0 && inCycle.every((member) => member.sinceUs <= sinceUs);
}

export interface DetectedCycle {
	readonly detectedBy: string;
	/** Cycle length; 0 if the deadlock was only suspected after a timeout. */
	readonly length: number;
	/** Probe messages sent to detect the cycle. */
	readonly probeCount: number;
	/** The probe count that theory predicts. */
	readonly expectedProbes: number;
	readonly atUs: number;
	readonly eventIndex: number;
}

/** Each member's last detection, latest first, and the total number of detections. */
export function readDetectedCycles(props: ModelInput): {
	readonly cycles: readonly DetectedCycle[];
	readonly count: number;
} {
	const entries = selectFacts(props, deadlockFound);
	const cycles = entries.map(
		({ node, value, atUs, index: eventIndex }): DetectedCycle => ({
			detectedBy: props.plan.nodes[node]?.name ?? "",
			length: value.length,
			probeCount: value.hops,
			expectedProbes: value.expected,
			atUs,
			eventIndex,
		}),
	);
	return {
		cycles: cycles.toReversed(),
		count: entries.reduce((sum, { value }) => sum + value.count, 0),
	};
}

/** Number of members that wait for a lock whose owner or holder is not up. No cycle shows this. */
export function countStranded(members: readonly DeadlockMember[]): number {
	const isStopped = (member: number | null): boolean => member !== null && members[member]?.status !== "up";
	return members.filter(({ requestedResource, waitsFor }) => isStopped(requestedResource) || isStopped(waitsFor))
		.length;
}
