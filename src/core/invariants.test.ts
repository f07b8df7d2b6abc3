import { describe, expect, test } from "vitest";
import { registryOf, tinyPlan } from "../../test/support/kernel/tiny-plan.ts";
import { CheckSet } from "./checks/check-set.ts";
import { InlineExecutor } from "./inline-executor.ts";
import { Kernel } from "./kernel.ts";
import type { NodeContext, ServiceDefinition } from "./node-api.ts";

/** Publishes 1, 2, 3, ... every 10 ms. Its invariants require the count to stay below 5 and to reach 3 by the end. */
const counter: ServiceDefinition = {
	name: "counter",
	version: 1,
	names: ["counter.tick", "counter.at", "counter.low", "counter.done", "counter.compared", "counter.arrived"],
	configure: (config) => config,
	start(ctx: NodeContext) {
		let count = 0;
		return { boot: () => void ctx.every(10_000, "counter.tick", () => ctx.fact("counter.at", ++count)) };
	},
	invariants: [
		{
			name: "counter.low",
			shows: "stays below five",
			facts: ["counter.at"],
			start: () => ({ onFact: ({ node, value }) => ((value as number) < 5 ? null : `${node} is at ${value}`) }),
		},
		{
			name: "counter.done",
			shows: "comes to three",
			facts: ["counter.at"],
			start() {
				let highest = 0;
				return {
					onFact({ value }) {
						highest = Math.max(highest, value as number);
						return null;
					},
					end: () => (highest >= 3 ? null : `only came to ${highest}`),
					finding: () => ({ code: "number", value: highest }),
				};
			},
		},
		{
			name: "counter.compared",
			shows: "needs two to say anything",
			facts: ["counter.at"],
			start() {
				let count = 0;
				return {
					onFact() {
						count++;
						return null;
					},
					undecided: () => (count < 2 ? "too few to compare" : null),
					finding: () => ({ code: "searchStopped" }),
				};
			},
		},
		{
			name: "counter.arrived",
			shows: "three is the last",
			facts: ["counter.at"],
			isAboutEnd: true,
			start() {
				let last = 0;
				return {
					onFact({ value }) {
						last = value as number;
						return null;
					},
					end: () => (last >= 3 ? null : `ended with ${last}`),
				};
			},
		},
	],
};

const registry = registryOf(counter);

function evaluateAt(untilUs: number, queryAtUs = untilUs, services = registry, labUntilUs?: number) {
	const checks = ["counter.low", "counter.done", "counter.compared", "counter.arrived"].map((name) => ({
		id: name,
		expression: `holds ${name}`,
		shows: "",
	}));
	const basePlan = tinyPlan({ nodes: { a: { services: ["counter"] } }, links: [], untilUs, checks }, registry);
	const plan = labUntilUs === undefined ? basePlan : { ...basePlan, labUntilUs };
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const checkSet = new CheckSet(plan, services);
	kernel.log.observe(checkSet);
	kernel.advance({ untilUs: queryAtUs });
	return checkSet.verdicts(queryAtUs);
}

function summariesAt(...args: Parameters<typeof evaluateAt>) {
	const [low, done] = evaluateAt(...args).map(({ ok, final, observed, evidence }) => ({
		ok,
		final,
		observed,
		events: evidence.map(({ atUs }) => atUs),
	}));
	return [low, done];
}

const resultsAt = (...args: Parameters<typeof evaluateAt>) =>
	evaluateAt(...args).map(({ result, reason }) => [result, reason]);

describe("holds NAME", () => {
	test("is evaluated by the service's invariant from published facts", () => {
		expect(summariesAt(45_000)).toEqual([
			{ ok: true, final: true, observed: "no violation", events: [] },
			{ ok: true, final: true, observed: "no violation", events: [] },
		]);
	});

	test("reports the first violating event as evidence", () => {
		expect(summariesAt(75_000)[0]).toEqual({ ok: false, final: true, observed: "a is at 5", events: [50_000] });
	});

	test("applies the end condition only when the run ends", () => {
		expect(summariesAt(25_000)[1]).toMatchObject({ ok: false, observed: "only came to 2" });
		expect(summariesAt(45_000, 25_000)[1]).toMatchObject({ ok: true, final: false });
	});

	test("has the invariant's finding only with a violation at the end, or while it is undecided", () => {
		const findingsAt = (untilUs: number) => evaluateAt(untilUs).map(({ finding }) => finding?.code);
		expect(findingsAt(15_000)).toEqual([undefined, "number", "searchStopped", undefined]);
		expect(findingsAt(45_000)).toEqual([undefined, undefined, undefined, undefined]);
	});

	test("is undecided if no service defines the invariant", () => {
		expect(resultsAt(45_000, 45_000, new Map())[0]).toEqual(["undecided", "no service of this lab checks it"]);
	});

	test("is undecided until a relevant fact is published", () => {
		expect(resultsAt(5_000).slice(0, 2)).toEqual([
			["undecided", "no program has published a fact about it"],
			["failed", ""],
		]);
		expect(resultsAt(45_000, 5_000)[0]).toEqual(["undecided", "no program has published a fact about it"]);
	});

	test("reports the reason that the invariant gives for being undecided", () => {
		expect(resultsAt(15_000)[2]).toEqual(["undecided", "too few to compare"]);
		expect(resultsAt(25_000)[2]).toEqual(["passed", ""]);
	});

	test("is undecided until the end if the invariant sets isAboutEnd", () => {
		expect(resultsAt(45_000, 35_000)[3]).toEqual(["undecided", "it is checked at the end of the run"]);
		expect(resultsAt(45_000)[3]).toEqual(["passed", ""]);
		expect(resultsAt(25_000)[3]).toEqual(["failed", ""]);
		expect(resultsAt(25_000, 25_000, registry, 90_000)[3]).toEqual([
			"undecided",
			"ended with 2; the lab goes on until 90ms",
		]);
	});
});

test("a result at the lab's end is revised when the run continues", () => {
	const checks = [{ id: "done", expression: "holds counter.done", shows: "" }];
	const plan = tinyPlan({ nodes: { a: { services: ["counter"] } }, links: [], untilUs: 25_000, checks }, registry);
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const checkSet = new CheckSet(plan, registry);
	kernel.log.observe(checkSet);
	const results = [25_000, 45_000].map((untilUs) => {
		kernel.advance({ untilUs });
		return checkSet.verdicts(untilUs)[0]?.result;
	});
	expect(results).toEqual(["failed", "passed"]);
});
