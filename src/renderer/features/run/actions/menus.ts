/**
 * The menus of a node, a group, a link and a message. The command descriptors provide the items; this module arranges
 * their sections and adds the actions that are not commands. Pure.
 */

import { singleRunModes } from "../../../../contract/window-actions.ts";
import { isLost } from "../../../../drawing/flights.ts";
import type { LinkDirection } from "../../../../shared/command/addresses.ts";
import { type Command, type CommandKind, commandKinds, descriptors } from "../../../../shared/command/command.ts";
import { formatCommand } from "../../../../shared/command/command-format.ts";
import { nodeName } from "../../../../shared/command/command-targets.ts";
import { commandHead } from "../../../../shared/command/command-verbs.ts";
import type { MenuContexts, MenuItem, MenuItems, MenuSection } from "../../../../shared/command/descriptor.ts";
import { required } from "../../../../shared/errors.ts";
import { noNodeFaults } from "../../../../shared/events/node-faults.ts";
import type { LinkView, NodeView } from "../../../../shared/events/snapshot.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import type { FlightView } from "../../../state/contract-types.ts";
import { strings } from "../../../strings.ts";
import { type Action, separated } from "./actions.ts";
import { type NodeStates, statusDisabledReason } from "./disabled-reason.ts";

const labels = strings.actions;
export const inspectAction: Action = {
	id: "inspect",
	label: labels.inspect,
	icon: "inspect",
	key: "Enter",
	modes: singleRunModes,
};
const moreAction: Action = { id: "more", label: labels.more, icon: "command", key: "/" };

function toAction(kind: CommandKind, item: MenuItem<object>, plan: Plan): Action {
	if ("items" in item)
		return { ...item, commandKind: kind, items: item.items.map((child) => toAction(kind, child, plan)) };
	if ("prompt" in item) {
		const { prompt, ...action } = item;
		return { ...action, commandKind: kind, commandPrefix: `${commandHead(kind, plan)} ${prompt} ` };
	}
	const { command, ...action } = item;
	return { ...action, commandKind: kind, line: formatCommand({ kind, ...command } as Command, plan) };
}

/** @returns a function that lists the actions of the given sections */
function sectionsOf<Place extends keyof MenuContexts>(
	place: Place,
	context: MenuContexts[Place],
	states: NodeStates,
): (...sections: readonly MenuSection[]) => readonly Action[] {
	const actionsOf = (kind: CommandKind): readonly Action[] => {
		const menu: MenuItems<object> = descriptors[kind].menu ?? {};
		const reason = statusDisabledReason(kind, "nodes" in context ? context.nodes : [], states);
		const actions = (menu[place]?.(context) ?? []).map((item) => toAction(kind, item, states.plan));
		return actions.map((action) => ({ ...action, disabledReason: action.disabledReason ?? reason }));
	};
	return (...sections) =>
		sections
			.flatMap((name) => commandKinds.filter((kind) => descriptors[kind].menu?.section === name))
			.flatMap(actionsOf);
}

/** The default action comes first: restart for a node that is down or off, otherwise crash. */
export function nodeActions(plan: Plan, node: number, view: NodeView | undefined): readonly Action[] {
	const { status, factorMilli = 1_000, faults = noNodeFaults } = view ?? {};
	const context = { plan, node, nodes: [node], names: nodeName(node, plan), status, factorMilli, faults };
	const sections = sectionsOf("node", context, { plan, nodes: { [node]: view } });
	return [
		...sections("status", "load", "network", "requests"),
		{ id: "diskMenu", label: labels.disk, icon: "drive", items: sections("disk") },
		{ id: "clockTool", label: labels.clock, icon: "clock" },
		...sections("ask"),
		...separated(moreAction),
	];
}

/**
 * For a region, the selection or the whole cluster. A command skips the nodes that it does not apply to.
 * The rarest come last, because the end of this menu goes into a submenu.
 */
export function groupActions(plan: Plan, nodes: readonly number[], views: NodeStates["nodes"]): readonly Action[] {
	const names = nodes.map((node) => nodeName(node, plan)).join(" ");
	const offNodes = nodes.filter((node) => views[node]?.status === "off");
	const sections = sectionsOf("group", { plan, nodes, names, offNodes }, { plan, nodes: views });
	return [
		...sections("status", "load"),
		...separated(...sections("network")),
		{ id: "pickAll", label: labels.pickAll, icon: "pick" },
		...sections("clock", "disk"),
	];
}

/** The actions that need no target. */
export function networkActions(plan: Plan): readonly Action[] {
	return sectionsOf("group", { plan, nodes: [], names: "", offNodes: [] }, { plan, nodes: {} })("network");
}

/** Healing only the partition leaves cut and held links as they are. */
export function wallActions(plan: Plan): readonly Action[] {
	const line = formatCommand({ kind: "healPartition" }, plan);
	return [{ id: "healPartition", label: labels.healPartition, icon: "heal", line }, ...networkActions(plan)];
}

export function linkActions(plan: Plan, link: number, view: LinkView | undefined): readonly Action[] {
	const { a, b } = required(plan.links[link], "the link of a menu");
	const sectionsFor = (direction: LinkDirection): ReturnType<typeof sectionsOf> => {
		const ends = direction === "backward" ? [b, a] : [a, b];
		const [from = "", to = ""] = ends.map((vertex) => planIndexOf(plan).vertexNames[vertex]);
		const state = view ?? { forward: "up", backward: "up", changes: [] };
		const place = direction === "both" ? "link" : "direction";
		return sectionsOf(place, { plan, link, direction, from, to, view: state }, { plan, nodes: {} });
	};
	const oneWay = (direction: LinkDirection): readonly Action[] => sectionsFor(direction)("status", "flow");
	const oneWayItems = [...oneWay("forward"), ...separated(...oneWay("backward"))];
	const sections = sectionsFor("both");
	return [
		...sections("partition", "status", "flow"),
		{ id: "oneWayMenu", label: labels.oneWay, icon: "oneWay", items: oneWayItems },
		...separated(...sections("properties")),
		...separated(inspectAction, moreAction),
	];
}

/** A lost message can only be inspected. */
export function messageActions(
	plan: Plan,
	flight: Pick<FlightView, "from" | "sequence" | "lostUs">,
): readonly Action[] {
	const trace: Action = { id: "trace", label: labels.traceMessage, icon: "events", modes: singleRunModes };
	const views = [inspectAction, trace];
	if (isLost(flight)) return views;
	const { from, sequence } = flight;
	const name = `${nodeName(from, plan)}#${sequence}`;
	return [...sectionsOf("message", { from, sequence, name }, { plan, nodes: {} })("flow"), ...separated(...views)];
}
