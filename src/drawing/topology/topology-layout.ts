/**
 * The layout of a cluster's wiring, and the parts that the flow view shares with it. It fills the canvas, labels
 * overlap nothing, and links avoid unrelated nodes and all labels. Its shape depends only on the plan and on which
 * nodes are drawn, so no fault moves a node. Pure.
 */

import { required } from "../../shared/errors.ts";
import { type Box, boxAround, inflate, overlapArea, type Size } from "../geometry/boxes.ts";
import { distance, endOf, type Point, startOf } from "../geometry/points.ts";
import { type FramesAndLanes, type Lane, noFramesOrLanes } from "./flow-view.ts";
import {
	groupGrid,
	groupPaddingPx,
	type Place,
	type SizeContext,
	stateWidthEm,
	type TopologyStyle,
} from "./item-sizes.ts";
import type { LayoutKind } from "./layout-kind.ts";
import { type Boundary, describeBoundary } from "./partition/partition-boundary.ts";
import { groupsOfVertices, type PartitionGroups, partitionKey } from "./partition/partition-groups.ts";
import {
	buildModel,
	type Edge,
	hasNamelessMembers,
	isGroupItem,
	type ModelOptions,
	type TopologyModel,
	type TopologyPlan,
	touchesSpareTile,
} from "./topology-model.ts";
import { type Arrangement, arrange, routeEdges, searchedItemsMax } from "./wiring-layout/arrange.ts";
import { type Disc, type Fan, findDiscs, findFans } from "./wiring-layout/fans.ts";
import { trimRoute } from "./wiring-layout/link-routes.ts";
import { chooseSides, type PlacedItem, placeItems, type RegionBox, regionBoxes } from "./wiring-layout/placement.ts";

export type { TopologyPlan };

export interface LayoutRequest extends ModelOptions {
	readonly plan: TopologyPlan;
	readonly size: Size;
	/** Positions that the user chose, 0..1, by vertex; a group is pinned by its first node. They override every rule. */
	readonly pinned?: ReadonlyMap<number, Point>;
	/** Room for the line under each name, in multiples of its font size. */
	readonly noteWidthEm?: number;
	/** A client's links into a mesh share one line, as long as they are in the same state. */
	readonly sharesLines?: boolean;
	/** Reserves room for load bars on the line of the names, where possible. */
	readonly hasLoad?: boolean;
	readonly radiusMax?: number;
}

export interface PlacedVertex extends Place {
	readonly radius: number;
	/** Empty for a member of a collapsed group. */
	readonly label: Box;
	/** Of a nameless member that is not square: the room in which a click hits it. */
	readonly tile?: Box;
	/** The vertex itself, or its group. */
	readonly item: PlacedItem;
}

export interface PlacedEdge extends Edge {
	/** From item `a` to item `b`. */
	readonly points: readonly Point[];
}

interface CommonGeometry extends FramesAndLanes {
	/** The requested size or, if the plan does not fit, a larger one of the same proportions. */
	readonly size: Size;
	readonly style: TopologyStyle;
	readonly items: readonly PlacedItem[];
	/** Undefined for a hidden vertex. */
	readonly vertices: readonly (PlacedVertex | undefined)[];
	readonly edges: readonly PlacedEdge[];
	readonly regions: readonly (RegionBox & { readonly name: string })[];
	/** False if the lab's positions are missing, or would give no clear drawing. */
	readonly followsPositions: boolean;
	readonly discs: readonly Disc[];
	readonly fans: readonly Fan[];
	/** The client whose fan is spread, because the user points at it; an item. */
	readonly spreadClient?: number | undefined;
	/** The edges that are hidden in a shared line, as last painted. */
	readonly sharedEdges?: ReadonlySet<number>;
	/** The lines of the flow view, as last painted. */
	readonly painted?: { readonly lanes: readonly Lane[]; readonly undrawnEdges: ReadonlySet<number> };
	/** Undefined without a partition. */
	readonly boundary: Boundary | undefined;
	/** A link's path from its end `a` to `b`; empty if it is hidden or inside a collapsed group. */
	routeOf(link: number): readonly Point[];
	linksOf(vertex: number): readonly number[];
	/** The vertex at a link's end `a`. */
	startOf(link: number): number | undefined;
}

