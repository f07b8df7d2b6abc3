// Also runs under Wine.
/** Lines with a duration or a repetition in hand-ins and in the warnings about a lab. */

import { afterAll, expect, test } from "vitest";
import { workerTasks } from "../../../src/main/teaching/assignment/worker-tasks.ts";
import { lateCommandWarnings } from "../../../src/shared/lab/compile.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { createHandIn, makeTestAssignment, pingLesson } from "../../support/teaching/assignment.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

test("a lesson accepts rules, and a hand-in with them is verified", async () => {
	const line = "every 100ms 2 times cut client-* server-1 for 50ms";
	const key = await makeTestAssignment({ seeds: 1, lesson: pingLesson.replace("cut client-1 server-1", line) });
	const path = createHandIn({
		folder: folder.path,
		key,
		student: { name: "Ann", number: "1" },
		answers: { cut: line },
	});
	const { flags, questions } = workerTasks.markHandIn({
		file: { path, file: "a", hash: "", platformId: null, name: "" },
		key,
	});
	expect(flags).toEqual([]);
	expect(questions.find(({ question }) => question === "cut")?.points).toBeGreaterThan(0);
});

test("the warning about the end of the run covers repetitions", () => {
	const plan = labPlan("ping", { untilUs: 3_000_000, story: ["every 1s from 1s to 9s pause server-1 for 10ms"] });
	expect(lateCommandWarnings(plan)).toEqual([
		'"1s every 1s from 1s to 9s pause server-1 for 10ms" is repeated only 2 of 9 times: the run ends at 3s',
	]);
});
