/**
 * A saved session is repeated from its plan, its seed and its commands. If a part of the program then gives other
 * events, its version must say so. `node scripts/keep-fixed-runs.ts` keeps the new events.
 */
import { expect, test } from "vitest";
import { hasSandboxChanged, sandboxAdvice } from "../../test/support/programs/sandbox-fingerprint.ts";
import { fixedPlans } from "../../test/support/runs/fixed-plans.ts";
import {
	detectChange,
	formatAdvice,
	readRun,
	readRunServices,
	storedRuns,
} from "../../test/support/runs/fixed-runs.ts";
import { MalformedFactFinder } from "../../test/support/runs/malformed-facts.ts";
import { registry } from "./registry.ts";

test("every service is in a fixed run", () => {
	expect(storedRuns).toEqual(Object.keys(fixedPlans).sort());
	const used = new Set(storedRuns.flatMap(readRunServices));
	expect([...registry.keys()].filter((service) => !used.has(service))).toEqual([]);
});

test.each(storedRuns)("the parts in the run %s do what their versions did, and publish valid facts", (run) => {
	const malformedFacts = new MalformedFactFinder(readRun(run).plan);
	const change = detectChange(run, [malformedFacts]);
	if (change !== null) expect.fail(formatAdvice(change));
	expect(malformedFacts.found).toEqual({});
});

test("the sandbox has its stored engine, limits and guest code", () => {
	expect(hasSandboxChanged(), sandboxAdvice).toBe(false);
});
