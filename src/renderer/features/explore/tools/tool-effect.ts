/**
 * Decides what a tool does to a target, or why it does nothing. The commands come from the context menus and from the
 * list of active faults. Pure.
 */
import { isLost } from "../../../../application/drawing/flights.ts";
import { type ActiveFault, type FaultState, listActiveFaults } from "../../../../shared/overview/active-faults.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { strings } from "../../../strings.ts";
import type { Action } from "../actions/actions.ts";
import { statusDisabledReason } from "../actions/disabled-reason.ts";
import { linkActions, messageActions, nodeActions } from "../actions/menus.ts";
import { isSameTarget, targetName } from "../actions/targets.ts";
import { isAtEnd, type RunState, type Target } from "../state/run-state.ts";
import type { DrawnTarget } from "../state/tool.ts";
import { type ActionTool, crashTool, cutTool, type FaultTool } from "../state/tool.ts";
import { diskMenuId } from "./more-tools.ts";

/** The cluster at the displayed time. */
export interface ToolContext {
	readonly plan: Plan;
	readonly view: FaultState;
	readonly picked: ReadonlySet<number>;
	readonly hasEnded: boolean;
}

/** `text` is the reason of a refusal, and otherwise names the effect: "Crash web-3". */
export type ToolEffect = { readonly text: string } & (
	| { readonly kind: "refusal" }
	| { readonly kind: "pick"; readonly node: number }
	| { readonly kind: "repair"; readonly lines: readonly string[] }
	| { readonly kind: "action"; readonly action: Action; readonly target: Target }
);

const { preview, refusals } = strings.faultTools;
const refusal = (text: string): ToolEffect => ({ kind: "refusal", text });
/** Until the first snapshot arrives. */
const unknownView: FaultState = { nodes: [], links: [], partition: null };

export function toolContextOf(state: RunState): ToolContext {
	const { plan, shown, picked } = state;
	return { plan, view: shown?.view ?? unknownView, picked, hasEnded: isAtEnd(state) };
}

export function singleFaults({ view, plan }: ToolContext): readonly ActiveFault[] {
	return listActiveFaults(view, plan).flatMap((fault) => (fault.members.length > 0 ? fault.members : [fault]));
}

export function targetOfFault({ node, link }: ActiveFault): DrawnTarget {
	if (node !== null) return { kind: "node", node };
	return link === null ? { kind: "wall" } : { kind: "link", link: link.link };
}

function faultsAt(target: DrawnTarget, context: ToolContext): readonly ActiveFault[] {
	return singleFaults(context).filter((fault) => isSameTarget(targetOfFault(fault), target));
}

function repairEffect(target: DrawnTarget, context: ToolContext): ToolEffect {
	const faults = faultsAt(target, context);
	const repairs = faults.flatMap(({ repair }) => repair ?? []);
	const name = targetName(context, target);
	if (repairs.length > 0) {
		const labels = [...new Set(repairs.map(({ label }) => label))].join(", ");
		const text = target.kind === "wall" ? strings.actions.healPartition : preview.other(labels, name);
		return { kind: "repair", text, lines: [...new Set(repairs.map(({ line }) => line))] };
	}
	if (target.kind === "link" && context.view.links[target.link]?.underPartition !== undefined)
		return repairEffect({ kind: "wall" }, context);
	// The text of a fault without a repair says why it has none.
	if (faults[0] !== undefined) return refusal(faults[0].text);
	return refusal(context.view.partition === null ? refusals.notBroken(name) : refusals.onlyPartitioned(name));
}

function menuOf(target: Target, plan: Plan, view: FaultState): readonly Action[] {
	switch (target.kind) {
		case "node":
			return nodeActions(plan, target.node, view.nodes[target.node], false).flatMap((action) =>
				action.id === diskMenuId ? (action.items ?? []) : [action],
			);
		case "link":
			return linkActions(plan, target.link, view.links[target.link]);
		case "message":
			return messageActions(plan, target.flight);
	}
}

/** Why an action that the target's menu has replaced by a repair would change nothing; undefined if it would. */
function redundancyReason(action: Action, target: Target, context: ToolContext): string | undefined {
	const { commandKind, line } = action;
	if (commandKind === undefined || line === undefined) return undefined;
	const nodes = target.kind === "node" ? [target.node] : [];
	const reason = statusDisabledReason(commandKind, nodes, { plan: context.plan, nodes: context.view.nodes });
	const isSame = ({ kind, link }: ActiveFault): boolean =>
		kind === commandKind && (link?.direction ?? "both") === "both";
	const fault = faultsAt(target, context).find(isSame);
	return reason ?? (fault && refusals.already(fault.text));
}

function actionEffect(tool: ActionTool, target: Target, context: ToolContext): ToolEffect {
	if (target.kind === "message" && isLost(target.flight)) return refusal(refusals.messageLost);
	const name = targetName(context, target);
	const find = (view: FaultState): Action | undefined =>
		menuOf(target, context.plan, view).find(({ id }) => id === tool.actionId);
	const offered = find(context.view);
	// The menu of a link that holds messages offers only to heal it, but the link can still be cut.
	const action = offered ?? find(unknownView);
	if (action === undefined) return refusal(refusals.notApplicable(tool.label, name));
	const reason = offered === undefined ? redundancyReason(action, target, context) : offered.disabledReason;
	if (reason !== undefined) return refusal(reason);
	if (tool === crashTool) return { kind: "action", text: preview.crash(name), action, target };
	const text = tool === cutTool ? preview.cut(name) : preview.other(tool.label, name);
	return { kind: "action", text, action, target };
}

/** @param target null for a click on nothing */
export function effectOf(tool: FaultTool, target: DrawnTarget | null, context: ToolContext): ToolEffect {
	if (context.hasEnded) return refusal(refusals.ended);
	switch (tool.kind) {
		case "partition": {
			if (target?.kind !== "node") return refusal(refusals.needsTarget(tool.label, "node"));
			const describe = context.picked.has(target.node) ? preview.unpick : preview.pick;
			return { kind: "pick", node: target.node, text: describe(targetName(context, target)) };
		}
		case "repair":
			if (target !== null && target.kind !== "message") return repairEffect(target, context);
			return refusal(singleFaults(context).length === 0 ? refusals.nothingBroken : refusals.needsFault);
		case "action":
			if (tool.target === "link" && target?.kind === "node")
				return refusal(refusals.needsOneLink(targetName(context, target)));
			if (target === null || target.kind === "wall" || target.kind !== tool.target)
				return refusal(refusals.needsTarget(tool.label, tool.target));
			return actionEffect(tool, target, context);
	}
}
