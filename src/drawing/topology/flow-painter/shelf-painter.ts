/** Paints shelves: their slots and tokens, with a title above and a note below. Pure. */

import { pluralise } from "../../../shared/plural.ts";
import { isSameToken } from "../../../shared/view/shelves.ts";
import { areaOf, type Box, centreOf, inflate } from "../../geometry/boxes.ts";
import { drawingLabels } from "../../labels.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { boundsOf } from "../flow-layout/pieces.ts";
import { freePaddingPx } from "../flow-layout/shelf-rooms.ts";
import type { PlacedShelf } from "../flow-view.ts";
import { displayName, lineHeight, notePx, shortenToFit } from "../item-sizes.ts";
import { Line, type Painter, type Run, textRun } from "../node-painter.ts";
import type { TopologyScene } from "../topology-scene.ts";
import { paintBar } from "./gauge-marks.ts";
import {
	boxBesideOnlySlot,
	countOf,
	type DrawnShelf,
	type DrawnToken,
	isTroubledToken,
	slotBox,
} from "./shelf-scene.ts";
import { paintTokenMark, tokenCornerPx, tokenTextColourOf } from "./token-marks.ts";

const labels = drawingLabels.shelves;
const trayOpacity = 0.35;
/** Widths are overestimated, so a text may take a little of the gap between tokens. */
const overhangPx = 1;
const rowNameGapPx = 6;

const widthEmOf = ({ layout }: Painter, { left, right }: Box): number => (right - left + 0.01) / notePx(layout.style);

function paintSlotText(
	painter: Painter,
	box: Box,
	{ text, fill }: { readonly text: string; readonly fill: string },
): void {
	const sizePx = notePx(painter.layout.style);
	const { x, y } = centreOf(box);
	const short = shortenToFit(text, widthEmOf(painter, inflate(box, overhangPx)));
	if (short !== "")
		painter.surface.text(short, { x, y: y + sizePx * 0.35, sizePx, weight: 600, anchor: "middle", fill });
}

/** @param runs the first that fits is painted */
function paintLine(
	{ layout }: Painter,
	{ box, alignment }: PlacedShelf,
	edge: "top" | "bottom",
	runs: readonly Run[],
): void {
	const line = new Line(box.right - box.left, layout.style);
	const halfPx = lineHeight(layout.style) / 2;
	line.add(...runs);
	line.paint(
		box,
		edge === "top" ? box.top + halfPx : box.bottom - halfPx,
		alignment === 0 ? "right" : alignment === 1 ? "left" : "below",
	);
}

function paintAsBar(painter: Painter, { room, shelf, isStopped }: DrawnShelf): void {
	const { noun, slots, isCountInNote = false } = room.place;
	const value = countOf(shelf, room.place);
	const tone = shelf.tokens.some(isTroubledToken) ? "bad" : "plain";
	const texts = [
		...(tone === "bad" || isCountInNote ? (shelf.note?.texts ?? []) : []),
		shortenToFit(pluralise(value, ...noun), widthEmOf(painter, room.box)),
	];
	const runs = texts.map((text) =>
		textRun(painter, text, notePx(painter.layout.style), tone === "bad" ? tone : "soft"),
	);
	paintLine(painter, room, "top", runs);
	if (isStopped && value > 0) paintTokenMark(painter, slotBox(room, 0), { state: "unreachable" });
	else paintBar(painter, areaOf(slotBox(room, 0), 0), { value, max: slots, tone });
}

function paintEmptySlots({ surface, palette }: Painter, { room, omittedCount }: DrawnShelf): void {
	if (room.place.hidesTray) return;
	const boxes = Array.from({ length: room.place.slots }, (_, slot) => slotBox(room, slot));
	if (!room.place.showsGaps) {
		surface.rect(areaOf(inflate(boundsOf(boxes), 1), tokenCornerPx), { fill: palette.line, fillOpacity: trayOpacity });
		return;
	}
	for (const box of omittedCount > 0 ? boxes.slice(0, -1) : boxes)
		surface.rect(areaOf(box, tokenCornerPx), { stroke: palette.faint, strokeOpacity: trayOpacity, widthPx: 1 });
}

function paintTexts(painter: Painter, { room, shelf }: DrawnShelf): void {
	const { place, box, columns } = room;
	const sizePx = notePx(painter.layout.style);
	if (place.title !== undefined) {
		const title = shortenToFit(shelf.title ?? place.title, widthEmOf(painter, box));
		paintLine(painter, room, "top", [textRun(painter, title, sizePx, place.owner === "lab" ? "ink" : "soft")]);
	}
	for (const [row, name] of (place.rowNames ?? []).entries()) {
		const first = slotBox(room, row * columns);
		const run = textRun(painter, displayName(name), sizePx, "soft");
		run.paint({ x: first.left - rowNameGapPx - run.widthPx, y: centreOf(first).y }, "end");
	}
	if (!place.hasNote || shelf.note === undefined) return;
	const { texts, tone } = shelf.note;
	const runs = texts.map((text) => textRun(painter, text, sizePx, tone === "plain" ? "soft" : tone));
	paintLine(painter, room, "bottom", runs);
}

export function paintToken(painter: Painter, token: DrawnToken, { selectedToken }: TopologyScene): void {
	const { surface, palette } = painter;
	paintTokenMark(painter, token.box, token);
	paintSlotText(painter, token.box, { text: token.text, fill: palette[tokenTextColourOf(token)] });
	if (token.isMarked || isSameToken(token, selectedToken))
		surface.rect(areaOf(inflate(token.box, 1), tokenCornerPx), { stroke: palette.select, widthPx: 3 });
}

function paintShelf(painter: Painter, drawn: DrawnShelf, scene: TopologyScene): void {
	const { palette } = painter;
	const { room, tokens, omittedCount } = drawn;
	if (room.isBar) {
		paintAsBar(painter, drawn);
		return;
	}
	paintEmptySlots(painter, drawn);
	paintTexts(painter, drawn);
	for (const token of tokens) paintToken(painter, token, scene);
	if (omittedCount === 0) return;
	// It has no outline, so it can use the gap beside the shelf.
	const last = slotBox(room, room.place.slots - 1);
	const box = boxBesideOnlySlot(room) ?? { ...last, right: last.right + rowNameGapPx };
	const total = tokens.length === 0 ? [pluralise(countOf(drawn.shelf, room.place), ...room.place.noun)] : [];
	const fitting = [...total, ...labels.omitted(omittedCount)].find(
		(text) => estimateWidth(text, 1) <= widthEmOf(painter, box),
	);
	paintSlotText(painter, box, { text: fitting ?? "…", fill: palette.soft });
}

/** The free shelves share a frame, so that they do not seem to belong to the nearest node. */
export function paintShelves(painter: Painter, shelves: readonly DrawnShelf[], scene: TopologyScene): void {
	const { surface, palette, layout } = painter;
	const free = shelves.flatMap(({ room }) => (layout.freeShelves.includes(room) ? room.box : []));
	if (free.length > 0)
		surface.rect(areaOf(inflate(boundsOf(free), freePaddingPx), freePaddingPx), {
			fill: palette.surface,
			stroke: palette.line,
			widthPx: 1.5,
		});
	for (const shelf of shelves) paintShelf(painter, shelf, scene);
}
