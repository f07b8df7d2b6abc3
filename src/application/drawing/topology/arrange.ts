/**
 * Searches for the clearest drawing of a model: tries each arrangement in each style, and keeps the best without
 * overlaps. Pure.
 */
import { type Box, centreOf, type Size } from "../boxes.ts";
import { distance, type Point } from "../message-path.ts";
import { facingColumns } from "./facing-columns.ts";
import {
	estimateWidth,
	itemSize,
	loadWidthEm,
	notePx,
	type Place,
	type SizeContext,
	type TopologyStyle,
	topologyStyles,
} from "./item-sizes.ts";
import { createRouter, type Route } from "./link-routes.ts";
import { wallBox, wallsBetween, type Zone } from "./partition-boundary.ts";
import { areRegionsClear, type Board, chooseSides, fillCanvas, isClear, placeItems } from "./placement.ts";
import { busyRole, type TopologyModel } from "./topology-model.ts";
import {
	bendMeshedLines,
	hintedPositions,
	prefersRing,
	ringPlaces,
	rowPlaces,
	spaceEvenly,
	withOuterLabels,
} from "./unit-positions.ts";

export interface Arrangement extends Board {
	readonly context: SizeContext;
	readonly places: readonly Place[];
	/** By edge. */
	readonly routes: readonly Route[];
	/** Set during a partition. */
	readonly zones?: readonly Zone[];
}

export interface ArrangeOptions extends Omit<SizeContext, "style"> {
	readonly radiusMax: number;
	readonly hasLoad: boolean;
	/** Fixed positions on the canvas, if every item has one. */
	readonly fixed: readonly Point[] | undefined;
}

interface Candidate {
	/** In steps of `topologyStyles`: how much larger it must draw the nodes to be chosen. */
	readonly penalty: number;
	place(board: Board, style: TopologyStyle): Pick<Arrangement, "sizes" | "places"> | undefined;
}

/** Larger models get rows and straight links, because the search would take too long. */
export const searchedItemsMax = 48;
const routePenalties: { readonly [kind in Route["kind"]]: number } = {
	straight: 0,
	curve: 0.4,
	detour: 3,
	blocked: Number.POSITIVE_INFINITY,
};
/** A drawing whose symbols and labels cover more of the canvas looks crowded. */
const coveredRatioMax = 0.36;
const smallestStyle = topologyStyles.at(-1) as TopologyStyle;

function stretched(units: readonly Place[], penalty: number): Candidate {
	const place = (board: Board): ReturnType<Candidate["place"]> => {
		const filled = fillCanvas(board, chooseSides(board, fillCanvas(board, units), true));
		return { sizes: board.sizes, places: chooseSides(board, filled, false) };
	};
	return { penalty, place };
}

/** Widens the labels of the web servers in the right column, so that each load bar fits on the line of its name. */
function withLoadColumn(units: readonly Place[], penalty: number): Candidate {
	const place: Candidate["place"] = (board, style) => {
		const names = board.model.items.map(({ kind, name, role }, item) =>
			kind === "node" && role === busyRole && units[item]?.side === "right" ? name : "",
		);
		const loadOffsetPx = Math.max(...names.map((name) => estimateWidth(name, style.fontPx))) + 2;
		const width = loadOffsetPx + notePx(style) * (loadWidthEm + 0.4);
		if (names.every((name) => name === "") || width > board.canvas.width * 0.31) return undefined;
		const sizes = board.sizes.map((size, item) =>
			names[item] === ""
				? size
				: { ...size, loadOffsetPx, label: { ...size.label, width: Math.max(width, size.label.width) } },
		);
		return stretched(units, penalty).place({ ...board, sizes }, style);
	};
	return { penalty, place };
}

function inRows(penalty: number): Candidate {
	const place: Candidate["place"] = (board) => {
		const { model, sizes, canvas } = board;
		const count = model.items.length;
		const columns = Math.ceil(count / Math.max(1, Math.round(Math.sqrt((count * canvas.height) / canvas.width))));
		return { sizes, places: fillCanvas(board, rowPlaces(count, columns)) };
	};
	return { penalty, place };
}

function candidatesFor(model: TopologyModel, options: ArrangeOptions): readonly Candidate[] {
	const { fixed, hasLoad } = options;
	if (fixed !== undefined)
		return [
			{
				penalty: 0,
				place: (board) => ({ sizes: board.sizes, places: chooseSides(board, withOuterLabels(fixed), false) }),
			},
		];
	const hinted = hintedPositions(model);
	const inColumns = ({ sizes, canvas }: Board): readonly Place[] => facingColumns(model, hinted, sizes, canvas);
	// A label that moves away from links may push a region's frame into another.
	const compact = (penalty: number): Candidate[] => [
		{ penalty, place: (board) => ({ sizes: board.sizes, places: chooseSides(board, inColumns(board), false) }) },
		{ penalty: penalty + 0.1, place: (board) => ({ sizes: board.sizes, places: inColumns(board) }) },
	];
	const isRow = hinted.every(({ y }) => y === hinted[0]?.y);
	if (model.edges.length === 0 && (isRow || model.items.some(({ hint }) => hint === undefined)))
		return [inRows(0), ...compact(3.5)];
	const rings = (penalty: number): Candidate[] => [
		stretched(ringPlaces(model, true), penalty),
		stretched(ringPlaces(model, false), penalty + 0.1),
	];
	if (prefersRing(model, hinted)) return [...rings(0), ...compact(1.5)];
	const bent = bendMeshedLines(model, withOuterLabels(hinted));
	return [
		...(hasLoad ? [withLoadColumn(bent, -1.2)] : []),
		stretched(bent, 0),
		stretched(spaceEvenly(bent), 1.2),
		...compact(3.5),
		...rings(4.5),
	];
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
	const isShort = Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom) < 10 + radius;
	const length = points.slice(1).reduce((sum, point, index) => sum + distance(points[index] as Point, point), 0);
	return routePenalties[kind] + (isShort ? 1.2 : 0) + (length / distance(centreOf(a), centreOf(b)) - 1) * 6;
}

