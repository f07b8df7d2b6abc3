/** Places the name, the bands and the words of one lane of nodes. Pure. */
import { isOneComputer } from "../../shared/plan/node-noun.ts";
import { type Box, centreOf, inflate, segmentCrosses } from "../geometry/boxes.ts";
import type { Point } from "../geometry/points.ts";
import type { DrawingColour } from "../palette.ts";
import { truncate, widestWordPx, wrapWords } from "../text/fit.ts";
import { bandLane, type WordedBand } from "./lane-bands.ts";
import { countFilled, countOverTime, countStates } from "./lane-counts.ts";
import type { LaneGroup } from "./lane-groups.ts";
import {
	boxOfSpan,
	type Look,
	type Mark,
	nameGapPx,
	nameRoomPx,
	type PlacedLane,
	placeRowName,
	placeText,
	type Sheet,
	type TextMark,
	textPxOf,
} from "./marks.ts";
import { nameNodes } from "./node-names.ts";
import { type Segment, withActivityLooks } from "./segments.ts";
import { mergeByShape } from "./shared-words.ts";
import { stateTimelineStrings as strings } from "./strings.ts";
import { splitInTwo } from "./timeline-style.ts";

export interface LaneInput {
	readonly group: LaneGroup;
	readonly members: readonly (readonly Segment[])[];
	readonly box: Box;
	/** The distance to the next lane. */
	readonly pitchPx: number;
	readonly isCloseUp: boolean;
	/** Words avoid them: the arrows of a close-up, and the edges of partitions. */
	readonly lines: readonly { readonly from: Point; readonly to: Point }[];
}

export interface MarkedLane {
	readonly lane: PlacedLane;
	readonly marks: readonly Mark[];
	/** For the key. */
	readonly unlabelled: readonly WordedBand[];
}

const textColours: { readonly [look in Look]?: DrawingColour } = {
	plain: "soft",
	leading: "surface",
	leadingTroubled: "surface",
	command: "surface",
	down: "bad",
};
const paddingPx = 2;
/** Separates two bands without outlines. */
const seamPx = 1.2;
const slideStepPx = 8;
const listedTextsMax = 4;
const besideGapPx = 3.5;

const rowPxOf = (sheet: Sheet): number => textPxOf(sheet) + 0.5;
const hasTwoRows = (sheet: Sheet, { top, bottom }: Box): boolean => bottom - top >= 2 * rowPxOf(sheet);
const rowOffsetPx = (sheet: Sheet, row: number, rowCount: number): number =>
	(row - (rowCount - 1) / 2) * rowPxOf(sheet);

function placeName(sheet: Sheet, { group, box, pitchPx }: LaneInput): readonly TextMark[] {
	const { columns, axis } = sheet;
	const roomPx = columns === undefined ? nameRoomPx(sheet) : axis.leftPx - nameGapPx - columns.nameLeftPx;
	const measure = (text: string): number => sheet.measure(text, columns === undefined);
	const names = nameNodes(sheet.plan, group.nodes);
	const rowsMax = pitchPx > 2 * rowPxOf(sheet) ? 2 : 1;
	const rows = names
		.filter((name) => widestWordPx(name, measure) <= roomPx)
		.map((name) => wrapWords(name, roomPx, measure))
		.find((each) => each.length <= rowsMax) ?? [truncate(names[0], roomPx, measure)];
	return rows.map((row, i) => {
		const style = { y: centreOf(box).y + rowOffsetPx(sheet, i, rows.length), colour: "ink" } as const;
		return columns === undefined
			? placeRowName(sheet, row, { ...style, isBold: true })
			: placeText(sheet, row, { ...style, x: columns.nameLeftPx });
	});
}

/** The centre nearest to the band's own at which no arrow crosses the words. */
function findFreeCentre(box: Box, widthPx: number, lines: LaneInput["lines"]): number | undefined {
	const { x } = centreOf(box);
	const slackPx = Math.max(0, (box.right - box.left - widthPx) / 2 - paddingPx);
	const isFree = (centrePx: number): boolean => {
		const words = inflate(
			{ ...box, left: centrePx - widthPx / 2 - paddingPx, right: centrePx + widthPx / 2 + paddingPx },
			-1,
		);
		return !lines.some(({ from, to }) => segmentCrosses(from, to, words));
	};
	for (let offsetPx = 0; offsetPx <= slackPx; offsetPx += slideStepPx) {
		const free = [x - offsetPx, x + offsetPx].find(isFree);
		if (free !== undefined) return free;
	}
	return undefined;
}

function placeWords(
	sheet: Sheet,
	{ look, wordings }: WordedBand,
	box: Box,
	lines: LaneInput["lines"],
): readonly TextMark[] {
	const { measure } = sheet;
	const roomPx = box.right - box.left - 2 * paddingPx;
	// Notches would cut into a second row.
	const rowsMax = hasTwoRows(sheet, box) && look !== "leadingTroubled" ? 2 : 1;
	for (const wording of roomPx < textPxOf(sheet) ? [] : wordings) {
		const isBold = look !== "plain" && look !== "off" && measure(wording, true) + 2 * paddingPx <= roomPx;
		const rows = measure(wording) <= roomPx ? [wording] : splitInTwo(wording, measure);
		const widthPx = Math.max(...rows.map((row) => measure(row, isBold)));
		const x = rows.length <= rowsMax && widthPx <= roomPx ? findFreeCentre(box, widthPx, lines) : undefined;
		if (x === undefined) continue;
		const style = {
			anchor: "middle",
			colour: textColours[look] ?? "ink",
			isBold,
			hasBackdrop: look === "down" || look === "paused",
		} as const;
		return rows.map((row, i) =>
			placeText(sheet, row, { ...style, x, y: centreOf(box).y + rowOffsetPx(sheet, i, rows.length) }),
		);
	}
	return [];
}

