/** The rows below the lanes: outages, the work that was served, kept waiting and failed, and the failed checks. Pure. */

import { capitalise } from "../../shared/check/check-sentence.ts";
import { groupAdjacent } from "../../shared/group-by.ts";
import type { Period } from "../../shared/health/health.ts";
import type { DrawingColour } from "../palette.ts";
import { crossStrokes } from "../surface.ts";
import { truncate } from "../text/fit.ts";
import {
	boxOfSpan,
	type Mark,
	nameRoomPx,
	placeRowName,
	placeText,
	type Section,
	type Sheet,
	spanPx,
} from "./marks.ts";
import { labelSparseRow } from "./sparse-labels.ts";
import { stateTimelineStrings } from "./strings.ts";
import type { FailedCheck, StateTimelineData, WorkHistory } from "./timeline-data.ts";

const strings = stateTimelineStrings.work;

export type WorkData = Pick<StateTimelineData, "fromUs" | "toUs" | "headUs" | "work" | "outages" | "failedChecks">;

export interface WorkOptions {
	readonly topPx: number;
	readonly rowPx: number;
	readonly hasTotals: boolean;
	/** Further failed checks get only a cross. */
	readonly checkRowsMax: number;
}

interface Extent {
	readonly top: number;
	readonly bottom: number;
}

interface Row {
	/** From the best to the shortest. */
	readonly names: readonly string[];
	readonly colour: DrawingColour;
	readonly isHeading?: boolean;
	place(extent: Extent): readonly Mark[];
}

const barGapPx = 1.2;
const barPxMin = 3;
const failedBarPxMin = 5;
const stepPxMin = 7;
const tickPx = 5;
const waitPx = 9;
const crossRadiusPx = 4;
/** Crosses within this distance read as one group, so the words may follow the last. */
const nearCrossesPx = 60;

export const sumCounts = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0);

/** A close-up has no rows of work, unless it is a whole run whose outage they must show. */
export function showsWork({ closeUp, outages, fromUs, toUs, headUs }: StateTimelineData): boolean {
	return closeUp === null || (outages.length > 0 && fromUs === 0 && toUs >= headUs);
}

/** States a duration only if the whole outage is drawn. */
function wordOutage({ fromUs, endUs }: Period, data: WorkData): readonly string[] {
	if (endUs === null && data.toUs >= data.headUs) return [strings.openOutage, strings.outage];
	const isWhole = endUs !== null && fromUs >= data.fromUs && endUs <= data.toUs;
	return isWhole ? [strings.outageOf(endUs - fromUs), strings.outage] : [strings.outage];
}

function placeOutages(sheet: Sheet, data: WorkData, extent: Extent): readonly Mark[] {
	const y = (extent.top + extent.bottom) / 2;
	const items = data.outages.map((outage) => {
		const { fromUs, endUs } = outage;
		const box = boxOfSpan(sheet.axis, { fromUs, toUs: Math.min(endUs ?? data.toUs, data.toUs) }, extent);
		const start = fromUs >= data.fromUs ? [box.left, y + tickPx] : [];
		const end = endUs !== null && endUs <= data.toUs ? [box.right, y + tickPx] : [];
		return { box, wordings: wordOutage(outage, data), bracket: [...start, box.left, y, box.right, y, ...end] };
	});
	const labels = labelSparseRow(sheet, items, { colour: "bad", isBold: true, hasBackdrop: true });
	return [
		{ kind: "lines", strokes: items.map(({ bracket }) => bracket), colour: "bad", widthPx: 1.3 },
		...labels.filter((label) => label !== undefined),
	];
}

/** Adds up neighbouring steps until a bar is wide enough to see. */
function widenSteps(work: WorkHistory, data: WorkData, { axis }: Sheet): WorkHistory {
	const stepPx = (work.stepUs * spanPx(axis, data)) / (data.toUs - data.fromUs);
	const factor = stepPx > 0 ? Math.ceil(stepPxMin / stepPx) : 1;
	if (factor <= 1) return work;
	const merge = (counts: readonly number[]): readonly number[] =>
		Array.from({ length: Math.ceil(counts.length / factor) }, (_, i) =>
			sumCounts(counts.slice(i * factor, (i + 1) * factor)),
		);
	const voided = work.voided && { ...work.voided, counts: merge(work.voided.counts) };
	return { ...work, stepUs: work.stepUs * factor, served: merge(work.served), failed: merge(work.failed), voided };
}

