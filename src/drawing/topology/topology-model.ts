/**
 * Reduces a plan to the items and edges that a topology draws: omits hidden nodes, and merges the nodes of large
 * groups. Pure.
 */

import { required } from "../../shared/errors.ts";
import { groupBy } from "../../shared/group-by.ts";
import type { DrawingPlan } from "../../shared/plan/plan.ts";
import type { NodeGroup } from "../../shared/view/outline.ts";
import type { Point } from "../geometry/points.ts";

/** The part of a `Plan` that a layout needs. Vertices are numbered nodes first, then switches. */
export interface TopologyPlan {
	readonly regions: readonly string[];
	readonly nodes: readonly {
		readonly name: string;
		readonly role: string;
		readonly region: number;
		readonly position?: readonly [number, number] | undefined;
	}[];
	readonly switches: readonly { readonly name: string; readonly region: number }[];
	readonly links: readonly { readonly a: number; readonly b: number }[];
	readonly drawing?: DrawingPlan;
}

export interface Item {
	/** A `summary` is a collapsed large group, and a `grid` an expanded one. A `folded` group has supporting nodes. */
	readonly kind: "node" | "switch" | "summary" | "grid" | "folded";
	/** The group of the lab's outline that it draws, if any. */
	readonly group?: NodeGroup | undefined;
	/** Ascending. The first one identifies the item. */
	readonly vertices: readonly [number, ...number[]];
	readonly name: string;
	readonly role: string;
	/** Index into the plan's regions, or -1. */
	readonly region: number;
	/** The lab's position, 0..1. */
	readonly hint: Point | undefined;
	/** Links with at least one end at the item. */
	readonly links: readonly number[];
	/** Of a spare that is drawn as the tile which switches it on. */
	readonly tileText?: string | undefined;
}

/** A tile is placed by its links, like the node that it will become, but they are not drawn. */
export const isSpareTile = (item: Pick<Item, "tileText"> | undefined): boolean => item?.tileText !== undefined;

export const touchesSpareTile = ({ items }: Pick<TopologyModel, "items">, { a, b }: Edge): boolean =>
	isSpareTile(items[a]) || isSpareTile(items[b]);

export const isGroupItem = ({ kind }: Pick<Item, "kind">): boolean => kind !== "node" && kind !== "switch";

/** Whether the members of an item are too small for names. */
export const hasNamelessMembers = (item: Pick<Item, "kind"> | undefined): boolean =>
	item?.kind === "summary" || item?.kind === "folded";

/** All links between two items. */
export interface Edge {
	/** `a` and `b` are item indices. */
	readonly a: number;
	readonly b: number;
	readonly links: readonly number[];
}

export interface TopologyModel {
	readonly items: readonly Item[];
	readonly edges: readonly Edge[];
	/** Adjacent items, by item. */
	readonly neighbours: readonly (readonly number[])[];
	readonly linksOfVertex: readonly (readonly number[])[];
}

export interface ModelOptions {
	readonly hidden?: ReadonlySet<number>;
	/** The texts of the spares that are drawn as tiles. */
	readonly tiles?: ReadonlyMap<number, string>;
	/** By node: replaces its position in the lab. */
	readonly hints?: ReadonlyMap<number, Point>;
	/** A group is expanded if this contains its first node. */
	readonly expanded?: ReadonlySet<number>;
	/** False gives every node its own place. */
	readonly collapses?: boolean;
	/** By node: the group that it is drawn in. */
	readonly homes?: ReadonlyMap<number, NodeGroup>;
	/** Only the wiring follows them, because the flow view hides its switches. */
	readonly switchPositions?: DrawingPlan["switchPositions"];
}

/** By node: the first of its groups, in which it is drawn. */
export const homesOf = (groups: readonly NodeGroup[]): ReadonlyMap<number, NodeGroup> =>
	new Map(groups.toReversed().flatMap((group) => group.nodes.map((node) => [node, group] as const)));

/** Expands or collapses a group. */
export function toggleExpanded(expanded: ReadonlySet<number>, members: readonly number[]): ReadonlySet<number> {
	const isExpanded = members[0] !== undefined && expanded.has(members[0]);
	return new Set(isExpanded ? [...expanded].filter((node) => !members.includes(node)) : [...expanded, ...members]);
}

/** With more nodes, groups are collapsed. */
export const namedNodesMax = 32;
/** Nodes of this role always show their load; others once they have some. */
export const busyRole = "web";
const groupSizeMin = 3;
/** Once groups are collapsed, this many items are left at most, if possible. */
const collapsedItemsMax = 20;

type PlanNode = TopologyPlan["nodes"][number];

/** Definitions of a group, from the narrowest. The first that leaves few enough items is used. */
const groupKeys: readonly ((node: PlanNode) => string)[] = [
	({ name, role, region }) => `${region} ${role} ${/^[A-Za-z]*/.exec(name)?.[0]}`,
	({ role, region }) => `${region} ${role}`,
	({ region }) => `${region}`,
];

export const mean = (values: readonly number[]): number =>
	values.reduce((sum, value) => sum + value, 0) / Math.max(1, values.length);
export const centroid = (points: readonly Point[]): Point => ({
	x: mean(points.map(({ x }) => x)),
	y: mean(points.map(({ y }) => y)),
});

