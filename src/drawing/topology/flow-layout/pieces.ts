/** Measured parts of a drawing, and the ways to put them together. Each is built around the origin. Pure. */

import { required } from "../../../shared/errors.ts";
import {
	type Box,
	boundingBox,
	boxAround,
	centreOf,
	inflate,
	moveBox,
	overlapArea,
	type Size,
} from "../../geometry/boxes.ts";
import type { Point } from "../../geometry/points.ts";
import type { Frame, PlacedShelf } from "../flow-view.ts";
import { boxesOfItem, type PlacedItem } from "../wiring-layout/placement.ts";
import { moveShelves } from "./shelf-rooms.ts";

export type Axis = "x" | "y";

export const axes = {
	x: { start: "left", end: "right", length: "width", across: "y" },
	y: { start: "top", end: "bottom", length: "height", across: "x" },
} as const;

export const pointOn = (axis: Axis, along: number, across = 0): Point =>
	axis === "x" ? { x: along, y: across } : { x: across, y: along };

/** Do not spread one: its content may be getters. */
export interface Piece {
	readonly items: readonly PlacedItem[];
	readonly frames: readonly Frame[];
	readonly freeShelves: readonly PlacedShelf[];
	/** Around everything. */
	readonly box: Box;
	/** Around the parts where flows begin and end, without labels. */
	readonly core: Box;
}

export const boundsOf = (boxes: readonly Box[]): Box => boundingBox(boxes) ?? { left: 0, top: 0, right: 0, bottom: 0 };

export function pieceOf(item: PlacedItem): Piece {
	const core = boundsOf([item.body, item.queue ?? item.body]);
	return { items: [item], frames: [], freeShelves: [], box: boundsOf(boxesOfItem(item)), core };
}

export function moveItem(item: PlacedItem, by: Point): PlacedItem {
	const { x, y, body, label, queue, shelves } = item;
	const boxes = { body: moveBox(body, by), label: moveBox(label, by), queue: queue && moveBox(queue, by) };
	return { ...item, ...boxes, shelves: shelves && moveShelves(shelves, by), x: x + by.x, y: y + by.y };
}

type Content = Omit<Piece, "box" | "core">;

/** Most attempts at a layout are dropped for their size alone, so a piece's content is computed on first use. */
class LazyPiece implements Piece {
	readonly box: Box;
	readonly core: Box;
	readonly #compute: () => Content;
	#computed: Content | undefined;

	constructor({ box, core }: Pick<Piece, "box" | "core">, compute: () => Content) {
		this.box = box;
		this.core = core;
		this.#compute = compute;
	}

	get #content(): Content {
		this.#computed ??= this.#compute();
		return this.#computed;
	}

	get items(): Content["items"] {
		return this.#content.items;
	}

	get frames(): Content["frames"] {
		return this.#content.frames;
	}

	get freeShelves(): Content["freeShelves"] {
		return this.#content.freeShelves;
	}
}

export function movePiece(piece: Piece, by: Point): Piece {
	return new LazyPiece({ box: moveBox(piece.box, by), core: moveBox(piece.core, by) }, () => ({
		items: piece.items.map((item) => moveItem(item, by)),
		frames: piece.frames.map((frame) => ({
			...frame,
			box: moveBox(frame.box, by),
			heading: moveBox(frame.heading, by),
			shelves: moveShelves(frame.shelves, by),
		})),
		freeShelves: moveShelves(piece.freeShelves, by),
	}));
}

export function joinPieces(pieces: readonly Piece[]): Piece {
	const bounds = { box: boundsOf(pieces.map(({ box }) => box)), core: boundsOf(pieces.map(({ core }) => core)) };
	return new LazyPiece(bounds, () => ({
		items: pieces.flatMap(({ items }) => items),
		frames: pieces.flatMap(({ frames }) => frames),
		freeShelves: pieces.flatMap(({ freeShelves }) => freeShelves),
	}));
}

/** Adds free room at the left. */
export function withLead(piece: Piece, leadPx: number): Piece {
	const widen = (box: Box): Box => ({ ...box, left: box.left - leadPx });
	return new LazyPiece({ box: widen(piece.box), core: widen(piece.core) }, () => piece);
}

export function centrePiece(piece: Piece, at: Point = { x: 0, y: 0 }): Piece {
	const { x, y } = centreOf(piece.box);
	return movePiece(piece, { x: at.x - x, y: at.y - y });
}

/** The parts that nothing else may cover. */
export const solidBoxes = ({ items, frames, freeShelves }: Content): readonly Box[] => [
	...items.flatMap(boxesOfItem),
	...[...frames, ...freeShelves].map(({ box }) => box),
];

export interface Gaps {
	/** At least this much lies between any parts of two pieces. */
	readonly boxPx: number;
	/** And this much between their cores. */
	readonly corePx: number;
}