function listWorkRows(sheet: Sheet, data: WorkData, work: WorkHistory, hasTotals: boolean): readonly Row[] {
	const { served, failed, voided, waits, stepUs } = work;
	const peak = Math.max(2, ...served, ...failed, ...(voided?.counts ?? []));
	const barRow = (word: string, counts: readonly number[], colour: DrawingColour): Row => ({
		names: hasTotals ? [strings.counted(sumCounts(counts), word), word] : [word],
		colour: colour === "bad" && sumCounts(counts) > 0 ? "bad" : "soft",
		place({ top, bottom }) {
			const boxes = counts.flatMap((count, step) => {
				const fromUs = work.fromUs + step * stepUs;
				const heightPx = Math.max(colour === "bad" ? failedBarPxMin : barPxMin, ((bottom - top - 2) * count) / peak);
				const box = boxOfSpan(
					sheet.axis,
					{ fromUs, toUs: Math.min(fromUs + stepUs, data.toUs) },
					{ top: bottom - heightPx, bottom },
				);
				return count === 0 ? [] : [{ ...box, right: box.right - barGapPx }];
			});
			return [{ kind: "bars", boxes, colour, opacity: colour === "bad" ? 1 : 0.55 }];
		},
	});
	const voidCount = sumCounts(voided?.counts ?? []);
	const hasVoidRow = voided !== null && voidCount > 0 && sheet.measure(voided.text) <= nameRoomPx(sheet);
	const waitRow: Row = {
		names: [strings.waiting],
		colour: "warning",
		place: ({ bottom }) =>
			waits.map((wait) => ({
				kind: "swatch",
				look: "troubled",
				box: boxOfSpan(sheet.axis, wait, { top: bottom - waitPx, bottom }),
			})),
	};
	return [
		{
			names: [capitalise(work.nouns.join(", ")), strings.title],
			colour: "ink",
			isHeading: true,
			place: (extent) => placeOutages(sheet, data, extent),
		},
		barRow(strings.served, served, "good"),
		...(hasVoidRow ? [barRow(voided.text, voided.counts, "faint")] : []),
		...(waits.length > 0 ? [waitRow] : []),
		barRow(strings.failed, failed, "bad"),
	];
}

/** The first check gets words, on a side that has room. */
function placeChecks(sheet: Sheet, checks: readonly FailedCheck[], { top, bottom }: Extent): readonly Mark[] {
	const { leftPx, rightPx, xOf } = sheet.axis;
	const y = (top + bottom) / 2;
	const gapPx = 2 * crossRadiusPx;
	// Crosses that would touch are drawn as one.
	const crossesPx = groupAdjacent(
		checks.map(({ atUs }) => xOf(atUs)),
		(a, b) => b - a < gapPx,
	).map(([x]) => x);
	const [firstPx = leftPx, nextPx = rightPx + gapPx] = crossesPx;
	const lastPx = crossesPx.at(-1) ?? firstPx;
	const measure = (each: string): number => sheet.measure(each, true);
	const words = checks[0]?.text ?? "";
	const places = [
		{ x: firstPx + gapPx, anchor: "start", roomPx: nextPx - firstPx - 2 * gapPx },
		{ x: firstPx - gapPx, anchor: "end", roomPx: firstPx - gapPx - leftPx },
		{ x: lastPx + gapPx, anchor: "start", roomPx: lastPx - firstPx > nearCrossesPx ? 0 : rightPx - lastPx - gapPx },
	] as const;
	const place =
		places.find(({ roomPx }) => roomPx >= measure(words)) ?? places.reduce((a, b) => (a.roomPx >= b.roomPx ? a : b));
	const text = truncate(words, place.roomPx, measure);
	return [
		placeText(sheet, text, { ...place, y, colour: "bad", isBold: true, hasBackdrop: true }),
		{ kind: "lines", strokes: crossesPx.flatMap((x) => crossStrokes(x, y, crossRadiusPx)), colour: "bad", widthPx: 2 },
	];
}

function listCheckRows(sheet: Sheet, checks: readonly FailedCheck[], rowsMax: number): readonly Row[] {
	return checks.slice(0, rowsMax).map((check, row) => {
		const own = row === rowsMax - 1 ? checks.slice(row) : [check];
		return { names: [strings.checks(own.length)], colour: "bad", place: (extent) => placeChecks(sheet, own, extent) };
	});
}

export function layOutWork(
	sheet: Sheet,
	data: WorkData,
	{ topPx, rowPx, hasTotals, checkRowsMax }: WorkOptions,
): Section {
	const { leftPx, rightPx } = sheet.axis;
	const rows = [
		...(data.work === null ? [] : listWorkRows(sheet, data, widenSteps(data.work, data, sheet), hasTotals)),
		...listCheckRows(sheet, data.failedChecks, checkRowsMax),
	];
	const marks = rows.flatMap(({ names, colour, isHeading = false, place }, i): readonly Mark[] => {
		const top = topPx + i * rowPx;
		const bottom = top + rowPx;
		const roomPx = nameRoomPx(sheet);
		const name =
			names.find((each) => sheet.measure(each, isHeading) <= roomPx) ?? truncate(names[0] ?? "", roomPx, sheet.measure);
		return [
			placeRowName(sheet, name, { y: top + rowPx / 2 + 1, colour, isBold: isHeading }),
			{ kind: "lines", strokes: isHeading ? [] : [[leftPx, bottom, rightPx, bottom]], colour: "line", widthPx: 1 },
			...place({ top, bottom }),
		];
	});
	return { marks, bottomPx: topPx + rows.length * rowPx };
}
