/** The stories of a user's programs. Each is also compared with its run. */
import { expect, test } from "vitest";
import { reasonText } from "../../../src/shared/story/story.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { askLine } from "../../support/services/one-computer.ts";
import { mapReduceLines, poolLines } from "../pictures/own-program-checks.ts";
import { trueStoryOf } from "./check-story.ts";

function storyText(variant: string, lines: readonly string[], fault: string): string {
	const untilUs = 35 * usPerSecond;
	const plan = { ...labPlan("one-computer", { variant }), story: [], untilUs };
	const run = new ToldRun(plan, {
		seed: 42,
		commands: [...lines.map((line) => `3s ${askLine(line)}`), fault],
		untilUs,
	});
	const { reasons, sentences } = trueStoryOf(run);
	run.close();
	return [...sentences.map(({ text }) => text), ...reasons.map(reasonText)].join(" ");
}

test("a pool waits for a task on a crashed machine", () => {
	expect(storyText("no-takeover", poolLines, "10s crash b2")).toMatch(
		/gives a task of process 1 \(nap\.py\) to b2\..*one of its tasks belongs to b2, which is down\./,
	);
});

test("mapreduce waits for a reducer on a crashed machine", () => {
	expect(storyText("no-takeover", mapReduceLines, "17s crash a1")).toMatch(
		/gives a task of process 1 \(r\.py\) to a1\..*one of its tasks belongs to a1, which is down\./,
	);
});

test("a program waits for a block of the file that it reads", () => {
	const lines = [
		`echo 'import time; time.sleep(4); open("a.txt").read()' > a.py`,
		"lorem 200KB > a.txt",
		"python a.py",
	];
	expect(storyText("one-copy", lines, "8s crash b2")).toMatch(
		/gives process 1 \(a\.py\) to a1\..*a1 cannot read a block of a\.txt: it is stored only on b2, which is down\./,
	);
});
