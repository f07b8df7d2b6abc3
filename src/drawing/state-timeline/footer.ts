/** The axis of a timeline, the key to the bands that have no room for their names, and the note. Pure. */
import { groupBy } from "../../shared/group-by.ts";
import { truncate, wrapWords } from "../text/fit.ts";
import type { WordedBand } from "./lane-bands.ts";
import { type Mark, marginPx, placeText, type Section, type Sheet, type TextMark } from "./marks.ts";
import { mergeByShape } from "./shared-words.ts";
import { stateTimelineStrings as strings } from "./strings.ts";
import { linePx, textPx } from "./timeline-style.ts";

const tickPx = 4;
const labelGapPx = 6;
const keyRowPx = 15;
const swatchPx = 18;
const entryGapPx = 14;
const keyTextsMax = 3;

/** Leaves out each label that would touch the one before it. */
function dropCrowded(labels: readonly TextMark[]): readonly TextMark[] {
	const kept: TextMark[] = [];
	for (const label of labels) {
		const previous = kept.at(-1);
		if (previous === undefined || label.box.left >= previous.box.right + labelGapPx) kept.push(label);
	}
	return kept;
}

export function layOutAxis(sheet: Sheet, topPx: number): Section {
	const { leftPx, rightPx, ticks, silences, isToScale } = sheet.axis;
	const centred = (text: string, xPx: number, y: number): TextMark =>
		placeText(sheet, text, {
			x: Math.min(xPx, sheet.widthPx - sheet.measure(text) / 2 - 1),
			y,
			anchor: "middle",
			hasBackdrop: y < topPx,
		});
	const y = topPx + tickPx + linePx / 2 + 1;
	const warning = isToScale ? [] : [placeText(sheet, strings.notToScale, { x: marginPx, y })];
	const strokes = [[leftPx, topPx, rightPx, topPx], ...ticks.map(({ xPx }) => [xPx, topPx, xPx, topPx + tickPx])];
	const gaps = silences.map((silence) => [silence.leftPx, topPx, silence.rightPx, topPx]);
	const marks: readonly Mark[] = [
		{ kind: "lines", strokes, colour: "soft", widthPx: 1 },
		{ kind: "lines", strokes: gaps, colour: "surface", widthPx: 2, dash: [3, 2] },
		...dropCrowded([...warning, ...ticks.map(({ label, xPx }) => centred(label, xPx, y))]),
		...dropCrowded(
			silences.map((each) => centred(each.label, (each.leftPx + each.rightPx) / 2, topPx - linePx / 2 - 1)),
		),
	];
	return { marks, bottomPx: y + linePx / 2 + 1 };
}

/** In the lab's own words. */
function wordKeyEntry(bands: readonly [WordedBand, ...WordedBand[]]): string {
	const [{ look }] = bands;
	const parts = bands.flatMap((band) => band.parts).filter(({ text }) => text !== "");
	const exact = mergeByShape(parts);
	const summaries = () => mergeByShape(parts.map(({ text, summary = text, weight }) => ({ text: summary, weight })));
	const texts = (exact.length > keyTextsMax ? summaries() : exact).map(({ text }) => text);
	if (texts.length === 0) return strings.looks[look];
	const list = [...texts.slice(0, keyTextsMax), ...(texts.length > keyTextsMax ? ["…"] : [])].join("; ");
	return look === "leadingTroubled" ? `${list} (${strings.looks.troubled})` : list;
}

export function layOutKey(sheet: Sheet, unlabelled: readonly WordedBand[], topPx: number): Section {
	if (unlabelled.length === 0) return { marks: [], bottomPx: topPx };
	let y = topPx + keyRowPx / 2;
	const title = placeText(sheet, strings.narrowBands, { x: marginPx, y });
	const startPx = title.box.right + labelGapPx;
	const textEndPx = sheet.widthPx - marginPx - swatchPx - labelGapPx;
	const marks: Mark[] = [title];
	let left = startPx;
	for (const same of groupBy(unlabelled, ({ look }) => look)) {
		const text = truncate(wordKeyEntry(same), textEndPx - startPx, sheet.measure);
		if (left + sheet.measure(text) > textEndPx) {
			left = startPx;
			y += keyRowPx;
		}
		const box = { left, right: left + swatchPx, top: y - textPx / 2, bottom: y + textPx / 2 };
		const label = placeText(sheet, text, { x: box.right + labelGapPx, y });
		marks.push({ kind: "swatch", look: same[0].look, box }, label);
		left = label.box.right + entryGapPx;
	}
	return { marks, bottomPx: y + keyRowPx / 2 };
}

export function layOutNote(sheet: Sheet, note: string, topPx: number): Section {
	const roomPx = sheet.widthPx - 2 * marginPx;
	const rows = wrapWords(note, roomPx, sheet.measure);
	const marks = rows.map((row, i) => placeText(sheet, row, { x: marginPx, y: topPx + 1 + (i + 0.5) * linePx }));
	return { marks, bottomPx: topPx + rows.length * linePx + marginPx };
}
