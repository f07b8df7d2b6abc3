/**
 * Explains why a command is not possible in the nodes' current state, for menus, shortcuts and the palette. Only
 * advisory: the displayed state may be stale, and the simulation decides. Pure.
 */
import { acceptedStatusesOf, type Command, type CommandKind, descriptors } from "../../../../shared/command/command.ts";
import type { NodeView } from "../../../../shared/events/snapshot.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { strings } from "../../../strings.ts";

/** Displayed node states by node index. A node with unknown state is assumed to accept every command. */
export interface NodeStates {
	readonly plan: Plan;
	readonly nodes: { readonly [node: number]: NodeView | undefined };
}

export function statusDisabledReason(
	kind: CommandKind,
	targets: readonly number[],
	{ plan, nodes }: NodeStates,
): string | undefined {
	const { precondition } = descriptors[kind];
	const [first] = targets;
	if (first === undefined) return undefined;
	const rejects = (node: number): boolean => {
		const status = nodes[node]?.status;
		return status !== undefined && !acceptedStatusesOf(kind).includes(status);
	};
	// A command for several nodes is valid if any of them accepts it.
	if (!targets.every(rejects)) return undefined;
	const name = plan.nodes[first]?.name ?? "";
	if (precondition === undefined || targets.every((node) => nodes[node]?.status === "off"))
		return targets.length > 1 ? strings.actions.allOff : strings.actions.isOff(name);
	if (targets.length > 1) return precondition.reasonForMany;
	return precondition.reasonForOne(name, strings.nodeStates[nodes[first]?.status ?? "down"]);
}

export function commandDisabledReason(command: Command, states: NodeStates): string | undefined {
	const targets = "nodes" in command ? command.nodes : "node" in command ? [command.node] : [];
	return statusDisabledReason(command.kind, targets, states);
}