const clearancePx = ({ radius }: TopologyStyle): number => 2 + radius * 0.25;

const wallClearancePx = 8;

const straightRoutes = ({ edges }: TopologyModel, places: readonly Place[]): readonly Route[] =>
	edges.map(({ a, b }) => ({ kind: "straight", points: [places[a] as Place, places[b] as Place] }));

/** Routes for items that already have their places. */
export function routeEdges(arrangement: Omit<Arrangement, "routes">): readonly Route[] {
	const { model, places, context, zones } = arrangement;
	if (model.items.length > searchedItemsMax) return straightRoutes(model, places);
	const walls = zones && wallsBetween(zones).map((wall) => wallBox(wall, wallClearancePx));
	return model.edges.map(createRouter(placeItems(arrangement, places), arrangement, clearancePx(context.style), walls));
}

/** @param canvas that of the options, a larger one, or a part of it */
function search(
	model: TopologyModel,
	options: ArrangeOptions,
	canvas: Size,
	styles: readonly TopologyStyle[],
): Arrangement | undefined {
	const { fixed } = options;
	const attempts = candidatesFor(model, options)
		.flatMap((candidate) => styles.map((style, step) => ({ candidate, style, cost: step + candidate.penalty })))
		.sort((a, b) => a.cost - b.cost);
	const sizesByStyle = new Map(
		styles.map((style) => [style, model.items.map((item) => itemSize(item, { ...options, style }))]),
	);
	// A bend matters less in a mesh, which has many.
	const routeWeight = Math.min(1, 12 / Math.max(1, model.edges.length));
	let best: { readonly arrangement: Arrangement; readonly cost: number } | undefined;
	for (const { candidate, style, cost: baseCost } of attempts) {
		const costMax = best?.cost ?? Number.POSITIVE_INFINITY;
		if (baseCost >= costMax) break;
		const sizes = sizesByStyle.get(style) ?? [];
		const isSmallest = style === smallestStyle;
		const placement =
			!isSmallest && isCrowded({ model, sizes, canvas }) ? undefined : candidate.place({ model, sizes, canvas }, style);
		if (placement === undefined) continue;
		const items = placeItems({ model, canvas, ...placement }, placement.places);
		if (
			!isClear(items, canvas, isSmallest ? 2 : style.radius * 0.3) ||
			(fixed === undefined && !areRegionsClear(items))
		)
			continue;
		const route = createRouter(items, { canvas }, clearancePx(style));
		const routes: Route[] = [];
		let cost = baseCost;
		for (const edge of model.edges) {
			if (cost >= costMax) break;
			const next = route(edge);
			routes.push(next);
			cost += routeCost(next, [items[edge.a]?.body as Box, items[edge.b]?.body as Box], style) * routeWeight;
		}
		if (cost < costMax)
			best = { arrangement: { model, canvas, ...placement, routes, context: { ...options, style } }, cost };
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

/** Like `arrange`, but undefined if the model does not fit on the canvas. @param styles end with the smallest */
export function arrangeWithin(
	model: TopologyModel,
	options: ArrangeOptions,
	canvas: Size,
	styles: readonly TopologyStyle[],
): Arrangement | undefined {
	if (canvas.width <= 0 || canvas.height <= 0) return undefined;
	const found = model.items.length > searchedItemsMax ? undefined : search(model, options, canvas, styles);
	if (found !== undefined) return found;
	const rows = arrangeUnchecked(model, options, canvas);
	return rows.canvas.width <= canvas.width ? rows : undefined;
}

const denseEdgesMin = 20;
export const growthRatio = 1.12;
const growthStepsMax = 20;

/** If nothing fits even in the smallest style, the result has a larger canvas of the same proportions. */
export function arrange(model: TopologyModel, options: ArrangeOptions): Arrangement {
	let { canvas } = options;
	// Many links need room between the nodes.
	const [columns, rows] = model.edges.length >= denseEdgesMin ? [22, 14] : [17, 8];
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
	for (let step = 0; step < stepCount; step++) {
		const arrangement = search(model, options, canvas, styles);
		if (arrangement !== undefined) return arrangement;
		canvas = { width: canvas.width * growthRatio, height: canvas.height * growthRatio };
		styles = [smallestStyle];
	}
	return arrangeUnchecked(model, options, options.canvas);
}
