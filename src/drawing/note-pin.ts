/** The numbered pin that stands for a user's note in both kinds of timeline. Pure. */
import type { DrawingPalette } from "./palette.ts";
import type { Surface } from "./surface.ts";

export interface DiagramPin {
	readonly atUs: number;
	/** -1 for none. */
	readonly node: number;
	readonly label: string;
}

export const pinHeightPx = 20;
/** No drawing has room for more. */
const pinsMax = 200;

export function toDiagramPins(
	notes: readonly { readonly atUs: number; readonly node: number; readonly number: number }[],
): readonly DiagramPin[] {
	return notes.slice(0, pinsMax).map(({ atUs, node, number }) => ({ atUs, node, label: String(number) }));
}

/** Its tip is at `x`, `y`. */
export function drawPin(
	{ surface, palette }: { readonly surface: Surface; readonly palette: DrawingPalette },
	x: number,
	y: number,
	label: string,
): void {
	surface.lines([[x, y, x - 5, y - 7, x + 5, y - 7]], { fill: palette.accent }, true);
	surface.circle(x, y - 12, 8, { fill: palette.accent });
	surface.text(label, { x, y: y - 8.4, sizePx: 10, weight: 700, anchor: "middle", fill: palette.raised });
}
