/** A failed design's report suggests changes to settings in practice, but not in an assignment. */

import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { openDesign } from "../../../src/renderer/features/lab-editor/state/design-controller.ts";
import { LessonController } from "../../../src/renderer/features/lessons/state/lesson-controller.ts";
import { labTextOf, programBlocksOf } from "../../../src/teaching/lesson/exercise.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { setUpTab } from "../lessons/lesson-page.ts";
import type { LessonTab } from "../lessons/lesson-tab.ts";
import { designCases, designText } from "./built-in-designs.ts";

let tab: LessonTab;
setUpTab((newTab) => {
	tab = newTab;
});

const leaseDesign = designText(designCases.find(({ title }) => title === "a lease from one witness")!);
const remedy = "With “Guard” set to quorum instead of lease on server-1 and server-2, this run passes every check.";

test.each([
	{ where: "practice", isAssigned: false, lockedLab: "", first: remedy },
	{ where: "an assignment", isAssigned: true, lockedLab: "", first: undefined },
	{ where: "practice on a lab without solvers", isAssigned: false, lockedLab: "design-failover", first: undefined },
])("the report in $where begins its hints with: $first", async ({ isAssigned, lockedLab, first }) => {
	const { lesson } = readLesson("design-failover");
	const block = programBlocksOf(lesson.steps)[0]!;
	const log = tab.learners.logStore({ lesson: lesson.id, assignment: null });
	const page = await LessonController.open(tab.host, { lesson, seed: 1, isAssigned }, log);
	const host = { ...tab.host, findSolverLock: async (lab: string) => (lab === lockedLab ? "Week 3" : null) };
	const source = page.codeSourceOf(block);
	// A test needs none of the application's screens.
	const design = await openDesign(host as Parameters<typeof openDesign>[0], {
		source,
		taskText: labTextOf(lesson, block),
	});
	await design.restore(leaseDesign);
	await design.runTest();
	page.close();
	expect(design.test.state).toMatchObject({ kind: "finished", verdict: { design: { levelsPassed: 2 } } });
	expect(design.store.get().remedies[0]).toBe(first);
});

test("the command line names the setting, also with another first seed", async () => {
	const folder = new TempFolder();
	try {
		const file = folder.file("design.yaml");
		writeFileSync(file, leaseDesign);
		const { out } = await runCli(["test", file, "--exercise", "design-failover", "--seed", "500", "--threads", "1"]);
		expect(out).toContain(remedy);
	} finally {
		folder.remove();
	}
});
