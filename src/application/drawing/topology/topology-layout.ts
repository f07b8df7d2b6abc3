/**
 * The layout of a cluster on a canvas, shared by Explore, lessons, the editor and exports. It fills the canvas, labels
 * overlap nothing, and links avoid unrelated nodes and all labels. Of a run's state, only a partition
 * changes it. Pure.
 */
import { type Box, boundingBox, boxAround, inflate, overlapArea, type Size } from "../boxes.ts";
import { distance, type Point } from "../message-path.ts";
import { type Arrangement, arrange, routeEdges, searchedItemsMax } from "./arrange.ts";
import {
	groupGrid,
	groupPaddingPx,
	type ItemSize,
	labelBox,
	type Place,
	type SizeContext,
	type TopologyStyle,
} from "./item-sizes.ts";
import { trimRoute } from "./link-routes.ts";
import { arrangeInZones } from "./partition-arrange.ts";
import { type Boundary, describeBoundary } from "./partition-boundary.ts";
import { groupsOfVertices, type PartitionGroups, partitionKey } from "./partition-groups.ts";
import { separateInPlace } from "./partition-in-place.ts";
import { chooseSides, type PlacedItem, placeItems, type RegionBox, regionBoxes } from "./placement.ts";
import { buildModel, type Edge, type ModelOptions, type TopologyPlan } from "./topology-model.ts";

export type { TopologyPlan };

export interface LayoutRequest extends ModelOptions {
	readonly plan: TopologyPlan;
	readonly size: Size;
	/** Positions that the user chose, 0..1, by vertex; a group is pinned by its first node. They override every rule. */
	readonly pinned?: ReadonlyMap<number, Point>;
	/** Room for the line under each name, in multiples of its font size. */
	readonly noteWidthEm?: number;
	/** These nodes get more room on that line, for the state of their programs. */
	readonly programNodes?: readonly number[];
	/** Reserves room for load bars on the line of the names, where possible. */
	readonly hasLoad?: boolean;
	readonly radiusMax?: number;
}

export interface PlacedVertex extends Place {
	readonly radius: number;
	/** Empty for a member of a collapsed group. */
	readonly label: Box;
	/** The vertex itself, or its group. */
	readonly item: PlacedItem;
}

export interface PlacedEdge extends Edge {
	/** From item `a` to item `b`. */
	readonly points: readonly Point[];
}

export interface TopologyLayout {
	/** The requested size or, if the plan does not fit, a larger one of the same proportions. */
	readonly size: Size;
	readonly style: TopologyStyle;
	readonly items: readonly PlacedItem[];
	/** Undefined for a hidden vertex. */
	readonly vertices: readonly (PlacedVertex | undefined)[];
	readonly edges: readonly PlacedEdge[];
	readonly regions: readonly (RegionBox & { readonly name: string })[];
	/** Undefined without a partition. */
	readonly boundary: Boundary | undefined;
	/** A link's path from its end `a` to `b`; empty if it is hidden or inside a collapsed group. */
	routeOf(link: number): readonly Point[];
	linksOf(vertex: number): readonly number[];
	/** The vertex at a link's end `a`. */
	startOf(link: number): number;
	/** The same layout with these items moved, but never across the boundary. Much cheaper than a new layout. */
	withPinned(pinned: ReadonlyMap<number, Point>): TopologyLayout;
	/**
	 * The layout with each group on its own side of a boundary. Nodes move only if no straight walls separate the groups.
	 * Null gives the layout from before the partition.
	 */
	withPartition(groups: PartitionGroups | null): TopologyLayout;
}

const marginPx = 8;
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

export function layOutTopology(request: LayoutRequest): TopologyLayout {
	const { plan, size, pinned = new Map<number, Point>(), noteWidthEm = 0, hasLoad = false, radiusMax = 37 } = request;
	const model = buildModel(plan, request);
	const canvas = { width: Math.max(40, size.width - marginPx * 2), height: Math.max(40, size.height - marginPx * 2) };
	const pins = model.items.flatMap(({ vertices }) => pinned.get(vertices[0]) ?? []);
	const fixed =
		pins.length === model.items.length ? pins.map((pin) => shift(toCanvas(pin, size), -marginPx)) : undefined;
	const options = { plan, canvas, noteWidthEm, programNodes: request.programNodes, hasLoad, radiusMax, fixed };
	const separate: Separate = (before, groups) => {
		const split = buildModel(plan, request, groupsOfVertices(plan, groups));
		const drawnGroups = new Set(
			split.items.map(({ partitionGroup = -1 }) => partitionGroup).filter((group) => group >= 0),
		);
		return drawnGroups.size < 2 ? before : (separateInPlace(before, split) ?? arrangeInZones(before, split, options));
	};
	const arrangement = arrange(model, options);
	return wholeLayout(arrangement, fixed === undefined ? pinned : new Map(), separate);
}

type Separate = (before: Arrangement, groups: PartitionGroups) => Arrangement;

/** Scrubbing passes the same partitions again and again. */
const cachedPartitionsMax = 16;

