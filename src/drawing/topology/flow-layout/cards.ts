/** Measures an item of the flow view: a node with its label, gauges and shelves, or a group of small nodes. Pure. */
import type { GaugePlace } from "../../../shared/view/outline.ts";
import { type Box, boxAround, inflate, type Size } from "../../geometry/boxes.ts";
import { shapeForRole } from "../../node-state.ts";
import { estimateWidth } from "../../text/fonts.ts";
import type { Card, GaugeRoom, ShelfRoom } from "../flow-view.ts";
import {
	displayName,
	groupGrid,
	groupPaddingPx,
	type LabelSide,
	labelSides,
	lineHeight,
	notePx,
	type SizeContext,
} from "../item-sizes.ts";
import { symbolExtent } from "../node-symbol.ts";
import { type Item, isGroupItem, isSpareTile } from "../topology-model.ts";
import type { PlacedItem } from "../wiring-layout/placement.ts";
import { movePiece, type Piece, pieceOf } from "./pieces.ts";
import { groupShelfRooms, type ShelfContext, shelfRoom, stackShelves, stackSize } from "./shelf-rooms.ts";

/** The room for a node's state and caption, from the most. */
const labelForms = {
	roomy: { widthEm: 12, noteCount: 2 },
	wide: { widthEm: 12, noteCount: 1 },
	wrapped: { widthEm: 7.7, noteCount: 2 },
	narrow: { widthEm: 3.9, noteCount: 2 },
	brief: { widthEm: 4.2, noteCount: 1 },
	flat: { widthEm: 9.5, noteCount: 1 },
} as const;
export type LabelForm = keyof typeof labelForms;

export interface CardContext extends SizeContext, ShelfContext {
	readonly places: readonly GaugePlace[];
	readonly labels: LabelForm;
	/** Their labels keep room for the state that their programs show. */
	readonly programNodes: ReadonlySet<number>;
	/** Makes cells and queues smaller and narrower. 0 turns them into bars. */
	readonly gaugeScale: number;
	/** Whether requests come from the left, where a queue would stand. */
	readonly hasQueues: boolean;
	/** The client that stands for many people, if there is one. */
	readonly crowd: number | undefined;
	/** Puts labels beside their nodes where it can, for a low canvas. */
	readonly isLow: boolean;
	/** A label beside its node grows upwards, because a line passes below it. */
	readonly risesFromNode?: boolean;
	/** Scales the symbols. */
	readonly symbolRatio: number;
}

const origin = { x: 0, y: 0 };
const radiusRatios = { crowd: 1.75, diamond: 1.25 };
const radiusPxMin = 13;
/** Leaves room for the rings of a selection and of a timer. */
const labelGap = { px: 6, radiusRatio: 0.26 };
/** Room for a gauge's shortest text. */
const gaugeTextEm = 7;
/** Room for a short one, such as "100% busy". */
const flatGaugeTextEm = 6;
const bar = { heightEm: 0.9, widthEmMax: 9.5 };
const grids = {
	cells: { aspectRatio: 3.6, pitchEm: 1.35, areaEm2Max: 110 },
	queue: { aspectRatio: 2.4, pitchEm: 1.05, areaEm2Max: 185 },
};
const pitchPxMin = 6;
export const gaugePaddingPx = 5;
/** Above and below a gauge's mark. */
export const gaugeGapPx = 4;
const queueGapPx = 10;

function gaugeRoom(place: GaugePlace, labelWidthPx: number, { style, gaugeScale, hasQueues }: CardContext): GaugeRoom {
	const em = notePx(style);
	if (gaugeScale > 0 && (place.kind === "cells" || (place.kind === "queue" && hasQueues))) {
		const { aspectRatio, pitchEm, areaEm2Max } = grids[place.kind];
		const pitchPx = em * Math.min(pitchEm, Math.sqrt(areaEm2Max / place.slots)) * gaugeScale;
		const rows = Math.max(1, Math.floor(Math.sqrt(place.slots / aspectRatio) / gaugeScale));
		const columns = Math.ceil(place.slots / rows);
		const size = { width: columns * pitchPx + gaugePaddingPx * 2, height: rows * pitchPx + gaugePaddingPx * 2 };
		if (pitchPx >= pitchPxMin) return { place, form: place.kind, columns, rows, pitchPx, ...size };
	}
	const width = Math.min(labelWidthPx, em * bar.widthEmMax);
	return { place, form: "bar", columns: 1, rows: 1, pitchPx: width, width, height: em * bar.heightEm };
}

interface MeasuredCard {
	readonly card: Card;
	readonly label: Size;
	readonly shelves: readonly ShelfRoom[];
}

