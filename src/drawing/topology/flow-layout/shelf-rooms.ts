/** Measures shelves, and stacks them in a box. Pure. */
import type { ShelfPlace } from "../../../shared/view/shelves.ts";
import { type Box, moveBox, type Size } from "../../geometry/boxes.ts";
import type { Point } from "../../geometry/points.ts";
import { estimateWidth } from "../../text/fonts.ts";
import type { PlacedShelf, ShelfRoom } from "../flow-view.ts";
import { displayName, lineHeight, notePx, type TopologyStyle } from "../item-sizes.ts";

/** From the most room. The slots wrap at `widthEm`. */
const shelfForms = {
	large: { widthEm: 20, sideEm: 2, paddingEm: 0.7 },
	long: { widthEm: 20, sideEm: 1.7, paddingEm: 0.35 },
	wrapped: { widthEm: 12.5, sideEm: 1.7, paddingEm: 0.35 },
	narrow: { widthEm: 8.6, sideEm: 1.7, paddingEm: 0.35 },
	bar: { widthEm: 7, sideEm: 1.2, paddingEm: 0 },
} as const;
export type ShelfForm = keyof typeof shelfForms;

export interface ShelfContext {
	readonly style: TopologyStyle;
	readonly shelves: readonly ShelfPlace[];
	readonly shelfForm: ShelfForm;
}

export const tokenGapPx = 3;
/** Between the shelves of two nodes. Any nearer, they read as one. */
export const neighbourGapPx = 18;
/** Inside the frame of the free shelves. */
export const freePaddingPx = 7;
/** Above each shelf. */
const shelfGapPx = 3;
const rowNameGapEm = 0.6;
/** For the title and the note of a shelf that stands alone. */
const freeTextEm = 12;

/** @param givenPx a width that the owner has anyway */
export function shelfRoom(place: ShelfPlace, { style, shelfForm }: ShelfContext, givenPx = 0): ShelfRoom {
	const { slots, sample, title, rowNames = [], owner } = place;
	const { widthEm, sideEm, paddingEm } = shelfForms[shelfForm];
	const em = notePx(style);
	const linePx = lineHeight(style);
	const sidePx = sideEm * em;
	if (shelfForm === "bar") {
		const pitch = { width: widthEm * em, height: sidePx };
		const size = { width: pitch.width, height: linePx + sidePx };
		return { place, isBar: true, columns: 1, rows: 1, pitch, inset: { x: 0, y: linePx }, ...size };
	}
	const neededPx = Math.max(sidePx, estimateWidth(displayName(sample), em) + paddingEm * em + tokenGapPx);
	const columnsMax = Math.max(
		1,
		Math.floor(Math.max(givenPx, widthEm * em, owner === "lab" ? freeTextEm * em : 0) / neededPx),
	);
	const rows = rowNames.length > 0 ? rowNames.length : Math.ceil(slots / columnsMax);
	const columns = Math.ceil(slots / rows);
	const inset = {
		x: Math.max(0, ...rowNames.map((name) => estimateWidth(displayName(name), em) + rowNameGapEm * em)),
		y: title === undefined ? 0 : linePx,
	};
	const pitchPx = owner === "group" ? Math.max(neededPx, (givenPx - inset.x) / columns) : neededPx;
	const textPx = Math.max(
		Math.min(estimateWidth(title ?? "", 1), shelfForms.large.widthEm) * em,
		owner === "lab" ? freeTextEm * em : 0,
	);
	const width = Math.max(inset.x + columns * pitchPx, textPx);
	const height = inset.y + rows * sidePx + (place.hasNote ? linePx : 0);
	return { place, isBar: false, columns, rows, pitch: { width: pitchPx, height: sidePx }, inset, width, height };
}

/** Whether the shelf lies in the frame of these nodes. */
export const isShelfOfGroup = ({ owner, nodes: [first = -1] }: ShelfPlace, nodes: readonly number[]): boolean =>
	owner === "group" && nodes.includes(first);

export function groupShelfRooms(
	nodes: readonly number[],
	context: ShelfContext,
	givenPx: number,
): readonly ShelfRoom[] {
	return context.shelves
		.filter((place) => isShelfOfGroup(place, nodes))
		.map((place) => shelfRoom(place, context, givenPx));
}

export const stackSize = (rooms: readonly ShelfRoom[]): Size => ({
	width: Math.max(0, ...rooms.map(({ width }) => width)),
	height: rooms.reduce((sum, { height }) => sum + shelfGapPx + height, 0),
});

/** From the top down. Each shelf gets the whole width, so that its texts can use it. */
export function stackShelves(
	rooms: readonly ShelfRoom[],
	{ left, right, top }: Omit<Box, "bottom">,
	alignment: number,
): readonly PlacedShelf[] {
	return rooms.map((room, index) => {
		const { inset, columns, pitch, height } = room;
		const ownTop = top + stackSize(rooms.slice(0, index)).height + shelfGapPx;
		const sparePx = right - left - inset.x - columns * pitch.width;
		const box = { left, right, top: ownTop, bottom: ownTop + height };
		return { ...room, box, alignment, inset: { ...inset, x: inset.x + sparePx * alignment } };
	});
}

export const moveShelves = (shelves: readonly PlacedShelf[], by: Point): readonly PlacedShelf[] =>
	shelves.length === 0 ? shelves : shelves.map((shelf) => ({ ...shelf, box: moveBox(shelf.box, by) }));
