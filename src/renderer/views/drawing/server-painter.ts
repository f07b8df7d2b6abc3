/** Lays out and paints many web servers in rows, like the tills of a supermarket, each with its queue above it. Pure. */
import { areaOf, type Box, centreOf, inflate, type Size } from "../../../drawing/geometry/boxes.ts";
import { loadLimitRatio, loadTone, loadWarningRatio } from "../../../drawing/node-state.ts";
import type { DrawingPalette } from "../../../drawing/palette.ts";
import type { Surface } from "../../../drawing/surface.ts";
import type { LegendEntry } from "../../../drawing/topology/legend.ts";
import { paintCross, paintStateBadge } from "../../../drawing/topology/node-symbol.ts";
import type { ServerLoad } from "./server-loads.ts";
import { serverStrings as labels } from "./server-strings.ts";

/** The room of one server and its queue. */
export interface ServerPlace {
	readonly body: Box;
	readonly queue: Box;
}

export interface ServerLook extends ServerLoad {
	readonly isMarked: boolean;
	/** The load balancer caps the load and turns visitors away, so the load alone would look healthy. */
	readonly isAtLimit: boolean;
}

interface Pen {
	readonly surface: Surface;
	readonly palette: DrawingPalette;
}

const singleRowMax = 18;
const cellWidthPxMin = 20;
const gapPx = 3;
const rowGapPx = 8;
const bodyHeightPx = { min: 20, max: 44, ratio: 0.26 };
const dotsAbreast = 3;
/** The dots shrink until a queue has room for this many rows of them. */
const dotRowsWanted = 14;
const dotPitchPx = { min: 5.5, max: 11 };
const dotRatio = 0.4;
const textPx = 14;
const fillOpacity = 0.4;

const clamp = (value: number, { min, max }: { readonly min: number; readonly max: number }): number =>
	Math.min(max, Math.max(min, value));

export function placeServers(count: number, { width, height }: Size): readonly ServerPlace[] {
	const rowCount = Math.max(count > singleRowMax ? 2 : 1, Math.ceil(count / Math.floor(width / cellWidthPxMin)));
	const columnCount = Math.ceil(count / rowCount);
	const cellWidthPx = width / columnCount;
	const rowHeightPx = height / rowCount;
	const bodyPx = Math.min(rowHeightPx - gapPx, clamp(rowHeightPx * bodyHeightPx.ratio, bodyHeightPx));
	return Array.from({ length: count }, (_, index) => {
		const left = (index % columnCount) * cellWidthPx + gapPx / 2;
		const right = left + cellWidthPx - gapPx;
		const top = Math.floor(index / columnCount) * rowHeightPx;
		const bottom = top + rowHeightPx - gapPx;
		return {
			body: { left, right, top: bottom - bodyPx, bottom },
			queue: { left, right, top: top + rowGapPx, bottom: bottom - bodyPx - gapPx },
		};
	});
}

/** One dot for each visitor, from the server upwards. A number stands for those that have no room. */
function paintQueue({ surface, palette }: Pen, queue: Box, waitingCount: number): void {
	const heightPx = queue.bottom - queue.top;
	const pitchPx = Math.min((queue.right - queue.left) / dotsAbreast, clamp(heightPx / dotRowsWanted, dotPitchPx));
	const slotsIn = (roomPx: number): number => Math.max(0, Math.floor(roomPx / pitchPx)) * dotsAbreast;
	const dotCount = waitingCount <= slotsIn(heightPx) ? waitingCount : slotsIn(heightPx - textPx);
	const { x } = centreOf(queue);
	for (let slot = 0; slot < dotCount; slot++) {
		const dotX = x + ((slot % dotsAbreast) - (dotsAbreast - 1) / 2) * pitchPx;
		const dotY = queue.bottom - (Math.floor(slot / dotsAbreast) + 0.5) * pitchPx;
		surface.circle(dotX, dotY, pitchPx * dotRatio, { fill: palette.message });
	}
	if (dotCount === waitingCount || heightPx < textPx) return;
	const style = { x, y: queue.top + textPx * 0.8, sizePx: textPx - 1, weight: 600, fill: palette.message };
	surface.text(labels.more(waitingCount - dotCount), { ...style, anchor: "middle" });
}

