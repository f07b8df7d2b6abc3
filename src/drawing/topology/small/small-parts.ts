/** Lists what the small cluster shows, in the tiers and groups of the full drawing. It knows no sizes. Pure. */

import { required } from "../../../shared/errors.ts";
import { groupBy } from "../../../shared/group-by.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { ComputerOutline } from "../../../shared/view/computer.ts";
import type { LabOutline, NodeGroup } from "../../../shared/view/outline.ts";
import { startsWithWiring } from "../cluster-layout.ts";
import { type Block, findStructure, isClient } from "../flow-layout/blocks.ts";
import { castOf } from "../racks/rack-layout.ts";
import { buildModel, globOf, homesOf, type Item, isGroupItem, type TopologyModel } from "../topology-model.ts";

export interface FramePart {
	readonly kind: "frame";
	readonly group: NodeGroup;
	readonly nodes: readonly number[];
	/** Beside the title, such as a rack's name server. */
	readonly headNode?: number | undefined;
}

export type Part =
	| { readonly kind: "single"; readonly vertex: number }
	| FramePart
	| (Omit<FramePart, "kind"> & { readonly kind: "ring" });

export interface Parts {
	readonly tiers: readonly (readonly Part[])[];
	/** Supporting parts, off the way of the work. */
	readonly asides: readonly Part[];
	/** The user's own node, which stands apart from the racks. */
	readonly laptop?: number | undefined;
}

export interface PartSource {
	readonly plan: Plan;
	readonly outline: LabOutline;
	readonly hidden: ReadonlySet<number>;
}

function familyOf({ nodes: all }: Plan, nodes: readonly number[]): NodeGroup {
	const name = globOf(nodes.map((node) => required(all[node], "a node").name));
	return { id: `family:${nodes[0]}`, title: name, name, nodes, isFolded: false };
}

function partOfItem(plan: Plan, item: Item): Part {
	if (!isGroupItem(item)) return { kind: "single", vertex: item.vertices[0] };
	return { kind: "frame", group: item.group ?? familyOf(plan, item.vertices), nodes: item.vertices };
}

function partsOfBlock(plan: Plan, block: Block): readonly Part[] {
	switch (block.kind) {
		case "item":
			return [partOfItem(plan, block.item)];
		case "ring":
			return [{ kind: "ring", group: familyOf(plan, block.nodes), nodes: block.nodes }];
		case "frame": {
			const inner = block.tiers.flat();
			const [only] = inner;
			const kind = inner.length === 1 && only?.kind === "ring" ? "ring" : "frame";
			return [{ kind, group: block.group, nodes: inner.flatMap(({ nodes }) => nodes) }];
		}
		case "shelves":
			return [];
	}
}

function rackParts(source: PartSource, computer: ComputerOutline): Parts {
	const { laptop, namesGroup, nameServers, racks } = castOf(source, computer);
	const servers = nameServers.flatMap(({ vertices }) => vertices);
	const frames = racks.map(
		({ group, nodes }): FramePart => ({
			kind: "frame",
			group,
			nodes,
			headNode: servers.find((node) => group.nodes.includes(node)),
		}),
	);
	const others = servers.filter((node) => frames.every(({ headNode }) => headNode !== node));
	const asides: readonly Part[] = others.length === 0 ? [] : [{ kind: "frame", group: namesGroup, nodes: others }];
	return { tiers: [frames], asides, laptop: laptop?.vertices[0] };
}

/** Where the network is the subject, its switches are drawn too, in tiers by their distance from a client. */
function wiringParts(plan: Plan, { items, neighbours }: TopologyModel): Parts {
	const depths = new Map([[Math.max(0, items.findIndex(isClient)), 0]]);
	for (const [item, depth] of depths)
		for (const next of neighbours[item] ?? []) if (!depths.has(next)) depths.set(next, depth + 1);
	const partOf = (item: number): Part => partOfItem(plan, required(items[item], "an item"));
	return {
		tiers: groupBy([...depths.keys()], (item) => depths.get(item)).map((tier) => tier.map(partOf)),
		asides: [...items.keys()].filter((item) => !depths.has(item)).map(partOf),
	};
}

export function listParts(source: PartSource): Parts {
	const { plan, outline, hidden } = source;
	if (plan.nodes.every((_, node) => hidden.has(node))) return { tiers: [], asides: [] };
	if (outline.computer !== undefined) return rackParts(source, outline.computer);
	if (plan.switches.length > 0 && startsWithWiring(plan, outline))
		return wiringParts(plan, buildModel(plan, { hidden }));
	const homes = homesOf(outline.groups);
	const { tiers, asides } = findStructure({ model: buildModel(plan, { hidden, homes }), outline, homes }, false);
	const partsOf = (blocks: readonly Block[]): readonly Part[] => blocks.flatMap((block) => partsOfBlock(plan, block));
	return { tiers: tiers.map(partsOf), asides: partsOf(asides) };
}
