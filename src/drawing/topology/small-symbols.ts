/**
 * The symbols of messages, load, queues and clock skew, for drawings and their legends. Shape as well as colour carries
 * meaning. Pure.
 */
import { duplicateSheetOutline, duplicateSheetStroke } from "../duplicate-icon.ts";
import type { MessageStyle } from "../flights.ts";
import type { Point } from "../geometry/points.ts";
import { loadLimitRatio, loadTone } from "../node-state.ts";
import type { DrawingPalette } from "../palette.ts";
import type { Area, Surface } from "../surface.ts";
import { estimateWidth } from "../text/fonts.ts";
import type { TopologyStyle } from "./item-sizes.ts";
import { paintIcon } from "./node-symbol.ts";

export type SizedPoint = Point & { readonly sizePx: number };

/** Around the origin, in units of half an envelope's width. */
export const messagePaths = {
	envelope: "M-.75-.72h1.5q.25 0 .25.25v.94q0 .25-.25.25h-1.5q-.25 0-.25-.25v-.94q0-.25.25-.25Z",
	flap: "M-.65-.32 0 .16.65-.32",
	ring: "M-.72 0a.72.72 0 1 1 1.44 0a.72.72 0 1 1-1.44 0Z",
	cross: "M-.8-.8.8.8M.8-.8-.8.8",
	/** Around the envelope of a held message. */
	tray: "M-1.25-.4V1h2.5V-.4",
} as const;

const routineDotRatio = 0.5;
const heldEnvelopeRatio = 0.9;

export const messageSizePx = ({ radius }: TopologyStyle): number => Math.min(10, Math.round(3.5 + radius * 0.2));

/** @param at its `sizePx` is half an envelope's width */
export function paintMessage(
	surface: Surface,
	{ form, isCopy, isRoutine, isMarked }: MessageStyle,
	{ x, y, sizePx }: SizedPoint,
	palette: DrawingPalette,
): void {
	if (isRoutine) {
		surface.circle(x, y, sizePx * routineDotRatio, { fill: palette.quiet, stroke: palette.paper, widthPx: 1 });
		return;
	}
	const placement = { x, y, scale: sizePx };
	if (isCopy) {
		const widthPx = Math.max(duplicateSheetStroke.px, sizePx * duplicateSheetStroke.ratio);
		surface.lines([duplicateSheetOutline.flatMap((corner) => [x + corner.x * sizePx, y + corner.y * sizePx])], {
			fill: palette.paper,
			stroke: palette.warning,
			widthPx,
		});
	}
	switch (form) {
		case "message":
		case "held": {
			const fill = form === "held" ? palette.warning : palette[isMarked ? "future" : "message"];
			const envelope = { ...placement, scale: form === "held" ? sizePx * heldEnvelopeRatio : sizePx };
			surface.path(messagePaths.envelope, envelope, { fill, stroke: palette.paper, widthPx: 1 });
			surface.path(messagePaths.flap, envelope, { stroke: palette.raised, widthPx: Math.max(1.3, sizePx * 0.2) });
			if (form === "held") surface.path(messagePaths.tray, placement, { stroke: fill, widthPx: sizePx * 0.28 });
			return;
		}
		case "reply":
			surface.path(messagePaths.ring, placement, {
				fill: palette.raised,
				stroke: palette.reply,
				widthPx: Math.max(2, sizePx * 0.32),
			});
			return;
		case "lost":
			surface.path(messagePaths.cross, placement, { stroke: palette.paper, widthPx: sizePx * 0.45 + 3.5 });
			surface.path(messagePaths.cross, placement, { stroke: palette.bad, widthPx: sizePx * 0.45 });
	}
}

/** A bar with a line at the load limit. @param ratio clamped to 1 */
export function paintLoadBar(surface: Surface, area: Area, ratio: number, palette: DrawingPalette): void {
	const { x, y, width, height } = area;
	const frame = { ...area, cornerRadiusPx: height * 0.25 };
	const isOverloaded = ratio > loadLimitRatio;
	surface.rect(frame, { fill: palette.raised });
	surface.rect({ ...frame, width: width * Math.min(1, ratio) }, { fill: palette[loadTone(ratio)] });
	surface.rect(frame, { stroke: isOverloaded ? palette.bad : palette.faint, widthPx: isOverloaded ? 2 : 1.2 });
	const limitX = x + width * loadLimitRatio;
	surface.lines([[limitX, y - height * 0.25, limitX, y + height * 1.25]], { stroke: palette.ink, widthPx: 2 });
}

export function paintQueueBadge(
	surface: Surface,
	text: string,
	{ x, y, sizePx }: SizedPoint,
	palette: DrawingPalette,
): void {
	const width = estimateWidth(text, sizePx) + sizePx * 0.7;
	const height = sizePx * 1.15;
	surface.rect(
		{ x: x - width / 2, y: y - height / 2, width, height, cornerRadiusPx: height / 2 },
		{ fill: palette.warning, stroke: palette.paper, widthPx: 1 },
	);
	surface.text(text, { x, y: y + sizePx * 0.36, sizePx, weight: 700, anchor: "middle", fill: palette.paper });
}

export function paintClock(surface: Surface, at: SizedPoint, stroke: string): void {
	paintIcon(surface, "M2 12a10 10 0 1 0 20 0a10 10 0 1 0-20 0M12 6.500V12l4 2.5", at, {
		stroke,
		widthPx: Math.max(1.3, at.sizePx * 0.11),
	});
}

export const fullTurn = 6.2832;
/** A unit circle, clockwise from its top. */
export const ringPath = "M0-1A1 1 0 0 1 0 1A1 1 0 0 1 0-1";

/** A ring around a node, which runs out with its timer. */
export function paintTimerRing(
	surface: Surface,
	{ x, y, radius }: Point & { readonly radius: number },
	leftRatio: number,
	palette: DrawingPalette,
): void {
	const lengthPx = radius * fullTurn;
	const widthPx = Math.min(3.5, 2 + radius * 0.04);
	surface.circle(x, y, radius, { stroke: palette.line, widthPx });
	surface.path(
		ringPath,
		{ x, y, scale: radius },
		{ stroke: palette.soft, widthPx, dash: [lengthPx * leftRatio, lengthPx] },
	);
}
