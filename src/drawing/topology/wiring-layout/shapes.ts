/** The shapes that a drawing can have, and how one is scaled to a canvas. Pure. */

import { required } from "../../../shared/errors.ts";
import { inflate, segmentCrosses } from "../../geometry/boxes.ts";
import { distance, interpolate, type Point } from "../../geometry/points.ts";
import { shapeForRole } from "../../node-state.ts";
import {
	itemSize,
	type LabelSide,
	labelSides,
	type Place,
	type SizeContext,
	type TopologyStyle,
} from "../item-sizes.ts";
import type { Edge, TopologyModel } from "../topology-model.ts";
import { facingColumns } from "./facing-columns.ts";
import { networkShapes } from "./network-shapes.ts";
import {
	type Board,
	chooseSides,
	fillCanvas,
	isClear,
	type PlacedItem,
	placeItems,
	type Shape,
	type Unit,
} from "./placement.ts";
import { isFullMesh } from "./rings.ts";
import { hintedPositions, ringUnits, rowPlaces, spaceEvenly, withRings } from "./unit-positions.ts";

const beadCountMin = 13;
const beadsPenalty = 3;
const movingPenalty = 10;

/** The shape itself, and with beads if its ring has many numbered nodes. */
function withBeads({ items }: TopologyModel, shape: Shape): readonly Shape[] {
	const numbered = items.flatMap(({ kind, name }, item) =>
		kind === "node" && shape.units[item]?.offset !== undefined && /\d$/.test(name) ? [item] : [],
	);
	const prefixes = new Set(numbered.map((item) => items[item]?.name.replace(/\d+$/, "")));
	if (numbered.length < beadCountMin || prefixes.size > 1) return [shape];
	return [shape, { ...shape, beads: new Set(numbered), penalty: shape.penalty + beadsPenalty }];
}

/**
 * @param context with the smallest style
 * @param keepsPositions prefers the lab's positions even if they make the nodes small
 */
export function shapesFor(model: TopologyModel, context: SizeContext, keepsPositions: boolean): readonly Shape[] {
	return [...networkShapes(model), ...commonShapes(model, context, keepsPositions)];
}

function commonShapes(model: TopologyModel, context: SizeContext, keepsPositions: boolean): readonly Shape[] {
	const { items, edges } = model;
	const { canvas } = context;
	const hinted = hintedPositions(model);
	const sizes = items.map((item) => itemSize(item, context));
	const inColumns = facingColumns(model, hinted, sizes, canvas);
	const columns = (penalty: number): Shape[] => [
		{ units: inColumns, penalty },
		{ units: inColumns, keepsSides: true, penalty: penalty + 0.1 },
	];
	const isRow = hinted.every(({ y }) => y === hinted[0]?.y);
	if (edges.length === 0 && (isRow || items.some(({ hint }) => hint === undefined))) {
		const rowCount = Math.max(1, Math.round(Math.sqrt((items.length * canvas.height) / canvas.width)));
		const fittingCount = Math.floor(canvas.width / Math.max(...sizes.map(({ label }) => label.width + 2)));
		const units = rowPlaces(items.length, Math.max(1, Math.min(fittingCount, Math.ceil(items.length / rowCount))));
		return [{ units, keepsSides: true, penalty: 0 }, ...columns(3.5)];
	}
	const ring = (penalty: number): readonly Shape[] => withBeads(model, { units: ringUnits(model), penalty });
	const hasHints = items.some(({ hint }) => hint !== undefined);
	if ((isRow || !hasHints) && isFullMesh(model, [...items.keys()])) return ring(0);
	const units = withRings(model, hinted);
	const asPlaced = withBeads(model, { units, followsPositions: true, penalty: 0 });
	const isPlaced = keepsPositions && items.every(({ kind, hint }) => kind === "switch" || hint !== undefined);
	if (units.some(({ offset }) => offset !== undefined))
		return isPlaced ? asPlaced : [...asPlaced, ...ring(movingPenalty), ...columns(movingPenalty + 1.5)];
	const penalty = isPlaced ? movingPenalty : 0;
	return [
		...asPlaced,
		{ units: spaceEvenly(units), followsPositions: true, penalty: penalty + 1.2 },
		...columns(penalty + 3.5),
		...ring(penalty + 4.5),
	];
}

const ring = {
	shrinkRatio: 0.95,
	/** From the centre to the items outside, in radii of the ring. */
	clearanceRatio: 1.7,
	/** Between neighbours, in radii of a node. A link between them needs room for messages, and for a wall. */
	linkedSpacingRatio: 6,
	spacingRatio: 2.7,
	halfwayRatio: 1.45,
};

