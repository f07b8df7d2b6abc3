/** Scales an arrangement to the canvas, chooses the side of each label, and finds the boxes that overlap. Pure. */

import { required } from "../../../shared/errors.ts";
import { groupBy } from "../../../shared/group-by.ts";
import { type Box, boxAround, enclose, inflate, overlapArea, type Size, segmentCrosses } from "../../geometry/boxes.ts";
import type { Point } from "../../geometry/points.ts";
import type { Card, FramesAndLanes, PlacedShelf } from "../flow-view.ts";
import { type ItemSize, type LabelSide, labelBox, labelSides, type Place } from "../item-sizes.ts";
import type { LayoutKind } from "../layout-kind.ts";
import { reservedBoxes } from "../racks/rack-view.ts";
import type { Item, TopologyModel } from "../topology-model.ts";
import { regionPaddingPx } from "./facing-columns.ts";

export interface PlacedItem extends Item, Place {
	readonly body: Box;
	readonly label: Box;
	readonly loadOffsetPx: ItemSize["loadOffsetPx"];
	readonly isBead: boolean;
	readonly isInRing?: boolean;
	/** Off the way of the work. */
	readonly isAside?: boolean;
	/** Of a node in the flow view. Its label then includes its bars and cells. */
	readonly card?: Card;
	/** Inside the label of a node, or the body of a group. */
	readonly shelves?: readonly PlacedShelf[] | undefined;
	/** In front of the node, with a line of text above and below. */
	readonly queue?: Box | undefined;
}

export const boxesOfItem = ({ body, label, queue }: PlacedItem): readonly Box[] =>
	queue === undefined ? [body, label] : [body, label, queue];

type Occupants = FramesAndLanes & LayoutKind & { readonly items: readonly PlacedItem[] };

/** The room that a layout reserves for symbols, labels, gauges, shelves and headings. */
export function occupiedBoxes(layout: Occupants): Box[] {
	const { items, frames, freeShelves, racks } = layout;
	const shelves = [...frames.flatMap((frame) => frame.shelves), ...freeShelves];
	const headings = frames.map(({ heading }) => heading);
	const reserved = racks === undefined ? [] : reservedBoxes(racks);
	return [...items.flatMap(boxesOfItem), ...headings, ...shelves.map(({ box }) => box), ...reserved];
}

export interface RegionBox extends Box {
	readonly region: number;
}

export interface Board {
	readonly model: TopologyModel;
	readonly sizes: readonly ItemSize[];
	readonly canvas: Size;
	allowsSide?(item: number, side: LabelSide): boolean;
}

export function placeItems({ model, sizes }: Board, places: readonly Place[]): readonly PlacedItem[] {
	return model.items.map((item, index) => {
		const place = required(places[index], "the place of an item");
		const size = required(sizes[index], "the size of an item");
		return {
			...item,
			x: place.x,
			y: place.y,
			side: place.side,
			body: boxAround(place, size.body),
			label: labelBox(place, size),
			loadOffsetPx: size.loadOffsetPx,
			isBead: size.isBead === true,
		};
	});
}

/** A place without a scale. The members of a ring share that of its centre. */
export interface Unit extends Place {
	/** From the centre of its ring, in radii. */
	readonly offset?: Point;
}

/** Where the items are relative to each other, on a canvas of any size. */
export interface Shape {
	/** By item. */
	readonly units: readonly Unit[];
	/** The items that are drawn as beads. */
	readonly beads?: ReadonlySet<number>;
	/** Whether it shows the lab's positions. */
	readonly followsPositions?: boolean;
	/** Labels stay on their sides, because one that moves away from links may push a region's frame into another. */
	readonly keepsSides?: boolean;
	/** In steps of `topologyStyles`: how much larger it must draw the nodes to be chosen. */
	readonly penalty: number;
}

/** Units of 0..1 around a ring are spread over at most this multiple of the canvas, so that they stay near it. */
const besideRingScaleMax = 1.25;

/**
 * Stretches the units on both axes as far as all symbols and labels stay on the canvas. Rings stay round.
 * @param ringPx the radius of the rings; 0 if there is none
 */
