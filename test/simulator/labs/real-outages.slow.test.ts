/**
 * Holds each real outage to its report: the events show the report's mechanism, the story explains it, the operators'
 * fix passes, and `why` finds that fix.
 */
import { describe, expect, test } from "vitest";
import type { PlainValue } from "../../../src/shared/codec.ts";
import { asMap } from "../../../src/shared/encoding/plain-value.ts";
import { required } from "../../../src/shared/errors.ts";
import { firstSeeds, isDeep } from "../../support/depth.ts";
import { labPlan, labText, outageLabIds, runAndListFailures, variantsOf } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { RunTruth, type TrueMessage } from "../story/run-truth.ts";
import { briefly, explain } from "../why/explain-inline.ts";

/** The seed of the start page. */
const seed = 42;
const secondUs = 1_000_000;

interface Outage {
	/** The codes of the story's reasons. */
	readonly reasons: readonly string[];
	/** The fix as a parameter of the lab, and as the setting of a service. */
	readonly cure: readonly [parameter: string, setting: string];
	/** Reads only raw events. */
	expectMechanism(runs: { readonly broken: RunTruth; readonly fixed: RunTruth }): void;
}

const factsOf = (truth: RunTruth, name: string) =>
	truth
		.facts(name, truth.plan.untilUs)
		.map(({ node, atUs, body }) => ({ node, atUs, value: asMap(body as PlainValue) }));

const nodesInRole = (truth: RunTruth, fact: string, role: string): readonly string[] => [
	...new Set(factsOf(truth, fact).flatMap(({ node, value }) => (value.role === role ? node : []))),
];

/** The requests with this name in the last two seconds of the run. */
const lateRequests = (truth: RunTruth, name: string): readonly TrueMessage[] =>
	truth.messages.filter(
		(one) => one.name === name && one.call === null && one.atUs > truth.plan.untilUs - 2 * secondUs,
	);

const repliesOf = (truth: RunTruth, from: string): readonly TrueMessage[] =>
	truth.messages.filter((one) => one.name === "http.request" && one.from === from && one.call !== null);

const statusOf = ({ body }: TrueMessage): unknown => asMap(body).status;

