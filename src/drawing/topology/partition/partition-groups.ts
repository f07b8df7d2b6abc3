/** Assigns every node and switch to a side of a network partition. Pure. */

import { required } from "../../../shared/errors.ts";
import type { TopologyPlan } from "../topology-model.ts";

/** The node indices of each group. */
export type PartitionGroups = readonly (readonly number[])[];

/** A node that the partition does not name. It reaches all nodes. */
export const noGroup = -1;
/** A switch that serves several groups. It stays outside all walls. */
const sharedSwitch = -2;

const letterCount = 26;

/** A to Z, then numbers. */
export const groupLetter = (group: number): string =>
	group < letterCount ? String.fromCharCode(65 + group) : String(group + 1);

/** Equal for equal partitions. */
export const partitionKey = (groups: PartitionGroups | null): string => groups?.join("|") ?? "";

/** @returns by vertex: the index of its group, `noGroup` or `sharedSwitch` */
export function groupsOfVertices({ nodes, switches, links }: TopologyPlan, groups: PartitionGroups): readonly number[] {
	const ofNodes = nodes.map(() => noGroup);
	for (const [group, members] of groups.entries())
		for (const node of members) if (nodes[node] !== undefined) ofNodes[node] = group;
	const attached = switches.map(() => new Set<number>());
	for (const { a, b } of links) {
		const group = ofNodes[Math.min(a, b)];
		if (group !== undefined) attached[Math.max(a, b) - nodes.length]?.add(group);
	}
	const hasUngrouped = ofNodes.includes(noGroup);
	// A node that is alone in its group has nobody to reach through the switch.
	const isIsolated = (group: number): boolean => !hasUngrouped && groups[group]?.length === 1;
	const ofSwitches = attached.map((served) => {
		const users = served.size === 1 ? [...served] : [...served].filter((group) => !isIsolated(group));
		return users.length === 1 ? required(users[0], "a group") : sharedSwitch;
	});
	return [...ofNodes, ...ofSwitches];
}
