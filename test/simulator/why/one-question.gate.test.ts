/** With several faults, each answer is about one witness, which its story draws. */
import { expect, test } from "vitest";
import { explanationBlocks } from "../../../src/engine/why/explanation-text.ts";
import { questionOf } from "../../../src/engine/why/failure-story.ts";
import type { ExplainedFailure } from "../../../src/shared/batch/explanation.ts";
import { labText } from "../../support/runs/lab-run.ts";
import { storyLines } from "../../support/runs/told-run.ts";
import { briefly, explainSaved, saveRun, toldRunOf, withStories } from "./explain-inline.ts";

const noCures = { seeksCures: false };
const play = (lab: string, seconds: number, typed: readonly string[]) =>
	saveRun(labText(lab), { freePlay: true, seed: 42, untilUs: seconds * 1_000_000, typed });
const explainPlay = (...options: Parameters<typeof play>) => {
	const saved = play(...options);
	return withStories(explainSaved(saved, undefined, noCures), toldRunOf(saved));
};
const causesOf = (failure: ExplainedFailure) => briefly(failure).causes;

test("two faults of one outage get an answer and a heading each, and neither precedes its cause", () => {
	const typed = ["1s crash participant-2", "5500ms crash coordinator", "8s restart participant-2"];
	const explanation = explainPlay("two-phase-commit", 12, typed);
	expect(explanation.failures.map(causesOf)).toEqual([[["1s crash participant-2"]], [["5.5s crash coordinator"]]]);
	expect(explanation.failures.map(({ story }) => story!.atUs < 5_500_000)).toEqual([true, false]);
	expect(explanationBlocks(explanation).flatMap(({ failures }) => failures.map(({ heading }) => heading))).toEqual([
		expect.stringMatching(/^From 1\.1 s to 5\.5 s, 4 transactions aborted/),
		expect.stringMatching(/^From 5\.5 s on, no new transaction/),
	]);
});

test("the window's story and its first answer are about the work that began to suffer last", () => {
	const saved = play("web-shop", 20, ["6s crash worker-1", "6s crash worker-2", "14s crash db"]);
	const run = toldRunOf(saved);
	const atUs = 19_000_000;
	const { fromUs } = run.outagesAt(atUs).at(-1)!;
	const focus = { checks: [], outageSinceUs: fromUs, atUs, untilUs: saved.untilUs };
	const { failures } = explainSaved({ ...saved, focus }, undefined, noCures);
	expect(failures.map(({ witness }) => witness?.noun)).toEqual(["visits", "messages"]);
	expect(causesOf(failures[0]!)).toEqual([["14s crash db"]]);
	expect(causesOf(failures[1]!)).toContainEqual(["6s crash worker-1", "6s crash worker-2"]);
	expect(run.tell({ subject: { kind: "outage", fromUs } }, atUs)?.work).toBe("visits");
	expect(run.tell({ subject: { kind: "outage", fromUs, work: "messages" } }, atUs)?.work).toBe("messages");
});

test("a pause that was over before an outage is not needed for it", () => {
	const story = ["3s pause leader of server-* for 3s", "10s pause leader of server-* for 3s"];
	const options = { withoutScenario: true, parameters: { guard: "lease" }, untilUs: 16_000_000, story };
	const { failures } = explainSaved(saveRun(labText("split-brain"), options), undefined, noCures);
	expect(failures.map(causesOf)).toEqual(story.map((line) => [[line]]));
});

test("a crash without which every order is served is needed for a standstill, which is not dated before it", () => {
	const typed = ["3154756us cut server-1 server-2", "6499147us crash server-2", "10513ms cut server-1 database"];
	const [first, last] = explainPlay("split-brain", 17, typed).failures;
	expect(first!.outage!.fromUs).toBe(6_499_147);
	expect(causesOf(last!)).toEqual([
		[expect.stringContaining("crash server-2"), typed[2]!.replace("10513ms", "10.513s")],
	]);
});

test("a download that a crash interrupts is dated at that crash, although another fault is active", () => {
	const typed = ["8490742us crash chicago-door", "18154023us crash ohio-edge-1", "18154023us crash texas-origin"];
	expect(toldRunOf(play("movie-night", 29, typed)).outagesUs.at(-1)).toBeGreaterThanOrEqual(18_154_023);
});

test("a cut that stops the drawn request is not called unneeded, and no monitor is invented", () => {
	const saved = play("slack-2022", 8, ["2s cut app db", "3s crash cache"]);
	const explanation = withStories(explainSaved(saved, undefined, noCures), toldRunOf(saved));
	const failure = explanation.failures[0]!;
	expect(briefly(failure)).toMatchObject({ causes: [["3s crash cache"]], notNeeded: [] });
	expect(failure.story).toBeNull();
	const told = toldRunOf(saved).tell(questionOf(failure))!;
	expect(told.obstacles).toContainEqual({ atUs: 2_000_000, line: "cut app db" });
	expect(storyLines(told, saved.plan).join()).not.toMatch(/monitor|replica/);
});

test("repeated retries share one sentence, and all their arrows have its number", () => {
	const { story } = explainPlay("paxos", 9, ["2123904us crash acceptor-1", "2123904us cut bob acceptor-3"])
		.failures[0]!;
	expect(story!.sentences.map(({ number }) => number)).toEqual([1]);
	expect(new Set(story!.arrows.flatMap(({ number }) => number ?? []))).toEqual(new Set([1]));
});
