/** Under overlapping faults, the faults that an answer blames are those that its story shows. */
import { expect, test } from "vitest";
import { causeText } from "../../../src/main/export/report/report-cause.ts";
import { reasonText } from "../../../src/shared/story/story.ts";
import { labText } from "../../support/runs/lab-run.ts";
import { trueStoryOf } from "../story/check-story.ts";
import { compareStoriesWithBlame } from "./contradictions.ts";
import { briefly, explainSaved, incident, saveRun, toldRunOf, withStories, wordsOf } from "./explain-inline.ts";
import { type Fault, scheduleOf } from "./overlapping-runs.ts";

type Saved = ReturnType<typeof saveRun>;

const play = (lab: string, seed: number, seconds: number, typed: readonly string[]): Saved =>
	saveRun(labText(lab), { freePlay: true, seed, untilUs: seconds * 1_000_000, typed });
const explainWithStories = (saved: Saved) =>
	withStories(explainSaved(saved, undefined, { seeksCures: false }), toldRunOf(saved));

const twoClients = (expression: string): string => `
id: two-clients
title: Two clients
shows: Each client pings its own server.
duration: 8s
nodes:
  - { name: ann, services: [{ service: ping, config: { peer: a, period: 100ms, timeout: 50ms } }] }
  - { name: bob, services: [{ service: ping, config: { peer: b, period: 100ms, timeout: 50ms } }] }
  - { name: a, services: [{ service: echo }] }
  - { name: b, services: [{ service: echo }] }
links:
  - { between: [ann, a], latency: 5ms }
  - { between: [bob, b], latency: 5ms }
  - { between: [a, b], latency: 5ms }
checks: [{ id: few, expression: "${expression}", shows: Few pings fail. }]
`;
const twoCrashes = ["2s crash a for 1s", "2500ms crash b for 1200ms"];

test("a crash that only brings a standstill forward is in no cause", () => {
	const typed = ["7195272us crash chicago-door", "18578823us crash texas-origin"];
	const saved = play("movie-night", 42, 40, typed);
	const focus = { checks: [], outageSinceUs: 18_578_823, atUs: 39_000_000, untilUs: saved.untilUs };
	const { failures } = explainSaved({ ...saved, focus }, undefined, { seeksCures: false });
	expect(failures.map((failure) => briefly(failure).causes)).toEqual([[["18.578823s crash texas-origin"]]]);
});

test("a fault without which the check fails at the same time only makes it worse", () => {
	const typed = ["4477ms cut shop-2 db", "7095ms crash shop-1"];
	const [check] = explainWithStories(play("web-shop", 614, 18, typed)).failures;
	expect(check).toMatchObject({
		causes: [[{ line: "4.477s cut shop-2 db" }]],
		worsening: [{ fault: { line: "7.095s crash shop-1" } }],
	});
});

test("a fault is called needed only if the run without it is healthy", () => {
	const explainCheck = (limit: number, story: readonly string[]) =>
		explainWithStories(saveRun(twoClients(`errors of ping <= ${limit}`), { story }));
	const together = explainCheck(15, twoCrashes);
	expect(together.failures[0]!.persistsWithout).toEqual([]);
	expect(wordsOf(together)).toContain("these 2 faults together were needed");
	const hastened = explainCheck(25, ["2s crash a", "2s crash b"]);
	expect(hastened.failures[0]!.persistsWithout).toHaveLength(2);
	expect(wordsOf(hastened)).toContain("these 2 faults together are enough");
});

test.each([
	["errors of ping <= 15", "The check allows 15 errors. The crash of a causes 11 errors, and the crash of b adds 13."],
	[
		"answered 90% of ping within 40ms",
		"The check allows 10% of the requests to fail or be late. The crash of a causes 11 failed or late requests, and the crash of b adds 13.",
	],
])("the answer about “%s” says what each fault has added", (expression, sentence) => {
	const explanation = explainWithStories(saveRun(twoClients(expression), { story: twoCrashes }));
	expect(wordsOf(explanation)).toContain(sentence);
	expect(explanation.failures[0]).toMatchObject({ amount: expect.stringMatching(/^24 /), story: null });
});

test("a request that was overdue before two later crashes is shown with the crash that is to blame", () => {
	const typed = ["4253ms crash database", "6295ms crash server-2", "10025ms crash server-1"];
	const [check] = explainWithStories(play("split-brain", 531, 18, typed)).failures;
	expect(briefly(check!).causes).toEqual([["4.253s crash database"]]);
	expect(reasonText(check!.story!.reasons[0]!)).toContain("the database is down");
});

const fault = (kind: Fault["kind"], nodes: string, atMs: number, endMs = Number.POSITIVE_INFINITY): Fault => ({
	kind,
	nodes: nodes.split(" "),
	atUs: atMs * 1_000,
	endUs: endMs * 1_000,
});

