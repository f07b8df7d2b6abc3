/** Paints flows as arrows: wide when busy, and red and striped when they fail. Pure. */
import { distance, interpolate, offsetFromLine, type Point } from "../../geometry/points.ts";
import type { DrawingPalette } from "../../palette.ts";
import { type Surface, toStroke } from "../../surface.ts";
import { hairline } from "../link-painter.ts";
import { paintStrand } from "../link-symbols.ts";
import type { Painter } from "../node-painter.ts";
import type { TopologyScene } from "../topology-scene.ts";
import { trimStart } from "../wiring-layout/link-routes.ts";
import { type DrawnFlow, isFading, openLanes } from "./flow-scene.ts";

const head = { lengthPx: 9, lengthRatio: 0.6, halfWidthPx: 5, halfWidthRatio: 0.72, gapPx: 3 };
const stripes = [3, 6];
const fadingOpacity = 0.4;
const tintOpacity = 0.56;

export const headLengthPx = (widthPx: number): number => head.gapPx + head.lengthPx + widthPx * head.lengthRatio;

export function paintFlowArrow(
	surface: Surface,
	{ points, widthPx, failure }: Pick<DrawnFlow, "points" | "widthPx" | "failure">,
	palette: DrawingPalette,
): void {
	const end = points.at(-1) as Point;
	const shaft = trimStart(points.toReversed(), (point) => distance(point, end) < headLengthPx(widthPx)).toReversed();
	const base = shaft.at(-1) as Point;
	const tip = interpolate(end, base, head.gapPx / headLengthPx(widthPx));
	const halfPx = head.halfWidthPx + widthPx * head.halfWidthRatio;
	const corners = [toStroke([offsetFromLine(base, tip, base, halfPx), tip, offsetFromLine(base, tip, base, -halfPx)])];
	// It begins under its sender, so that a round or pointed symbol leaves no gap.
	const [first, second] = [shaft[0] as Point, shaft[1] as Point];
	const strokes = [toStroke([interpolate(first, second, -widthPx / 2 / (distance(first, second) || 1)), ...shaft])];
	const colour = failure === undefined ? palette.message : palette.bad;
	// The tint lies on the background's colour, so that the link under it does not show through.
	surface.lines(strokes, { stroke: palette.paper, widthPx });
	surface.lines(corners, { fill: palette.paper }, true);
	surface.lines(strokes, { stroke: colour, strokeOpacity: tintOpacity, widthPx });
	if (failure !== undefined) surface.lines(strokes, { stroke: colour, widthPx, dash: stripes });
	surface.lines(corners, { fill: colour, fillOpacity: failure === undefined ? tintOpacity : 1 }, true);
}

export function paintFlows({ surface, palette }: Painter, flows: readonly DrawnFlow[]): void {
	for (const flow of flows)
		surface.faded(isFading(flow) ? fadingOpacity : 1, () => paintFlowArrow(surface, flow, palette));
}

export function paintIdleLanes({ surface, palette, layout }: Painter, scene: TopologyScene): void {
	for (const { points } of openLanes(layout, scene))
		paintStrand(surface, points, { state: "up", ...hairline }, palette);
}
