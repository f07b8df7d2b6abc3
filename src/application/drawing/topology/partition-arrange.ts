/**
 * Moves the nodes of a partition into one zone for each group. Each zone is arranged like a small cluster, starting
 * from the positions that its nodes had before. Pure.
 */
import type { Box, Size } from "../boxes.ts";
import { interpolate, type Point } from "../message-path.ts";
import {
	type Arrangement,
	type ArrangeOptions,
	arrangeWithin,
	growthRatio,
	routeEdges,
	searchedItemsMax,
} from "./arrange.ts";
import { type ItemSize, itemSize, type Place, type TopologyStyle, topologyStyles } from "./item-sizes.ts";
import { boundaryLabelSize, ungroupedCaptionPx, type Wall, wallsBetween, type Zone } from "./partition-boundary.ts";
import { noGroup, sharedSwitch } from "./partition-groups.ts";
import { areRegionsClear, chooseSides, placeItems } from "./placement.ts";
import { centroid, groupBy, subModel, type TopologyModel } from "./topology-model.ts";

/** The items of one group, or of no group. */
interface Part {
	readonly group: number;
	readonly items: readonly number[];
	readonly model: TopologyModel;
	/** Of its symbols and labels. */
	readonly area: number;
	readonly centre: Point;
}

interface Cell {
	readonly part: Part;
	readonly zone: Zone;
	/** The room for the items, clear of the walls. */
	readonly interior: Box;
}

const zonePaddingPx = 4;
/** The room around a wall holds its label. */
const gutter: Size = { width: boundaryLabelSize.width + 4, height: boundaryLabelSize.height + 20 };
const smallestStyle = topologyStyles.at(-1) as TopologyStyle;
const meshEdgesMin = 6;
const meshEdgesPerItemMin = 1.5;
const oneRowGroupsMax = 6;
/** Far more than the largest plan needs. */
const growthStepsMax = 100;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const sizeOf = ({ left, top, right, bottom }: Box): Size => ({ width: right - left, height: bottom - top });

function partsOf(before: Arrangement, model: TopologyModel): readonly Part[] {
	const hints = new Map(
		before.model.items.flatMap(({ vertices }, item) => {
			const { x, y } = before.places[item] as Place;
			return vertices.map((vertex) => [vertex, { x: x / before.canvas.width, y: y / before.canvas.height }] as const);
		}),
	);
	const hinted = { ...model, items: model.items.map((item) => ({ ...item, hint: hints.get(item.vertices[0]) })) };
	const members = [...model.items.keys()].filter((item) => model.items[item]?.partitionGroup !== sharedSwitch);
	return groupBy(members, (item) => model.items[item]?.partitionGroup).map((items): Part => {
		const part = subModel(hinted, items);
		// What is left of a mesh has no shape worth keeping.
		const isMesh = part.edges.length >= Math.max(meshEdgesMin, items.length * meshEdgesPerItemMin);
		const sizes = part.items.map((item) => itemSize(item, before.context));
		return {
			group: part.items[0]?.partitionGroup ?? noGroup,
			items,
			model: isMesh ? { ...part, items: part.items.map((item) => ({ ...item, hint: undefined })) } : part,
			area: sum(sizes.map(({ body, label }) => body.width * body.height + label.width * label.height)),
			centre: centroid(part.items.flatMap(({ hint }) => hint ?? [])),
		};
	});
}

/** Rows of zones in the order in which the groups stood. The nodes in no group get a last row. */
function rowsOf(parts: readonly Part[], columnCount: number): readonly (readonly Part[])[] {
	const grouped = parts.filter(({ group }) => group !== noGroup).sort((a, b) => a.centre.y - b.centre.y);
	const rows = Array.from({ length: Math.ceil(grouped.length / columnCount) }, (_, row) =>
		grouped.slice(row * columnCount, (row + 1) * columnCount).sort((a, b) => a.centre.x - b.centre.x),
	);
	return [...rows, ...parts.filter(({ group }) => group === noGroup).map((part) => [part])];
}

interface Span {
	readonly start: number;
	readonly end: number;
	readonly innerStart: number;
	readonly innerEnd: number;
}

interface Share {
	readonly area: number;
	readonly beforePx: number;
	readonly afterPx: number;
}

/** Divides a length. Each share gets its margins, and a part of the rest that grows with the side of its area. */
function divide(lengthPx: number, shares: readonly Share[]): readonly Span[] {
	const freePx = lengthPx - sum(shares.map(({ beforePx, afterPx }) => beforePx + afterPx));
	const totalWeight = sum(shares.map(({ area }) => Math.sqrt(area)));
	let end = 0;
	return shares.map(({ area, beforePx, afterPx }) => {
		const start = end;
		end += beforePx + (freePx * Math.sqrt(area)) / totalWeight + afterPx;
		return { start, end, innerStart: start + beforePx, innerEnd: end - afterPx };
	});
}

