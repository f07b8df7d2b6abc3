/**
 * Explains why a command is not possible in the nodes' current state, for menus, shortcuts and the palette. Only
 * advisory: the displayed state may be stale, and the simulation decides. Pure.
 */
import type { Command } from "../../../../shared/command/command.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { NodeStatusView, NodeView } from "../../../../shared/projection/snapshot.ts";
import { strings } from "../../../strings.ts";

const labels = strings.actions.disabledReasons;

/** Commands that depend on the node's status. */
export type LifecycleVerb = "crash" | "restart" | "pause" | "resume" | "ask";

const validStatuses: { readonly [verb in LifecycleVerb]: readonly NodeStatusView[] } = {
	crash: ["booting", "up", "paused"],
	restart: ["down", "up", "paused"],
	pause: ["up"],
	resume: ["paused"],
	ask: ["up", "paused"],
};

/** Displayed node states by node index. A node with unknown state is assumed to accept every command. */
export interface NodeStates {
	readonly plan: Plan;
	readonly nodes: { readonly [node: number]: NodeView | undefined };
}

export function lifecycleDisabledReason(
	verb: LifecycleVerb,
	targets: readonly number[],
	{ plan, nodes }: NodeStates,
): string | undefined {
	const [first] = targets;
	if (first === undefined) return undefined;
	const rejects = (node: number): boolean => {
		const status = nodes[node]?.status;
		return status !== undefined && !validStatuses[verb].includes(status);
	};
	// A command for several nodes is valid if any of them accepts it.
	if (!targets.every(rejects)) return undefined;
	if (targets.length > 1) return labels.multiple[verb];
	return labels.single[verb](plan.nodes[first]?.name ?? "", strings.nodeStates[nodes[first]?.status ?? "down"]);
}

export function commandDisabledReason(command: Command, states: NodeStates): string | undefined {
	switch (command.kind) {
		case "crash":
		case "restart":
		case "pause":
		case "resume":
			return lifecycleDisabledReason(command.kind, command.nodes, states);
		case "ask":
			return lifecycleDisabledReason("ask", [command.node], states);
		default:
			return undefined;
	}
}
