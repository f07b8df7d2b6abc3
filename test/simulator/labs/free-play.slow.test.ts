/** Every lab can be played freely: without a fault, its work goes on past the scenario's end and no check fails. */
import { describe, expect, test } from "vitest";
import type { EventObserver } from "../../../src/core/log-sink.ts";
import { RunAccount } from "../../../src/main/run/run-account.ts";
import { registry } from "../../../src/os/registry.ts";
import { commandSpan } from "../../../src/os/shell/fact-names.ts";
import { kindId, readUs, recordAtWord, recordKindWord } from "../../../src/shared/events/event-record.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { firstSeeds, isDeep } from "../../support/depth.ts";
import { labIds, labPlan, labText, type reducedParameters, runPlan } from "../../support/runs/lab-run.ts";
import { MalformedFactFinder } from "../../support/runs/malformed-facts.ts";
import { expectSameWithThreads } from "./same-with-threads.ts";

const minuteUs = 60_000_000;
/** Its scenario lasts a year, in which free play would use up its spare drives. It is played for two hours instead. */
const lateUsByLab: { readonly [lab: string]: number } = { "ten-thousand-drives": 60 * minuteUs };

const parametersByLab: typeof reducedParameters = { "one-computer-500": { machinesEach: "3" } };

/** A Unix shell does nothing by itself, so its user presses the lab's buttons. */
function withUser(plan: Plan, atUs: number): Plan {
	if (!plan.names.includes(commandSpan)) return plan;
	const lines = (plan.freePlay?.actions ?? []).map(({ request }) => `ask laptop ${JSON.stringify(request)}`);
	return { ...plan, story: lines.map((line) => ({ atUs: atUs + 1, line })) };
}

class LateDeliveries implements EventObserver {
	count = 0;
	readonly #fromUs: number;

	constructor(fromUs: number) {
		this.#fromUs = fromUs;
	}

	onEvent(words: Int32Array, start: number): void {
		const isDelivery = words[start + recordKindWord] === kindId("messageDelivered");
		if (isDelivery && readUs(words, start + recordAtWord) > this.#fromUs) this.count++;
	}
}

describe.each(labIds)("%s", (lab) => {
	const { durationUs, variants } = describeLab(labText(lab));

	test.each(firstSeeds(1, 2))("keeps working and fails no check with seed %i", (seed) => {
		const lateUs = lateUsByLab[lab] ?? (isDeep ? 4.5 * minuteUs : durationUs);
		const untilUs = lateUs + (lateUsByLab[lab] ?? minuteUs / 2);
		const plan = withUser(labPlan(lab, { freePlay: true, untilUs, parameters: parametersByLab[lab] ?? {} }), lateUs);
		const account = new RunAccount(plan, registry);
		const malformedFacts = new MalformedFactFinder(plan);
		const deliveries = new LateDeliveries(lateUs);
		const { failed } = runPlan(plan, seed, { observers: [account, malformedFacts, deliveries] });
		const successesAt = (atUs: number): number =>
			account.healthAt({ atUs, reachedUs: untilUs }).work.rows.reduce((sum, { servedCount }) => sum + servedCount, 0);
		const { outages } = account.healthAt({ atUs: untilUs, reachedUs: untilUs });
		expect({ failed, outages, malformed: malformedFacts.found }).toEqual({ failed: [], outages: [], malformed: {} });
		expect(deliveries.count).toBeGreaterThan(0);
		// Knowing the leader or the members is a state, which needs no new work.
		const isLasting = ["elections", "failure-detectors"].includes(lab);
		expect(successesAt(untilUs)).toBeGreaterThan(isLasting ? 0 : successesAt(lateUs));
	});

	test("has a button, and compiles with every variant that changes the cluster", () => {
		for (const variant of ["", ...variants.filter(({ changesCluster }) => changesCluster).map(({ id }) => id)])
			expect(labPlan(lab, { freePlay: true, variant }).freePlay?.actions.length, variant).toBeGreaterThan(0);
	});
});

test("free play gives the same events with threads", () =>
	expectSameWithThreads(labPlan("leader-election", { freePlay: true, untilUs: minuteUs })));

test("a lab without a section for free play keeps its customers, and only its timeless checks", () => {
	const text = labText("split-brain").replace(/^freePlay:\n(?:[ \t#].*\n|\n)*/m, "");
	const plan = labPlan("split-brain", { freePlay: true, untilUs: minuteUs }, text);
	const account = new RunAccount(plan, registry);
	expect(runPlan(plan, 1, { observers: [account] }).failures).toEqual([]);
	expect(plan.story).toEqual([]);
	expect(plan.checks.map(({ id }) => id)).toEqual(["no-order-lost", "one-writer"]);
	expect(account.healthAt({ atUs: minuteUs, reachedUs: minuteUs }).lulls).toEqual([]);
});
