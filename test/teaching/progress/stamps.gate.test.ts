// Also runs under Wine.
/** Progress files whose actions have stamps. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readLessonWithHistory } from "../../../src/main/teaching/lesson-catalog/lesson-history.ts";
import { resolveWork } from "../../../src/teaching/lesson/editions/resolve-work.ts";
import { Computer } from "./fixtures.ts";

test("a file of format 6 opens with its step and answer, and is written whole", () => {
	const text = readFileSync(new URL("../../fixtures/progress/format-6/stamps.progress.json", import.meta.url), "utf8");
	const computer = new Computer();
	computer.import(text);
	const { log } = computer.store.read({ learner: "ada", work: null, lesson: "raft" });
	const work = resolveWork(readLessonWithHistory("raft"), log);
	expect([work.step, work.missedSteps, work.blocks.get("next")?.attempts]).toEqual([
		3,
		[],
		[{ chosen: [1], text: "" }],
	]);
	const written = JSON.parse(new TextDecoder().decode(computer.transfer.exportFile("ada")));
	expect(written).toEqual({ ...JSON.parse(text), version: 7 });
});
