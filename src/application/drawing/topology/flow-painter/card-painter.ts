/** Paints what stands around a node in the flow view: its label with its gauges, and its queue. Pure. */
import type { Gauge } from "../../../../shared/view/outline.ts";
import { gaugeGapPx } from "../flow-layout/cards.ts";
import { labelSides, lineHeight, notePx } from "../item-sizes.ts";
import { fillLabel, Line, type Painter, type Run, textRun } from "../node-painter.ts";
import type { PlacedItem } from "../placement.ts";
import type { PlacedVertex } from "../topology-layout.ts";
import type { NodeLook } from "../topology-scene.ts";
import { type Amount, paintGauge } from "./gauge-marks.ts";

interface Row {
	readonly heightPx: number;
	paint(top: number): void;
}

const emptyAmount: Amount = { value: 0, max: 1, tone: "plain" };

const runsOf = (painter: Painter, { texts, tone }: Gauge, sizePx: number): readonly Run[] =>
	texts.map((text) => textRun(painter, text, sizePx, tone === "plain" ? "soft" : tone));

/** @returns true, because the node's queue needs no badge */
export function paintCardLabel(painter: Painter, vertex: PlacedVertex, look: NodeLook, gauges: readonly Gauge[]): true {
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
	const { first, notes } = fillLabel(painter, vertex, hidesSkew ? { ...look, skew: "" } : look);
	const gaugeRows = (look.state === "down" ? [] : (item.card?.gauges ?? [])).flatMap((room, index): Row[] => {
		const gauge = gauges.find(({ place }) => place === room.place.id);
		if (gauge === undefined) return [];
		const line = index === 0 && item.card?.isTextBesideName ? first : new Line(widthPx, style);
		line.add(...runsOf(painter, gauge, notePx(style)));
		const x = label.left + ((widthPx - room.width) * (1 - direction.x)) / 2;
		const mark: Row = {
			heightPx: room.height + gaugeGapPx * 2,
			paint: (top) => paintGauge(painter, { x, y: top + gaugeGapPx }, room, gauge),
		};
		return line === first ? [mark] : [textRow(line), mark];
	});
	const rows = [textRow(first), ...gaugeRows, ...notes.map(textRow)];
	// Fewer rows stay next to the symbol.
	const sparePx = rows.reduce((px, { heightPx }) => px - heightPx, label.bottom - label.top);
	let top = label.top + (sparePx * (1 - direction.y)) / 2;
	for (const row of rows) {
		row.paint(top);
		top += row.heightPx;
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
	if (gauge === undefined) return;
	const heading = new Line(box.right - box.left, style);
	const large = gauge.tone === "plain" ? undefined : runsOf(painter, gauge, style.fontPx)[0];
	heading.add(large, ...runsOf(painter, gauge, notePx(style)));
	heading.paint(box, box.top + linePx / 2, "right");
	const note = new Line(box.right - box.left, style);
	if (gauge.note !== undefined) note.add(textRun(painter, gauge.note, notePx(style), "soft"));
	note.paint(box, box.bottom - linePx / 2, "right");
}
