/** A mounted topology, and where its targets are on the stage. */
import { centreOf } from "../../../../application/drawing/boxes.ts";
import { type Point, pointAlong } from "../../../../application/drawing/message-path.ts";
import { toggleExpanded } from "../../../../application/drawing/topology/topology-model.ts";
import { isSameTarget } from "../actions/targets.ts";
import { isSameFlight } from "../state/run-state.ts";
import type { DrawnTarget } from "../state/tool.ts";
import type { ToolHost } from "../tools/apply-tool.ts";
import type { TopologyGraph } from "./graph.ts";
import type { Scene } from "./scene.ts";

export interface TopologyView extends ToolHost {
	readonly container: HTMLElement;
	readonly graph: TopologyGraph;
	readonly scene: Scene;
}

/** The centre of a target in the stage's pixels; undefined if it is not drawn. */
export function stagePositionOf({ graph, scene }: TopologyView, target: DrawnTarget): Point | undefined {
	const { layout } = graph;
	switch (target.kind) {
		case "message":
			return scene.messages.drawn.find(({ flight }) => isSameFlight(flight, target.flight))?.at;
		case "node": {
			const vertex = layout.vertices[target.node];
			return vertex && graph.toStage(vertex);
		}
		case "link": {
			const route = layout.routeOf(target.link);
			return route.length === 0 ? undefined : graph.toStage(pointAlong(route, 0.5));
		}
		case "group":
		case "links":
			return undefined;
		case "wall":
			return layout.boundary && graph.toStage(centreOf(layout.boundary.label));
	}
}

/** Converts from the stage's pixels to the window's. Without a point, gives the centre of the stage. */
export function toScreen({ container }: TopologyView, point: Point | undefined): Point {
	const { x, y, width, height } = container.getBoundingClientRect();
	return { x: x + (point?.x ?? width / 2), y: y + (point?.y ?? height / 2) };
}

/** Lets the graph spread a client's shared line into its links. */
export function pointAt({ graph }: TopologyView, target: DrawnTarget | null): void {
	graph.pointAt(target?.kind === "node" || target?.kind === "link" ? target : null);
}

export function aimAt({ run }: TopologyView, target: DrawnTarget | null): void {
	const { tools } = run.selection;
	if (target === null || !isSameTarget(target, tools.get().aim)) tools.set({ aim: target });
}

/** Expands or collapses the group of a node. */
export function toggleGroupOf({ graph }: TopologyView, node: number): void {
	graph.expand(toggleExpanded(graph.view.expanded, graph.layout.vertices[node]?.item.vertices ?? []));
}