export type Geometry = CommonGeometry & LayoutKind;

export type TopologyLayout = Geometry & {
	/** The same layout with these items moved. Much cheaper than a new layout. */
	withPinned(pinned: ReadonlyMap<number, Point>): TopologyLayout;
	/** The same layout with walls around the groups; null gives it without walls. */
	withPartition(groups: PartitionGroups | null): TopologyLayout;
};

/** Leaves room for a wall. */
const marginPx = 15;
/** The shape is chosen for a run's drawing in the narrowest and lowest window, and then only scaled. */
const reference = {
	canvas: { width: 570, height: 457 },
	noteWidthEm: stateWidthEm,
	hasLoad: true,
	canWrap: true,
	keepsPositions: true,
	radiusMax: 37,
};
/** Keeps a pinned symbol and its label on the canvas. */
const pinMarginPx = 44;

const clampRatio = (ratio: number): number => Math.min(1, Math.max(0, ratio));
const pinSpan = (lengthPx: number): number => Math.max(1, lengthPx - pinMarginPx * 2);

/** Where a pinned position is drawn. */
export function toCanvas({ x, y }: Point, { width, height }: Size): Point {
	return { x: pinMarginPx + x * pinSpan(width), y: pinMarginPx + y * pinSpan(height) };
}

/** The inverse of `toCanvas`, clamped to 0..1. */
export function toUnit({ x, y }: Point, { width, height }: Size): Point {
	const toRatio = (px: number, lengthPx: number): number => clampRatio((px - pinMarginPx) / pinSpan(lengthPx));
	return { x: toRatio(x, width), y: toRatio(y, height) };
}

/** A session's saved positions and export requests give the range 0..1 in these units. */
const savedRange = { x: 900, y: 480 };

export const toSavedPosition = ({ x, y }: Point): Point => ({
	x: Math.round(x * savedRange.x),
	y: Math.round(y * savedRange.y),
});

export function fromSavedPositions(positions: ReadonlyMap<number, Point>): ReadonlyMap<number, Point> {
	return new Map(
		[...positions].map(([vertex, { x, y }]) => [
			vertex,
			{ x: clampRatio(x / savedRange.x), y: clampRatio(y / savedRange.y) },
		]),
	);
}

const shift = <Value extends Point>(point: Value, px: number): Value => ({
	...point,
	x: point.x + px,
	y: point.y + px,
});

/** A resized canvas asks for the same shape again and again. */
const lastShapes = new WeakMap<TopologyPlan, { readonly key: string; readonly shape: Arrangement["shape"] }>();

function referenceShape(model: TopologyModel, plan: TopologyPlan): Arrangement["shape"] {
	const key = model.items.map(({ kind, vertices, tileText }) => `${kind} ${vertices[0]} ${tileText}`).join();
	if (lastShapes.get(plan)?.key !== key)
		lastShapes.set(plan, { key, shape: arrange(model, { ...reference, plan }).shape });
	return lastShapes.get(plan)?.shape;
}

export function layOutTopology(request: LayoutRequest): TopologyLayout {
	const { plan, size, pinned = new Map<number, Point>(), noteWidthEm = 0, hasLoad = false, radiusMax = 37 } = request;
	const model = buildModel(plan, { ...request, switchPositions: plan.drawing?.switchPositions });
	const canvas = { width: Math.max(40, size.width - marginPx * 2), height: Math.max(40, size.height - marginPx * 2) };
	const pins = model.items.flatMap(({ vertices }) => pinned.get(vertices[0]) ?? []);
	const fixed =
		pins.length === model.items.length ? pins.map((pin) => shift(toCanvas(pin, size), -marginPx)) : undefined;
	const shape = fixed !== undefined ? undefined : referenceShape(model, plan);
	const canWrap = noteWidthEm >= stateWidthEm;
	const arrangement = arrange(model, { plan, canvas, noteWidthEm, hasLoad, canWrap, radiusMax, fixed, shape });
	const place = (pins: ReadonlyMap<number, Point>): Geometry => describe(pin(arrangement, pins), request);
	return createLayout(plan, place, fixed === undefined ? pinned : new Map());
}

