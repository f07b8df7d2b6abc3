import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Edge, Routing } from "./routing.ts";

const nodeCount = 3;
const vertexCount = 8;

const edge = fc
	.record({
		from: fc.integer({ min: 0, max: vertexCount - 1 }),
		to: fc.integer({ min: 0, max: vertexCount - 1 }),
		floorUs: fc.integer({ min: 1, max: 4 }),
		isRoutable: fc.boolean(),
	})
	.filter(({ from, to }) => from !== to);

/** Reference implementation: Bellman-Ford distances to one destination. */
function distancesTo(destination: number, edges: readonly Edge[]): number[] {
	const distances = Array.from({ length: vertexCount }, (_, v) => (v === destination ? 0 : Number.POSITIVE_INFINITY));
	for (let round = 0; round < vertexCount; round++)
		for (const { from, to, floorUs, isRoutable } of edges) {
			const canForward = to === destination || to >= nodeCount;
			if (isRoutable && canForward && from !== destination)
				distances[from] = Math.min(distances[from] as number, floorUs + (distances[to] as number));
		}
	return distances;
}

test("the next hop is the lowest-index edge on a shortest live path through switches", async () => {
	await fc.assert(
		fc.property(fc.array(edge, { maxLength: 40 }), (edges) => {
			const routing = new Routing(edges, nodeCount, vertexCount);
			for (let destination = 0; destination < nodeCount; destination++) {
				const distances = distancesTo(destination, edges);
				for (let vertex = 0; vertex < vertexCount; vertex++) {
					const expectedEdge = edges.findIndex(
						({ from, to, floorUs, isRoutable }) =>
							isRoutable &&
							from === vertex &&
							vertex !== destination &&
							(to === destination || to >= nodeCount) &&
							distances[vertex] !== Number.POSITIVE_INFINITY &&
							floorUs + (distances[to] as number) === distances[vertex],
					);
					expect(routing.nextEdge(vertex, destination)).toBe(expectedEdge);
				}
			}
		}),
		{ seed: 21, numRuns: 500 },
	);
});

test("routes are recomputed after topologyChanged", () => {
	const edges = [
		{ from: 0, to: 1, floorUs: 1, isRoutable: true },
		{ from: 0, to: 1, floorUs: 2, isRoutable: true },
	];
	const routing = new Routing(edges, 2, 2);
	expect(routing.nextEdge(0, 1)).toBe(0);
	(edges[0] as (typeof edges)[0]).isRoutable = false;
	routing.topologyChanged();
	expect(routing.nextEdge(0, 1)).toBe(1);
});
