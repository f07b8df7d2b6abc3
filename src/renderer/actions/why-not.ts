/**
 * Explains why a command is not possible in the nodes' current state, for menus, shortcuts and the palette. Only advisory: the
 * displayed state may be stale, and the simulation decides. Pure.
 */
import type { Command } from "../../shared/command.ts";
import type { Plan } from "../../shared/plan.ts";
import type { NodeStatusView, NodeView } from "../../shared/projection/snapshot.ts";
import { strings } from "../strings.ts";

const labels = strings.actions.whyNot;

/** Commands that depend on the node's status. */
export type LifeAct = "crash" | "restart" | "pause" | "resume" | "ask";

const validStatuses: { readonly [verb in LifeAct]: readonly NodeStatusView[] } = {
	crash: ["booting", "up", "paused"],
	restart: ["down", "up", "paused"],
	pause: ["up"],
	resume: ["paused"],
	ask: ["up", "paused"],
};

/** Displayed node states by node index. A node with unknown state is assumed to accept every command. */
export interface ShownNodes {
	readonly plan: Plan;
	readonly nodes: { readonly [node: number]: NodeView | undefined };
}

export function whyNotLife(verb: LifeAct, targets: readonly number[], { plan, nodes }: ShownNodes): string | undefined {
	const [first] = targets;
	if (first === undefined) return undefined;
	const rejects = (node: number): boolean => {
		const status = nodes[node]?.status;
		return status !== undefined && !validStatuses[verb].includes(status);
	};
	// A command for several nodes is valid if any of them accepts it.
	if (!targets.every(rejects)) return undefined;
	if (targets.length > 1) return labels.many[verb];
	return labels.one[verb](plan.nodes[first]?.name ?? "", strings.nodeStates[nodes[first]?.status ?? "down"]);
}

export function whyNot(command: Command, states: ShownNodes): string | undefined {
	switch (command.kind) {
		case "crash":
		case "restart":
		case "pause":
		case "resume":
			return whyNotLife(command.kind, command.nodes, states);
		case "ask":
			return whyNotLife("ask", [command.node], states);
		default:
			return undefined;
	}
}
