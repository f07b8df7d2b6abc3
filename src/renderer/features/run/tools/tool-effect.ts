/**
 * Decides what a tool does to a target, or why it does nothing. The commands come from the context menus and from the
 * list of active faults. Pure.
 */
import type { ActiveFault, FaultState } from "../../../../shared/health/active-faults.ts";
import { strings } from "../../../strings.ts";
import {
	type Action,
	type ClusterState,
	clusterStateOf,
	cutOffCommand,
	fitMenu,
	separated,
	unknownView,
} from "../actions/actions.ts";
import { statusDisabledReason } from "../actions/disabled-reason.ts";
import { type LinkOwner, listLinks } from "../actions/link-lists.ts";
import { faultsAt, repairLines, repairsAt, singleFaults } from "../actions/repairs.ts";
import { commandsFor, menuOf } from "../actions/target-menus.ts";
import { nameInSentence, nodesOf, targetName } from "../actions/targets.ts";
import {
	type ActionTool,
	acceptsTarget,
	crashTool,
	cutTool,
	type DrawnTarget,
	type FaultTool,
} from "../state/commands/tool.ts";
import { isAtEnd, type RunState } from "../state/run-state.ts";

export interface ToolContext extends ClusterState {
	readonly hasEnded: boolean;
}

/** `text` is the reason of a refusal, and otherwise names the effect: "Crash web-3". */
export type ToolEffect = { readonly text: string } & (
	| { readonly kind: "refusal" }
	| { readonly kind: "pick"; readonly toggled: readonly number[] }
	/** The list can be long, and is not needed for aiming. */
	| { readonly kind: "linkMenu"; readonly target: LinkOwner; listActions(): readonly Action[] }
	| { readonly kind: "clock"; readonly node: number }
	| { readonly kind: "repair"; readonly lines: readonly string[] }
	| { readonly kind: "action"; readonly action: Action; readonly target: DrawnTarget }
);

const { preview, refusals } = strings.faultTools;
const refusal = (text: string): ToolEffect => ({ kind: "refusal", text });

export function toolContextOf(state: RunState): ToolContext {
	return { ...clusterStateOf(state), hasEnded: isAtEnd(state) };
}

/** What a click on a spare that is off does; undefined for any other target. */
export function switchOnAction(target: DrawnTarget | null, context: ToolContext): Action | undefined {
	if (target?.kind !== "node" || context.hasEnded) return undefined;
	return commandsFor(target, context).find(({ id }) => id === "switchOn");
}

/** Healing a partition with more than two sides would reconnect more than the ends of this line. */
function standsForWall(target: DrawnTarget, { view }: ToolContext): boolean {
	const links = target.kind === "links" ? target.links : target.kind === "link" ? [target.link] : [];
	return view.partition?.length === 2 && links.some((link) => view.links[link]?.underPartition !== undefined);
}

function repairEffect(target: DrawnTarget, context: ToolContext): ToolEffect {
	const repairs = repairsAt(target, context);
	const name = targetName(context, target);
	if (repairs.length > 0) {
		const lines = repairLines(repairs, context.plan);
		if (target.kind === "group") return { kind: "repair", text: preview.repair(target.group.name), lines };
		const labels = [...new Set(repairs.map(({ label }) => label))].join(", ");
		const text = target.kind === "wall" ? strings.actions.healPartition : preview.other(labels, name);
		return { kind: "repair", text, lines };
	}
	if (standsForWall(target, context)) return repairEffect({ kind: "wall" }, context);
	if (switchOnAction(target, context) !== undefined) return refusal(refusals.isSpare(name));
	const faults = faultsAt(target, context);
	// The text of a fault without a repair says why it has none.
	if (faults[0] !== undefined) return refusal(faults[0].text);
	return refusal(context.view.partition === null ? refusals.notBroken(name) : refusals.onlyPartitioned(name));
}

