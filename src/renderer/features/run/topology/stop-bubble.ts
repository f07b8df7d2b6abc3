/** Paints the bubble of a stop over the cluster. No React. */
import type { Box } from "../../../../drawing/geometry/boxes.ts";
import type { DrawingPalette } from "../../../../drawing/palette.ts";
import type { Surface } from "../../../../drawing/surface.ts";
import { layOutBubble, paintBubble } from "../../../../drawing/topology/note-bubble.ts";
import { symbolBoxOf } from "../../../../drawing/topology/story/story-scene.ts";
import { occupiedBoxes } from "../../../../drawing/topology/wiring-layout/placement.ts";
import type { CanvasSize } from "../../../drawing/canvas.ts";
import { strings } from "../../../strings.ts";
import type { Stop } from "../state/notes/stops.ts";
import type { TopologyGraph } from "./graph.ts";

/** The key and the View menu lie over the foot of the drawing. */
const footPx = 36;

export interface StopBubbleScene {
	readonly stop: Stop;
	readonly stopCount: number;
	readonly graph: Pick<TopologyGraph, "layout" | "toStage">;
	/** In the surface's units, of which each has `scale` pixels of the stage. */
	readonly size: CanvasSize;
	readonly palette: DrawingPalette;
}

export function paintStopBubble(surface: Surface, { stop, stopCount, graph, size, palette }: StopBubbleScene): void {
	const { scale = 1 } = size;
	const toSurface = ({ left, top, right, bottom }: Box): Box => {
		const [from, to] = [graph.toStage({ x: left, y: top }), graph.toStage({ x: right, y: bottom })];
		return { left: from.x / scale, top: from.y / scale, right: to.x / scale, bottom: to.y / scale };
	};
	const vertex = graph.layout.vertices[stop.node];
	const bubble = layOutBubble(surface, {
		heading: strings.watch.heading(stop, stopCount),
		text: stop.text,
		isUsers: stop.kind === "note",
		canvas: { width: size.width, height: size.height - footPx },
		target: vertex && toSurface(symbolBoxOf(vertex)),
		obstacles: occupiedBoxes(graph.layout).map(toSurface),
	});
	paintBubble(surface, bubble, palette);
}
