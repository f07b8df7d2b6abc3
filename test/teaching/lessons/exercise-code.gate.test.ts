/**
 * Tests how a student's code is stored: in the action log, across tabs, and in a copy for other editors. No program
 * runs here.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { readLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { LessonPreview } from "../../../src/renderer/features/lesson-editor/state/lesson-preview.ts";
import type { ExerciseSource } from "../../../src/renderer/features/lessons/state/exercise-source.ts";
import { WorkbenchController } from "../../../src/renderer/features/workbench/state/workbench-controller.ts";
import { required } from "../../../src/shared/errors.ts";
import {
	codeDigest,
	isTestCurrent,
	type ProgramBlock,
	programBlocksOf,
} from "../../../src/teaching/lesson/exercise.ts";
import { lessonLimits } from "../../../src/teaching/lesson/lesson.ts";
import { testLab } from "../../support/hosts/lab-window.ts";
import { programApi } from "../../support/programs/program-warnings.ts";
import { trustingTester } from "../../support/teaching/assignment.ts";
import { counterCode, exerciseFiles, writeExercise } from "../../support/teaching/exercise.ts";
import { readLessonFile } from "../../support/teaching/read-lesson-file.ts";
import { LessonTab } from "./lesson-tab.ts";

const lab = testLab();
const lessonPath = writeExercise(lab.folder);
const { lesson } = readLessonFile(lessonPath);
const block = programBlocksOf(lesson.steps)[0] as ProgramBlock;
const tabs: LessonTab[] = [];
afterEach(() => {
	for (const tab of tabs.splice(0)) {
		tab.close();
		expect(tab.errors).toEqual([]);
	}
});
afterAll(() => lab.close());

const sourceOf = (tab: LessonTab): ExerciseSource => tab.lesson.codeSourceOf(block);
const codeOf = (tab: LessonTab): string | undefined => sourceOf(tab).store.get().files.get(block.file);
const versionsOf = (tab: LessonTab): readonly string[] => sourceOf(tab).store.get().earlierVersions;
const logOf = (tab: LessonTab) => tab.learners.logStore({ lesson: lesson.id, assignment: null }).append([]);

async function practise(): Promise<LessonTab> {
	const tab = new LessonTab(lab);
	tabs.push(tab);
	await tab.practise(lesson, 1);
	return tab;
}

async function save(tab: LessonTab, code: string, test?: { readonly isPassed: boolean }): Promise<void> {
	const files = new Map([[block.file, code]]);
	if (test !== undefined) sourceOf(tab).onTested({ files, ...test });
	await sourceOf(tab).save(files);
	await tab.lesson.settled;
}

test("code in the lesson editor's preview is never reported as saved", async () => {
	const preview = new LessonPreview((await practise()).host);
	const shown = new Promise<void>((resolve) => preview.store.subscribe(resolve));
	preview.showLine({ lesson, headingLines: [1], lines: [] }, 1);
	await shown;
	const source = preview.store.get().controller?.codeSourceOf(block);
	const before = source?.store.get().saveState;
	await source?.save(new Map([[block.file, "// changed"]]));
	preview.close();
	expect([before, source?.store.get().saveState]).toEqual(["preview", "preview"]);
});

test("typed code survives a reload and a restart of the step, and takes one entry of the log", async () => {
	const tab = await practise();
	expect(codeOf(tab)).toBe(counterCode.starter);
	for (const text of ["a", "ab", "abc"]) await save(tab, counterCode.starter + text, { isPassed: false });
	sourceOf(tab).change(block.file, `${counterCode.starter}unsaved`);
	expect(sourceOf(tab).store.get().saveState).toBe("saving");
	await tab.lesson.restartStep();
	await tab.reload();
	expect(codeOf(tab)).toBe(`${counterCode.starter}unsaved`);
	expect((await logOf(tab)).map(({ kind }) => kind)).toEqual([
		"next",
		"pin",
		"tested",
		"tested",
		"tested",
		"code",
		"restart",
	]);
});

test("in practice, the block is done only while the code is the one that passed", async () => {
	const tab = await practise();
	const statusAfter = async (...edit: [string, { readonly isPassed: boolean }?]): Promise<string> => {
		await save(tab, ...edit);
		return tab.block("counter").status;
	};
	expect(await statusAfter("one", { isPassed: false })).toBe("open");
	expect(await statusAfter("two", { isPassed: true })).toBe("done");
	expect(await statusAfter("three")).toBe("open");
	expect(await statusAfter("two")).toBe("done");
});

test("a pass under an earlier lab keeps the code and the progress, and is current only after a new test", async () => {
	const tab = await practise();
	const isCurrentFor = (edition: typeof lesson): boolean =>
		isTestCurrent(edition, block, tab.lesson.state.work.blocks.get(block.id));
	// As release 0.3.0 stored it.
	await tab.learners.logStore({ lesson: lesson.id, assignment: null }).append([
		{ kind: "code", block: block.id, text: "old" },
		{ kind: "tested", block: block.id, digest: codeDigest("old"), isPassed: true },
	]);
	await tab.reload();
	expect([codeOf(tab), tab.block("counter").status, isCurrentFor(lesson)]).toEqual(["old", "done", false]);
	await save(tab, "old", { isPassed: true });
	const updated = { ...lesson, labs: { [block.lab]: `# stricter\n${lesson.labs?.[block.lab]}` } };
	expect([isCurrentFor(lesson), isCurrentFor(updated)]).toEqual([true, false]);
	await save(tab, "old", { isPassed: false });
	expect(tab.block("counter").status).toBe("open");
});

describe("a passed test", () => {
	const oneStepPath = writeExercise(join(lab.folder, "one-step"), {
		"lesson.md": exerciseFiles["lesson.md"].split("## Afterwards")[0] ?? "",
	});
	const isDone = (tab: LessonTab): boolean | undefined => tab.learners.progressOf(tab.lesson.id)?.isDone;

	test("marks the exercise as done, and leaves the student at the code", async () => {
		const tab = new LessonTab(lab);
		tabs.push(tab);
		await tab.practise(readLessonFile(oneStepPath).lesson, 1);
		await save(tab, "wrong", { isPassed: false });
		expect(isDone(tab)).toBe(false);
		await save(tab, "right", { isPassed: true });
		expect([isDone(tab), tab.lesson.state.isOnSummary]).toEqual([true, false]);
		await tab.reload();
		expect(tab.lesson.state.isOnSummary).toBe(false);
		await tab.lesson.performMainAction();
		expect(tab.lesson.state.isOnSummary).toBe(true);
		await save(tab, "an experiment");
		expect(isDone(tab)).toBe(true);
	});

	test("marks an assigned exercise as done, which an edit alone does not", async () => {
		const lessons = [{ text: readLessonText(oneStepPath), isOpen: false, questions: [] }];
		const key = await makeAssignment({ title: "Numbers", lessons, seeds: 1, points: {} }, trustingTester);
		const tab = new LessonTab(lab);
		tabs.push(tab);
		await tab.openAssignment(key);
		await save(tab, "untested");
		expect((await tab.handInContent(key)).doneLessons.size).toBe(0);
		await save(tab, "right", { isPassed: true });
		expect((await tab.handInContent(key)).doneLessons.size).toBe(1);
		expect((await tab.handIn(key)).questions).toMatchObject([{ answer: "right" }]);
	});

	test("does not finish a lesson that has further required steps", async () => {
		const tab = await practise();
		await save(tab, "right", { isPassed: true });
		expect(isDone(tab)).toBe(false);
	});
});

test("code that a stale tab or a reset replaces stays as an earlier version", async () => {
	const first = await practise();
	const second = await first.duplicate();
	tabs.push(second);
	await save(first, "from the first tab");
	await save(second, "from the second tab");
	await first.lesson.refresh();
	expect([codeOf(first), versionsOf(first)]).toEqual(["from the second tab", ["from the first tab"]]);
	await sourceOf(first).restore("from the first tab");
	await save(first, counterCode.starter);
	await first.reload();
	expect([codeOf(first), versionsOf(first)]).toEqual([
		counterCode.starter,
		["from the first tab", "from the second tab"],
	]);
});

describe("the copy for other editors", () => {
	async function link(): Promise<{ readonly tab: LessonTab; readonly path: string }> {
		const tab = await practise();
		await save(tab, "typed here");
		return { tab, path: await sourceOf(tab).editElsewhere() };
	}

	test("has the type definitions, and changes go both ways", async () => {
		const { tab, path } = await link();
		expect(readdirSync(dirname(path))).toEqual(expect.arrayContaining(["counter.js", "quorate.d.ts", "jsconfig.json"]));
		expect(readFileSync(path, "utf8")).toBe("typed here");
		writeFileSync(path, Buffer.from("\ufefftyped\r\nthere", "utf16le"));
		await sourceOf(tab).pollCopy();
		expect(codeOf(tab)).toBe("typed\nthere");
		await save(tab, "here again");
		await sourceOf(tab).pollCopy();
		expect([readFileSync(path, "utf8"), tab.notices]).toEqual(["here again", []]);
	});

	test("keeps both texts if both sides have changed while the lesson was closed", async () => {
		const { tab, path } = await link();
		await save(tab, "changed here");
		tab.close();
		writeFileSync(path, "changed there");
		await tab.reload();
		await sourceOf(tab).pollCopy();
		await save(tab, "typed afterwards");
		expect(versionsOf(tab)).toEqual(["changed there", "changed here"]);
		expect(tab.notices).toEqual([expect.stringContaining("Earlier versions")]);
	});

	test("keeps the text of the tab that goes on typing after a conflict", async () => {
		const { tab, path } = await link();
		writeFileSync(path, "changed there");
		await save(tab, "changed here");
		await sourceOf(tab).pollCopy();
		await save(tab, "typed afterwards");
		expect(versionsOf(tab)).toEqual(["changed there", "changed here"]);
	});

	test("is not overwritten by a stale tab, nor when it is too long", async () => {
		const { tab, path } = await link();
		const stale = await tab.duplicate();
		tabs.push(stale);
		await save(tab, "newer");
		await sourceOf(stale).pollCopy();
		expect([readFileSync(path, "utf8"), codeOf(stale)]).toEqual(["newer", "newer"]);
		writeFileSync(path, "x".repeat(lessonLimits.codeChars + 1));
		await save(tab, "newest");
		for (let poll = 0; poll < 2; poll++) await sourceOf(tab).pollCopy();
		expect(tab.errors.splice(0).map(String)).toEqual([expect.stringContaining("is longer than 65,536 characters")]);
		expect(readFileSync(path, "utf8")).toHaveLength(lessonLimits.codeChars + 1);
		stale.errors.length = 0;
	});

	test("is read for a progress file, and deleted with its learner", async () => {
		const { tab, path } = await link();
		tab.close();
		writeFileSync(path, "last change");
		const learner = tab.learners.current?.id ?? "";
		const { ticket } = await tab.host.client.call("progress.export", { learner, name: "progress.json" });
		const { bytes, path: filePath } = lab.service.files.get(ticket);
		expect([bytes > 0, readFileSync(filePath, "utf8")]).toEqual([true, expect.stringContaining("last change")]);
		await tab.host.client.call("progress.remove", { learner });
		expect(existsSync(dirname(path))).toBe(false);
	});
});

test("the hand-in page warns of unchanged, untested and failing code, and takes changes from another editor", async () => {
	const lessons = [{ text: readLessonText(lessonPath), isOpen: false, questions: [] }];
	const key = await makeAssignment({ title: "Numbers", lessons, seeds: 1, points: {} }, trustingTester);
	const tab = new LessonTab(lab);
	tabs.push(tab);
	await tab.openAssignment(key);
	const line = async () => (await tab.handInContent(key)).lines[0];
	expect(await line()).toMatchObject({ answer: "", warning: "unchanged" });
	await save(tab, "\ncode");
	expect(await line()).toMatchObject({ answer: "\ncode", form: "code", warning: "untested" });
	await save(tab, "\ncode", { isPassed: false });
	expect(await line()).toMatchObject({ warning: "failing" });
	await save(tab, "better", { isPassed: true });
	expect(await line()).toMatchObject({ warning: null });
	const path = await sourceOf(tab).editElsewhere();
	tab.close();
	writeFileSync(path, "from elsewhere");
	expect(await line()).toMatchObject({ answer: "from elsewhere", warning: "untested" });
	expect((await tab.handIn(key)).questions).toMatchObject([{ kind: "program", answer: "from elsewhere" }]);
});

test("the notes on an exercise's explored run are handed in, and change no mark", async () => {
	// The controller cancels frames, but this test never replays.
	vi.stubGlobal("cancelAnimationFrame", () => {});
	onTestFinished(() => void vi.unstubAllGlobals());
	const lessons = [{ text: readLessonText(lessonPath), isOpen: false, questions: [] }];
	const key = await makeAssignment({ title: "Numbers", lessons, seeds: 1, points: {} }, trustingTester);
	const tab = new LessonTab(lab);
	tabs.push(tab);
	await tab.openAssignment(key);
	await save(tab, counterCode.solution);
	const before = await tab.handIn(key);

	const workbench = new WorkbenchController(tab.host, sourceOf(tab), programApi);
	await new Promise<void>((resolve) => workbench.runs.store.subscribe(() => workbench.runs.state.outcome && resolve()));
	const { session } = required(await workbench.copyRun(), "the explored run");
	await tab.host.client.call("notes.add", { session, branch: 0, eventIndex: -1, text: "Why the number rises" });
	const after = await tab.handIn(key);
	expect(readFileSync(after.path, "latin1")).toContain("Why the number rises");
	expect([after.questions, after.flags]).toEqual([before.questions, before.flags]);
});
