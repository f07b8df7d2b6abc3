/**
 * Searches for the clearest drawing of a model: tries each shape in each style, and keeps the best without overlaps.
 * Pure.
 */

import { required } from "../../../shared/errors.ts";
import { type Box, boundingBox, centreOf, type Size } from "../../geometry/boxes.ts";
import { distance, type Point, polylineLength } from "../../geometry/points.ts";
import { estimateWidth } from "../../text/fonts.ts";
import {
	beadLegendPx,
	beadSize,
	hubSize,
	type ItemSize,
	itemSize,
	loadWidthEm,
	notePx,
	type Place,
	type SizeContext,
	type TopologyStyle,
	topologyStyles,
} from "../item-sizes.ts";
import { busyRole, type Edge, type TopologyModel } from "../topology-model.ts";
import { createRouter, type Route } from "./link-routes.ts";
import {
	areRegionsClear,
	type Board,
	chooseSides,
	fillCanvas,
	isClear,
	type PlacedItem,
	placeItems,
	type Shape,
} from "./placement.ts";
import { isClientLink, scaleShape, shapesFor } from "./shapes.ts";
import { rowPlaces, withOuterLabels } from "./unit-positions.ts";

export interface Arrangement extends Board {
	readonly context: SizeContext;
	readonly places: readonly Place[];
	/** By edge. */
	readonly routes: readonly Route[];
	/** Undefined for the last resort. */
	readonly shape?: Shape;
}

export interface ArrangeOptions extends Omit<SizeContext, "style"> {
	readonly radiusMax: number;
	readonly hasLoad: boolean;
	readonly canWrap: boolean;
	/** Fixed positions on the canvas, if every item has one. */
	readonly fixed?: readonly Point[] | undefined;
	readonly keepsPositions?: boolean;
	/** The only shape to try. */
	readonly shape?: Shape | undefined;
}

/** Larger models get rows and straight links, because the search would take too long. */
export const searchedItemsMax = 48;
const routePenalties: { readonly [kind in Route["kind"]]: number } = {
	straight: 0,
	curve: 0.9,
	detour: 3,
	blocked: Number.POSITIVE_INFINITY,
};
/** A drawing whose symbols and labels cover more of the canvas looks crowded. */
const coveredRatioMax = 0.36;
const smallestStyle = required(topologyStyles.at(-1), "a style");

/** The ways to set the labels, in steps of `topologyStyles`. */
const labelPenalties = { withLoad: -2.2, plain: 0, wrapped: 1.6 };
/** Nodes that span less of the width than this ratio look squeezed between their labels. */
const squeezing = { spanRatioMin: 0.62, penalty: 12 };

/**
 * Widens the labels of the web servers in the right column, so that each load bar fits on the line of its name.
 * @returns undefined if there is no such column, or no room
 */
function withLoadColumn(
	{ model, sizes, canvas }: Board,
	{ units }: Shape,
	style: TopologyStyle,
): ItemSize[] | undefined {
	const names = model.items.map(({ kind, name, role }, item) =>
		kind === "node" && role === busyRole && units[item]?.side === "right" && !units[item].offset ? name : "",
	);
	const loadOffsetPx = Math.max(...names.map((name) => estimateWidth(name, style.fontPx))) + 2;
	const width = loadOffsetPx + notePx(style) * (loadWidthEm + 0.4);
	if (names.every((name) => name === "") || width > canvas.width * 0.31) return undefined;
	return sizes.map((size, item) =>
		names[item] === ""
			? size
			: { ...size, loadOffsetPx, label: { ...size.label, width: Math.max(width, size.label.width) } },
	);
}

/** An expanded group is meant to be large, so it does not count. */
function isCrowded({ model, sizes, canvas }: Board): boolean {
	const areas = sizes.map(({ body, label }, item) =>
		model.items[item]?.kind === "grid" ? 0 : body.width * body.height + label.width * label.height,
	);
	return areas.reduce((sum, area) => sum + area, 0) > canvas.width * canvas.height * coveredRatioMax;
}

/** In steps of `topologyStyles`. A link must be direct, but long enough to be clicked and to show a message. */
function routeCost({ kind, points }: Route, [a, b]: readonly [Box, Box], { radius }: TopologyStyle): number {
	const isShort = Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom) < 20 + radius;
	const length = polylineLength(points);
	return routePenalties[kind] + (isShort ? 2.2 : 0) + (length / distance(centreOf(a), centreOf(b)) - 1) * 6;
}

