/** The context menu of any target: its commands, with the items that depend on the rest of the cluster. Pure. */
import type { Repair } from "../../../../shared/health/active-faults.ts";
import { strings } from "../../../strings.ts";
import type { DrawnTarget } from "../state/commands/tool.ts";
import { type Action, type ClusterState, cutOffCommand } from "./actions.ts";
import { listLinks } from "./link-lists.ts";
import { groupActions, inspectAction, linkActions, messageActions, nodeActions, wallActions } from "./menus.ts";
import { faultsAt, repairLines, repairsAt, repairsOf } from "./repairs.ts";
import { type NodesTarget, nodesOf } from "./targets.ts";

const labels = strings.faultTools;

/** The commands of a node's or group's menu. A partition adds to the current one, which its descriptor cannot know. */
export function commandsFor(target: NodesTarget, state: ClusterState): readonly Action[] {
	const { plan, view, picked } = state;
	const actions =
		target.kind === "node"
			? nodeActions(plan, target.node, view.nodes[target.node], picked.has(target.node))
			: groupActions(plan, target.group.nodes, view.nodes);
	return actions.map((action) =>
		action.commandKind === "partition" ? { ...action, ...cutOffCommand(nodesOf(target), state) } : action,
	);
}

function repairItem(label: string, repairs: readonly Repair[], { plan }: ClusterState): readonly Action[] {
	return repairs.length === 0 ? [] : [{ id: "repair", label, icon: "repair", lines: repairLines(repairs, plan) }];
}

export function menuOf(target: DrawnTarget, state: ClusterState): readonly Action[] {
	const { plan, view } = state;
	switch (target.kind) {
		case "node": {
			const repairs = repairsOf(faultsAt(target, state).filter(({ link }) => link !== null));
			// The default action stays first.
			return commandsFor(target, state).toSpliced(1, 0, ...repairItem(labels.repairOwnLink, repairs, state));
		}
		case "group": {
			const items = listLinks(target, state, () => inspectAction);
			const links: Action = { id: "linkMenu", label: labels.links.inspect, icon: "inspect", items };
			const repair = repairItem(labels.repair, repairsAt(target, state), state);
			return [...commandsFor(target, state).toSpliced(1, 0, ...repair), ...(items.length > 0 ? [links] : [])];
		}
		case "link":
			return linkActions(plan, target.link, view.links[target.link]);
		case "links":
			return listLinks(target, state, () => inspectAction);
		case "message":
			return messageActions(plan, target.flight);
		case "wall":
			return wallActions(plan);
	}
}
