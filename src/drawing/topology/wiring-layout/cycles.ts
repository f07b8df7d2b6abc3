/** Finds rings of neighbours: nodes or switches of one kind, each linked to the next and to the previous one. Pure. */

import { required } from "../../../shared/errors.ts";
import { groupBy } from "../../../shared/group-by.ts";
import type { Item, TopologyModel } from "../topology-model.ts";

/** Three linked nodes are a mesh of peers, which needs no links to be understood. */
const lengthsMin = { node: 4, switch: 3 };
const squareLength = 4;

const stemOf = ({ name }: Item): string => name.replace(/\d+$/, "");

/** The links among the members, by member, without the chains that merely hang on the rest. */
function coreOf({ neighbours }: TopologyModel, members: readonly number[]): ReadonlyMap<number, ReadonlySet<number>> {
	const core = new Map(members.map((item) => [item, new Set<number>()]));
	for (const [item, linked] of core) for (const other of neighbours[item] ?? []) if (core.has(other)) linked.add(other);
	const pending = [...members];
	for (const item of pending) {
		const linked = core.get(item);
		if (linked === undefined || linked.size > 1) continue;
		core.delete(item);
		for (const other of linked) core.get(other)?.delete(item);
		pending.push(...linked);
	}
	return core;
}

/** Each cycle begins at its first item, and continues with the earlier of that item's neighbours. */
function cyclesAmong(model: TopologyModel, members: readonly number[]): readonly (readonly number[])[] {
	const core = coreOf(model, members);
	const visited = new Set<number>();
	const cycles: number[][] = [];
	for (const start of core.keys()) {
		const walk: number[] = [];
		let item = start;
		while (!visited.has(item) && core.get(item)?.size === 2) {
			visited.add(item);
			const onward = [...(core.get(item) ?? [])].filter((other) => other !== walk.at(-1));
			walk.push(item);
			item = Math.min(...onward);
		}
		if (item === start && walk.length > 0) cycles.push(walk);
	}
	return cycles;
}

/** Two equal items between two others, such as the web servers between a balancer and a database, are tiers. */
function isRing({ items }: TopologyModel, cycle: readonly number[]): boolean {
	const members = cycle.map((item) => required(items[item], "an item"));
	const stemCount = new Set(members.map(stemOf)).size;
	if (cycle.length === squareLength) return stemCount === 1 || stemCount === squareLength;
	return cycle.length >= lengthsMin[members[0]?.kind === "switch" ? "switch" : "node"];
}

/** @returns the items of each ring, in the order of its links; no item is in two rings */
export function findCycles(model: TopologyModel): readonly (readonly number[])[] {
	const { items } = model;
	const singles = [...items.keys()].filter((item) => items[item]?.kind === "node" || items[item]?.kind === "switch");
	const roleKey = ({ kind, region, role }: Item): string => `${kind} ${region} ${role}`;
	// By name too, because a node that is linked to several members hides the ring among all nodes of that role.
	const familyKey = (item: Item): string => `${roleKey(item)} ${stemOf(item)}`;
	const rings: (readonly number[])[] = [];
	for (const keyOf of [roleKey, familyKey]) {
		const taken = new Set(rings.flat());
		const free = singles.filter((item) => !taken.has(item));
		for (const members of groupBy(free, (item) => keyOf(required(items[item], "an item"))))
			rings.push(...cyclesAmong(model, members).filter((cycle) => isRing(model, cycle)));
	}
	return rings;
}