type BodyLook = Pick<ServerLook, "status" | "loadRatio" | "isAtLimit">;

function paintBody({ surface, palette }: Pen, body: Box, { status, loadRatio, isAtLimit }: BodyLook): void {
	const area = areaOf(body, 4);
	const radius = Math.min(area.width, area.height) / 2;
	surface.rect(area, { fill: palette.raised });
	if (status === "down") {
		surface.rect(area, { fill: palette.bad, fillOpacity: 0.14, stroke: palette.bad, widthPx: 2, dash: [5, 3] });
		paintCross(surface, { ...centreOf(body), radius }, palette);
		return;
	}
	if (loadRatio !== null) {
		const height = area.height * Math.min(1, loadRatio);
		const fill = palette[isAtLimit ? "bad" : loadTone(loadRatio)];
		surface.rect({ ...area, y: body.bottom - height, height, cornerRadiusPx: 2 }, { fill, fillOpacity });
		if (isAtLimit)
			surface.lines([[body.left, body.bottom - height, body.right, body.bottom - height]], {
				stroke: fill,
				widthPx: 3,
			});
	}
	surface.rect(area, { stroke: palette.faint, widthPx: 1.5, ...(status === "off" && { dash: [4, 3] }) });
	if (status === "paused" || status === "booting")
		paintStateBadge(surface, status, { x: body.right - gapPx, y: body.top, radius: 7 }, palette);
}

export function paintServer(pen: Pen, { body, queue }: ServerPlace, look: ServerLook): void {
	const { surface, palette } = pen;
	const { x, y } = centreOf(body);
	const style = { sizePx: textPx, weight: 650, fill: palette.ink };
	paintQueue(pen, queue, look.waitingCount);
	paintBody(pen, body, look);
	if (look.isMarked) surface.rect(areaOf(inflate(body, 2), 6), { stroke: palette.select, widthPx: 3 });
	if (look.status !== "down")
		surface.text(/\d+$/.exec(look.name)?.[0] ?? "", { ...style, x, y: y + textPx * 0.35, anchor: "middle" });
}

/** A cell has room only for a number, so the name of a server that matters stands above it. */
export function paintServerName(
	{ surface, palette }: Pen,
	{ body, queue }: ServerPlace,
	name: string,
	size: Size,
): void {
	const style = { sizePx: textPx + 2, weight: 700, fill: palette.ink };
	const widthPx = surface.widthOf(name, style);
	const x = clamp(centreOf(body).x - widthPx / 2, { min: 0, max: size.width - widthPx });
	const y = Math.max(queue.top + textPx, (queue.top + queue.bottom) / 2);
	surface.lines([[centreOf(body).x, y + 5, centreOf(body).x, body.top - gapPx]], {
		stroke: palette.soft,
		widthPx: 1.5,
	});
	surface.text(name, { ...style, x, y });
}

export function serverLegend(looks: readonly ServerLook[]): readonly LegendEntry[] {
	const symbolBox = { left: -9, right: 9, top: -9, bottom: 9 };
	const bodyEntry = (text: string, look: Partial<BodyLook>): LegendEntry => ({
		text,
		widthPx: 20,
		paint: (surface, palette) =>
			paintBody({ surface, palette }, symbolBox, { status: "up", loadRatio: null, isAtLimit: false, ...look }),
	});
	const loads = looks.some(({ isAtLimit }) => isAtLimit)
		? [bodyEntry(labels.key.atLimit, { loadRatio: loadLimitRatio, isAtLimit: true })]
		: [
				bodyEntry(labels.key.upTo(Math.round(loadWarningRatio * 100)), { loadRatio: loadWarningRatio }),
				bodyEntry(labels.key.upTo(Math.round(loadLimitRatio * 100)), { loadRatio: loadLimitRatio }),
				bodyEntry(labels.key.above(Math.round(loadLimitRatio * 100)), { loadRatio: 1 }),
			];
	const waiting: LegendEntry = {
		text: labels.key.waiting,
		widthPx: 12,
		paint: (surface, palette) => surface.circle(0, 0, dotPitchPx.max * dotRatio, { fill: palette.message }),
	};
	const isAnyDown = looks.some(({ status }) => status === "down");
	return [waiting, ...loads, ...(isAnyDown ? [bodyEntry(labels.key.down, { status: "down" })] : [])];
}