function findAction({ actionId }: ActionTool, target: DrawnTarget, state: ClusterState): Action | undefined {
	const actions =
		target.kind === "node" || target.kind === "group" ? commandsFor(target, state) : menuOf(target, state);
	// A group's menu has another name for isolating it.
	const wantedId = target.kind === "group" && actionId === "isolate" ? "partition" : actionId;
	return actions.find(({ id }) => id === wantedId);
}

/** Why an action that the target's menu has replaced by a repair would change nothing; undefined if it would. */
function redundancyReason(action: Action, target: DrawnTarget, context: ToolContext): string | undefined {
	const { commandKind, line } = action;
	if (commandKind === undefined || line === undefined) return undefined;
	const nodes = target.kind === "node" ? [target.node] : [];
	const reason = statusDisabledReason(commandKind, nodes, { plan: context.plan, nodes: context.view.nodes });
	const isSame = ({ kind, link }: ActiveFault): boolean =>
		kind === commandKind && (link?.direction ?? "both") === "both";
	const fault = faultsAt(target, context).find(isSame);
	return reason ?? (fault && refusals.already(fault.text));
}

function actionEffect(tool: ActionTool, target: DrawnTarget, context: ToolContext): ToolEffect {
	const name = nameInSentence(context, target);
	// Its icon is a power button.
	const switchOn = tool === crashTool ? switchOnAction(target, context) : undefined;
	if (switchOn !== undefined) return { kind: "action", text: preview.switchOn(name), action: switchOn, target };
	const find = (view: FaultState): Action | undefined => findAction(tool, target, { ...context, view });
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

function linkMenu(tool: ActionTool, target: LinkOwner, context: ToolContext): readonly Action[] {
	const links = listLinks(target, context, (link) => {
		const effect = actionEffect(tool, { kind: "link", link }, context);
		if (effect.kind === "action") return effect.action;
		return { id: tool.actionId, label: tool.label, icon: tool.icon, disabledReason: effect.text };
	});
	if (tool !== cutTool || target.kind === "links") return links;
	const label = strings.faultTools.cutOff(nameInSentence(context, target));
	return [{ id: "cutOff", label, icon: "isolate", ...cutOffCommand(nodesOf(target), context) }, ...separated(...links)];
}

/** @param target null for a click on nothing */
export function effectOf(tool: FaultTool, target: DrawnTarget | null, context: ToolContext): ToolEffect {
	// A clock can still be read at the end.
	if (context.hasEnded && tool.kind !== "clock") return refusal(refusals.ended);
	switch (tool.kind) {
		case "clock":
			if (target?.kind !== "node") return refusal(refusals.needsTarget(tool.label, "node"));
			return { kind: "clock", node: target.node, text: preview.clock(nameInSentence(context, target)) };
		case "partition": {
			if (target?.kind !== "node" && target?.kind !== "group") return refusal(refusals.needsTarget(tool.label, "node"));
			const unpicked = nodesOf(target).filter((node) => !context.picked.has(node));
			const name = nameInSentence(context, target);
			if (unpicked.length > 0) return { kind: "pick", toggled: unpicked, text: preview.pick(name) };
			return { kind: "pick", toggled: nodesOf(target), text: preview.unpick(name) };
		}
		case "repair":
			if (target !== null && target.kind !== "message") return repairEffect(target, context);
			return refusal(singleFaults(context).length === 0 ? refusals.nothingBroken : refusals.needsFault);
		case "action":
			if (target === null || !acceptsTarget(tool, target))
				return refusal(refusals.needsTarget(tool.label, tool.target));
			if (tool.target === "link" && (target.kind === "links" || target.kind === "node" || target.kind === "group")) {
				const text = preview.links(targetName(context, target));
				return { kind: "linkMenu", text, target, listActions: () => fitMenu(linkMenu(tool, target, context)) };
			}
			return actionEffect(tool, target, context);
	}
}
