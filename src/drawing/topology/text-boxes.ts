/** Measures the texts of a picture by painting it on nothing, so that no painter has to report its labels. Pure. */
import { type Box, boxAround } from "../geometry/boxes.ts";
import type { Surface } from "../surface.ts";
import { estimateWidth } from "../text/fonts.ts";

export interface TextBox {
	readonly text: string;
	readonly box: Box;
}

type Paint = (surface: Surface) => void;
type Measure = Pick<Surface, "widthOf">;

/** @param measure the real surface, because painters fit their texts by its widths */
export function findTextBoxes(paint: Paint, measure: Measure): readonly TextBox[] {
	const boxes: TextBox[] = [];
	const ignore = (): void => {};
	const pass = (_: unknown, draw: () => void): void => draw();
	paint({
		...{ rect: ignore, bars: ignore, circle: ignore, lines: ignore, path: ignore },
		...{ clipped: pass, faded: pass, withTitle: pass },
		widthOf: (text, style) => measure.widthOf(text, style),
		text: (text, style) => {
			const { x, y, sizePx, anchor = "start" } = style;
			const width = Math.max(estimateWidth(text, sizePx), measure.widthOf(text, style));
			const centreX = x + { start: width / 2, middle: 0, end: -width / 2 }[anchor];
			boxes.push({ text, box: boxAround({ x: centreX, y: y - sizePx * 0.35 }, { width, height: sizePx * 1.1 }) });
		},
	});
	return boxes;
}

/** The room of the texts that have a digit. */
export const findNumberBoxes = (paint: Paint, measure: Measure): readonly Box[] =>
	findTextBoxes(paint, measure).flatMap(({ text, box }) => (/\d/.test(text) ? [box] : []));
