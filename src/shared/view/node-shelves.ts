/** Helpers for services whose members all have the same shelf. Pure. */

import type { Plan } from "../plan/plan.ts";
import { placeId } from "./gauges.ts";
import type { LabOutline } from "./outline.ts";
import type { ShelfPlace } from "./shelves.ts";

type Look = Omit<ShelfPlace, "id" | "owner" | "nodes">;

/** The id of each place is `placeId(shelf, node)`. */
export function placeOnEach(shelf: string, nodes: readonly number[], look: Look): readonly ShelfPlace[] {
	return nodes.map((node) => ({ id: placeId(shelf, node), owner: "node", nodes: [node], ...look }));
}

/** A shelf about all members together. Empty if the lab has none. */
export function placeOnLab(id: string, members: readonly number[], look: Look): readonly ShelfPlace[] {
	return members.length === 0 ? [] : [{ id, owner: "lab", nodes: [], ...look }];
}

/** Strips the prefix up to the last dash if all names share it: `node-1` becomes `1`. */
export function shortName(name: string, names: readonly string[]): string {
	const prefix = name.slice(0, name.lastIndexOf("-") + 1);
	return prefix !== "" && names.every((other) => other.startsWith(prefix)) ? name.slice(prefix.length) : name;
}

const sampleCharsMax = 10;

/** The `sample` of a place whose tokens have these texts. */
export function sampleOf(texts: readonly string[]): string {
	return texts.reduce((longest, text) => (text.length > longest.length ? text : longest), "9").slice(0, sampleCharsMax);
}

export const namesOf = (plan: Plan, nodes: readonly number[]): readonly string[] =>
	nodes.flatMap((node) => plan.nodes[node]?.name ?? []);

export function shortNamesOf(plan: Plan, nodes: readonly number[]): readonly string[] {
	return namesOf(plan, nodes).map((name, _, names) => shortName(name, names));
}

/** For a lesson that says in a line of its own what the lab's shelf shows. */
export function withoutLabShelves(outline: LabOutline): LabOutline {
	return { ...outline, shelves: outline.shelves.filter(({ owner }) => owner !== "lab") };
}
