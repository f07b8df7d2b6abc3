/** Paints what stands around a node in the flow view: its label with its gauges, and its queue. Pure. */

import type { Gauge } from "../../../shared/view/outline.ts";
import type { Shelf } from "../../../shared/view/shelves.ts";
import type { Box } from "../../geometry/boxes.ts";
import { drawingLabels } from "../../labels.ts";
import { gaugeGapPx } from "../flow-layout/cards.ts";
import type { PlacedShelf } from "../flow-view.ts";
import { labelSides, lineHeight, notePx } from "../item-sizes.ts";
import { fillLabel, Line, type Painter, type Run, textRun } from "../node-painter.ts";
import type { PlacedVertex } from "../topology-layout.ts";
import type { NodeLook, TopologyScene } from "../topology-scene.ts";
import type { PlacedItem } from "../wiring-layout/placement.ts";
import { type Amount, paintGauge } from "./gauge-marks.ts";

interface Row {
	readonly heightPx: number;
	paint(top: number): void;
}

const emptyAmount: Amount = { value: 0, max: 1, tone: "plain" };

const runsOf = (painter: Painter, { texts, tone }: Gauge, sizePx: number): readonly Run[] =>
	texts.map((text) => textRun(painter, text, sizePx, tone === "plain" ? "soft" : tone));

const heightOf = (rows: readonly Row[]): number => rows.reduce((sum, { heightPx }) => sum + heightPx, 0);

function paintRows(rows: readonly Row[], top: number): void {
	for (const [index, row] of rows.entries()) row.paint(top + heightOf(rows.slice(0, index)));
}

/** The part of a label that its shelves take now; undefined if the scene has none. */
function spanOfShelves(
	{ shelves = [] }: PlacedItem,
	scene: TopologyScene,
	linePx: number,
): Pick<Box, "top" | "bottom"> | undefined {
	const contentOf = (room: PlacedShelf): Shelf | undefined =>
		scene.shelves?.find(({ place }) => place === room.place.id);
	const [first, last] = [shelves.find(contentOf), shelves.findLast(contentOf)];
	if (first === undefined || last === undefined) return undefined;
	const hasFreeLine = last.place.hasNote && !last.isBar && contentOf(last)?.note === undefined;
	return { top: first.box.top, bottom: last.box.bottom - (hasFreeLine ? linePx : 0) };
}

/** @returns true, because the node's queue needs no badge */
export function paintCardLabel(painter: Painter, vertex: PlacedVertex, look: NodeLook, scene: TopologyScene): true {
	const { gauges = [] } = scene;
	const { style } = painter.layout;
	const { label, side, item } = vertex;
	const direction = labelSides[side];
	const widthPx = label.right - label.left;
	const linePx = lineHeight(style);
	const textRow = (line: Line): Row => ({
		heightPx: linePx,
		paint: (top) => line.paint(label, top + linePx / 2, side),
	});
	const hidesSkew = item.card?.gauges.some(
		({ place }) => place.hidesSkew && gauges.some((gauge) => gauge.place === place.id),
	);
	const repeatsBar =
		look.caption?.tone === "soft" && item.shelves?.some(({ isBar, place }) => isBar && place.isCountInCaption);
	const { first, notes } = fillLabel(painter, vertex, {
		...look,
		...(hidesSkew && { skew: "" }),
		...(repeatsBar && { caption: undefined }),
	});
	const gaugeRows = (look.state === "down" || look.state === "off" ? [] : (item.card?.gauges ?? [])).flatMap(
		(room, index): Row[] => {
			const gauge = gauges.find(({ place }) => place === room.place.id);
			if (gauge === undefined) return [];
			const line = index === 0 && item.card?.isTextBesideName ? first : new Line(widthPx, style);
			line.add(...runsOf(painter, gauge, notePx(style)));
			const x = label.left + ((widthPx - room.width) * (1 - direction.x)) / 2;
			const mark: Row = {
				heightPx: room.height + gaugeGapPx * 2,
				paint: (top) => paintGauge(painter, { x, y: top + gaugeGapPx }, room, gauge),
			};
			if (line === first && item.card?.isNoteOnBar && notes.length > 0) return [];
			return line === first ? [mark] : [textRow(line), mark];
		},
	);
	const shelves = spanOfShelves(item, scene, linePx);
	const [note, ...otherRuns] = notes.flatMap(({ runs }) => runs);
	const isNoteBesideName = shelves !== undefined && otherRuns.length === 0 && first.add(note);
	const upper = [textRow(first), ...gaugeRows];
	const lower = isNoteBesideName ? [] : notes.map(textRow);
	const rows = [...upper, ...lower];
	// Fewer rows stay next to the symbol.
	const sparePx = label.bottom - label.top - heightOf(rows);
	const offsetPx =
		direction.y === 0
			? Math.min(sparePx, Math.max(0, vertex.y - heightOf(rows) / 2 - label.top))
			: (sparePx * (1 - direction.y)) / 2;
	if (shelves === undefined) paintRows(rows, label.top + offsetPx);
	else if (item.card?.areNotesAbove) paintRows(rows, Math.max(label.top, shelves.top - gaugeGapPx - heightOf(rows)));
	else {
		paintRows(upper, label.top);
		paintRows(lower, shelves.bottom);
	}
	return true;
}

/** Its box is drawn even without a gauge, because the flows end there. */
export function paintQueue(painter: Painter, { card, queue: box }: PlacedItem, gauges: readonly Gauge[]): void {
	const room = card?.queue;
	if (room === undefined || box === undefined) return;
	const { style } = painter.layout;
	const linePx = lineHeight(style);
	const gauge = gauges.find(({ place }) => place === room.place.id);
	paintGauge(painter, { x: box.right - room.width, y: box.top + linePx + gaugeGapPx }, room, gauge ?? emptyAmount);
	if (gauge === undefined) {
		textRun(painter, drawingLabels.unreadQueue, notePx(style), "soft").paint({ x: box.left, y: box.top + linePx / 2 });
		return;
	}
	const heading = new Line(box.right - box.left, style);
	const large = gauge.tone === "plain" ? undefined : runsOf(painter, gauge, style.fontPx)[0];
	heading.add(large, ...runsOf(painter, gauge, notePx(style)));
	heading.paint(box, box.top + linePx / 2, "right");
	const note = new Line(box.right - box.left, style);
	if (gauge.note !== undefined) note.add(textRun(painter, gauge.note, notePx(style), "soft"));
	note.paint(box, box.bottom - linePx / 2, "right");
}
