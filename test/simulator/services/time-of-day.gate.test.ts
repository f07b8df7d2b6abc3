/** With `clock: time-of-day`, one jump of a clock breaks a check. Quorate tells why, and offers the stopwatch. */
import { describe, expect, test } from "vitest";
import { toCausesView } from "../../../src/main/batch/why/shown-failures.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import { reasonText } from "../../../src/shared/story/story.ts";
import { firstSeeds } from "../../support/depth.ts";
import { labPlan, labText } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { trueStoryOf } from "../story/check-story.ts";
import { explainSaved, saveRun, toldRunOf } from "../why/explain-inline.ts";

const untilUs = 10_000_000;
const card = describeLab(labText("split-brain")).cardValues;

interface Case {
	readonly lab: string;
	readonly parameters: { readonly [name: string]: string };
	readonly check: string;
}

const pair: Case = { lab: "split-brain", parameters: { ...card }, check: "no-order-lost" };
const leasedPair: Case = { ...pair, parameters: { ...card, guard: "lease" } };
const members: Case = {
	lab: "failure-detectors",
	parameters: { detector: "fixed", clock: "time-of-day" },
	check: "none-buried-alive",
};

function play({ lab, parameters }: Case, commands: readonly string[], seed = 42): ToldRun {
	return new ToldRun(labPlan(lab, { freePlay: true, parameters }), { seed, commands, untilUs });
}

function failedChecksOf(...options: Parameters<typeof play>): readonly string[] {
	const run = play(...options);
	run.close();
	return run.failedChecks;
}

const withStopwatch = (one: Case): Case => ({ ...one, parameters: { ...one.parameters, clock: "stopwatch" } });

describe.each<[string, Case, string, string]>([
	["a standby's clock ahead", pair, "clock server-2 +2s", "server-2's clock is 2 s ahead of server-1's"],
	["an active server's clock back", pair, "clock server-1 -2s", "server-1's clock is 2 s behind server-2's"],
	["a lease, and a clock ahead", leasedPair, "clock server-2 +2s", "server-2's clock is 2 s ahead of server-1's"],
	["a lease, and a clock back", leasedPair, "clock server-1 -2s", "server-1's clock is 2 s behind server-2's"],
	["a member's clock ahead", members, "clock node-3 +2s", "node-3's clock is 2 s ahead of"],
	["a member's clock back", members, "clock node-3 -2s", "node-3's clock is 2 s behind"],
])("%s", (_, one, jump, clause) => {
	test("breaks a check, but not with a stopwatch or without the jump", () => {
		for (const seed of firstSeeds(2, 20)) {
			expect(failedChecksOf(one, [`3s ${jump}`], seed), `seed ${seed}`).toContain(one.check);
			expect(failedChecksOf(withStopwatch(one), [`3s ${jump}`], seed), `seed ${seed}`).toEqual([]);
			expect(failedChecksOf(one, [], seed), `seed ${seed}`).toEqual([]);
		}
	});

	test("the story says what the clock did", () => {
		const run = play(one, [`3s ${jump}`]);
		for (const check of run.failedChecks.filter((id) => id !== "confirmed"))
			expect(trueStoryOf(run, check).reasons.map(reasonText).join(" ")).toContain(clause);
		run.close();
	});
});

test.each<[Case, string, string]>([
	[pair, "set link server-1 server-2 latency 700ms", "because they take 700 ms to arrive."],
	[members, "set link node-1 node-2 latency 1200ms", "because they take 1.2"],
	[pair, "drift server-2 +500000ppm", "ahead of server-1's"],
])("the story in case %# blames a slow link or a drift, whichever it was", (one, command, clause) => {
	const run = play(one, [`3s ${command}`]);
	expect(trueStoryOf(run, one.check).reasons.map(reasonText).join(" ")).toContain(clause);
	run.close();
});

test("a story never tells two orders of one customer as one", () => {
	const customers = firstSeeds(8, 40).map((seed) => {
		const run = play(pair, ["3s clock server-2 +2s"], seed);
		const text = JSON.stringify(trueStoryOf(run, pair.check));
		run.close();
		const named = [...text.matchAll(/writes (\S+)'s order/g)].map(([, customer]) => customer);
		expect(new Set(named).size, `seed ${seed}`).toBe(named.length);
		return named.length;
	});
	expect(customers).toContain(1);
});

test.each([{ guard: "quorum" }, { guard: "stonith" }, { tokens: "checked" }])(
	"with %j, a jump loses no order",
	(own) => {
		const guarded = { ...pair, parameters: { ...card, ...own } };
		expect(failedChecksOf(guarded, ["3s clock server-2 +2s"])).not.toContain(pair.check);
	},
);

test.each<[Case, string, object]>([
	[pair, "clock server-2 +2s", { clock: "stopwatch" }],
	[pair, "clock server-1 -2s", { clock: "stopwatch" }],
	[leasedPair, "clock server-2 +2s", { clock: "stopwatch" }],
	[members, "clock node-3 +2s", { clock: "stopwatch" }],
	[pair, "cut server-1 server-2", { guard: "quorum" }],
])("the fix in case %# changes the right parameter", ({ lab, parameters }, command, change) => {
	const saved = saveRun(labText(lab), { freePlay: true, seed: 42, parameters, untilUs, typed: [`3s ${command}`] });
	const focus = { checks: [...toldRunOf(saved).failedChecks], outageSinceUs: null, atUs: untilUs - 1, untilUs };
	const { cure } = toCausesView(explainSaved({ ...saved, focus }), saved).failures[0]!;
	expect(cure?.fix?.parameters).toEqual({ ...parameters, ...change });
});
