/**
 * Draws clients' calls as bars over time, for the window and the report. Each client node has a lane, in which
 * overlapping calls get separate rows. Conflicting calls are filled, numbered and labelled above the bar; unanswered
 * calls end in an arrow. Pure.
 */
import type { CallHistory, HistoryCall } from "../shared/check/call-history.ts";
import { formatAccountTime, formatDurationText, formatTimestamp } from "../shared/time-text.ts";
import type { DrawingPalette } from "./palette.ts";
import { type Area, measureOn, type Surface, textWithBackground } from "./surface.ts";
import { truncate } from "./text/fit.ts";
import { type Font, fonts, type Measure, measureIn } from "./text/fonts.ts";
import { computeTicks, type TimeScale, xOf } from "./time-scale.ts";

const textPx = 14;
const axisPx = 24;
const laneHeadPx = 22;
const captionPx = 22;
const barPx = 20;
const barWidthPxMin = 5;
const gapPx = 4;
const badgeRadiusPx = 9;
const captionOffsetPx = badgeRadiusPx + gapPx;
/** Room on both sides of the period, for the arrows of unanswered calls. */
const sidePx = 10;

export interface HistoryBar {
	readonly call: HistoryCall;
	readonly area: Area;
	/** Only conflicting calls have one. `number` counts them from 1 and is centred on `x`; the text is on its `side`. */
	readonly caption: {
		readonly number: number;
		readonly text: string;
		readonly x: number;
		readonly side: 1 | -1;
	} | null;
}

export interface HistoryLayout {
	readonly widthPx: number;
	readonly heightPx: number;
	readonly scale: TimeScale;
	readonly lanes: readonly { readonly client: string; readonly y: number }[];
	readonly bars: readonly HistoryBar[];
}

export type TimeText = (us: number) => string;

/** A call in words, for lists and tooltips. */
export function historyCallText(
	{ client, label, calledUs, answeredUs }: HistoryCall,
	timeText: TimeText = formatTimestamp,
): string {
	return `${client}: ${label}; sent at ${timeText(calledUs)}, ${answeredUs === null ? "no answer" : `answered at ${timeText(answeredUs)}`}`;
}

/** Rounds times, unless that would hide the order of the conflicting calls, which is the evidence. */
export function historyTimeText({ calls }: CallHistory): TimeText {
	const conflicting = calls.filter(({ isConflicting }) => isConflicting);
	const timesUs = new Set(conflicting.flatMap(({ calledUs, answeredUs }) => [calledUs, answeredUs ?? calledUs]));
	return new Set([...timesUs].map(formatAccountTime)).size === timesUs.size ? formatAccountTime : formatDurationText;
}

/** A bar before it has a row, and the horizontal range that it and its caption occupy. */
interface Placed extends HistoryBar {
	readonly leftPx: number;
	readonly rightPx: number;
}

function placeHorizontally(call: HistoryCall, number: number, scale: TimeScale, measure: Measure): Placed {
	const clampedX = (atUs: number): number => sidePx + Math.min(scale.widthPx, Math.max(0, xOf(scale, atUs)));
	const x = clampedX(call.calledUs);
	const area = { x, y: 0, width: Math.max(barWidthPxMin, clampedX(call.answeredUs ?? scale.toUs) - x), height: barPx };
	if (!call.isConflicting) return { call, area, caption: null, leftPx: x, rightPx: x + area.width };
	const badgeX = x + Math.min(area.width / 2, badgeRadiusPx);
	const roomPx = { right: scale.widthPx + 2 * sidePx - badgeX - captionOffsetPx, left: badgeX - captionOffsetPx };
	const side = roomPx.right >= Math.min(roomPx.left, measure(call.label)) ? 1 : -1;
	const text = truncate(call.label, side === 1 ? roomPx.right : roomPx.left, measure);
	const edges = [x, x + area.width, badgeX - side * badgeRadiusPx, badgeX + side * (captionOffsetPx + measure(text))];
	return {
		call,
		area,
		caption: { number, text, x: badgeX, side },
		leftPx: Math.min(...edges),
		rightPx: Math.max(...edges),
	};
}

function packRows(bars: readonly Placed[]): readonly (readonly Placed[])[] {
	const rows: Placed[][] = [];
	for (const bar of bars) {
		const row = rows.find((others) =>
			others.every(({ leftPx, rightPx }) => rightPx + 1 <= bar.leftPx || bar.rightPx + 1 <= leftPx),
		);
		if (row === undefined) rows.push([bar]);
		else row.push(bar);
	}
	return rows;
}

