/** The lanes of the flow view, and the edges that they stand for. Pure. */

import { required } from "../../../shared/errors.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { Routes } from "../../../shared/projection/routes.ts";
import type { LabOutline } from "../../../shared/view/outline.ts";
import type { Point } from "../../geometry/points.ts";
import type { FramesAndLanes, Lane, NodeRoute, Terminal } from "../flow-view.ts";
import type { PlacedEdge } from "../topology-layout.ts";
import { type Edge, isSpareTile } from "../topology-model.ts";
import type { PlacedItem } from "../wiring-layout/placement.ts";
import { type End, nodesOf, type RoutingBoard, routeLine, stubOf } from "./lane-routes.ts";
import { callsBetween } from "./ranks.ts";

/** More hairlines through switches would only be a tangle. */
const switchedLanesMax = 12;

const plannedRoutes = new WeakMap<Plan, Routes>();

/** For each node of either end, the route to or from the first node that it reaches at the other. */
function routesBetween(plan: Plan, senders: readonly number[], receivers: readonly number[]): readonly NodeRoute[] {
	const routes = plannedRoutes.get(plan) ?? new Routes(plan);
	plannedRoutes.set(plan, routes);
	const isRoutable = (from: number, to: number): boolean => routes.firstDirection(from, to) >= 0;
	const pairs = [
		...senders.map((from) => [from, receivers.find((to) => isRoutable(from, to))]),
		...receivers.map((to) => [senders.find((from) => isRoutable(from, to)), to]),
	];
	return pairs.flatMap(([from, to]) =>
		from === undefined || to === undefined
			? []
			: { from, to, links: routes.directionsBetween(from, to).map((direction) => direction >> 1) },
	);
}

function terminalOf(end: End): Terminal {
	const nodes = nodesOf(end);
	if ("heading" in end) return { id: end.group.id, name: end.group.name, nodes };
	return { id: `item:${nodes[0]}`, name: end.group?.name ?? end.name, nodes };
}

export interface LaneSource extends Omit<RoutingBoard, "partners"> {
	readonly plan: Plan;
	readonly outline: LabOutline;
	readonly edges: readonly Edge[];
}

export function layOutLanes(source: LaneSource): FramesAndLanes & { readonly edges: readonly PlacedEdge[] } {
	const { plan, outline, items, frames, freeShelves } = source;
	const itemAt = (index: number): PlacedItem => required(items[index], "an item");
	const itemOf = new Map(items.flatMap((item) => item.vertices.map((vertex) => [vertex, item] as const)));
	const frameOf = new Map(frames.flatMap((frame) => frame.nodes.map((node) => [node, frame] as const)));
	const endOf = (node: number, other: number): End | undefined => {
		if (isSpareTile(itemOf.get(node))) return undefined;
		const frame = frameOf.get(node);
		return frame?.isOneTier && frame !== frameOf.get(other) ? frame : itemOf.get(node);
	};
	const calledPairs = callsBetween(items.map(terminalOf), outline.calls)
		.filter((ends) => !ends.map(itemAt).some(isSpareTile))
		.map(([a, b]) => ({ a, b }));
	const partners = new Map<End, Set<End>>();
	for (const pair of [...calledPairs, ...source.edges]) {
		const [a, b] = [itemAt(pair.a), itemAt(pair.b)];
		if ([a, b].some(({ kind, isAside }) => kind === "switch" || isAside)) continue;
		const from = required(endOf(a.vertices[0], b.vertices[0]), "the start of a lane");
		const to = required(endOf(b.vertices[0], a.vertices[0]), "the end of a lane");
		partners.set(from, (partners.get(from) ?? new Set()).add(to));
		partners.set(to, (partners.get(to) ?? new Set()).add(from));
	}
	const board = { ...source, partners };
	const keyOf = (from: End, to: End): string => `${terminalOf(from).id} ${terminalOf(to).id}`;
	// Both directions, and the link between two nodes, share one line.
	const lines = new Map<string, readonly Point[]>();
	const lineOf = (from: End, to: End): readonly Point[] => {
		if (keyOf(from, to) > keyOf(to, from)) return lineOf(to, from).toReversed();
		const line = lines.get(keyOf(from, to)) ?? routeLine(board, from, to);
		lines.set(keyOf(from, to), line);
		return line;
	};
	const runningNodesOf = (end: End): readonly number[] => nodesOf(end).filter((node) => !isSpareTile(itemOf.get(node)));
	const lanes = new Map<string, Lane>();
	const laneOf = (sender: number, receiver: number): Lane | undefined => {
		const [from, to] = [endOf(sender, receiver), endOf(receiver, sender)];
		if (from === undefined || to === undefined || from === to) return undefined;
		const lane = lanes.get(keyOf(from, to)) ?? {
			from: terminalOf(from),
			to: terminalOf(to),
			points: lineOf(from, to),
			routes: routesBetween(plan, runningNodesOf(from), runningNodesOf(to)),
		};
		lanes.set(keyOf(from, to), lane);
		return lane;
	};
	const innerLinks = new Set(
		plan.links.flatMap(({ a, b }, link) => {
			const region = plan.switches[Math.max(a, b) - plan.nodes.length]?.region;
			return region !== undefined && frameOf.get(Math.min(a, b))?.group.region === region ? [link] : [];
		}),
	);
	const hiddenEdges = new Set<number>();
	const idleLanes = new Set<Lane>();
	const linkedPairs = new Set<string>();
	const edges = source.edges.map((edge, index): PlacedEdge => {
		const [a, b] = [itemAt(edge.a), itemAt(edge.b)];
		const [first, second] = [a.vertices[0], b.vertices[0]];
		if ([a, b].some(({ kind }) => kind === "switch" || kind === "folded")) hiddenEdges.add(index);
		else if (endOf(first, second) !== a || endOf(second, first) !== b) {
			hiddenEdges.add(index);
			idleLanes.add(required(laneOf(first, second), "the lane of an edge"));
		} else linkedPairs.add(keyOf(a, b)).add(keyOf(b, a));
		if (!innerLinks.has(required(edge.links[0], "the link of an edge"))) return { ...edge, points: lineOf(a, b) };
		return { ...edge, points: a.kind === "switch" ? stubOf(b).toReversed() : stubOf(a) };
	});
	const switched = new Set<Lane>();
	for (const pair of calledPairs) {
		const [a, b] = [itemAt(pair.a), itemAt(pair.b)];
		if (linkedPairs.has(keyOf(a, b)) || switched.size > switchedLanesMax) continue;
		const isSupport = [a, b].some(({ kind, isAside }) => isAside || (kind === "folded" && plan.switches.length > 0));
		const lane = isSupport ? undefined : laneOf(a.vertices[0], b.vertices[0]);
		if (lane !== undefined && lane.routes.length > 0) switched.add(lane);
	}
	for (const [a, b] of callsBetween(items.map(terminalOf), outline.shownCalls ?? [])) {
		const lane = laneOf(itemAt(a).vertices[0], itemAt(b).vertices[0]);
		if (lane !== undefined && lane.routes.length > 0) switched.add(lane);
	}
	if (switched.size <= switchedLanesMax) for (const lane of switched) idleLanes.add(lane);
	return { edges, innerLinks, frames, freeShelves, hiddenEdges, idleLanes: [...idleLanes], laneOf };
}
