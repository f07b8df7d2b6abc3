/** Divides a lab into the blocks that the flow view places: single items, rings and frames. It knows no sizes. Pure. */

import { required } from "../../../shared/errors.ts";
import { groupBy } from "../../../shared/group-by.ts";
import type { Calls, LabOutline, NodeGroup } from "../../../shared/view/outline.ts";
import type { ShelfPlace } from "../../../shared/view/shelves.ts";
import type { Point } from "../../geometry/points.ts";
import { shapeForRole } from "../../node-state.ts";
import { centroid, globOf, type Item, isGroupItem, isSpareTile, type TopologyModel } from "../topology-model.ts";
import { families, findMeshes, findNodeCycles, findRings } from "../wiring-layout/rings.ts";
import { hintedPositions } from "../wiring-layout/unit-positions.ts";
import { callsBetween, rankInTiers } from "./ranks.ts";
import { isShelfOfGroup } from "./shelf-rooms.ts";

export type Block = {
	readonly nodes: readonly number[];
	/** 0..1, if the drawing follows the lab's positions. */
	readonly position: Point | undefined;
} & (
	| { readonly kind: "item"; readonly item: Item }
	| { readonly kind: "ring"; readonly items: readonly Item[] }
	| { readonly kind: "frame"; readonly group: NodeGroup; readonly tiers: Tiers }
	| { readonly kind: "shelves"; readonly places: readonly ShelfPlace[] }
);

export type Tiers = readonly (readonly Block[])[];

export interface Structure {
	readonly tiers: Tiers;
	/** Free shelves, and supporting groups that are off the way of the work. They go into a free corner. */
	readonly asides: readonly Block[];
	/** Their nodes, even if they have to join a tier. */
	readonly asideNodes: ReadonlySet<number>;
	/** The pairs of nodes that a line may join. */
	readonly connections: readonly Calls[];
	readonly followsPositions: boolean;
}

export interface BlockSource {
	readonly model: TopologyModel;
	readonly outline: LabOutline;
	/** By node: the group that it is drawn in. */
	readonly homes: ReadonlyMap<number, NodeGroup>;
}

const ringSizeMin = 3;
/** More equal nodes than this share a frame, and one flow. */
const fanSizeMax = 10;
const wholeTierLengthMax = 8;
const longFanSizeMin = 7;

export const isClient = ({ role }: Pick<Item, "role">): boolean => shapeForRole(role) === "circle" || role === "laptop";

export const isTileBlock = (block: Block | undefined): boolean => block?.kind === "item" && isSpareTile(block.item);

/** More equal nodes than a column has room for at their full size. */
export function isLongFan(tier: readonly Block[]): boolean {
	const roles = tier.flatMap((block) => (block.kind === "item" && block.item.kind === "node" ? block.item.role : []));
	return tier.length >= longFanSizeMin && roles.length === tier.length && new Set(roles).size === 1;
}

/** A short tier of different nodes stays whole, because each has lines of its own that would cross the other half. */
export function canSplit(tier: readonly Block[]): boolean {
	const roles = tier.flatMap((block) => (block.kind === "item" && block.item.kind === "node" ? block.item.role : []));
	return tier.length > wholeTierLengthMax || new Set(roles).size <= 1;
}

/** Where the services declare no calls, the work is taken to spread from the clients along the links. */
function inferCalls({ items, neighbours }: TopologyModel, declared: readonly Calls[]): readonly Calls[] {
	const known = new Set(declared.flatMap(({ from, to }) => [...from, ...to]));
	const isKnown = (item: Item): boolean => item.vertices.some((node) => known.has(node));
	const reachedFrom = (start: number): readonly number[] => {
		const reached = new Set(neighbours[start]);
		for (const item of reached)
			if (items[item]?.kind === "switch") for (const next of neighbours[item] ?? []) reached.add(next);
		return [...reached].filter((item) => items[item]?.kind !== "switch" && items[item]?.kind !== "folded");
	};
	const depths = new Map<number, number>(items.flatMap((item, index) => (isClient(item) ? [[index, 0] as const] : [])));
	const calls: Calls[] = [];
	for (const [item, depth] of depths)
		for (const next of reachedFrom(item)) {
			if (!depths.has(next)) depths.set(next, depth + 1);
			const [from, to] = [required(items[item], "an item"), required(items[next], "an item")];
			if (depths.get(next) === depth + 1 && !(isKnown(from) && isKnown(to)))
				calls.push({ from: from.vertices, to: to.vertices });
		}
	return calls;
}