const clearancePx = ({ radius }: TopologyStyle): number => 2 + radius * 0.25;

const straightRoutes = ({ edges }: TopologyModel, places: readonly Place[]): readonly Route[] =>
	edges.map(({ a, b }) => ({
		kind: "straight",
		points: [required(places[a], "the place of an item"), required(places[b], "the place of an item")],
	}));

/** Routes for items that already have their places. */
export function routeEdges(arrangement: Omit<Arrangement, "routes">): readonly Route[] {
	const { model, places, context, canvas } = arrangement;
	if (model.items.length > searchedItemsMax) return straightRoutes(model, places);
	return model.edges.map(createRouter(placeItems(arrangement, places), canvas, clearancePx(context.style)));
}

/** A bend matters less in a mesh, which has many links, and hardly at all in a client's link into a ring. */
const routeWeight = (model: TopologyModel, shape: Shape, edge: Edge): number =>
	Math.min(1, 12 / model.edges.length) * (isClientLink(model, shape, edge) ? 0.25 : 1);

function squeezeCost(items: readonly PlacedItem[], { width, height }: Size): number {
	const { left, right } = required(boundingBox(items.map(({ body }) => body)), "the box of the items");
	return Math.max(0, squeezing.spanRatioMin - (right - left) / Math.min(width, height * 1.2)) * squeezing.penalty;
}

interface Attempt {
	readonly shape: Shape;
	readonly style: TopologyStyle;
	readonly labels: keyof typeof labelPenalties;
	readonly cost: number;
}

/** @returns undefined if the items overlap */
function place(
	model: TopologyModel,
	{ shape, style, labels }: Attempt,
	options: ArrangeOptions,
	canvas: Size,
): Omit<Arrangement, "routes"> | undefined {
	const context = { ...options, style, isWrapped: labels === "wrapped" };
	const plainSizes = model.items.map((item, index) => {
		if (shape.beads === undefined) return itemSize(item, context);
		return shape.beads.has(index)
			? beadSize(style)
			: item.kind === "switch"
				? hubSize(item, style)
				: itemSize(item, context);
	});
	const sizes = labels === "withLoad" ? withLoadColumn({ model, sizes: plainSizes, canvas }, shape, style) : plainSizes;
	const isSmallest = style === smallestStyle;
	if (sizes === undefined || (!isSmallest && isCrowded({ model, sizes, canvas }))) return undefined;
	const board = { model, sizes, canvas };
	if (options.fixed !== undefined) {
		const places = chooseSides(board, shape.units, false);
		const fits = isClear(placeItems(board, places), canvas, isSmallest ? 2 : style.radius * 0.3);
		return fits ? { ...board, places, context, shape } : undefined;
	}
	const room = { ...canvas, height: canvas.height - (shape.beads === undefined ? 0 : beadLegendPx) };
	const places = scaleShape({ ...board, canvas: room }, { shape, style, isTight: isSmallest });
	return places && areRegionsClear(placeItems(board, places)) ? { ...board, places, context, shape } : undefined;
}

/** @param canvas that of the options, or a larger one */
function search(
	model: TopologyModel,
	options: ArrangeOptions,
	canvas: Size,
	styles: readonly TopologyStyle[],
): Arrangement | undefined {
	const given = options.fixed === undefined ? options.shape : { units: withOuterLabels(options.fixed), penalty: 0 };
	const shapes =
		given === undefined
			? shapesFor(model, { ...options, canvas, style: smallestStyle }, options.keepsPositions === true)
			: [given];
	const ways = [
		...(options.hasLoad ? (["withLoad"] as const) : []),
		"plain",
		...(options.canWrap ? (["wrapped"] as const) : []),
	] as const;
	const attempts = shapes.flatMap((shape) =>
		styles.flatMap((style, step) =>
			ways.map((labels): Attempt => ({ shape, style, labels, cost: step + shape.penalty + labelPenalties[labels] })),
		),
	);
	let best: { readonly arrangement: Arrangement; readonly cost: number } | undefined;
	for (const attempt of attempts.sort((a, b) => a.cost - b.cost)) {
		const costMax = best?.cost ?? Number.POSITIVE_INFINITY;
		if (attempt.cost >= costMax) break;
		const placement = place(model, attempt, options, canvas);
		if (placement === undefined) continue;
		const items = placeItems(placement, placement.places);
		const route = createRouter(items, canvas, clearancePx(attempt.style));
		const routes: Route[] = [];
		let cost = attempt.cost + (options.fixed === undefined ? squeezeCost(items, canvas) : 0);
		for (const edge of model.edges) {
			if (cost >= costMax) break;
			const next = route(edge);
			routes.push(next);
			const ends = [required(items[edge.a], "an item").body, required(items[edge.b], "an item").body] as const;
			cost += routeCost(next, ends, attempt.style) * routeWeight(model, attempt.shape, edge);
		}
		if (cost < costMax) best = { arrangement: { ...placement, routes }, cost };
	}
	return best?.arrangement;
}

