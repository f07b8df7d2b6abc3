/** Places the badges of turning points above the lanes, and their list below the axis. Pure. */

import { required } from "../../shared/errors.ts";
import { formatListedTime } from "../../shared/time-text.ts";
import { boxAround } from "../geometry/boxes.ts";
import type { Point } from "../geometry/points.ts";
import { spread } from "../note-pin.ts";
import { wrapWords } from "../text/fit.ts";
import { type Mark, marginPx, placeText, type Section, type Sheet } from "./marks.ts";
import type { TimelinePoint, TimeSpan } from "./timeline-data.ts";
import { linePx } from "./timeline-style.ts";

export interface NumberedPoint extends TimelinePoint {
	/** "1" or "A" */
	readonly symbol: string;
}

export const badgeRowPx = 27;
const badgePx = 14;
const badgePitchPx = 17;
const columnCount = 2;
const columnGapPx = 14;
const wordGapPx = 6;
const itemGapPx = 4;
const sentenceRowsMax = 2;

export function numberPoints(points: readonly TimelinePoint[], isLettered = false): readonly NumberedPoint[] {
	return points.map((point, i) => ({
		...point,
		symbol: isLettered ? String.fromCharCode("A".charCodeAt(0) + i) : String(i + 1),
	}));
}

/** What was done to the cluster is square, and what followed is round. Bad news is solid. */
function placeBadge(sheet: Sheet, { tone, symbol }: NumberedPoint, centre: Point): readonly Mark[] {
	const isBad = tone === "fault" || tone === "problem";
	const box = boxAround(centre, { width: badgePx, height: badgePx });
	return [
		{ kind: "badge", box, isBad, isRound: tone !== "fault" && tone !== "repair" },
		placeText(sheet, symbol, { ...centre, anchor: "middle", colour: isBad ? "surface" : "ink", isBold: true }),
	];
}

export interface BadgeOptions {
	readonly topPx: number;
	/** Where the line of a point without a lane ends. */
	readonly bottomPx: number;
	/** The top of the lane that a point is about. */
	targetOf(point: TimelinePoint): number | undefined;
}

/** `leaders` belongs behind the lanes. */
export function placeBadges(
	sheet: Sheet,
	points: readonly NumberedPoint[],
	{ topPx, bottomPx, targetOf }: BadgeOptions,
): { readonly leaders: Mark; readonly badges: readonly Mark[] } {
	const { xOf, rightPx } = sheet.axis;
	const centresPx = spread(
		points.map(({ atUs }) => xOf(atUs)),
		{ pitchPx: badgePitchPx, rightPx },
	);
	const placed = points.map((point, i) => {
		const centre = { x: required(centresPx[i], "the place of a badge"), y: topPx + 1 + badgePx / 2 };
		const x = xOf(point.atUs);
		const y = targetOf(point);
		const pointer: readonly Mark[] = y === undefined ? [] : [{ kind: "pointer", tip: { x, y } }];
		const stroke = [centre.x, centre.y + badgePx / 2, x, topPx + badgeRowPx - itemGapPx, x, y ?? bottomPx];
		return { stroke, marks: [...placeBadge(sheet, point, centre), ...pointer] };
	});
	return {
		leaders: { kind: "lines", strokes: placed.map(({ stroke }) => stroke), colour: "faint", widthPx: 0.8 },
		badges: placed.flatMap(({ marks }) => marks),
	};
}

/** The rows of the longest wording that fits. The details of a recovery get no row of their own. */
function wordPoint(
	{ measure }: Sheet,
	{ text, sentence, label, tone }: TimelinePoint,
	widthPx: number,
): readonly string[] {
	const hasDetails = tone !== "recovery" || measure(text) <= widthPx;
	const fitting = [hasDetails ? text : sentence, sentence].find(
		(wording) => wrapWords(wording, widthPx, measure).length <= sentenceRowsMax,
	);
	return wrapWords(fitting ?? label, widthPx, measure, sentenceRowsMax);
}

export function layOutPointList(
	sheet: Sheet,
	points: readonly NumberedPoint[],
	{ fromUs, toUs }: TimeSpan,
	topPx: number,
): Section {
	// A stretched axis tells milliseconds apart.
	const spanUs = sheet.axis.isToScale ? toUs - fromUs : 0;
	const columnPx = (sheet.widthPx - 2 * marginPx + columnGapPx) / columnCount;
	const timeEndPx =
		badgePx + wordGapPx + Math.max(0, ...points.map(({ atUs }) => sheet.measure(formatListedTime(atUs, spanUs))));
	const perColumn = Math.ceil(points.length / columnCount);
	const marks: Mark[] = [];
	let bottomPx = topPx;
	let itemTopPx = topPx;
	for (const [i, point] of points.entries()) {
		if (i % perColumn === 0) itemTopPx = topPx;
		const leftPx = marginPx + Math.floor(i / perColumn) * columnPx;
		const y = itemTopPx + badgePx / 2;
		const rows = wordPoint(sheet, point, columnPx - columnGapPx - timeEndPx - wordGapPx);
		marks.push(
			...placeBadge(sheet, point, { x: leftPx + badgePx / 2, y }),
			placeText(sheet, formatListedTime(point.atUs, spanUs), { x: leftPx + timeEndPx, y, anchor: "end" }),
			...rows.map((row, line) =>
				placeText(sheet, row, { x: leftPx + timeEndPx + wordGapPx, y: y + line * linePx, colour: "ink" }),
			),
		);
		itemTopPx += Math.max(1, rows.length) * linePx + itemGapPx;
		bottomPx = Math.max(bottomPx, itemTopPx);
	}
	return { marks, bottomPx };
}