/** The index of the hinted tier that first names one of the nodes; -1 if none does. */
const hintedTierOf = ({ tiers }: LabOutline, nodes: readonly number[]): number =>
	(tiers?.nodes ?? []).findIndex((tier) => tier.some((node) => nodes.includes(node)));

/** The items of each ring. Peers that a frame, a hint or their positions keep apart form none. */
function ringsOf({ model, outline, homes }: BlockSource, positions: readonly Point[] | undefined): readonly Item[][] {
	const itemsAt = (indices: readonly number[]): Item[] => indices.map((item) => required(model.items[item], "an item"));
	const peers = outline.peers.map((nodes) =>
		model.items.filter(({ kind, vertices }) => kind === "node" && nodes.includes(vertices[0])),
	);
	const candidates =
		positions === undefined
			? [...findNodeCycles(model).map(itemsAt), ...peers, ...findMeshes(model).map(itemsAt)]
			: [
					...findRings(model, positions).map(({ members }) => itemsAt(members)),
					...peers.filter((items) => items.every(({ hint }) => hint === undefined)),
				];
	const isOnlyFrame = new Set([...homes.values()].filter(({ isFolded }) => !isFolded)).size === 1;
	const rings: Item[][] = [];
	for (const items of candidates) {
		const spots = items.map(({ vertices }) => `${homes.get(vertices[0])?.id} ${hintedTierOf(outline, vertices)}`);
		const [home] = items.map(({ vertices }) => homes.get(vertices[0]));
		const hasRoom = home === undefined || isOnlyFrame || home.isFolded;
		const isFree = !rings.flat().some((item) => items.includes(item));
		if (items.length >= ringSizeMin && new Set(spots).size === 1 && hasRoom && isFree) rings.push(items);
	}
	return rings;
}

/** The groups of large families, such as `web-*`, by node. */
function familyGroups({ model, outline, homes }: BlockSource): ReadonlyMap<number, NodeGroup> {
	const groups = families(model).flatMap((members): NodeGroup[] => {
		const items = members
			.map((item) => required(model.items[item], "an item"))
			.filter(({ vertices }) => !homes.has(vertices[0]));
		const nodes = items.map(({ vertices }) => vertices[0]);
		const fanSize = items.filter((item) => !isSpareTile(item)).length;
		if (fanSize <= fanSizeMax || new Set(nodes.map((node) => hintedTierOf(outline, [node]))).size > 1) return [];
		const name = globOf(items.map((item) => item.name));
		return [{ id: `family:${nodes[0]}`, title: name, name, nodes, isFolded: false }];
	});
	return new Map(groups.flatMap((group) => group.nodes.map((node) => [node, group] as const)));
}