const outages: { readonly [lab: string]: Outage } = {
	"github-2018": {
		reasons: ["db.promotedWithout"],
		cure: ["acrossRegions: off", "acrossRegions: off"],
		expectMechanism({ broken, fixed }) {
			expect(nodesInRole(broken, "db.role", "primary")).toEqual(["db-1", "db-3"]);
			expect(nodesInRole(fixed, "db.role", "primary")).toEqual(["db-1"]);
			// The east goes on acknowledging during the cut, and afterwards its writes cross the country.
			for (const truth of [broken, fixed]) {
				const acknowledged = factsOf(truth, "db.acknowledged");
				expect(acknowledged.filter(({ atUs }) => atUs > 3 * secondUs && atUs < 7 * secondUs)).toHaveLength(40);
			}
			expect(broken.messages.findLast(({ name, call }) => name === "db.write" && call === null)?.to).toBe("db-3");
			expect(factsOf(broken, "db.dropped").map(({ node }) => node)).toContain("db-1");
			expect(factsOf(fixed, "db.dropped")).toEqual([]);
		},
	},
	"slack-2022": {
		reasons: ["cache.cold", "call.overloaded"],
		cure: ["throttle: 5", "concurrency: 5"],
		expectMechanism({ broken, fixed }) {
			const storesOf = (truth: RunTruth) => factsOf(truth, "cache.used").filter(({ value }) => value.did === "store");
			// The database still answers, but too late for the cache.
			const lateAnswers = broken.messages.filter(({ from, atUs }) => from === "db" && atUs > 5 * secondUs);
			expect(lateAnswers.length).toBeGreaterThan(100);
			expect(storesOf(broken).filter(({ atUs }) => atUs > 5 * secondUs)).toEqual([]);
			expect(new Set(storesOf(fixed).map(({ value }) => value.item)).size).toBeGreaterThan(55);
			// The throttle refuses some users, so that no query times out.
			expect(new Set(repliesOf(fixed, "app").map(statusOf))).toEqual(new Set([200, 503]));
		},
	},
	"posthog-2025": {
		reasons: ["web.retries", "call.overloaded"],
		cure: ["callTimeout: 1s", "callTimeout: 1s"],
		expectMechanism({ broken, fixed }) {
			const queriesPerVisit = (truth: RunTruth): number =>
				lateRequests(truth, "db.read").length / lateRequests(truth, "http.request").length;
			expect(queriesPerVisit(broken)).toBeCloseTo(4, 0);
			expect(queriesPerVisit(fixed)).toBeCloseTo(1, 0);
		},
	},
	"stack-overflow-2016": {
		reasons: ["balancer.deepCheck"],
		cure: ["healthFailures: 1000", "healthFailures: 1000"],
		expectMechanism({ broken, fixed }) {
			const servers = broken.nodesOf("web-server").filter((name) => name !== "home-page");
			const statusesOf = (truth: RunTruth, nodes: readonly string[]): readonly unknown[] => {
				const replies = nodes.flatMap((node) => repliesOf(truth, node));
				return [...new Set(replies.filter(({ atUs }) => atUs > 6 * secondUs && atUs < 8 * secondUs).map(statusOf))];
			};
			expect(statusesOf(broken, ["balancer"])).toEqual([503]);
			expect(statusesOf(broken, servers)).toEqual([]);
			// The same servers could have served everybody.
			expect(statusesOf(fixed, servers)).toEqual([200]);
		},
	},
	"launchnotes-2024": {
		reasons: ["queue.crashed", "queue.notIdempotent"],
		cure: ["idempotent: on", "idempotent: on"],
		expectMechanism({ broken, fixed }) {
			const effectsOfRetriedJob = (truth: RunTruth): readonly unknown[] => {
				const steps = factsOf(truth, "queue.step").map(({ value }) => value);
				const retried = steps.find(({ deliveries }) => deliveries === 2)?.id;
				return steps.flatMap(({ id, step }) =>
					id === retried && (step === "saved" || step === "skipped") ? step : [],
				);
			};
			expect(effectsOfRetriedJob(broken)).toEqual(["saved", "saved"]);
			expect(effectsOfRetriedJob(fixed)).toEqual(["saved", "skipped"]);
		},
	},
	"github-2012": {
		reasons: ["pair.stillOn"],
		cure: ["takeoverAfter: 1h", "timeout: 1h"],
		expectMechanism({ broken, fixed }) {
			const powerCuts = (truth: RunTruth) => truth.messages.filter(({ name }) => name === "bmc.cutPower");
			expect(powerCuts(broken).map(({ to, deliveries }) => [to, deliveries.length])).toEqual([["board-1", 0]]);
			expect(nodesInRole(broken, "pair.role", "active")).toEqual(["server-1", "server-2"]);
			expect(broken.events("nodeCrashed")).toEqual([]);
			expect(powerCuts(fixed)).toEqual([]);
			expect(nodesInRole(fixed, "pair.role", "active")).toEqual(["server-1"]);
		},
	},
};

test("every real outage has a case", () => {
	expect(Object.keys(outages).sort()).toEqual(outageLabIds());
});

describe.each(Object.entries(outages))("%s", (lab, { reasons, cure, expectMechanism }) => {
	const fixes = variantsOf(lab).filter((variant) => variant.fixes !== undefined);
	const fix = required(fixes[0], "a variant with the fix");
	const check = required(fix.fixes, "its check");

	test.each(firstSeeds(3, 20))("fails with seed %i, and passes every check with the fix", (otherSeed) => {
		expect(runAndListFailures(lab, otherSeed)).toContain(check);
		for (const { id } of fixes) expect(runAndListFailures(lab, otherSeed, { variant: id }), id).toEqual([]);
	});

	test("has the mechanism of its report, in its events and in its story", () => {
		const broken = new ToldRun(labPlan(lab), { seed });
		const fixed = new ToldRun(labPlan(lab, { variant: fix.id }), { seed });
		expectMechanism({ broken: new RunTruth(broken), fixed: new RunTruth(fixed) });
		expect(broken.checkStory(check).reasons.map(({ code }) => code)).toEqual(expect.arrayContaining([...reasons]));
		broken.close();
	});

	const [parameter, setting] = cure;
	const curesIn = (text: string, triesOtherValues: boolean): readonly string[] | undefined =>
		explain(text, { seed, triesOtherValues })
			.failures.map(briefly)
			.find((failure) => failure.check === check)?.settings;

	test("why names the fix first", () => {
		expect(curesIn(labText(lab), false)?.[0]).toBe(setting);
	});

	// This search takes many more runs.
	if (isDeep || lab === "github-2012")
		test("why also finds the fix if no variant points to it", () => {
			expect(curesIn(labText(lab).replace(/^ +fixes: .*\n/gm, ""), true)).toContain(parameter);
		});
});
