/** Draws the layout of an anomaly, for the window, the report and SVG files. Pure. */
import { type AnomalyArrow, type AnomalyBox, type AnomalyLayout, anomalyMetrics } from "./anomaly-layout.ts";
import { transactionText } from "./anomaly-text.ts";
import { arrowhead } from "./geometry/arrowhead.ts";
import { startOf } from "./geometry/points.ts";
import type { DrawingPalette } from "./palette.ts";
import { type Surface, toStroke } from "./surface.ts";

const { textPx, linePx, paddingPx, badgeRadiusPx } = anomalyMetrics;
/** From the middle of a line of text to its baseline. */
const baselinePx = 5;
const headSize = { lengthPx: 9, widthPx: 9 };

function paintBox(surface: Surface, { transaction, area, rows }: AnomalyBox, palette: DrawingPalette): void {
	const frame = { ...area, cornerRadiusPx: 4 };
	surface.rect(frame, { fill: palette.raised });
	for (const { role, lines, area: row, emphasis } of rows) {
		if (role !== "operation") surface.rect(row, { fill: palette.paper });
		if (emphasis === "marked") surface.rect(row, { fill: palette.bad, fillOpacity: 0.2 });
		const isHeading = role === "heading";
		const fill = isHeading || emphasis !== "none" ? palette.ink : palette.quiet;
		const top = row.y + (row.height - lines.length * linePx) / 2;
		for (const [i, line] of lines.entries()) {
			const y = top + (i + 0.5) * linePx + baselinePx;
			surface.text(line, { x: row.x + paddingPx, y, sizePx: textPx, fill, ...(isHeading && { weight: 650 }) });
		}
	}
	const isCommitted = transaction.outcome === "committed";
	surface.rect(frame, { stroke: palette.faint, widthPx: 1.25, ...(!isCommitted && { dash: [5, 3] }) });
}

export function paintBadge(surface: Surface, { number, x, y }: AnomalyArrow["badge"], palette: DrawingPalette): void {
	surface.circle(x, y, badgeRadiusPx, { fill: palette.ink });
	const sizePx = number < 10 ? textPx : textPx - 3;
	surface.text(String(number), { x, y: y + baselinePx, sizePx, fill: palette.surface, weight: 700, anchor: "middle" });
}

function paintDependencyArrow(
	surface: Surface,
	{ edge, points, badge, label }: AnomalyArrow,
	palette: DrawingPalette,
): void {
	const isOrder = edge.kind === "process" || edge.kind === "realtime";
	const colour = isOrder ? palette.message : palette.bad;
	const tail = startOf(points);
	const { shaft, corners } = arrowhead(points, headSize);
	surface.lines([toStroke(shaft)], { stroke: colour, widthPx: 2, ...(isOrder && { dash: [5, 3] }) });
	surface.lines([toStroke(corners)], { fill: colour }, true);
	surface.circle(tail.x, tail.y, 3, { fill: colour });
	paintBadge(surface, badge, palette);
	surface.text(label.text, { x: label.x, y: badge.y + baselinePx, sizePx: textPx, fill: colour, anchor: label.anchor });
}

/** @param nowUs the displayed time of the run; the transactions that are under way then are outlined */
export function paintAnomaly(
	surface: Surface,
	{ boxes, arrows }: AnomalyLayout,
	palette: DrawingPalette,
	nowUs: number | null = null,
): void {
	for (const box of boxes) {
		surface.withTitle(transactionText(box.transaction), () => paintBox(surface, box, palette));
		const { calledUs, answeredUs } = box.transaction;
		if (nowUs !== null && nowUs >= calledUs && nowUs <= (answeredUs ?? calledUs))
			surface.rect({ ...box.area, cornerRadiusPx: 4 }, { stroke: palette.select, widthPx: 3 });
	}
	for (const arrow of arrows)
		surface.withTitle(arrow.edge.sentence, () => paintDependencyArrow(surface, arrow, palette));
}
