/** The context menu of any target: its commands, with the items that depend on the rest of the cluster. Pure. */
import type { RunMode } from "../../../../contract/window-actions.ts";
import type { Repair } from "../../../../shared/health/active-faults.ts";
import { strings } from "../../../strings.ts";
import type { DrawnTarget } from "../state/commands/tool.ts";
import { type Action, actionsInMode, type ClusterState, cutOffCommand, fitMenu } from "./actions.ts";
import { listLinks } from "./link-lists.ts";
import { groupActions, inspectAction, linkActions, messageActions, nodeActions, wallActions } from "./menus.ts";
import { faultsAt, repairLines, repairsAt, repairsOf } from "./repairs.ts";
import { type NodesTarget, nodesOf } from "./targets.ts";

const labels = strings.faultTools;

/** The commands of a node's or group's menu. A partition adds to the current one, which its descriptor cannot know. */
export function commandsFor(target: NodesTarget, state: ClusterState): readonly Action[] {
	const { plan, view } = state;
	const actions =
		target.kind === "node"
			? nodeActions(plan, target.node, view.nodes[target.node])
			: groupActions(plan, target.group.nodes, view.nodes);
	return actions.map((action) =>
		action.commandKind === "partition" ? { ...action, ...cutOffCommand(nodesOf(target), state) } : action,
	);
}

function repairItem(label: string, repairs: readonly Repair[], { plan }: ClusterState): readonly Action[] {
	return repairs.length === 0 ? [] : [{ id: "repair", label, icon: "repair", lines: repairLines(repairs, plan) }];
}

export function menuOf(target: DrawnTarget, state: ClusterState, mode: RunMode = "working"): readonly Action[] {
	return fitMenu(actionsInMode(actionsOf(target, state, mode), mode));
}

function actionsOf(target: DrawnTarget, state: ClusterState, mode: RunMode): readonly Action[] {
	const { plan, view } = state;
	/** Where a link cannot be inspected, its item lists that link's actions. */
	const linkItem = (link: number): Action =>
		actionsInMode([inspectAction], mode)[0] ?? {
			id: "link",
			label: "",
			icon: inspectAction.icon,
			items: menuOf({ kind: "link", link }, state, mode),
		};
	switch (target.kind) {
		case "node": {
			const repairs = repairsOf(faultsAt(target, state).filter(({ link }) => link !== null));
			// The default action stays first.
			return commandsFor(target, state).toSpliced(1, 0, ...repairItem(labels.repairOwnLink, repairs, state));
		}
		case "group": {
			const items = fitMenu(listLinks(target, state, linkItem));
			const links: Action = { id: "linkMenu", label: labels.links.inspect, icon: "inspect", items };
			const repair = repairItem(labels.repair, repairsAt(target, state), state);
			const actions = commandsFor(target, state).toSpliced(1, 0, ...repair);
			const afterNetwork = actions.findIndex(({ id }) => id === "pickAll");
			return items.length > 0 ? actions.toSpliced(afterNetwork, 0, links) : actions;
		}
		case "link":
			return linkActions(plan, target.link, view.links[target.link]);
		case "links":
			return listLinks(target, state, linkItem);
		case "message":
			return messageActions(plan, target.flight);
		case "wall":
			return wallActions(plan);
	}
}
