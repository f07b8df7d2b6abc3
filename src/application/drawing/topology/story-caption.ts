/** The words of a story below its picture in a file: the title, and the numbered sentences or else the reason. Pure. */
import { reasonText, type Story, type StorySentence } from "../../../shared/story/story.ts";
import type { DrawingColour, DrawingPalette } from "../palette.ts";
import type { Surface } from "../surface.ts";
import { wrapText } from "../svg.ts";

const titleFont = { sizePx: 16, weight: 700 };
const sentenceFont = { sizePx: 15 };
const badgeFont = { sizePx: 13, weight: 600 };
const rowPx = 22;
const gapPx = 8;

/** The numbers and the colour of a sentence's arrows. The label is empty if it has none. */
export function badgeOf({ numbers, isRefusal, strand }: StorySentence): {
	readonly label: string;
	readonly colour: DrawingColour;
} {
	const [first = 0] = numbers;
	const isRange = numbers.length > 1 && numbers.every((number, position) => number === first + position);
	const label = isRange ? `${first}–${numbers.at(-1)}` : numbers.join(",");
	if (isRefusal) return { label, colour: "bad" };
	return { label, colour: strand === 1 ? "accent" : "message" };
}

/** @returns its lower edge */
export function paintStoryCaption(
	{ surface, palette }: { readonly surface: Surface; readonly palette: DrawingPalette },
	{ title, sentences: told, reasons }: Story,
	{ left, top, right }: { readonly left: number; readonly top: number; readonly right: number },
): number {
	const toSentence = (text: string): StorySentence => ({ text, numbers: [], strand: 0, isRefusal: false });
	const sentences = told.length > 0 ? told : reasons.map(reasonText).map(toSentence);
	const baselineOf = (rowTop: number, sizePx: number): number => rowTop + rowPx / 2 + sizePx * 0.35;
	const badgeWidthOf = (label: string): number =>
		label === "" ? 0 : Math.max(rowPx, surface.widthOf(label, badgeFont) + gapPx);
	const columnPx = Math.max(0, ...sentences.map((sentence) => badgeWidthOf(badgeOf(sentence).label)));
	const textLeft = columnPx === 0 ? left : left + columnPx + gapPx;
	surface.text(title, { ...titleFont, x: left, y: baselineOf(top, titleFont.sizePx), fill: palette.ink });
	let bottom = top + rowPx;
	for (const sentence of sentences) {
		bottom += gapPx;
		const { label, colour } = badgeOf(sentence);
		if (label !== "") {
			const width = badgeWidthOf(label);
			const place = { x: left + width / 2, y: baselineOf(bottom, badgeFont.sizePx) };
			surface.rect({ x: left, y: bottom, width, height: rowPx, cornerRadiusPx: rowPx / 2 }, { fill: palette[colour] });
			surface.text(label, { ...badgeFont, ...place, anchor: "middle", fill: palette.raised });
		}
		for (const row of wrapText(sentence.text, sentenceFont.sizePx, right - textLeft)) {
			surface.text(row, {
				...sentenceFont,
				x: textLeft,
				y: baselineOf(bottom, sentenceFont.sizePx),
				fill: palette.ink,
			});
			bottom += rowPx;
		}
	}
	return bottom;
}