export function areApart(pieces: readonly Piece[], { boxPx, corePx }: Gaps): boolean {
	const touch = (a: Box, b: Box, gapPx: number): boolean => overlapArea(inflate(a, gapPx), b) > 0;
	const collide = (a: Piece, b: Piece): boolean =>
		touch(a.core, b.core, corePx) ||
		(touch(a.box, b.box, boxPx) &&
			solidBoxes(a).some((box) => solidBoxes(b).some((other) => touch(box, other, boxPx))));
	return pieces.every((piece, index) => pieces.slice(0, index).every((other) => !collide(piece, other)));
}

export interface Spacing extends Gaps {
	/** The gaps between the cores grow up to `corePxMax`, as far as the line stays within `lengthPx`. */
	readonly stretch?: { readonly corePxMax: number; readonly lengthPx: number };
}

const stretchStepPx = 4;

/** Puts pieces in a line, in their order. The origin lies halfway between those of the first and of `lastIndex`. */
export function lineUp(
	pieces: readonly Piece[],
	axis: Axis,
	{ boxPx, corePx, stretch }: Spacing,
	lastIndex = -1,
): Piece {
	const { start, end } = axes[axis];
	const offsetsFor = (gapPx: number): readonly number[] => {
		let offset = 0;
		return pieces.map(({ box, core }, index) => {
			const before = pieces[index - 1];
			if (before !== undefined)
				offset += Math.max(before.box[end] - box[start] + boxPx, before.core[end] - core[start] + gapPx);
			return offset;
		});
	};
	const endsPx = (pieces.at(-1)?.box[end] ?? 0) - (pieces[0]?.box[start] ?? 0);
	const fits = (gapPx: number): boolean =>
		stretch !== undefined && gapPx <= stretch.corePxMax && (offsetsFor(gapPx).at(-1) ?? 0) + endsPx <= stretch.lengthPx;
	let gapPx = corePx;
	while (pieces.length > 1 && fits(gapPx + stretchStepPx)) gapPx += stretchStepPx;
	const offsets = offsetsFor(gapPx);
	const middle = (offsets.at(lastIndex) ?? 0) / 2;
	return joinPieces(
		pieces.map((piece, index) => movePiece(piece, pointOn(axis, required(offsets[index], "an offset") - middle))),
	);
}

/** Splits a list into this many parts of about the same length. */
export function splitEvenly<Value>(values: readonly Value[], partCount: number): readonly (readonly Value[])[] {
	const length = Math.ceil(values.length / partCount);
	return Array.from({ length: Math.ceil(values.length / length) }, (_, part) =>
		values.slice(part * length, (part + 1) * length),
	);
}

/** Puts each piece at its position, on the largest scale of each axis that keeps them all within the room. */
export function scatter(pieces: readonly Piece[], positions: readonly Point[], room: Size): readonly Piece[] {
	const scaleOn = (axis: Axis): number => {
		const { start, end, length } = axes[axis];
		let scale = Number.POSITIVE_INFINITY;
		for (const [a, from] of positions.entries())
			for (const [b, to] of positions.entries()) {
				const sparePx =
					room[length] + required(pieces[a], "a piece").box[start] - required(pieces[b], "a piece").box[end];
				if (to[axis] - from[axis] > 1e-6) scale = Math.min(scale, sparePx / (to[axis] - from[axis]));
			}
		return Number.isFinite(scale) ? Math.max(0, Math.floor(scale)) : 0;
	};
	const scale = { x: scaleOn("x"), y: scaleOn("y") };
	return positions.map(({ x, y }, index) =>
		movePiece(required(pieces[index], "a piece"), { x: x * scale.x, y: y * scale.y }),
	);
}

const nudgeRoundsMax = 24;

/** Pushes overlapping pieces apart by the shortest way, within a room around their middle. Some may still overlap. */
export function nudgeApart(given: readonly Piece[], room: Size, gapPx: number): readonly Piece[] {
	const bounds = boxAround(centreOf(boundsOf(given.map(({ box }) => box))), room);
	const boxes = given.map(({ box }) => box);
	const push = (index: number, axis: Axis, px: number): void => {
		const { start, end } = axes[axis];
		const box = required(boxes[index], "a box");
		boxes[index] = moveBox(
			box,
			pointOn(axis, Math.max(bounds[start] - box[start], Math.min(bounds[end] - box[end], px))),
		);
	};
	for (let round = 0; round < nudgeRoundsMax; round++)
		for (const a of boxes.keys())
			for (let b = 0; b < a; b++) {
				const [one, other] = [inflate(required(boxes[a], "a box"), gapPx), required(boxes[b], "a box")];
				if (overlapArea(one, other) === 0) continue;
				const wayOn = (axis: Axis): number => {
					const { start, end } = axes[axis];
					return centreOf(one)[axis] < centreOf(other)[axis] ? other[start] - one[end] : other[end] - one[start];
				};
				const axis = Math.abs(wayOn("x")) < Math.abs(wayOn("y")) ? "x" : "y";
				push(a, axis, wayOn(axis) / 2);
				push(b, axis, -wayOn(axis) / 2);
			}
	return given.map((piece, index) => centrePiece(piece, centreOf(required(boxes[index], "a box"))));
}