/** The smallest radius at which the members of the rings have enough room. */
function ringPxMin({ model }: Board, { units }: Shape, { radius }: TopologyStyle, isTight: boolean): number {
	const radii = units.flatMap(({ offset, x, y }, a) =>
		units.flatMap((other, b) => {
			if (offset === undefined || other.offset === undefined || b <= a || other.x !== x || other.y !== y) return [];
			const isRoomy = !isTight && model.neighbours[a]?.includes(b);
			return (radius * (isRoomy ? ring.linkedSpacingRatio : ring.spacingRatio)) / distance(offset, other.offset);
		}),
	);
	return Math.max(radius, ...radii);
}

function keepsOutOfRings(units: readonly Unit[], places: readonly Point[], ringPx: number): boolean {
	return units.every(({ offset, x, y }, member) => {
		if (offset === undefined) return true;
		const place = required(places[member], "the place of an item");
		const centre = { x: place.x - offset.x * ringPx, y: place.y - offset.y * ringPx };
		return units.every(
			(other, item) =>
				(other.x === x && other.y === y) ||
				distance(required(places[item], "the place of an item"), centre) >= ringPx * ring.clearanceRatio,
		);
	});
}

/** Whether the links between the members of rings pass no label. */
function areRingsStraight({ edges }: TopologyModel, units: readonly Unit[], items: readonly PlacedItem[]): boolean {
	const chords = edges.filter(({ a, b }) => units[a]?.offset !== undefined && units[b]?.offset !== undefined);
	return chords.every(({ a, b }) =>
		items.every(
			({ label, isBead }) =>
				isBead || !segmentCrosses(required(items[a], "an item"), required(items[b], "an item"), inflate(label, 1)),
		),
	);
}

/** Whether the edge is the link from a client to a member of a ring. */
export function isClientLink({ items }: TopologyModel, { units }: Shape, { a, b }: Edge): boolean {
	const isClient = (item: number): boolean => shapeForRole(items[item]?.role ?? "") === "circle";
	const isMember = (item: number): boolean => units[item]?.offset !== undefined;
	return isMember(a) ? !isMember(b) && isClient(b) : isMember(b) && isClient(a);
}

/** A client's link is hidden in a shared line, so the user aims halfway between its ends. No node may be there. */
function areHalfwayPointsFree({ model }: Board, { shape, style }: Scaling, places: readonly Point[]): boolean {
	return model.edges.every((edge) => {
		const halfway = interpolate(
			required(places[edge.a], "the place of an item"),
			required(places[edge.b], "the place of an item"),
			0.5,
		);
		const isFree = (): boolean => places.every((place) => distance(place, halfway) > style.radius * ring.halfwayRatio);
		return !isClientLink(model, shape, edge) || isFree();
	});
}

export interface Scaling {
	readonly shape: Shape;
	readonly style: TopologyStyle;
	/** Gives up the room that is only nice to have. */
	readonly isTight: boolean;
}

/**
 * Scales a shape to the board, with rings as large as possible, and chooses the sides of the labels.
 * @returns undefined if the items overlap or leave the canvas
 */
export function scaleShape(plain: Board, scaling: Scaling): readonly Place[] | undefined {
	const { shape, style, isTight } = scaling;
	const { units, keepsSides } = shape;
	const allowsSide = (item: number, side: LabelSide): boolean => {
		const { x, y } = labelSides[side];
		const offset = units[item]?.offset;
		return offset === undefined || x * offset.x + y * offset.y > 0;
	};
	const board = { ...plain, allowsSide };
	const scale = (ringPx: number): readonly Place[] | undefined => {
		let places = fillCanvas(board, units, ringPx);
		if (!keepsSides) {
			const sides = chooseSides(board, places, true);
			const turned = units.map((unit, item) => ({ ...unit, side: required(sides[item], "the place of an item").side }));
			places = chooseSides(board, fillCanvas(board, turned, ringPx), false);
		}
		const items = placeItems(board, places);
		if (!isClear(items, board.canvas, isTight ? 2 : style.radius * 0.3)) return undefined;
		if (!isTight && !areHalfwayPointsFree(board, scaling, places)) return undefined;
		return keepsOutOfRings(units, places, ringPx) && areRingsStraight(board.model, units, items) ? places : undefined;
	};
	if (units.every(({ offset }) => offset === undefined)) return scale(0);
	const radiusMin = ringPxMin(board, shape, style, isTight);
	const radiusMax = Math.min(board.canvas.width, board.canvas.height) / 2 - style.radius;
	for (let ringPx = radiusMax; ringPx >= radiusMin; ringPx *= ring.shrinkRatio) {
		const places = scale(ringPx);
		if (places !== undefined) return places;
	}
	return undefined;
}
