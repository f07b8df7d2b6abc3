/** One symbol of a legend, with its meaning. */
import type { DrawingPalette } from "../palette.ts";
import type { Surface } from "../surface.ts";

export interface LegendEntry {
	readonly text: string;
	/** Of the symbol, which is about `legendSymbolHeightPx` high. */
	readonly widthPx: number;
	/** Paints the symbol around the origin. */
	paint(surface: Surface, palette: DrawingPalette): void;
}