function blocksOf(source: BlockSource, calls: readonly Calls[], positions: readonly Point[] | undefined): Block[] {
	const { model, homes } = source;
	const rings = ringsOf(source, positions);
	const drawn = model.items.filter(({ kind }) => kind !== "switch");
	const leaves = groupBy(drawn, (item) => (rings.find((ring) => ring.includes(item))?.[0] ?? item).vertices[0]).map(
		(items): Block => {
			const nodes = items.flatMap(({ vertices }) => vertices);
			const position =
				positions && centroid(items.map((item) => required(positions[model.items.indexOf(item)], "a position")));
			const item = items[0];
			const ring = rings.find((members) => members.includes(item));
			return ring ? { kind: "ring", items: ring, nodes, position } : { kind: "item", item, nodes, position };
		},
	);
	const ofFamilies = positions === undefined ? familyGroups(source) : undefined;
	const groupOf = (block: Block): NodeGroup | undefined => {
		if (block.kind === "item" && block.item.kind === "folded") return undefined;
		const [home, ...others] = new Set(block.nodes.map((node) => homes.get(node)));
		if (others.length > 0) return undefined;
		return home ?? (block.kind === "item" ? ofFamilies?.get(block.item.vertices[0]) : undefined);
	};
	return groupBy(leaves, (block) => groupOf(block)?.id ?? block.nodes[0]).map((members): Block => {
		const first = members[0];
		const group = groupOf(first);
		if (group === undefined) return first;
		if (members.length === 1 && first.kind === "item") {
			if (isGroupItem(first.item)) return { ...first, item: { ...first.item, group } };
			if (isClient(first.item) && group.region !== undefined && group.nodes.length === 1) return first;
		}
		const position =
			positions && centroid(members.map((member) => required(member.position, "the position of a block")));
		const nodes = members.flatMap((member) => member.nodes);
		return { kind: "frame", group, tiers: rankInTiers(members, calls), nodes, position };
	});
}

/** Blocks that the hints do not name follow in tiers of their own. */
function tiersOf(blocks: readonly Block[], outline: LabOutline, calls: readonly Calls[]): Tiers {
	const hinted = (outline.tiers?.nodes ?? []).map((written, tier) => {
		const rankOf = ({ nodes }: Block): number => written.findIndex((node) => nodes.includes(node));
		return blocks.filter(({ nodes }) => hintedTierOf(outline, nodes) === tier).sort((a, b) => rankOf(a) - rankOf(b));
	});
	const others = blocks.filter((block) => !hinted.flat().includes(block));
	return [...hinted, ...rankInTiers(others, calls)].filter(({ length }) => length > 0);
}

/** The lab's shelves, and those of drawn groups that have no frame. */
function freeShelvesOf({ shelves }: LabOutline, blocks: readonly Block[]): readonly Block[] {
	const frameless = blocks.filter(
		(block) => block.kind === "ring" || (block.kind === "item" && !isGroupItem(block.item)),
	);
	const places = shelves.filter(
		(place) => place.owner === "lab" || frameless.some(({ nodes }) => isShelfOfGroup(place, nodes)),
	);
	return places.length === 0 ? [] : [{ kind: "shelves", places, nodes: [], position: { x: 0, y: 0 } }];
}

export function findStructure(source: BlockSource, followsPositions: boolean): Structure {
	const { model, outline, homes } = source;
	const calls = [...outline.calls, ...inferCalls(model, outline.calls)];
	const blocks = blocksOf(source, calls, followsPositions ? hintedPositions(model) : undefined);
	// Without switches, a folded group's own links put it on the way of the work, if it has clients or is called.
	const isOfClients = (block: Block | undefined): boolean => block?.kind === "item" && isClient(block.item);
	const pairs = model.items.some(({ kind }) => kind === "switch") ? [] : callsBetween(blocks, outline.calls);
	const working = new Set(pairs.flatMap(([from, to]) => (isOfClients(blocks[from]) ? [from, to] : [to])));
	const isAside = ({ nodes }: Block, index: number): boolean =>
		nodes[0] !== undefined &&
		homes.get(nodes[0])?.isFolded === true &&
		(outline.tiers === undefined ? !working.has(index) : hintedTierOf(outline, nodes) < 0);
	const asides = blocks.every(isAside) ? [] : blocks.filter(isAside);
	const main = blocks.filter((block) => !asides.includes(block));
	const links = model.edges.flatMap(({ a, b }): Calls[] => {
		const [from, to] = [required(model.items[a], "an item"), required(model.items[b], "an item")];
		return from.kind === "folded" || to.kind === "folded" ? [] : [{ from: from.vertices, to: to.vertices }];
	});
	const tiers = followsPositions ? [main] : tiersOf(main, outline, calls);
	const asideNodes = new Set(asides.flatMap(({ nodes }) => nodes));
	return {
		tiers,
		asides: [...freeShelvesOf(outline, blocks), ...asides],
		asideNodes,
		connections: [...calls, ...links],
		followsPositions,
	};
}
