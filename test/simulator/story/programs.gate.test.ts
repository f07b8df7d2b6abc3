/** The stories of users' programs, which no service words. */
import { expect, test } from "vitest";
import { compile } from "../../../src/engine/run/lab-text.ts";
import { registry } from "../../../src/os/registry.ts";
import { type ExerciseName, exerciseLab, mistakeOf } from "../../programs/exercises/exercise-cases.ts";
import { readKnownFailures } from "../../programs/exercises/known-failures.ts";
import "../../support/runs/lab-run.ts";
import { storyLines, ToldRun } from "../../support/runs/told-run.ts";

function runMistake(name: ExerciseName, title: string): ToldRun {
	const { seed, commands } = readKnownFailures(name)[title]!;
	const { plan } = compile(exerciseLab(name, mistakeOf(name, title)), registry, { story: [...commands] });
	return new ToldRun(plan, { seed });
}

test("a request that a program refuses is drawn to the node that did not answer", () => {
	const run = runMistake("register", "waits for all replicas");
	const text = storyLines(run.outageStory(), run.plan).join("\n");
	expect(text).toMatch(
		/1 client → n1 “read”\n(.*\n)*2 n1 → n3 “get” partition\n(.*\n)*3 n1 → client “error 13” refusal/,
	);
	expect(text).toContain("n1 gets no answer from n3, which is on the other side of the partition.");
});

test("a stale read is drawn as two requests, with the values that they got", () => {
	const run = runMistake("register", "does not write back what it reads");
	const { arrows, sentences } = run.checkStory("linearizable");
	const answers = arrows.filter(({ label }) => label.startsWith("read_ok "));
	expect(answers.map(({ strand }) => strand)).toEqual([0, 1]);
	expect(answers[0]!.label).not.toBe(answers[1]!.label);
	for (const { label, strand } of answers)
		expect(sentences.find(({ text }) => text.includes(label))).toMatchObject({ strand });
});
