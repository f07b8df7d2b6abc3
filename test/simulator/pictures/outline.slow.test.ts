/** Compares the outlines of labs with their runs, and with the services' own declarations. */
import { expect, test } from "vitest";
import { outlineLab } from "../../../src/drawing/lab-outline.ts";
import { createTrafficFold } from "../../../src/main/simulation/traffic-folds.ts";
import { captionsByName } from "../../../src/os/profiles.ts";
import { registry } from "../../../src/os/registry.ts";
import type { PlainValue } from "../../../src/shared/codec.ts";
import { required } from "../../../src/shared/errors.ts";
import { type Plan, toStoredPlan } from "../../../src/shared/plan/plan.ts";
import { start } from "../../browser/window/view-run.ts";
import { labIds, labPlan, reducedParameters } from "../../support/runs/lab-run.ts";

/** These pass data among themselves, but stand side by side instead of in a ring. */
const replicatingServices = ["db-server", "files-blocks", "drives"];

function isOutlined(plan: Plan, ends: readonly [number, number]): boolean {
	const { calls, peers } = outlineLab(plan, captionsByName);
	const [from, to] = ends;
	const bothRun = (name: string): boolean =>
		ends.every((node) => plan.nodes[node]?.services.some(({ service }) => service === name));
	const isCall = (caller: number, callee: number): boolean =>
		calls.some((call) => call.from.includes(caller) && call.to.includes(callee));
	// The workers ask their coordinator for the shared counter.
	const isCallback = plan.labId === "one-box-or-many" && isCall(to, from);
	return (
		isCall(from, to) ||
		isCallback ||
		peers.some((nodes) => nodes.includes(from) && nodes.includes(to)) ||
		replicatingServices.some(bothRun)
	);
}

/** Racks show no flows. */
const labsWithFlows = labIds.filter((lab) => outlineLab(labPlan(lab), captionsByName).computer === undefined);

test.each(labsWithFlows)("%s: every flow follows a call of the outline, or joins peers", (lab) => {
	const plan = labPlan(lab, { freePlay: true, parameters: reducedParameters[lab] ?? {} });
	const fold = required(createTrafficFold(plan, "full"), "a fold");
	const run = start(plan, [fold]);
	const flows = Array.from({ length: 10 }, () => fold.at(run(1_000_000).atUs).flows).flat();
	const strays = flows.filter(({ from, to }) => !isOutlined(plan, [from, to]));
	expect([...new Set(strays.map(({ from, to }) => `${plan.nodes[from]?.name} to ${plan.nodes[to]?.name}`))]).toEqual(
		[],
	);
});

test("the profiles' traffic names real services, messages and settings, with their defaults", () => {
	const names = labIds.flatMap((lab) => labPlan(lab, { freePlay: true }).names);
	for (const [name, { traffic = {} }] of registry) {
		expect(names, name).toEqual(expect.arrayContaining([...(traffic.routineNames ?? [])]));
		for (const entry of [...(traffic.calls ?? []), ...(traffic.rate ? [traffic.rate] : [])]) {
			if ("service" in entry) expect([...registry.keys()], name).toContain(entry.service);
			else {
				const settings = registry.get(("of" in entry && entry.of) || name)?.settings;
				const setting = required(
					settings?.find(({ key }) => key === entry.setting),
					`${name}'s ${entry.setting}`,
				);
				expect(entry.default, name).toEqual(setting.default);
			}
		}
	}
});

test.each<PlainValue>([
	null,
	"text",
	{ servers: 7, period: "soon", work: [], shard: {} },
	{ publish: "on", database: "primary", work: "1s", pool: 2 },
])("nodes that run every service with the settings %j have at most two gauges, and do not fold", (config) => {
	const base = toStoredPlan(labPlan("ping"));
	const services = [...registry.keys(), "unknown"].map((service) => ({ service, config }));
	const { places, groups, usualRate } = outlineLab(
		{ ...base, nodes: base.nodes.map((node) => ({ ...node, services })) },
		captionsByName,
	);
	expect(places.map(({ node }) => node)).toEqual([0, 0, 1, 1]);
	expect(groups.filter(({ isFolded }) => isFolded)).toEqual([]);
	expect(Number.isFinite(usualRate)).toBe(true);
});