function cellsOf(rows: readonly (readonly Part[])[], canvas: Size): readonly Cell[] {
	const isGrouped = (row: number): boolean => (rows[row]?.[0]?.group ?? noGroup) !== noGroup;
	const heights = rows.map((parts, row) => ({
		area: sum(parts.map(({ area }) => area)),
		beforePx: isGrouped(row) ? (row > 0 ? gutter.height / 2 : zonePaddingPx) : ungroupedCaptionPx,
		afterPx: isGrouped(row + 1) ? gutter.height / 2 : zonePaddingPx,
	}));
	return divide(canvas.height, heights).flatMap((y, row) => {
		const parts = rows[row] as readonly Part[];
		const widths = parts.map(({ area }, column) => ({
			area,
			beforePx: column > 0 ? gutter.width / 2 : zonePaddingPx,
			afterPx: column < parts.length - 1 ? gutter.width / 2 : zonePaddingPx,
		}));
		return divide(canvas.width, widths).map((x, column): Cell => {
			const part = parts[column] as Part;
			return {
				part,
				zone: { group: part.group, left: x.start, top: y.start, right: x.end, bottom: y.end },
				interior: { left: x.innerStart, top: y.innerStart, right: x.innerEnd, bottom: y.innerEnd },
			};
		});
	});
}

interface Fit {
	readonly cells: readonly Cell[];
	readonly style: TopologyStyle;
	/** By cell. */
	readonly arrangements: readonly Arrangement[];
}

/** Arranges all cells in the same style: the largest that suits each of them. */
function fitCells(cells: readonly Cell[], options: ArrangeOptions, styles: readonly TopologyStyle[]): Fit | undefined {
	const arrangements: Arrangement[] = [];
	let allowed = styles;
	while (arrangements.length < cells.length) {
		const { part, interior } = cells[arrangements.length] as Cell;
		const arrangement = arrangeWithin(part.model, options, sizeOf(interior), allowed);
		if (arrangement === undefined) return undefined;
		const { style } = arrangement.context;
		// The earlier cells must shrink too.
		if (style !== allowed[0] && arrangements.length > 0) arrangements.length = 0;
		else arrangements.push(arrangement);
		allowed = allowed.slice(allowed.indexOf(style));
	}
	return { cells, style: allowed[0] as TopologyStyle, arrangements };
}

function combine(model: TopologyModel, options: ArrangeOptions, canvas: Size, fit: Fit): Arrangement {
	const context = { ...options, style: fit.style };
	const zones = fit.cells.map(({ zone }) => zone);
	const sizes = model.items.map((item) => itemSize(item, context));
	const whole: Box = { left: 0, top: 0, right: canvas.width, bottom: canvas.height };
	const bounds = model.items.map(() => whole);
	const initial: Place[] = [];
	for (const [cell, { part, interior }] of fit.cells.entries())
		for (const [index, item] of part.items.entries()) {
			const arrangement = fit.arrangements[cell] as Arrangement;
			const { x, y, side } = arrangement.places[index] as Place;
			initial[item] = { x: x + interior.left, y: y + interior.top, side };
			sizes[item] = arrangement.sizes[index] as ItemSize;
			bounds[item] = interior;
		}
	const wall = wallsBetween(zones)[0] as Wall;
	const switches = [...model.items.keys()].filter((item) => initial[item] === undefined);
	for (const [index, item] of switches.entries())
		initial[item] = { ...interpolate(wall.from, wall.to, (index + 1) / (switches.length + 1)), side: "below" };
	const board = { model, sizes, canvas, bounds };
	// The zones were arranged without the links between them.
	const relabelled = model.items.length > searchedItemsMax ? initial : chooseSides(board, initial, false);
	const places = [relabelled, initial].find((candidate) => areRegionsClear(placeItems(board, candidate)));
	// A frame around other nodes would be false.
	const unframed = { ...model, items: model.items.map((item) => ({ ...item, region: -1 })) };
	const placement = places === undefined ? { model: unframed, places: relabelled } : { places };
	const arrangement = { ...board, ...placement, context, zones };
	return { ...arrangement, routes: routeEdges(arrangement) };
}

/**
 * If the zones do not fit even in the smallest style, the result has a larger canvas of the same proportions.
 * @param model that of `before`, with a partition of at least two groups
 */
export function arrangeInZones(before: Arrangement, model: TopologyModel, options: ArrangeOptions): Arrangement {
	const parts = partsOf(before, model);
	const groupCount = parts.filter(({ group }) => group !== noGroup).length;
	// One row is the easiest to read, so it wins a tie. Only there do all zones adjoin that of the nodes in no group.
	const needsOneRow = groupCount < parts.length && groupCount <= oneRowGroupsMax;
	const columnCounts = needsOneRow ? [groupCount] : [groupCount, Math.ceil(Math.sqrt(groupCount)), 1];
	const grids = [...new Set(columnCounts)].map((count) => rowsOf(parts, count));
	const zoneOptions = { ...options, fixed: undefined, hasLoad: false };
	let styles = topologyStyles.slice(topologyStyles.indexOf(before.context.style));
	let { canvas } = options;
	for (let step = 0; step < growthStepsMax; step++) {
		let best: Fit | undefined;
		for (const rows of grids) {
			if (best?.style === styles[0]) break;
			const fit = fitCells(cellsOf(rows, canvas), zoneOptions, styles);
			if (fit !== undefined && fit.style.radius > (best?.style.radius ?? 0)) best = fit;
		}
		if (best !== undefined) return combine(model, zoneOptions, canvas, best);
		canvas = { width: canvas.width * growthRatio, height: canvas.height * growthRatio };
		styles = [smallestStyle];
	}
	throw new Error("the zones of a partition fit on no canvas");
}