function wholeLayout(base: Arrangement, pinned: ReadonlyMap<number, Point>, separate: Separate): TopologyLayout {
	const arrangement = pin(base, pinned);
	const cache = new Map<string, TopologyLayout>();
	const whole: TopologyLayout = {
		...describe(arrangement),
		withPinned: (next) => wholeLayout(base, next, separate),
		withPartition: (groups) => {
			if (groups === null) return whole;
			const key = partitionKey(groups);
			const layout =
				cache.get(key) ?? partitionedLayout({ whole, key, base: separate(arrangement, groups) }, new Map());
			if (cache.size >= cachedPartitionsMax) cache.clear();
			cache.set(key, layout);
			return layout;
		},
	};
	return whole;
}

interface Partitioned {
	readonly whole: TopologyLayout;
	readonly key: string;
	readonly base: Arrangement;
}

function partitionedLayout(source: Partitioned, pinned: ReadonlyMap<number, Point>): TopologyLayout {
	const layout: TopologyLayout = {
		...describe(pin(source.base, pinned)),
		withPinned: (next) => partitionedLayout(source, next),
		withPartition: (groups) => (partitionKey(groups) === source.key ? layout : source.whole.withPartition(groups)),
	};
	return layout;
}

const outerSize = ({ width, height }: Size): Size => ({ width: width + marginPx * 2, height: height + marginPx * 2 });

/** The nearest place at which the item and its label are within their bounds. */
function keepInBounds({ bounds, sizes }: Arrangement, item: number, place: Place): Place {
	const box = bounds?.[item];
	if (box === undefined) return place;
	const size = sizes[item] as ItemSize;
	const extent = boundingBox([boxAround(place, size.body), labelBox(place, size)]) as Box;
	return {
		...place,
		x: place.x + Math.max(0, box.left - extent.left) - Math.max(0, extent.right - box.right),
		y: place.y + Math.max(0, box.top - extent.top) - Math.max(0, extent.bottom - box.bottom),
	};
}

/** Moves the pinned items, moves aside the items that they would cover, and places labels and links again. */
function pin(arrangement: Arrangement, pinned: ReadonlyMap<number, Point>): Arrangement {
	const { model, canvas, sizes } = arrangement;
	const pins = model.items.map(({ vertices }) => pinned.get(vertices[0]));
	if (pins.every((position) => position === undefined)) return arrangement;
	const moved = arrangement.places.map((place, item) => {
		const position = pins[item];
		if (position === undefined) return place;
		return keepInBounds(arrangement, item, { ...place, ...shift(toCanvas(position, outerSize(canvas)), -marginPx) });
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
		})).map((spot) => keepInBounds(arrangement, item, { ...place, ...spot }));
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
		const centre =
			item.kind === "summary"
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
			label: item.kind === "summary" ? boxAround(centre, { width: 0, height: 0 }) : gridLabel,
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

function describe(arrangement: Arrangement): Omit<TopologyLayout, "withPinned" | "withPartition"> {
	const { model, context } = arrangement;
	const { plan, style } = context;
	const places = arrangement.places.map((place) => shift(place, marginPx));
	const items = placeItems(arrangement, places);
	const vertices = Array.from(
		{ length: plan.nodes.length + plan.switches.length },
		(): PlacedVertex | undefined => undefined,
	);
	for (const item of items) {
		const { x, y, side, label, kind, body } = item;
		const single = { x, y, side, label, item, radius: kind === "node" ? style.radius : body.right - x };
		for (const [index, vertex] of (item.vertices.length > 1 ? placeMembers(item, context) : [single]).entries())
			vertices[item.vertices[index] ?? -1] = vertex;
	}
	const edges = model.edges.map((edge, index): PlacedEdge => {
		const points = arrangement.routes[index]?.points.map((point) => shift(point, marginPx)) ?? [];
		return { ...edge, points: trimRoute(points, items[edge.a] as PlacedItem, items[edge.b] as PlacedItem) };
	});
	const edgeOfLink = new Map(edges.flatMap((edge) => edge.links.map((link) => [link, edge] as const)));
	const routeOf = (link: number): readonly Point[] => {
		const from = vertices[plan.links[link]?.a ?? -1];
		const to = vertices[plan.links[link]?.b ?? -1];
		const edge = edgeOfLink.get(link);
		if (from === undefined || to === undefined) return [];
		if (edge === undefined) {
			const entry = { x: from.item.body.left, y: from.y - from.radius - busGapPx };
			return [...pathToMember(entry, from).toReversed(), ...pathToMember(entry, to)];
		}
		const points = items[edge.a] === from.item ? edge.points : edge.points.toReversed();
		if (from.item.kind !== "grid" && to.item.kind !== "grid") return points;
		return [
			...pathToMember(points[0] as Point, from).toReversed(),
			...points,
			...pathToMember(points.at(-1) as Point, to),
		];
	};
	const regions = regionBoxes(items).map((box) => ({ ...box, name: plan.regions[box.region] ?? "" }));
	const linksOf = (vertex: number): readonly number[] => model.linksOfVertex[vertex] ?? [];
	const zones = arrangement.zones?.map(({ group, left, top, right, bottom }) => ({
		group,
		left: left + marginPx,
		top: top + marginPx,
		right: right + marginPx,
		bottom: bottom + marginPx,
	}));
	const lines = edges.map(({ points }) => points);
	return {
		size: outerSize(arrangement.canvas),
		style,
		items,
		vertices,
		edges,
		regions,
		routeOf,
		linksOf,
		startOf: (link) => plan.links[link]?.a ?? -1,
		boundary: zones && describeBoundary(zones, items, lines),
	};
}