test.each([
	{
		claim: "a rare error does not stand for many delays",
		lab: "web-shop",
		seed: 93,
		faults: [
			fault("cut", "balancer shop-2", 3_157),
			fault("crash", "reviews", 5_183),
			fault("pause", "worker-1", 6_267),
			fault("pause", "worker-2", 6_267),
		],
	},
	{
		claim: "a fault that adds delays is not blamed for errors",
		lab: "web-shop",
		seed: 7,
		faults: [
			fault("partition", "balancer", 2_500, 8_401),
			fault("crash", "reviews", 5_896),
			fault("pause", "db", 8_328),
		],
	},
	{
		claim: "work that was served before a fault does not excuse it",
		lab: "leaderless",
		seed: 998,
		faults: [
			fault("crash", "store-5", 4_031, 10_100),
			fault("crash", "store-4", 7_028),
			fault("crash", "store-1", 8_257, 11_865),
			fault("crash", "store-2", 8_257, 11_865),
		],
	},
	{
		claim: "answers that come only without the next fault do not make a bystander a cause",
		lab: "fifty-servers",
		seed: 705,
		faults: [
			fault("pause", "balancer", 2_500, 7_851),
			fault("cut", "balancer web-1", 5_294),
			fault("partition", "balancer", 7_836, 11_732),
		],
	},
	{
		claim: "a check that counts crashes is not told through a request that another fault has stopped",
		lab: "misbehaving",
		seed: 1507,
		faults: [fault("partition", "good", 5_432, 8_640), fault("crash", "bad", 7_617)],
	},
	{
		claim: "a task that its node's crash has ended is not told through the task of another node",
		lab: "deadlock",
		seed: 408,
		faults: [
			fault("crash", "node-4", 2_500, 6_965),
			fault("crash", "node-5", 2_500, 6_965),
			fault("crash", "node-1", 3_537, 8_161),
			fault("crash", "node-2", 3_537, 8_161),
		],
	},
	{
		claim: "a phase in which an experiment has only void work does not excuse a crash",
		lab: "two-phase-commit",
		seed: 3607,
		faults: [
			fault("crash", "participant-2", 2_500),
			fault("crash", "participant-3", 2_500),
			fault("pause", "participant-1", 4_486, 7_089),
			fault("cut", "coordinator participant-1", 5_539, 11_527),
		],
	},
])("$claim", ({ lab, seed, faults }) => {
	const { failures, contradictions } = compareStoriesWithBlame({
		lab,
		seed,
		faults,
		parameters: {},
		untilUs: 18_000_000,
	});
	expect(failures).not.toEqual([]);
	expect(contradictions).toEqual([]);
});

test("a check is blamed on the fault of its first violation, however mild that alone is", () => {
	const typed = ["2500ms crash balancer", "3894ms partition {balancer} {*}", "5620ms restart balancer"];
	const { failures } = explainWithStories(play("front-door", 812, 18, typed));
	const check = failures.find(({ check }) => check === "visits-succeed")!;
	expect(briefly(check).causes).toContainEqual(["2.5s crash balancer"]);
	expect(reasonText(check.story!.reasons[0]!)).toContain("balancer is down");
});

test("a story whose reason is a pause that the cause excuses is withheld, although no arrow shows the pause", async () => {
	const { failures, contradictions } = compareStoriesWithBlame(await scheduleOf("elections", 543));
	const excused = failures.filter(({ causes }) => !causes.flat().some(({ line }) => line.includes("pause")));
	expect(excused).not.toEqual([]);
	expect(excused.flatMap(({ story }) => story?.reasons.map(reasonText) ?? []).join()).not.toContain("paused");
	expect(contradictions).toEqual([]);
});

test.each([
	["bank-snapshot", 37],
	["one-computer", 1934],
])("%s with seed %i has no story that lacks the fault which only aggravates its failure", async (lab, seed) => {
	const { failures, contradictions } = compareStoriesWithBlame(await scheduleOf(lab, seed));
	expect(failures.filter(({ causes }) => causes.some((cause) => cause.length > 1))).not.toEqual([]);
	expect(contradictions).toEqual([]);
});

test("work that is first noticed after a repair gets an answer", () => {
	const typed = ["2884ms crash worker-* for 3096ms", "4375ms crash db for 2802ms"];
	const { failures } = explainWithStories(play("web-shop", 461, 18, typed));
	expect(failures.flatMap((failure) => briefly(failure).causes.flat()).join()).toContain("crash worker-1");
});

test("the report's cause names a restart before the failure, but none after it", () => {
	const causeOf = (saved: Saved): string => causeText(explainWithStories(saved).failures, saved.plan);
	expect(causeOf(saveRun(labText("tickets"), { variant: "in-memory" }))).toMatch(
		/^One fault is enough: at 4\.0 s, server crashes, and at 5\.0 s, server restarts\./,
	);
	const story = ["2s crash a", "5s restart a"];
	expect(causeOf(saveRun(twoClients("errors of ping == 0"), { story }))).not.toContain("restart");
});

test("a sentence counts only the tries that had its outcome, and the sentences follow their arrows", () => {
	const { sentences, arrows } = trueStoryOf(toldRunOf(play("three-copies", 42, 16, ["8146804us crash @texas"])));
	expect(sentences.at(-1)!.text).toBe("laptop sends a read twice to names-sydney, which has not answered.");
	const numbers = arrows.flatMap(({ number }) => number ?? []);
	expect(numbers).toEqual(numbers.toSorted());
});

test("the reason is the origin that is overloaded now, and not a cache that was down seconds ago", () => {
	const { reasons } = trueStoryOf(toldRunOf(saveRun(incident("cold-caches"))), "smooth");
	expect(reasons.map(reasonText)).toEqual([expect.stringMatching(/^origin is overloaded/)]);
});
