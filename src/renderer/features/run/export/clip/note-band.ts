/** The band below a clip's drawing in which its notes appear, so that they cover nothing. Pure. */
import { areaOf, type Box } from "../../../../../drawing/geometry/boxes.ts";
import type { DrawingPalette } from "../../../../../drawing/palette.ts";
import { measureOn, type Surface } from "../../../../../drawing/surface.ts";
import { isRightToLeft } from "../../../../../drawing/text/direction.ts";
import { wrapWords } from "../../../../../drawing/text/fit.ts";
import { bubbleHeightPx, bubblePaddingPx, paintBubble } from "../../../../../drawing/topology/note-bubble.ts";

const font = { sizePx: 19, weight: 500 };
const linesMax = 6;
const ring = { cornerPx: 10, widthPx: 3 };

type Measurer = Pick<Surface, "widthOf">;

const linesOf = (surface: Measurer, text: string, widthPx: number): readonly string[] =>
	wrapWords(text, widthPx - 2 * bubblePaddingPx, measureOn(surface, font), linesMax);

/** All frames have one size, so the band has room for the longest note. 0 without notes. */
export function noteBandHeightPx(surface: Measurer, texts: readonly string[], widthPx: number): number {
	const heights = texts.map((text) => bubbleHeightPx(linesOf(surface, text, widthPx).length, font.sizePx));
	return Math.ceil(Math.max(0, ...heights));
}

interface BandNote {
	readonly heading: string;
	readonly text: string;
	readonly band: Box;
	/** Surrounds the node that the note is pinned to. */
	readonly target: Box | undefined;
}

export function paintNote(surface: Surface, { heading, text, band, target }: BandNote, palette: DrawingPalette): void {
	const lines = linesOf(surface, text, band.right - band.left);
	const look = { sizePx: font.sizePx, isUsers: true, isRightToLeft: isRightToLeft(text), tail: undefined };
	paintBubble(surface, { ...look, heading, lines, box: band }, palette);
	if (target) surface.rect(areaOf(target, ring.cornerPx), { stroke: palette.accent, widthPx: ring.widthPx });
}
