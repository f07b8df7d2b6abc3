/** The switches and links of the racks. All are hidden until they have a fault, or the user points at them. Pure. */

import { required } from "../../../shared/errors.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { Point } from "../../geometry/points.ts";
import { bareItem } from "../flow-layout/cards.ts";
import { moveItem } from "../flow-layout/pieces.ts";
import type { Frame, Lane } from "../flow-view.ts";
import type { PlacedEdge, TopologyLayout } from "../topology-layout.ts";
import { isSpareTile, type TopologyModel } from "../topology-model.ts";
import type { PlacedItem } from "../wiring-layout/placement.ts";
import { roundCorners } from "./rack-routes.ts";
import type { Rack, RackView } from "./rack-view.ts";

export interface WiringSource {
	readonly plan: Plan;
	readonly model: TopologyModel;
	readonly view: RackView;
	/** Those of the racks come first, in their order. */
	readonly frames: readonly Frame[];
	readonly nodeItems: readonly PlacedItem[];
	readonly nodeVertices: TopologyLayout["vertices"];
}

type Wiring = Pick<
	TopologyLayout,
	"items" | "vertices" | "edges" | "routeOf" | "hiddenEdges" | "innerLinks" | "laneOf"
>;

const switchSize = { width: 16, height: 16 };
const switchPitchPx = 56;
const stubPx = 20;

/** A region's switch stands on its rack, and any other on the bus, from under the laptop to the left. */
function placeSwitches({ model, view, frames }: WiringSource): readonly { item: PlacedItem; rack?: Rack }[] {
	const { busY, secondStep, laptop } = view.header;
	const firstX = laptop === undefined ? secondStep.right : (laptop.left + laptop.right) / 2;
	const free = new Set(view.racks);
	let busCount = 0;
	return model.items.flatMap((each) => {
		if (each.kind !== "switch") return [];
		const item = bareItem(each, switchSize);
		const rack = view.racks.find((own, index) => free.has(own) && frames[index]?.group.region === each.region);
		if (rack === undefined) {
			const x = Math.max(switchSize.width, firstX - busCount++ * switchPitchPx);
			return { item: moveItem(item, { x, y: busY + 2 }) };
		}
		free.delete(rack);
		return { item: moveItem(item, { x: rack.box.left + switchSize.width, y: rack.box.top - 2 }), rack };
	});
}

/** From a point at the top of a rack to the bus. Below the first row of racks, the way leads through a gutter. */
function wayToBus({ header: { busY }, racks }: RackView, { box, gutters }: Rack, from: Point): readonly Point[] {
	if (box.top === racks[0]?.box.top) return [from, { x: from.x, y: busY }];
	return [from, { x: gutters.leftX, y: from.y }, { x: gutters.leftX, y: busY }];
}

export function wireRacks(source: WiringSource): Wiring {
	const { plan, view, nodeItems, nodeVertices } = source;
	const switches = placeSwitches(source);
	const items = [...nodeItems, ...switches.map(({ item }) => item)];
	const vertices = [...nodeVertices];
	for (const { item } of switches) vertices[item.vertices[0]] = { ...item, item, radius: switchSize.width / 2 };
	const rackOfSwitch = new Map(switches.map(({ item, rack }) => [item.vertices[0], rack]));
	const isStub = (machine: number, other: number): boolean => view.machines.has(machine) && rackOfSwitch.has(other);
	const stubOf = (machine: number): readonly Point[] => {
		const { x, y, radius } = required(vertices[machine], "a vertex");
		const startX = view.form === "cells" ? x + stubPx / 2 : x - radius;
		return [startX, startX - stubPx].map((each) => ({ x: each, y }));
	};
	const upToBus = (vertex: number): readonly Point[] => {
		const { x, y, item } = required(vertices[vertex], "a vertex");
		const rack = rackOfSwitch.get(vertex);
		if (rack !== undefined) return wayToBus(view, rack, { x, y });
		const gutterX = view.machines.get(vertex)?.gutters.leftX;
		if (gutterX !== undefined) return [{ x, y }, ...[y, view.header.busY].map((level) => ({ x: gutterX, y: level }))];
		return [item.kind === "switch" ? y : item.body.bottom, view.header.busY].map((level) => ({ x, y: level }));
	};
	const lineOf = (a: number, b: number): readonly Point[] => {
		if (isStub(a, b)) return stubOf(a);
		if (isStub(b, a)) return stubOf(b).toReversed();
		return roundCorners([...upToBus(a), ...upToBus(b).toReversed()]);
	};
	const indexOfItem = new Map(items.map((item, index) => [item, index]));
	const indexOf = (item: PlacedItem): number => required(indexOfItem.get(item), "the item of a vertex");
	// A link keeps its own edge, so that its mark shows which cell it belongs to.
	const edges = plan.links.flatMap(({ a, b }, link): PlacedEdge[] => {
		const [from, to] = [a, b].map((vertex) => vertices[vertex]?.item);
		if (from === undefined || to === undefined || (from === to && from.kind === "folded")) return [];
		if (isSpareTile(from) || isSpareTile(to)) return [];
		return [{ a: indexOf(from), b: indexOf(to), links: [link], points: lineOf(a, b) }];
	});
	const routes = new Map(edges.map(({ links, points }) => [links[0], points]));
	const laneOf = (sender: number, receiver: number): Lane | undefined => {
		const [from, to] = [vertices[sender], vertices[receiver]];
		if (from === undefined || to === undefined || sender === receiver) return undefined;
		const terminal = (node: number) => ({ id: `item:${node}`, name: plan.nodes[node]?.name ?? "", nodes: [node] });
		const points = [from, to].map(({ x, y }) => ({ x, y }));
		return { from: terminal(sender), to: terminal(receiver), points, routes: [] };
	};
	return {
		items,
		vertices,
		edges,
		routeOf: (link) => routes.get(link) ?? [],
		hiddenEdges: new Set(edges.keys()),
		innerLinks: new Set(plan.links.flatMap(({ a, b }, link) => (isStub(a, b) || isStub(b, a) ? [link] : []))),
		laneOf,
	};
}
