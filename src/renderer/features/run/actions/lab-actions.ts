/** The actions that a lab offers in free play, such as spreading a rumour. Pure. */
import { formatCommand } from "../../../../shared/command/command-grammar.ts";
import type { FreePlayAction } from "../../../../shared/plan/free-play.ts";
import { namesOf } from "../../../../shared/view/node-shelves.ts";
import { strings } from "../../../strings.ts";
import type { RunState } from "../state/run-state.ts";

export type LabActionState = Pick<RunState, "plan" | "selection" | "listed">;

export type LabCommand = { readonly line: string; readonly nodeName: string } | { readonly disabledReason: string };

/** Asks the selected node if it is running and can take the request, and otherwise the first such node. */
export function resolveLabAction(action: FreePlayAction, { plan, selection, listed }: LabActionState): LabCommand {
	const running = action.nodes.filter((node) => listed?.view.nodes[node]?.status === "up");
	const node = selection?.kind === "node" && running.includes(selection.node) ? selection.node : running[0];
	if (node === undefined)
		return { disabledReason: strings.freePlay.noNodeFor(action.title, namesOf(plan, action.nodes)) };
	const line = formatCommand({ kind: "ask", node, line: action.request }, plan);
	return { line, nodeName: plan.nodes[node]?.name ?? "" };
}
