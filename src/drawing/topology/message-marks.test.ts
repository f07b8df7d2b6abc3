import { expect, test } from "vitest";
import { runsThrough } from "../../../test/support/drawing/topology-geometry.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { type FlightInfo, InFlightPositions } from "../flights.ts";
import { boxAround } from "../geometry/boxes.ts";
import { distance, type Point } from "../geometry/points.ts";
import { closed } from "../geometry/polygons.ts";
import { placeMessages } from "./message-marks.ts";
import { layOutTopology, type PlacedVertex } from "./topology-layout.ts";

const model = { floorUs: 1_000 };
const pairs = [0, 1, 2, 3].flatMap((b) => [0, 1, 2].slice(0, b).map((a) => ({ a, b })));
const plan = {
	nodes: ["a", "b", "c", "d"].map((name) => ({ name, role: "server", region: -1 })),
	links: pairs.map((ends) => ({ ...ends, forward: model, backward: model })),
	switches: [],
	regions: [],
	names: ["ping"],
} as unknown as Plan;
const whole = layOutTopology({ plan, size: { width: 700, height: 400 } });

function lost(from: number, to: number, reason: FlightInfo["reason"]): FlightInfo {
	const link = pairs.findIndex(({ a, b }) => a === Math.min(from, to) && b === Math.max(from, to));
	return { from, to, name: 0, link, backward: from > to, enteredUs: 5, arrivesUs: 5, lostUs: 5, fate: "lost", reason };
}

function crosses(flights: readonly FlightInfo[], { layout = whole, downNode = -1 }): readonly Point[] {
	const nodes = plan.nodes.map((_, node) => ({ status: node === downNode ? "down" : "up" }) as const);
	const positions = new InFlightPositions(plan);
	return placeMessages(flights, { layout, nodes, positions, pathOf: layout.routeOf, timeOf: () => 5 }).map(
		({ at }) => at,
	);
}

test("the messages that a partition stops get one cross on each wall that stopped them", () => {
	const layout = whole.withPartition([[0, 2], [1], [3]]);
	const flights = [lost(1, 0, "partition"), lost(1, 3, "partition"), lost(2, 1, "partition"), lost(0, 3, "partition")];
	const wallAt = (at: Point): readonly number[] | undefined =>
		layout.boundary?.enclosures.find(({ outline }) =>
			runsThrough(closed(outline), boxAround(at, { width: 4, height: 4 })),
		)?.vertices;
	expect(crosses(flights, { layout }).map(wallAt)).toEqual([[1], [3]]);
	expect(crosses(flights.slice(0, 3), { layout }).map(wallAt)).toEqual([[1]]);
	expect(crosses([lost(0, 2, "partition")], { layout }), "lost in an earlier partition").toEqual([]);
});

test("the messages to a node that is down get one cross at that node, unless the crash is hidden", () => {
	const flights = [lost(0, 3, "nodeDown"), lost(1, 3, "nodeDown")];
	const receiver = whole.vertices[3] as PlacedVertex;
	const isAtReceiver = (at: Point): boolean => distance(at, receiver) < receiver.radius * 1.5;
	expect(crosses(flights, { downNode: 3 }).map(isAtReceiver)).toEqual([true]);
	expect(crosses(flights, {}).map(isAtReceiver)).toEqual([false, false]);
});