/** An area whose height is the share of the members that are filled, so that a spread does not vanish in the fold. */
function placeFill({ axis }: Sheet, { members, box }: LaneInput): readonly Mark[] {
	const boxes = countOverTime(
		members,
		({ isFilled, activity }) => isFilled === true && (members.length > 1 || activity === undefined),
	).flatMap(({ fromUs, toUs, counts }) => {
		const heightPx = ((box.bottom - box.top) * (counts.get(true) ?? 0)) / members.length;
		return heightPx === 0
			? []
			: [{ left: axis.xOf(fromUs), right: axis.xOf(toUs), top: box.bottom - heightPx, bottom: box.bottom }];
	});
	return boxes.length === 0 ? [] : [{ kind: "bars", boxes, colour: "good", opacity: 0.24 }];
}

/** Most commands are too brief for their bar to hold a word, so it stands in the idle time after or before it. */
function placeBeside(sheet: Sheet, word: string, box: Box, taken: readonly Box[]): readonly TextMark[] {
	const style = { y: centreOf(box).y, colour: "message", isBold: true } as const;
	const isFree = ({ box: { left, right } }: TextMark): boolean =>
		left >= sheet.axis.leftPx &&
		right <= sheet.axis.rightPx &&
		taken.every((other) => other === box || other.right <= left - besideGapPx || other.left >= right + besideGapPx);
	const sides = [
		placeText(sheet, word, { ...style, x: box.right + besideGapPx }),
		placeText(sheet, word, { ...style, x: box.left - besideGapPx, anchor: "end" }),
	];
	return sides.filter(isFree).slice(0, 1);
}

/** Empty where the look says it all. */
function wordingsOf({ plan, columns }: Sheet, { look, wordings }: WordedBand, isCloseUp: boolean): readonly string[] {
	if (look === "takeover" || (look === "task" && columns !== undefined)) return [];
	if (wordings.length > 0) return wordings;
	return look === "plain" && (isCloseUp || isOneComputer(plan)) ? [] : [strings.looks[look]];
}

export function describeBand({ wordings, parts, look }: WordedBand): string {
	if (wordings[0] !== undefined) return wordings[0];
	const texts = mergeByShape(parts).map(({ text }) => text || strings.looks[look]);
	return [...texts.slice(0, listedTextsMax), ...(texts.length > listedTextsMax ? ["…"] : [])].join(" / ");
}

export function markLane(sheet: Sheet, input: LaneInput): MarkedLane {
	const { group, members, lines, isCloseUp } = input;
	const counted = group.isCounting ? countStates(members) : countFilled(members);
	const options = { ...sheet, isCloseUp, hasTwoRows: hasTwoRows(sheet, input.box) };
	const own = members.length === 1 ? members.map(withActivityLooks) : members;
	const placed = bandLane(counted === null ? own : [counted], options).map((band) => {
		const box = boxOfSpan(sheet.axis, band, input.box);
		const worded = { ...band, wordings: wordingsOf(sheet, band, isCloseUp) };
		return { band, box, words: placeWords(sheet, worded, box, lines) };
	});
	const taken = placed.flatMap(({ band, box }) => (band.look === "plain" ? [] : [box]));
	for (const each of placed) {
		if (each.band.look !== "command" || each.words.length > 0) continue;
		each.words = placeBeside(sheet, each.band.wordings.at(-1) ?? "", each.box, taken);
		taken.push(...each.words.map(({ box }) => box));
	}
	// A brief state is drawn wider than it was, so it must lie on top of its neighbours.
	const layerOf = ({ look }: WordedBand): number => (look === "plain" ? 0 : look === "leadingTroubled" ? 2 : 1);
	const swatches = placed
		.toSorted(({ band: a }, { band: b }) => layerOf(a) - layerOf(b) || b.toUs - b.fromUs - (a.toUs - a.fromUs))
		.map(({ band: { look }, box }): Mark => ({ kind: "swatch", look, box, isRounded: sheet.columns !== undefined }));
	const seams = placed
		.filter(({ band }, i) => band.look === placed[i - 1]?.band.look)
		.map(({ box }) => [box.left, box.top, box.left, box.bottom]);
	const bands = placed.map(({ band, box, words }) => {
		const { parts: _parts, wordings: _wordings, ...span } = band;
		return { ...span, box, text: describeBand(band), isLabelled: words.length > 0 };
	});
	return {
		lane: { name: nameNodes(sheet.plan, group.nodes)[0], nodes: group.nodes, box: input.box, bands },
		marks: [
			...placeName(sheet, input),
			...swatches,
			{ kind: "lines", strokes: seams, colour: "surface", widthPx: seamPx },
			...placeFill(sheet, input),
			...placed.flatMap(({ words }) => words),
		],
		unlabelled: placed.filter(({ band, words }) => words.length === 0 && band.look !== "plain").map(({ band }) => band),
	};
}