/** Collapses the largest groups first, and groups of the same size alike. */
function findGroups({ nodes }: TopologyPlan, visible: readonly number[]): readonly (readonly number[])[] {
	if (visible.length <= namedNodesMax) return [];
	let collapsed: number[][] = [];
	for (const keyOf of groupKeys) {
		let itemCount = visible.length;
		collapsed = [];
		for (const group of groupBy(visible, (node) => keyOf(required(nodes[node], "a node"))).sort(
			(a, b) => b.length - a.length,
		)) {
			if (group.length < groupSizeMin || (itemCount <= collapsedItemsMax && group.length !== collapsed.at(-1)?.length))
				break;
			collapsed.push(group);
			itemCount -= group.length - 1;
		}
		if (itemCount <= collapsedItemsMax) break;
	}
	return collapsed;
}

/** The glob that commands accept for the names, such as `web-*`. */
export function globOf(names: readonly string[]): string {
	let prefix = (names[0] ?? "").replace(/\d+$/, "");
	while (!names.every((name) => name.startsWith(prefix) && name !== prefix) && prefix !== "")
		prefix = prefix.slice(0, -1);
	return `${prefix}*`;
}

function createItem(
	{ nodes, switches }: TopologyPlan,
	vertices: Item["vertices"],
	{ expanded, switchPositions, tiles, hints: given }: ModelOptions,
): Omit<Item, "links"> {
	const [first] = vertices;
	const node = nodes[first];
	if (node === undefined) {
		const { name = "", region = -1 } = switches[first - nodes.length] ?? {};
		const position = switchPositions?.find((placed) => placed.name === name)?.position;
		const hint = position && { x: position[0], y: position[1] };
		return { kind: "switch", vertices, name, role: "switch", region, hint };
	}
	const members = vertices.map((vertex) => required(nodes[vertex], "a node"));
	const hints = vertices.flatMap((vertex) => {
		const position = nodes[vertex]?.position;
		return given?.get(vertex) ?? (position === undefined ? [] : { x: position[0], y: position[1] });
	});
	const item = {
		vertices,
		role: node.role,
		region: node.region,
		hint: hints.length === 0 ? undefined : centroid(hints),
	};
	if (vertices.length === 1) return { ...item, kind: "node", name: node.name, tileText: tiles?.get(first) };
	return { ...item, kind: expanded?.has(first) ? "grid" : "summary", name: globOf(members.map(({ name }) => name)) };
}

export function buildModel(plan: TopologyPlan, options: ModelOptions): TopologyModel {
	const { hidden, expanded, collapses = true, homes, tiles } = options;
	const vertices = Array.from({ length: plan.nodes.length + plan.switches.length }, (_, vertex) => vertex).filter(
		(vertex) => !hidden?.has(vertex),
	);
	const foldOf = (node: number): NodeGroup | undefined =>
		homes?.get(node)?.isFolded && !expanded?.has(node) ? homes.get(node) : undefined;
	const nodes = vertices.filter(
		(vertex) => vertex < plan.nodes.length && foldOf(vertex) === undefined && !tiles?.has(vertex),
	);
	const leaderOf = new Map(
		(collapses ? findGroups(plan, nodes) : []).flatMap((group) => group.map((node) => [node, group[0]] as const)),
	);
	const linksOfVertex = Array.from({ length: plan.nodes.length + plan.switches.length }, (): number[] => []);
	for (const [link, { a, b }] of plan.links.entries()) for (const end of [a, b]) linksOfVertex[end]?.push(link);
	const items = groupBy(vertices, (vertex) => foldOf(vertex)?.id ?? leaderOf.get(vertex) ?? vertex).map(
		(group): Item => ({
			...createItem(plan, group, options),
			...(foldOf(group[0]) && { kind: "folded", group: foldOf(group[0]), tileText: undefined }),
			links: [...new Set(group.flatMap((vertex) => linksOfVertex[vertex] ?? []))],
		}),
	);
	const itemOfVertex = new Map(items.flatMap((item, index) => item.vertices.map((vertex) => [vertex, index] as const)));
	const ends = plan.links.flatMap((planLink, link) => {
		const a = itemOfVertex.get(planLink.a);
		const b = itemOfVertex.get(planLink.b);
		return a === undefined || b === undefined || a === b ? [] : [{ a, b, link }];
	});
	const edges = groupBy(ends, ({ a, b }) => Math.min(a, b) * items.length + Math.max(a, b)).map((bundle): Edge => {
		const { a, b } = bundle[0];
		return { a, b, links: bundle.map(({ link }) => link) };
	});
	const neighbours = items.map((): number[] => []);
	for (const { a, b } of edges) {
		neighbours[a]?.push(b);
		neighbours[b]?.push(a);
	}
	return { items, edges, neighbours, linksOfVertex };
}

/**
 * The centre of a star: an item outside all regions that is linked to most of the others, in a graph with few other
 * edges.
 */
export function findHub({ items, edges, neighbours }: TopologyModel): number | undefined {
	const degreeOf = (item: number): number => neighbours[item]?.length ?? 0;
	const [hub] = items
		.flatMap(({ region }, item) => (region < 0 ? [item] : []))
		.sort((a, b) => degreeOf(b) - degreeOf(a));
	const otherCount = new Set(items.map(({ region }, item) => (region < 0 ? item : `region ${region}`))).size - 1;
	if (hub === undefined || degreeOf(hub) < Math.max(3, otherCount * 0.6)) return undefined;
	return items.some(({ region }) => region >= 0) || edges.length < degreeOf(hub) * 1.5 ? hub : undefined;
}
