/**
 * The commands that the editor offers for a scenario. They derive from the descriptors: from the menu items of a healthy
 * node or link, and from the usage example of a command that has none. Pure.
 */

import { type CommandKind, commandKinds, descriptors, repairKindOf } from "../../shared/command/command.ts";
import { exampleValues, promptValues, withLabFileWord } from "../../shared/command/command-values.ts";
import { commandVerbs, joinWords } from "../../shared/command/command-verbs.ts";
import type { MenuIcon, MenuItem } from "../../shared/command/descriptor.ts";
import { faultEvents } from "../../shared/command/fault-events.ts";
import { noNodeFaults } from "../../shared/events/node-faults.ts";
import type { Plan } from "../../shared/plan/plan.ts";

export interface FaultOffer {
	readonly id: string;
	readonly label: string;
	readonly icon: MenuIcon;
	readonly kind: CommandKind;
	/** The text after the target, such as `4x`. */
	readonly values: string;
	/** Sets the lab's own value again, which can depend on the node. */
	readonly isReset?: true;
}

export type OfferItem =
	| FaultOffer
	| { readonly id: string; readonly label: string; readonly icon: MenuIcon; readonly items: readonly OfferItem[] };

export interface CommandOffers {
	readonly kind: CommandKind;
	readonly isRepair: boolean;
	/** Empty if no node or link of the lab can have this fault. */
	readonly items: readonly OfferItem[];
}

const normalFactorMilli = 1_000;
/** Stand for the target in a menu item's prompt. */
const placeholders = { from: "a", to: "b" } as const;

export const flattenOffers = (items: readonly OfferItem[]): readonly FaultOffer[] =>
	items.flatMap((item) => ("items" in item ? flattenOffers(item.items) : [item]));

export const capitalise = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** "Slow disk". */
export function commandLabel(kind: CommandKind): string {
	const { alias, verb, keyword = "" } = descriptors[kind].grammar;
	return capitalise(joinWords(alias ?? verb, keyword));
}

export function isRepair(kind: CommandKind): boolean {
	const roles = Object.keys(descriptors[kind].events).map((event) => faultEvents.get(event)?.role);
	return roles[0] === "repair" || commandKinds.some((fault) => repairKindOf(fault) === kind);
}

/** @returns null if the descriptor has no menu for its type of target */
function menuItemsOf(kind: CommandKind, plan: Plan): readonly MenuItem<object>[] | null {
	const { menu, target } = descriptors[kind];
	if (target === "link" && menu?.link !== undefined) {
		const view = { forward: "up", backward: "up", changes: [] } as const;
		return plan.links.length === 0 ? [] : menu.link({ plan, link: 0, direction: "both", ...placeholders, view });
	}
	if (target === "message" && menu?.message !== undefined)
		return menu.message({ from: 0, sequence: 1, name: placeholders.from });
	const itemsOfNode = menu?.node;
	if ((target !== "nodes" && target !== "node") || itemsOfNode === undefined) return null;
	const healthy = { plan, status: "up", factorMilli: normalFactorMilli, faults: noNodeFaults } as const;
	const items = plan.nodes.flatMap((_, node) =>
		itemsOfNode({ ...healthy, node, nodes: [node], names: placeholders.from }),
	);
	return [...new Map(items.map((item) => [item.id, item])).values()];
}

function toOffers(kind: CommandKind, items: readonly MenuItem<object>[], plan: Plan): readonly OfferItem[] {
	const { grammar } = descriptors[kind];
	return items.map((item) => {
		const { id, label, icon } = item;
		if ("items" in item) return { id, label, icon, items: toOffers(kind, item.items, plan) };
		const values = "command" in item ? grammar.format(item.command, plan) : promptValues(kind, item.prompt);
		return { id, label, icon, kind, values: withLabFileWord(values) };
	});
}

/** A repair is in no menu of a healthy target. A partition's items select its groups, which the picker does here. */
function offersOf(kind: CommandKind, plan: Plan): readonly OfferItem[] {
	const items = isRepair(kind) ? null : menuItemsOf(kind, plan);
	if (items !== null) return toOffers(kind, items, plan);
	const icon = isRepair(kind) ? "heal" : descriptors[kind].target === "groups" ? "isolate" : "command";
	return [{ id: kind, label: commandLabel(kind), icon, kind, values: exampleValues(kind) }];
}

/** The values that end a fault of this kind on a node, such as `1x`; empty if another command ends it. */
export function resetValues(kind: CommandKind, node: number, plan: Plan): string {
	const { inverse, grammar } = descriptors[kind];
	return inverse?.kind === "reset" ? grammar.format(inverse.values({ nodes: [node] }, plan), plan) : "";
}

function resetOffers({ kind, items }: CommandOffers, plan: Plan): readonly CommandOffers[] {
	const { inverse } = descriptors[kind];
	if (inverse?.kind !== "reset" || inverse.label === undefined || items.length === 0) return [];
	const values = resetValues(kind, 0, plan);
	const offer = { id: `reset ${kind}`, label: inverse.label, icon: "heal", kind, values, isReset: true } as const;
	return [{ kind, isRepair: true, items: [offer] }];
}

/** Every command that a scenario can have, in the order of the registry. */
export function faultOffers(plan: Plan): readonly CommandOffers[] {
	return commandKinds
		.filter((kind) => kind !== "skip" && commandVerbs.includes(descriptors[kind].grammar.verb))
		.map((kind) => ({ kind, isRepair: isRepair(kind), items: offersOf(kind, plan) }))
		.flatMap((offers) => [offers, ...resetOffers(offers, plan)]);
}
