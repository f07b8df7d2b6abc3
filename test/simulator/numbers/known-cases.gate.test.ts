/** Small labs that once showed a false number. */
import { expect, test } from "vitest";
import { required } from "../../../src/shared/errors.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { checkScene } from "./drawing-checks.ts";
import { type Moment, observeLab } from "./observed-lab.ts";
import { Verifier } from "./oracle.ts";
import { algorithmOracles } from "./oracles/algorithms.ts";
import { replicationOracles } from "./oracles/replication.ts";
import { webOracles } from "./oracles/web.ts";
import { Truth } from "./truth.ts";

function endOf(body: string): Moment {
	const plan = labPlan("known", {}, `id: known\ntitle: Known\nshows: A known case.\n${body}`);
	return required(observeLab({ plan, seed: 1, typed: [], timesUs: [plan.untilUs - 1] }).moments[0], "the last moment");
}

const filmLab = (
	edge: string,
	{ audience, origin }: { readonly audience: string; readonly origin: string },
): string => `
regions: [{ name: ohio, latency: 1ms }]
nodes:
  - { name: viewers, role: client, region: ohio, services: [{ service: audience, config: { ${audience} } }] }
  - { name: dns, region: ohio, services: [{ service: name-service }] }
  - { name: edge, role: door, region: ohio, services: [{ service: edge, config: { ${edge} } }] }
  - { name: origin, region: ohio, services: [{ service: origin, config: { ${origin} } }] }
`;

test.each([
	["cache: off", "no cache"],
	["cache: lru", "0% cache hits"],
])("viewers who share each fetch are no hits of an edge with %s", (config, caption) => {
	const lab = filmLab(config, { audience: "viewers: 10, start: 1s, arrive: 10ms", origin: "work: 100ms" });
	const { nodes, window } = endOf(`duration: 4s${lab}`);
	expect(nodes[2]?.memories.edge?.joined).toBeGreaterThan(0);
	expect(window.scene.nodes[2]?.caption?.text).toBe(caption);
});

test("downloads that are stuck without a fault are in the total, and are an outage", () => {
	const lab = filmLab("cache: off, coalesce: off", {
		audience: "viewers: 10, start: 1s, arrive: 10ms",
		origin: "work: 2s",
	});
	const { work, outages } = endOf(`duration: 10s${lab}`).window.status.health;
	expect(work.rows.map(({ text }) => text)).toEqual(["0 of 10 downloads were served (10 were still waiting)"]);
	expect(outages).toMatchObject([{ endUs: null }]);
});

test("a node can be inspected when its clock has begun to drift since its last step", () => {
	const { nodes } = endOf(`duration: 1s
nodes: [{ name: "node-{n}", count: 2, services: [{ service: logical-clocks }] }]
links: [{ between: [node-1, node-2], latency: 1ms }]
scenario: [500ms pause node-1, 600ms drift node-1 200ppm]
`);
	expect(nodes[0]?.memories["logical-clocks"]?.wall).toBe("12:00:00.600");
});

test("a cart that has grown again after a crash still shows how many items it lacks", () => {
	const parameters = { carts: "memory", shoppers: "9" };
	const plan = labPlan("shopping-cart", { variant: "no-faults", parameters, story: ["5s crash web-2"] });
	const observed = observeLab({ plan, seed: 42, typed: [], timesUs: [9_000_000] });
	const moment = required(observed.moments[0], "the only moment");
	const tokens = moment.window.scene.shelves?.flatMap((shelf) => shelf.tokens) ?? [];
	const texts = tokens.filter(({ state }) => state === "bad").map(({ text }) => text);
	expect(texts).toEqual(["cart 9: 4 of 7", "cart 4: 5 of 8"]);
	const verifier = new Verifier([webOracles, replicationOracles, algorithmOracles]);
	checkScene(new Truth(observed, moment), verifier, { withLinks: false });
	expect(verifier.problems).toEqual([]);
});