/** Scrubbing passes the same partitions again and again. */
const cachedPartitionsMax = 16;

/** @param place gives the geometry for the positions that the user has chosen */
export function createLayout(
	plan: TopologyPlan,
	place: (pinned: ReadonlyMap<number, Point>) => Geometry,
	pinned: ReadonlyMap<number, Point>,
): TopologyLayout {
	const cache = new Map<string, TopologyLayout>();
	const withPartition = (groups: PartitionGroups | null): TopologyLayout => {
		if (groups === null) return whole;
		const key = partitionKey(groups);
		const layout = cache.get(key) ?? {
			...whole,
			boundary: describeBoundary(whole, groupsOfVertices(plan, groups)),
			withPinned: (next) => whole.withPinned(next).withPartition(groups),
		};
		if (cache.size >= cachedPartitionsMax) cache.clear();
		cache.set(key, layout);
		return layout;
	};
	const whole: TopologyLayout = {
		...place(pinned),
		withPinned: (next) => createLayout(plan, place, next),
		withPartition,
	};
	return whole;
}

const outerSize = ({ width, height }: Size): Size => ({ width: width + marginPx * 2, height: height + marginPx * 2 });

/** Moves the pinned items, moves aside the items that they would cover, and places labels and links again. */
function pin(arrangement: Arrangement, pinned: ReadonlyMap<number, Point>): Arrangement {
	const { model, canvas, sizes } = arrangement;
	const pins = model.items.map(({ vertices }) => pinned.get(vertices[0]));
	if (pins.every((position) => position === undefined)) return arrangement;
	const moved = arrangement.places.map((place, item) => {
		const position = pins[item];
		if (position === undefined) return place;
		return { ...place, ...shift(toCanvas(position, outerSize(canvas)), -marginPx) };
	});
	const withPlaces = (places: readonly Place[]): Arrangement => ({
		...arrangement,
		places,
		routes: routeEdges({ ...arrangement, places }),
	});
	if (model.items.length > searchedItemsMax) return withPlaces(moved);
	const bodyAt = (point: Point, item: number): Box => inflate(boxAround(point, sizes[item]?.body ?? canvas), 1);
	for (const [item, place] of moved.entries()) {
		const isFree = (point: Point): boolean =>
			moved.every((other, index) => index === item || overlapArea(bodyAt(point, item), bodyAt(other, index)) === 0);
		if (pins[item] !== undefined || isFree(place)) continue;
		const spots = Array.from({ length: 144 }, (_, spot) => ({
			x: (((spot % 12) + 1) * canvas.width) / 13,
			y: (Math.floor(spot / 12 + 1) * canvas.height) / 13,
		}));
		moved[item] = { ...place, ...spots.filter(isFree).sort((a, b) => distance(a, place) - distance(b, place))[0] };
	}
	return withPlaces(chooseSides(arrangement, moved, false));
}

/** Distance from a member of an expanded group to the line above it, which carries its links. */
export const busGapPx = 12;

function placeMembers(item: PlacedItem, context: SizeContext): readonly PlacedVertex[] {
	const { headerPx, columns, cell, radius } = groupGrid(item, context);
	return item.vertices.map((_, index) => {
		const left = item.body.left + groupPaddingPx + (index % columns) * cell.width;
		const top = item.body.top + headerPx + Math.floor(index / columns) * cell.height;
		const centre = hasNamelessMembers(item)
			? { x: left + cell.width / 2, y: top + cell.height / 2 }
			: { x: left + radius, y: top + 2 + busGapPx + radius };
		const gridLabel = {
			left: centre.x + radius + 4,
			right: left + cell.width - 4,
			top: centre.y - radius,
			bottom: centre.y + radius,
		};
		return {
			...centre,
			side: "right",
			radius,
			item,
			label: hasNamelessMembers(item) ? boxAround(centre, { width: 0, height: 0 }) : gridLabel,
		};
	});
}

