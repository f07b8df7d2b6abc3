/**
 * The account agrees with the count for the services that no built-in lab has: the exercises' judges, Maelstrom's
 * workloads and some clients. Their plans are those of the fixed runs, most of which have faults of their own.
 */

import { describe, expect, test } from "vitest";
import type { NodePlan, Plan } from "../../../src/shared/plan/plan.ts";
import { readRun, storedRuns } from "../../support/runs/fixed-runs.ts";
import { labIds } from "../../support/runs/lab-run.ts";
import { describeDisagreement, findDisagreements, Limits } from "./disagreements.ts";
import { type Fault, planOf } from "./matrix-cases.ts";
import { observeCase } from "./observed-case.ts";
import { counters } from "./work-truth.ts";

const countedIn = (nodes: readonly NodePlan[]): readonly string[] =>
	nodes.flatMap(({ services }) => services.map(({ service }) => service)).filter((service) => service in counters);

const inLabs = new Set(labIds.flatMap((lab) => countedIn(planOf(lab).nodes)));
const runs = storedRuns
	.map((name) => ({ name, plan: readRun(name).plan }))
	.filter(({ plan }) => countedIn(plan.nodes).some((service) => !inLabs.has(service)));

const untilUsMax = 25_000_000;

function expectTrueAccount(plan: Plan, crashed: readonly NodePlan[]): void {
	const untilUs = Math.min(plan.untilUs, untilUsMax);
	const line = `crash ${crashed.map(({ name }) => name).join(" ")}`;
	const fault: Fault | null = crashed.length === 0 ? null : { line, atUs: Math.floor(untilUs / 3), repairUs: null };
	const observed = observeCase(plan, { seed: 1, fault, untilUs });
	expect(observed.units).not.toEqual([]);
	const disagreements = findDisagreements(observed, { limits: new Limits([]), fault: undefined });
	expect(disagreements.map(describeDisagreement)).toEqual([]);
}

test("every counter is used by a lab or by one of these runs", () => {
	const used = new Set([...inLabs, ...runs.flatMap(({ plan }) => countedIn(plan.nodes))]);
	expect(Object.keys(counters).filter((service) => !used.has(service))).toEqual([]);
});

describe.each(runs)("$name", ({ plan }) => {
	test("has a true account", () => expectTrueAccount(plan, []));

	test("has a true account when all nodes but the clients crash", () => {
		const servers = plan.nodes.filter((node) => countedIn([node]).length === 0);
		expectTrueAccount(plan, servers);
	});
});
