/** View model for deadlock: resource holders, the wait-for graph and its cycles. Each member owns one resource. Pure. */
import { deadlockFound, resourceHeld, resourceWanted } from "../../../os/deadlock/fact-names.ts";
import { entriesOf, latestByNode, type Member, membersOf } from "../parts/members.ts";
import { numberIn } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export const deadlockFacts = [resourceHeld, resourceWanted, deadlockFound];

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">;

/** A node in the wait-for graph, whether or not it is waiting. */
export interface Waiter extends Member {
	/** Held resources, identified by their owner's member index. */
	readonly holds: readonly number[];
	/** Requested resource; null if none. */
	readonly wants: number | null;
	/** Member index of that resource's holder; null while the grant is in flight. */
	readonly waitsFor: number | null;
	readonly isInCycle: boolean;
	/** Simulation time of the request. */
	readonly sinceUs: number;
	/** Indexes of the events that published its request and the holder of its own resource. */
	readonly indexes: readonly number[];
}

/** In member order: members identify each other by this index. */
export function waitersOf(props: ModelInput): readonly Waiter[] {
	const members = membersOf(props, "deadlock");
	const holderFacts = latestByNode(entriesOf(props, resourceHeld));
	const requestFacts = latestByNode(entriesOf(props, resourceWanted));
	const indexOrNull = (memberIndex: number): number | null => (members[memberIndex] === undefined ? null : memberIndex);
	const holders = members.map(({ node }) => indexOrNull(numberIn(holderFacts.get(node)?.value, "holder", -1)));
	const edges = members.map(({ node }, memberIndex) => {
		const requested = indexOrNull(numberIn(requestFacts.get(node)?.value, "resource", -1));
		const holder = requested === null ? null : (holders[requested] ?? null);
		return { requested, waitsFor: holder === memberIndex ? null : holder };
	});
	const inCycle = new Set(findCycles(edges.map(({ waitsFor }) => waitsFor)).flat());
	return members.map(
		(member, memberIndex): Waiter => ({
			...member,
			holds: holders.flatMap((holder, resource) => (holder === memberIndex ? [resource] : [])),
			wants: edges[memberIndex]?.requested ?? null,
			waitsFor: edges[memberIndex]?.waitsFor ?? null,
			isInCycle: inCycle.has(memberIndex),
			sinceUs: requestFacts.get(member.node)?.atUs ?? 0,
			indexes: [requestFacts.get(member.node), holderFacts.get(member.node)].flatMap((entry) => entry?.index ?? []),
		}),
	);
}

/**
 * Finds the cycles of a wait-for graph. Each node has at most one outgoing edge, so cycles are disjoint. Members are listed in edge
 * order.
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

export interface DetectedCycle {
	readonly by: string;
	/** Cycle length; 0 if the deadlock was only suspected after a timeout. */
	readonly length: number;
	/** Probe messages sent to detect the cycle. */
	readonly probes: number;
	/** The probe count that theory predicts. */
	readonly expected: number;
	readonly atUs: number;
	readonly index: number;
}

/** Each member's last detection, latest first, and the total number of detections. */
export function detectedCycles(props: ModelInput): { readonly cycles: readonly DetectedCycle[]; readonly count: number } {
	const entries = entriesOf(props, deadlockFound);
	const cycles = entries.map(
		({ node, value, atUs, index }): DetectedCycle => ({
			by: props.plan.nodes[node]?.name ?? "",
			length: numberIn(value, "length"),
			probes: numberIn(value, "hops"),
			expected: numberIn(value, "expected"),
			atUs,
			index,
		}),
	);
	return { cycles: cycles.toReversed(), count: entries.reduce((sum, { value }) => sum + numberIn(value, "count"), 0) };
}