/** The last resort, which may overlap: fixed positions as they are, or else rows on a canvas that is large enough. */
function arrangeUnchecked(model: TopologyModel, options: ArrangeOptions, canvas: Size): Arrangement {
	const context = { ...options, style: smallestStyle };
	const sizes = model.items.map((item) => itemSize(item, context));
	const cell = {
		width: Math.max(1, ...sizes.map(({ body, label }) => Math.max(body.width, label.width))) + 16,
		height: Math.max(1, ...sizes.map(({ body, label }) => body.height + label.height)) + 20,
	};
	const columns = Math.max(
		1,
		Math.ceil(Math.sqrt((sizes.length * cell.height * canvas.width) / canvas.height / cell.width)),
	);
	const needed = { width: columns * cell.width, height: Math.ceil(sizes.length / columns) * cell.height };
	const growth =
		options.fixed === undefined ? Math.max(1, needed.width / canvas.width, needed.height / canvas.height) : 1;
	const board = {
		model,
		sizes,
		canvas: { width: canvas.width * growth, height: canvas.height * growth },
	};
	const places =
		options.fixed === undefined ? fillCanvas(board, rowPlaces(sizes.length, columns)) : withOuterLabels(options.fixed);
	return { ...board, context, places, routes: straightRoutes(model, places) };
}

const denseEdgesMin = 20;
const growthRatio = 1.08;
const growthStepsMax = 30;
/** Rather than draw a given shape with more detours, the canvas grows by a few more steps. */
const detoursMax = 2;
const straighteningStepsMax = 3;

const countDetours = ({ model, shape, routes }: Arrangement): number =>
	model.edges.filter((edge, index) => routes[index]?.kind === "detour" && !(shape && isClientLink(model, shape, edge)))
		.length;

/** If nothing fits even in the smallest style, the result has a larger canvas of the same proportions. */
export function arrange(model: TopologyModel, options: ArrangeOptions): Arrangement {
	let { canvas } = options;
	// Many links, and the states under the names, need room between the nodes.
	const [columns, rows] = model.edges.length >= denseEdgesMin ? [25, 14] : [options.canWrap ? 24 : 17, 8];
	const radiusMax = Math.max(
		smallestStyle.radius,
		Math.min(options.radiusMax, canvas.width / columns, canvas.height / rows),
	);
	let styles = topologyStyles.filter(({ radius }) => radius <= radiusMax);
	const stepCount =
		model.items.length === 0 || model.items.length > searchedItemsMax
			? 0
			: options.fixed === undefined
				? growthStepsMax
				: 1;
	let crooked: Arrangement | undefined;
	for (let step = 0, lastStep = stepCount - 1; step <= lastStep; step++) {
		const arrangement = search(model, options, canvas, styles);
		const detourCount = arrangement === undefined ? 0 : countDetours(arrangement);
		if (arrangement !== undefined && (detourCount <= detoursMax || options.shape === undefined)) return arrangement;
		if (arrangement !== undefined && crooked === undefined) {
			crooked = arrangement;
			lastStep = step + straighteningStepsMax;
		}
		canvas = { width: canvas.width * growthRatio, height: canvas.height * growthRatio };
		styles = [smallestStyle];
	}
	return crooked ?? arrangeUnchecked(model, options, options.canvas);
}
