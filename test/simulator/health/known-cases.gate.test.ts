/** Runs that once got a false account. */

import { expect, test } from "vitest";
import type { Outage } from "../../../src/shared/health/health.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { describeDisagreement, findDisagreements, Limits } from "./disagreements.ts";
import { planOf } from "./matrix-cases.ts";
import { observeCase } from "./observed-case.ts";

/** Also compares the account with the count. The fault is never repaired. */
function outagesOf(
	lab: string,
	line: string,
	seconds: { readonly at: number; readonly until: number },
): readonly Outage[] {
	const plan = planOf(lab);
	const fault = { line, atUs: Math.round(seconds.at * usPerSecond), repairUs: null };
	const run = { seed: 42, untilUs: seconds.until * usPerSecond };
	const limits = new Limits(observeCase(plan, { ...run, fault: null }).units);
	const observed = observeCase(plan, { ...run, fault });
	expect(findDisagreements(observed, { limits, fault }).map(describeDisagreement)).toEqual([]);
	return observed.finalClaim.health.outages;
}

test("a cut-off database server's own writes do not prolong the users' outage", () => {
	const others = "laptop db-1 db-2 machine-1 machine-2 machine-3 machine-4";
	const outages = outagesOf("server-on-fire", `partition {db-3} {${others}}`, { at: 6, until: 32 });
	expect(outages.filter(({ endUs }) => endUs === null || endUs >= 20 * usPerSecond)).toEqual([]);
});

test("there is an outage while the only node that answers queries is down", () => {
	const outages = outagesOf("slowest-answer", "crash search", { at: 5, until: 20 });
	expect(outages).toMatchObject([{ endUs: null, state: "notWorking" }]);
});

test("an abort after a no vote is no recovery while a participant is down", () => {
	const outages = outagesOf("two-phase-commit", "crash participant-2", { at: 1.4, until: 14 });
	expect(outages).toMatchObject([{ endUs: null, state: "notWorking" }]);
});

test("an outage without a majority names no second starting time", () => {
	const outages = outagesOf("shopping-cart", "crash db-1 db-2", { at: 6, until: 10 });
	expect(outages).toMatchObject([{ endUs: null, text: expect.not.stringMatching(/(from|since) [\d.]+ m?s/) }]);
});

test("a lucky streak for one cart is no recovery while another has no quorum", () => {
	const outages = outagesOf("leaderless", "crash store-2 store-4", { at: 1, until: 30 });
	expect(outages).toMatchObject([{ endUs: null, state: "partlyWorking" }]);
});
