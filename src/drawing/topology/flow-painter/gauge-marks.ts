/** The marks of gauges: a bar, cells, and a queue of dots. A full gauge stays full, and only its text grows. Pure. */
import type { Gauge } from "../../../shared/view/outline.ts";
import type { Point } from "../../geometry/points.ts";
import { gaugePaddingPx } from "../flow-layout/cards.ts";
import type { GaugeRoom } from "../flow-view.ts";
import type { Painter } from "../node-painter.ts";

type Pen = Omit<Painter, "layout">;
export type Amount = Pick<Gauge, "value" | "max" | "limit" | "abandoned" | "tone">;

const cellRatio = 0.82;
const dotRatio = 0.36;

const colourOf = ({ palette }: Pen, { tone }: Amount): string => palette[tone === "plain" ? "good" : tone];
const ratioOf = (value: number, { max }: Amount): number => (max > 0 ? Math.min(1, Math.max(0, value / max)) : 0);

/** A gauge that is not empty has at least one mark. */
const markCount = (value: number, amount: Amount, slots: number): number =>
	Math.max(Number(value > 0), Math.round(ratioOf(value, amount) * slots));

export function paintBar(pen: Pen, area: Point & Pick<GaugeRoom, "width" | "height">, amount: Amount): void {
	const { surface, palette } = pen;
	const { x, y, width, height } = area;
	const frame = { x, y, width, height, cornerRadiusPx: height * 0.28 };
	surface.rect(frame, { fill: palette.raised });
	surface.rect({ ...frame, width: width * ratioOf(amount.value, amount) }, { fill: colourOf(pen, amount) });
	surface.rect(frame, { stroke: amount.tone === "bad" ? palette.bad : palette.faint, widthPx: 1 });
	if (amount.limit === undefined) return;
	const limitX = x + width * ratioOf(amount.limit, amount);
	surface.lines([[limitX, y - 3, limitX, y + height + 3]], { stroke: palette.ink, widthPx: 1.6 });
}

/** @param fill undefined for an empty cell */
export function paintCell({ surface, palette }: Pen, { x, y }: Point, pitchPx: number, fill: string | undefined): void {
	const side = pitchPx * cellRatio;
	const area = { x: x - side / 2, y: y - side / 2, width: side, height: side, cornerRadiusPx: side * 0.22 };
	surface.rect(area, fill === undefined ? { stroke: palette.faint, strokeOpacity: 0.45 } : { fill, fillOpacity: 0.75 });
}

export function paintDot({ surface, palette }: Pen, { x, y }: Point, pitchPx: number, isAbandoned: boolean): void {
	const style = isAbandoned ? { stroke: palette.bad, widthPx: 1.3 } : { fill: palette.message };
	surface.circle(x, y, pitchPx * dotRatio - (isAbandoned ? 0.5 : 0), style);
}

/** @param at the upper left corner */
export function paintGauge(pen: Pen, at: Point, room: GaugeRoom, amount: Amount): void {
	const { form, place, width, height, columns, rows, pitchPx } = room;
	if (form === "bar") {
		paintBar(pen, { ...at, width, height }, amount);
		return;
	}
	const { surface, palette } = pen;
	const isAlarming = form === "queue" && amount.tone !== "plain";
	const border = isAlarming ? { stroke: colourOf(pen, amount), widthPx: 2 } : { stroke: palette.line, widthPx: 1.5 };
	surface.rect({ ...at, width, height, cornerRadiusPx: 7 }, { fill: palette.raised, ...border });
	const centreOf = (column: number, row: number): Point => ({
		x: at.x + gaugePaddingPx + (column + 0.5) * pitchPx,
		y: at.y + gaugePaddingPx + (row + 0.5) * pitchPx,
	});
	const count = markCount(amount.value, amount, place.slots);
	if (form === "cells") {
		for (let slot = 0; slot < place.slots; slot++) {
			const fill = slot < count ? colourOf(pen, amount) : undefined;
			paintCell(pen, centreOf(slot % columns, Math.floor(slot / columns)), pitchPx, fill);
		}
		return;
	}
	// The front of the queue is at its node. Those who have waited longest were given up first.
	const abandonedCount = count - markCount(amount.value - (amount.abandoned ?? 0), amount, place.slots);
	for (let slot = 0; slot < count; slot++)
		paintDot(pen, centreOf(columns - 1 - Math.floor(slot / rows), slot % rows), pitchPx, slot < abandonedCount);
}
