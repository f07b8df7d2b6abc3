/** A mounted topology, and where its targets are on the stage. */

import { type Box, centreOf } from "../../../../drawing/geometry/boxes.ts";
import { type Point, pointAlong } from "../../../../drawing/geometry/points.ts";
import { symbolBoxOf } from "../../../../drawing/topology/story/story-scene.ts";
import type { TopologyLayout } from "../../../../drawing/topology/topology-layout.ts";
import { toggleExpanded } from "../../../../drawing/topology/topology-model.ts";
import type { NodeGroup } from "../../../../shared/view/outline.ts";
import { groupsOf, isSameTarget } from "../actions/targets.ts";
import type { DrawnTarget } from "../state/commands/tool.ts";
import { isSameFlight } from "../state/run-state.ts";
import type { ToolHost } from "../tools/apply-tool.ts";
import type { TopologyGraph } from "./graph.ts";
import type { Hit } from "./hit-testing.ts";
import type { Scene } from "./scene.ts";

export interface TopologyView extends ToolHost {
	readonly container: HTMLElement;
	readonly graph: TopologyGraph;
	readonly scene: Scene;
}

/** What a tool or a menu acts on. */
export function targetOf({ run }: TopologyView, hit: Hit | DrawnTarget | undefined): DrawnTarget | null {
	if (hit === undefined || hit.kind === "toggle") return null;
	if (hit.kind !== "region") return hit;
	const group = groupsOf(run.plan).find(({ region }) => region === hit.region);
	return group === undefined ? null : { kind: "group", group };
}

/** The frame of a group, and then those of its nodes that are drawn elsewhere. */
export function boxesOfGroup(
	{ frames, regions, vertices }: TopologyLayout,
	{ id, region, nodes }: NodeGroup,
): readonly Box[] {
	const wired = regions.find((box) => box.region === region);
	if (wired !== undefined) return [wired];
	const frame = frames.find(({ group }) => group.id === id);
	const members = new Set(nodes);
	const others = nodes
		.flatMap((node) => (frame?.nodes.includes(node) ? [] : (vertices[node] ?? [])))
		.map((vertex) =>
			vertex.item.vertices.every((node) => members.has(node)) ? vertex.item.body : symbolBoxOf(vertex),
		);
	return [...(frame === undefined ? [] : [frame.box]), ...new Set(others)];
}

/** The line of a target, in the layout's coordinates. A link inside a folded group joins its two beads. */
export function lineOf({ run, graph }: TopologyView, target: DrawnTarget): readonly Point[] {
	if (target.kind === "links") return target.points ?? [];
	if (target.kind !== "link") return [];
	const { routeOf, vertices } = graph.layout;
	const { a = -1, b = -1 } = run.plan.links[target.link] ?? {};
	const route = routeOf(target.link);
	return route.length > 0 ? route : [a, b].flatMap((vertex) => vertices[vertex] ?? []);
}

/** The centre of a target in the stage's pixels; undefined if it is not drawn. */
export function stagePositionOf(view: TopologyView, target: DrawnTarget): Point | undefined {
	const { graph, scene } = view;
	const { layout } = graph;
	switch (target.kind) {
		case "message":
			return scene.messages.drawn.find(({ flight }) => isSameFlight(flight, target.flight))?.at;
		case "node": {
			const vertex = layout.vertices[target.node];
			return vertex && graph.toStage(vertex);
		}
		case "link":
		case "links": {
			const route = lineOf(view, target);
			return route.length === 0 ? undefined : graph.toStage(pointAlong(route, 0.5));
		}
		case "group": {
			const [box] = boxesOfGroup(layout, target.group);
			return box && graph.toStage(centreOf(box));
		}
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
	const { frames, vertices } = graph.layout;
	const unfolded = frames.find(({ group, nodes }) => group.isFolded && nodes.includes(node));
	graph.expand(toggleExpanded(graph.view.expanded, unfolded?.nodes ?? vertices[node]?.item.vertices ?? []));
}