/**
 * The path from a point on an expanded group's frame to a member: along the frame, then along the line above the
 * member's row.
 */
function pathToMember(entry: Point, { x, y, radius, item }: PlacedVertex): readonly Point[] {
	if (item.kind !== "grid") return [];
	const frameX = entry.x < item.x ? item.body.left : item.body.right;
	const busY = y - radius - busGapPx;
	return [
		{ x: frameX, y: entry.y },
		{ x: frameX, y: busY },
		{ x, y: busY },
		{ x, y: y - radius * 0.7 },
	];
}

/** Places the vertices in their items, and the links on their edges. */
export function placeVerticesAndLinks(
	model: TopologyModel,
	{ items, edges }: Pick<Geometry, "items" | "edges">,
	context: SizeContext,
): Pick<Geometry, "vertices" | "routeOf" | "linksOf" | "startOf"> {
	const { plan, style } = context;
	const vertices = Array.from(
		{ length: plan.nodes.length + plan.switches.length },
		(): PlacedVertex | undefined => undefined,
	);
	for (const item of items) {
		const { x, y, side, label, kind, body } = item;
		const single = {
			x,
			y,
			side,
			label,
			item,
			radius: kind === "node" ? (item.card?.radius ?? style.radius) : body.right - x,
		};
		for (const [index, vertex] of (isGroupItem(item) ? placeMembers(item, context) : [single]).entries())
			vertices[required(item.vertices[index], "a member of an item")] = vertex;
	}
	const edgeOfLink = new Map(edges.flatMap((edge) => edge.links.map((link) => [link, edge] as const)));
	const routeOf = (link: number): readonly Point[] => {
		const ends = plan.links[link];
		if (ends === undefined) return [];
		const [from, to] = [vertices[ends.a], vertices[ends.b]];
		const edge = edgeOfLink.get(link);
		if (from === undefined || to === undefined) return [];
		if (edge === undefined) {
			const entry = { x: from.item.body.left, y: from.y - from.radius - busGapPx };
			return [...pathToMember(entry, from).toReversed(), ...pathToMember(entry, to)];
		}
		const points = items[edge.a] === from.item ? edge.points : edge.points.toReversed();
		if (from.item.kind !== "grid" && to.item.kind !== "grid") return points;
		return [...pathToMember(startOf(points), from).toReversed(), ...points, ...pathToMember(endOf(points), to)];
	};
	return {
		vertices,
		routeOf,
		linksOf: (vertex) => model.linksOfVertex[vertex] ?? [],
		startOf: (link) => plan.links[link]?.a,
	};
}

function describe(arrangement: Arrangement, { sharesLines }: LayoutRequest): Geometry {
	const { model, context } = arrangement;
	const { plan, style } = context;
	const places = arrangement.places.map((place) => shift(place, marginPx));
	const items = placeItems(arrangement, places);
	const edges = model.edges.flatMap((edge, index): PlacedEdge | [] => {
		if (touchesSpareTile(model, edge)) return [];
		const points = arrangement.routes[index]?.points.map((point) => shift(point, marginPx)) ?? [];
		return {
			...edge,
			points: trimRoute(points, required(items[edge.a], "an item"), required(items[edge.b], "an item")),
		};
	});
	const regions = regionBoxes(items).map((box) => ({ ...box, name: plan.regions[box.region] ?? "" }));
	const discs = findDiscs(model, items);
	return {
		kind: "wiring",
		...noFramesOrLanes,
		size: outerSize(arrangement.canvas),
		style,
		items,
		edges,
		regions,
		...placeVerticesAndLinks(model, { items, edges }, context),
		followsPositions: arrangement.shape?.followsPositions === true,
		discs,
		fans: sharesLines ? findFans({ ...model, edges }, items, discs) : [],
		boundary: undefined,
	};
}
