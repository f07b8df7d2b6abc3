import { expect, test } from "vitest";
import { syntheticPlan } from "../../../test/support/sessions/synthetic-run.ts";
import { noNodeRoles } from "../../shared/projection/node-roles.ts";
import { Projection } from "../../shared/projection/projection.ts";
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

test("a node is suspected only if most of its observers suspect it, and says who does", () => {
	const plan = syntheticPlan();
	const snapshot = new Projection(plan).snapshot();
	const view = { ...snapshot, nodes: snapshot.nodes.map((node) => ({ ...node, status: "up" as const })) };
	const lookIfSuspected = (by: readonly number[]): unknown => {
		const suspicions = new Map([[0, { by, observerCount: 5 }]]);
		const nodeRoles = { ...noNodeRoles, suspicions, suspicionCounts: new Map([[0, by.length]]) };
		const [look] = describeScene({ plan, view, nodeRoles, skewsUs: [] }).nodes;
		return [look?.state, look?.suspectedBy];
	};
	expect(lookIfSuspected([1])).toEqual(["up", plan.nodes[1]?.name]);
	expect(lookIfSuspected([1, 2, 3, 4])).toEqual(["suspected", "4 of 5"]);
});
