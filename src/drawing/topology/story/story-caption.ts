/** The words of a story below its picture in a file: the title, and the numbered sentences or else the reason. Pure. */
import { reasonText, type Story, type StorySentence } from "../../../shared/story/story.ts";
import type { DrawingColour, DrawingPalette } from "../../palette.ts";
import { measureOn, type Surface } from "../../surface.ts";
import { wrapWords } from "../../text/fit.ts";

const titleFont = { sizePx: 16, weight: 700 };
const sentenceFont = { sizePx: 15 };
const badgeFont = { sizePx: 13, weight: 600 };
const rowPx = 22;
const gapPx = 8;

/** The colour of a sentence's number, which is that of its arrows. */
export function badgeColourOf({ isRefusal, strand }: StorySentence): DrawingColour {
	if (isRefusal) return "bad";
	return strand === 1 ? "accent" : "message";
}

/** @returns its lower edge */
export function paintStoryCaption(
	{ surface, palette }: { readonly surface: Surface; readonly palette: DrawingPalette },
	{ title, sentences, reasons }: Story,
	{ left, top, right }: { readonly left: number; readonly top: number; readonly right: number },
): number {
	const texts = sentences.length > 0 ? sentences.map(({ text }) => text) : reasons.map(reasonText);
	const baselineOf = (rowTop: number, sizePx: number): number => rowTop + rowPx / 2 + sizePx * 0.35;
	const textLeft = sentences.length === 0 ? left : left + rowPx + gapPx;
	let bottom = top;
	const paintRows = (text: string, font: typeof sentenceFont, x: number): void => {
		for (const row of wrapWords(text, right - x, measureOn(surface, font))) {
			surface.text(row, { ...font, x, y: baselineOf(bottom, font.sizePx), fill: palette.ink });
			bottom += rowPx;
		}
	};
	paintRows(title, titleFont, left);
	for (const [position, text] of texts.entries()) {
		bottom += gapPx;
		const sentence = sentences[position];
		if (sentence !== undefined) {
			const place = { x: left + rowPx / 2, y: baselineOf(bottom, badgeFont.sizePx) };
			const badge = { x: left, y: bottom, width: rowPx, height: rowPx, cornerRadiusPx: rowPx / 2 };
			surface.rect(badge, { fill: palette[badgeColourOf(sentence)] });
			surface.text(String(sentence.number), { ...badgeFont, ...place, anchor: "middle", fill: palette.raised });
		}
		paintRows(text, sentenceFont, textLeft);
	}
	return bottom;
}
