/** A judge that asks for its own faults counts on them, so every experiment of `quorate why` has them. */
import { expect, test } from "vitest";
import { isAskedByJudge } from "../../../src/engine/faults/judge-faults.ts";
import { compile } from "../../../src/engine/run/lab-text.ts";
import { registry } from "../../../src/os/registry.ts";
import { exerciseLab, mistakeOf, solutionOf, starterOf } from "../../programs/exercises/exercise-cases.ts";
import { briefly, explainSaved, saveRun, toldRunOf, withStories, wordsOf } from "./explain-inline.ts";

function saveRaftRun(source: string, typed: readonly string[] = []) {
	const lab = exerciseLab("raft", source);
	return saveRun(lab.text, { plan: compile(lab, registry, {}).plan, typed });
}

test("a failure under the judge's faults is neither blamed on some of them nor said to need none", () => {
	const saved = saveRaftRun(mistakeOf("raft", "votes twice in a term"), ["16s crash n1"]);
	const explanation = explainSaved(saved, (_run, { plan }) => expect(plan.story).toEqual(saved.plan.story));
	expect(explanation.failures.map(briefly)).toEqual([
		{ check: "judged", causes: [], notNeeded: ["16s crash n1"], settings: [] },
	]);
	expect(explanation.failures[0]?.failsWithoutFaults).toBe(false);
	expect(wordsOf(explanation)).toContain("The judge asks for its own faults and counts on them");
	expect(wordsOf(explanation)).not.toContain("without any fault");
});

test("a user's fault that stops a correct program is the cause, and the check passes without it", () => {
	const explanation = explainSaved(saveRaftRun(solutionOf("raft"), ["100ms pause n1 n2", "3s slow disk n3 2x"]));
	expect(explanation.failures.map(({ causes }) => causes.flat().map(({ line }) => line))).toEqual([
		["100ms pause n1 n2"],
	]);
	expect(wordsOf(explanation)).toContain("Without it, the check passes.");
});

test("a failure before the judge's first fault needs no fault, and its story leaves out the evidence", () => {
	const saved = saveRaftRun(starterOf("raft"));
	const [failure] = withStories(explainSaved(saved), toldRunOf(saved)).failures;
	expect(failure?.failsWithoutFaults).toBe(true);
	const reasons = failure?.story?.reasons.map(({ headline, detail }) => `${headline} ${detail}`.trim());
	expect(reasons).toEqual(["After the start, 5 s passed, and no node reported “leader”."]);
});

test("only a trigger on a judge's measure is the judge's", () => {
	const { plan } = compile(exerciseLab("raft", `${starterOf("raft")}\n// node.measure("own", 1)`), registry, {});
	const lines = [
		"when highest crash-n1 >= 1 then crash n2",
		"when highest own >= 1 then crash n2",
		"when crashes of n1 >= 1 then crash n2",
		"crash n1",
	];
	expect(lines.map((line) => isAskedByJudge({ atUs: 0, line }, plan))).toEqual([true, false, false, false]);
});