export function fillCanvas(board: Board, places: readonly Unit[], ringPx = 0): readonly Place[] {
	const atOrigin = places.map(({ side, offset = { x: 0, y: 0 } }) => ({
		x: offset.x * ringPx,
		y: offset.y * ringPx,
		side,
	}));
	const extents = placeItems(board, atOrigin).map(({ body, label, region }) =>
		inflate(enclose(body, label), region < 0 ? 1 : regionPaddingPx + 1),
	);
	const stretch = (
		axis: "x" | "y",
		start: "left" | "top",
		end: "right" | "bottom",
		lengthPx: number,
	): readonly number[] => {
		const spans = places.map((place, item) => ({
			at: place[axis],
			start: required(extents[item], "the extent of an item")[start],
			end: required(extents[item], "the extent of an item")[end],
		}));
		let scale = ringPx > 0 ? lengthPx * besideRingScaleMax : Number.POSITIVE_INFINITY;
		for (const a of spans)
			for (const b of spans)
				if (b.at - a.at > 1e-6) scale = Math.min(scale, (lengthPx + a.start - b.end) / (b.at - a.at));
		scale = Number.isFinite(scale) ? Math.max(0, scale) : 0;
		const shift =
			(lengthPx -
				Math.min(...spans.map((span) => span.at * scale + span.start)) -
				Math.max(...spans.map((span) => span.at * scale + span.end))) /
			2;
		return spans.map(({ at }, item) => at * scale + shift + required(atOrigin[item], "the place of an item")[axis]);
	};
	const xs = stretch("x", "left", "right", board.canvas.width);
	const ys = stretch("y", "top", "bottom", board.canvas.height);
	return places.map(({ side }, item) => ({ x: required(xs[item], "an x"), y: required(ys[item], "a y"), side }));
}

const sideNames = Object.keys(labelSides) as readonly LabelSide[];
const costs = { overlap: 20, overlapPerPx2: 0.02, link: 4, otherSide: 1, diagonal: 1.5, perSideRank: 0.1 };

const areaOutside = (box: Box, { width, height }: Size): number =>
	(box.right - box.left) * (box.bottom - box.top) - overlapArea(box, { left: 0, top: 0, right: width, bottom: height });

/**
 * Moves labels away from symbols, other labels and straight links, one at a time.
 * @param canMove whether `fillCanvas` follows, so that a label may leave the canvas
 */
export function chooseSides(board: Board, initial: readonly Place[], canMove: boolean): readonly Place[] {
	const places = [...initial];
	const placed = placeItems(board, places);
	const bodies = placed.map(({ body }) => inflate(body, 1));
	const labels = placed.map(({ label }) => label);
	const costOf = (item: number, side: LabelSide, box: Box): number => {
		let overlap = canMove ? 0 : areaOutside(box, board.canvas);
		for (const [other, body] of bodies.entries())
			if (other !== item) overlap += overlapArea(box, body) + overlapArea(box, required(labels[other], "a label"));
		let cost = overlap > 0.01 ? costs.overlap * board.model.items.length + overlap * costs.overlapPerPx2 : 0;
		const padded = inflate(box, 2);
		for (const { a, b } of board.model.edges)
			if (
				segmentCrosses(required(places[a], "the place of an item"), required(places[b], "the place of an item"), padded)
			)
				cost += costs.link;
		const rank = sideNames.indexOf(side);
		return side === initial[item]?.side
			? cost
			: cost + costs.otherSide + rank * costs.perSideRank + (rank > 3 ? costs.diagonal : 0);
	};
	for (let round = 0, hasChanged = true; round < 3 && hasChanged; round++) {
		hasChanged = false;
		for (const [item, place] of places.entries()) {
			if (board.sizes[item]?.label.width === 0) continue;
			let bestCost = costOf(item, place.side, required(labels[item], "a label"));
			for (const side of bestCost === 0 ? [] : sideNames) {
				if (board.allowsSide?.(item, side) === false) continue;
				const box = labelBox({ ...place, side }, required(board.sizes[item], "the size of an item"));
				const cost = costOf(item, side, box);
				if (cost < bestCost) {
					bestCost = cost;
					places[item] = { ...place, side };
					labels[item] = box;
					hasChanged = true;
				}
			}
		}
	}
	return places;
}

export function regionBoxes(items: readonly PlacedItem[]): readonly RegionBox[] {
	const members = items.filter(({ region }) => region >= 0);
	return groupBy(members, ({ region }) => region).map((group) => ({
		...inflate(group.flatMap(({ body, label }) => [body, label]).reduce(enclose), regionPaddingPx),
		region: group[0].region,
	}));
}

/** Whether all boxes are on the canvas and clear of each other. @param gapPx minimum distance between symbols */
export function isClear(items: readonly PlacedItem[], canvas: Size, gapPx: number): boolean {
	const overlaps = (a: Box, b: Box): boolean => overlapArea(a, b) > 0;
	return items.every(
		({ body, label }, item) =>
			areaOutside(body, canvas) + areaOutside(label, canvas) < 0.01 &&
			items.every(
				(other, index) =>
					index === item ||
					!(overlaps(inflate(body, gapPx), other.body) || overlaps(label, other.body) || overlaps(label, other.label)),
			),
	);
}

/** Whether each region's frame contains only its own items. */
export function areRegionsClear(items: readonly PlacedItem[]): boolean {
	const regions = regionBoxes(items);
	return regions.every(
		(frame) =>
			regions.every((other) => other === frame || overlapArea(frame, other) === 0) &&
			items.every(
				({ region, body, label }) => region >= 0 || overlapArea(frame, body) + overlapArea(frame, label) === 0,
			),
	);
}
