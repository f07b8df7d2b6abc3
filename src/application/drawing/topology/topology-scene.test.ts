import { expect, test } from "vitest";
import { syntheticPlan } from "../../../../test/support/synthetic-run.ts";
import { noNodeRoles } from "../../../shared/projection/node-roles.ts";
import { Projection } from "../../../shared/projection/projection.ts";
import { describeScene, describeStartingScene } from "./topology-scene.ts";

test("an idle server has a load of 0, but none if the log has no CPU events", () => {
	const plan = syntheticPlan();
	const snapshot = new Projection(plan).snapshot();
	const nodes = snapshot.nodes.map((node) => ({ ...node, role: "web", status: "up" as const, hasRates: true }));
	const source = { plan, view: { ...snapshot, nodes }, nodeRoles: noNodeRoles, skewsUs: [] };
	expect(describeScene(source).nodes[0]?.loadRatio).toBe(0);
	expect(describeScene({ ...source, isLoadKnown: false }).nodes[0]?.loadRatio).toBeNull();
});

test("before the first event, every node is starting and every link is up", () => {
	const plan = syntheticPlan();
	const { nodes, links } = describeStartingScene(plan);
	expect(nodes.map(({ name, state }) => [name, state])).toEqual(plan.nodes.map(({ name }) => [name, "booting"]));
	expect(links.map(({ state }) => state)).toEqual(plan.links.map(() => "up"));
});