function measureCard(item: Item, context: CardContext): MeasuredCard {
	const { style } = context;
	const em = notePx(style);
	const isOwn = (node: number | undefined): boolean => node === item.vertices[0] && !isSpareTile(item);
	const places = context.places.filter(({ node }) => isOwn(node));
	const nameWidth = estimateWidth(item.tileText ?? displayName(item.name), style.fontPx);
	const isFlat = context.labels === "flat" && places.length > 0;
	const besideNamePx = nameWidth + em * (isFlat ? flatGaugeTextEm : gaugeTextEm + 0.4);
	const textWidthFor = (form: LabelForm): number =>
		Math.max(
			isFlat ? besideNamePx : nameWidth,
			em * labelForms[form].widthEm,
			places.length > 0 ? em * gaugeTextEm : 0,
		);
	const rooms = places.map((place) => gaugeRoom(place, textWidthFor(context.labels), context));
	const queue = rooms.find(({ form }) => form === "queue");
	const isTooNarrow =
		context.programNodes.has(item.vertices[0]) && labelForms[context.labels].widthEm < labelForms.wrapped.widthEm;
	// A wide label would keep the queue away from its node.
	const form = isTooNarrow || (queue !== undefined && context.labels !== "brief") ? "wrapped" : context.labels;
	const gauges = places
		.filter((place) => place !== queue?.place)
		.map((place) => gaugeRoom(place, textWidthFor(form), { ...context, hasQueues: false }));
	const shelves = context.shelves
		.filter(({ owner, nodes }) => owner === "node" && isOwn(nodes[0]))
		.map((place) => shelfRoom(place, context, textWidthFor(form)));
	const stack = stackSize(shelves);
	const width = Math.max(textWidthFor(form), stack.width, ...gauges.map((gauge) => gauge.width));
	const isTextBesideName = gauges.length > 0 && shelves.length === 0 && besideNamePx <= width;
	const { noteCount } = labelForms[form];
	const isNoteOnBar = isFlat && isTextBesideName;
	const lineCount = 1 + noteCount + gauges.length - Number(isTextBesideName) - Number(isNoteOnBar);
	const height = gauges.reduce((sum, gauge) => sum + gauge.height + gaugeGapPx * 2, lineCount * lineHeight(style));
	const isCrowd = item.vertices[0] === context.crowd;
	const ratio = isCrowd ? radiusRatios.crowd : shapeForRole(item.role) === "diamond" ? radiusRatios.diamond : 1;
	const radius = Math.max(radiusPxMin, style.radius * ratio * context.symbolRatio);
	return {
		card: { radius, isCrowd, noteCount, gauges, isTextBesideName, isNoteOnBar, queue },
		label: { width, height: height + stack.height },
		shelves,
	};
}

/** An item without a label, around the origin. */
export function bareItem(item: Item, size: Size): PlacedItem {
	const label = boxAround(origin, { width: 0, height: 0 });
	const body = boxAround(origin, size);
	return { ...item, ...origin, side: "below", body, label, loadOffsetPx: undefined, isBead: false };
}

/** Its shelves lie below its members, and above the note of a folded group. */
function groupPiece(item: Item, context: CardContext): Piece {
	const grid = groupGrid(item, context);
	const rooms = groupShelfRooms(item.vertices, context, grid.width - groupPaddingPx * 2);
	const { width, height } = stackSize(rooms);
	const placed = bareItem(item, {
		width: Math.max(grid.width, width + groupPaddingPx * 2),
		height: grid.height + height,
	});
	const top = placed.body.top + grid.headerPx + Math.ceil(item.vertices.length / grid.columns) * grid.cell.height;
	return pieceOf({ ...placed, shelves: stackShelves(rooms, { ...inflate(placed.body, -groupPaddingPx), top }, 0) });
}

/** The origin is at the symbol, or where it would be without its queue. */
export function itemPiece(item: Item, wantedSide: LabelSide, context: CardContext): Piece {
	if (isGroupItem(item)) return groupPiece(item, context);
	const { style } = context;
	const { card, label: size, shelves: rooms } = measureCard(item, context);
	const side =
		card.queue === undefined || wantedSide === "above" || (wantedSide === "right" && context.isLow)
			? wantedSide
			: "below";
	const extent = symbolExtent(item.role, card.radius);
	const direction = labelSides[side];
	const reachPx = extent + labelGap.px + Math.min(style.radius, card.radius) * labelGap.radiusRatio;
	const centre = { x: direction.x * (reachPx + 2 + size.width / 2), y: direction.y * (reachPx - 2 + size.height / 2) };
	// The notes are often empty, so they stand where they leave no gap.
	const areNotesAbove = side === "above" || (context.risesFromNode === true && direction.y === 0);
	const notesPx = rooms.length === 0 ? 0 : card.noteCount * lineHeight(style);
	const label = boxAround(
		direction.y === 0 ? { ...centre, y: (areNotesAbove ? -notesPx : notesPx) / 2 } : centre,
		size,
	);
	const top = label.bottom - (areNotesAbove ? 0 : notesPx) - stackSize(rooms).height;
	const shelves = stackShelves(rooms, { ...label, top }, (1 - direction.x) / 2);
	const placed = {
		...bareItem(item, { width: extent * 2, height: extent * 2 }),
		side,
		label,
		card: { ...card, areNotesAbove },
		shelves,
	};
	if (card.queue === undefined) return pieceOf(placed);
	const right = Math.min(label.left, -extent - queueGapPx);
	const halfPx = card.queue.height / 2 + gaugeGapPx + lineHeight(style);
	const width = Math.max(card.queue.width, notePx(style) * gaugeTextEm);
	const queue: Box = { left: right - width, right, top: -halfPx, bottom: halfPx };
	return movePiece(pieceOf({ ...placed, queue }), { x: -extent - queue.left, y: 0 });
}
