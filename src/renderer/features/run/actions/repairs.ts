/** Finds the faults of a target and the commands that end them, and no others. Pure. */
import type { Command } from "../../../../shared/command/command.ts";
import { formatCommand, parseCommand } from "../../../../shared/command/command-grammar.ts";
import { type ActiveFault, listActiveFaults, type Repair } from "../../../../shared/health/active-faults.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { strings } from "../../../strings.ts";
import type { DrawnTarget } from "../state/commands/tool.ts";
import type { ClusterState } from "./actions.ts";
import { endsOf, isSwitch, verticesOf } from "./link-lists.ts";
import { reconnect } from "./partition-sides.ts";
import { groupsOf, isSameTarget, nodesOf } from "./targets.ts";

export function singleFaults({ view, plan }: ClusterState): readonly ActiveFault[] {
	return listActiveFaults(view, plan).flatMap((fault) => (fault.members.length > 0 ? fault.members : [fault]));
}

export function targetOfFault({ node, link }: ActiveFault): DrawnTarget {
	if (node !== null) return { kind: "node", node };
	return link === null ? { kind: "wall" } : { kind: "link", link: link.link };
}

/** A node or group also has the faults of the links inside it, and of those from its nodes to a switch. */
export function faultsAt(target: DrawnTarget, state: ClusterState): readonly ActiveFault[] {
	const faults = singleFaults(state);
	if (target.kind === "links") return faults.filter(({ link }) => link !== null && target.links.includes(link.link));
	if (target.kind !== "node" && target.kind !== "group")
		return faults.filter((fault) => isSameTarget(targetOfFault(fault), target));
	const { plan } = state;
	const inside = verticesOf(target, plan);
	const isOwn = (ends: readonly number[]): boolean => {
		const nodes = ends.filter((end) => !isSwitch(end, plan));
		return (nodes.length > 0 ? nodes : ends).every((end) => inside.has(end));
	};
	return faults.filter(({ node, link }) =>
		node !== null ? inside.has(node) : link !== null && isOwn(endsOf(link.link, plan)),
	);
}

export const repairsOf = (faults: readonly ActiveFault[]): readonly Repair[] =>
	faults.flatMap(({ repair }) => repair ?? []);

export function reconnection(
	nodes: readonly number[],
	{ plan, view }: Pick<ClusterState, "plan" | "view">,
): readonly Repair[] {
	const groups = reconnect(
		nodes,
		view.partition ?? [],
		groupsOf(plan).map((group) => group.nodes),
	);
	if (groups === null) return [];
	const line = formatCommand(groups.length > 1 ? { kind: "partition", groups } : { kind: "healPartition" }, plan);
	return [{ label: strings.faultTools.reconnect, icon: "heal", line }];
}

/**
 * A node is reconnected only if it has no other fault, so that it can be restarted behind a partition. Likewise a
 * group's links to others come last, because they are not only its own.
 */
export function repairsAt(target: DrawnTarget, state: ClusterState): readonly Repair[] {
	const own = repairsOf(faultsAt(target, state));
	if (target.kind === "node") return own.length > 0 ? own : reconnection(nodesOf(target), state);
	if (target.kind !== "group") return own;
	const repairs = [...reconnection(nodesOf(target), state), ...own];
	if (repairs.length > 0) return repairs;
	const inside = verticesOf(target, state.plan);
	const leadsOut = ({ link }: ActiveFault): boolean =>
		link !== null && endsOf(link.link, state.plan).some((end) => inside.has(end));
	return repairsOf(singleFaults(state).filter(leadsOut));
}

/** Commands that differ only in their nodes become one, so that they act at the same time. */
export function repairLines(repairs: readonly Repair[], plan: Plan): readonly string[] {
	const merged = new Map<string, Command>();
	for (const line of new Set(repairs.map((repair) => repair.line))) {
		const command = parseCommand(line, plan);
		const key = JSON.stringify({ ...command, nodes: null });
		const earlier = merged.get(key);
		const canMerge = earlier !== undefined && "nodes" in earlier && "nodes" in command;
		merged.set(key, canMerge ? { ...command, nodes: [...earlier.nodes, ...command.nodes] } : command);
	}
	return [...merged.values()].map((command) => formatCommand(command, plan));
}