export function layOutHistory(
	{ calls, fromUs, toUs }: CallHistory,
	widthPx: number,
	font: Font = fonts.drawing,
): HistoryLayout {
	const scale = { fromUs, toUs: Math.max(toUs, fromUs + 1), widthPx: widthPx - 2 * sidePx };
	const conflicting = calls.filter(({ isConflicting }) => isConflicting);
	const measure = measureIn(font.regular, textPx);
	const placed = calls.map((call) => placeHorizontally(call, conflicting.indexOf(call) + 1, scale, measure));
	const bars: HistoryBar[] = [];
	let y = axisPx;
	const lanes = [...new Set(calls.map(({ client }) => client))].sort().map((client) => {
		const lane = { client, y };
		y += laneHeadPx;
		const own = placed.filter(({ call }) => call.client === client);
		for (const row of [
			...packRows(own.filter(({ caption }) => caption !== null)),
			...packRows(own.filter(({ caption }) => caption === null)),
		]) {
			if (row[0]?.caption) y += captionPx;
			for (const { call, area, caption } of row) bars.push({ call, caption, area: { ...area, y } });
			y += barPx + gapPx;
		}
		y += gapPx;
		return lane;
	});
	return { widthPx, heightPx: y, scale, lanes, bars };
}

/** @param isOnlyConflict a single conflicting call needs no number, which could be taken for its value */
function paintBar(
	surface: Surface,
	{ call, area, caption }: HistoryBar,
	palette: DrawingPalette,
	isOnlyConflict: boolean,
): void {
	const { x, y, width, height } = area;
	const style =
		caption === null
			? { fill: palette.paper, stroke: palette.faint, widthPx: 1 }
			: { fill: palette.bad, stroke: palette.ink, widthPx: 1.5 };
	if (call.answeredUs !== null) surface.rect({ ...area, cornerRadiusPx: 3 }, style);
	else {
		const right = x + width;
		const bottom = y + height;
		surface.lines(
			[[x, y, right, y, right + sidePx - 2, y + height / 2, right, bottom, x, bottom]],
			{ ...style, dash: [4, 3] },
			true,
		);
	}
	const font = { sizePx: textPx, fill: palette.ink };
	if (caption === null) {
		const label =
			width >= 4 * textPx ? truncate(call.label, width - 2 * gapPx, measureOn(surface, font)) : call.label.slice(0, 1);
		if (width >= textPx + gapPx) surface.text(label, { ...font, fill: palette.soft, x: x + gapPx, y: y + 15 });
		return;
	}
	const badgeX = caption.x;
	const baseline = y - 7;
	surface.circle(badgeX, baseline - 5, badgeRadiusPx, { fill: palette.ink });
	surface.text(isOnlyConflict ? "!" : String(caption.number), {
		...font,
		fill: palette.surface,
		weight: 700,
		anchor: "middle",
		x: badgeX,
		y: baseline,
	});
	const anchor = caption.side === 1 ? "start" : "end";
	textWithBackground(
		surface,
		caption.text,
		{ ...font, anchor, x: badgeX + caption.side * captionOffsetPx, y: baseline },
		palette.surface,
	);
}

/** @param nowUs the displayed time of the run, which is marked if it is in the period */
export function paintHistory(
	surface: Surface,
	layout: HistoryLayout,
	palette: DrawingPalette,
	nowUs: number | null = null,
): void {
	const { widthPx, heightPx, scale, lanes, bars } = layout;
	const vertical = (x: number): readonly number[] => [sidePx + x, axisPx - gapPx, sidePx + x, heightPx];
	const ticks = computeTicks(scale, 80);
	surface.lines([...ticks.map(({ xPx }) => vertical(xPx)), ...lanes.map(({ y }) => [0, y, widthPx, y])], {
		stroke: palette.line,
		widthPx: 1,
	});
	for (const { xPx, label } of ticks) {
		const halfPx = surface.widthOf(label, { sizePx: textPx }) / 2;
		const x = sidePx + xPx;
		if (x >= halfPx && x + halfPx <= widthPx)
			surface.text(label, { x, y: textPx + 1, sizePx: textPx, fill: palette.soft, anchor: "middle" });
	}
	if (nowUs !== null && nowUs >= scale.fromUs && nowUs <= scale.toUs)
		surface.lines([vertical(xOf(scale, nowUs))], { stroke: palette.select, widthPx: 3 });
	for (const { client, y } of lanes) {
		const font = { sizePx: textPx, weight: 650, fill: palette.ink };
		textWithBackground(
			surface,
			truncate(client, widthPx - 2 * gapPx, measureOn(surface, font)),
			{ ...font, x: gapPx, y: y + 16 },
			palette.surface,
		);
	}
	const isOnlyConflict = bars.filter(({ caption }) => caption !== null).length === 1;
	for (const bar of bars)
		surface.withTitle(historyCallText(bar.call), () => paintBar(surface, bar, palette, isOnlyConflict));
}
