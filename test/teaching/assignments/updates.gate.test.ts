// Also runs under Wine.
/** Tests that updating Quorate in the middle of a school term does not change any student's marks. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { AnswerSheet } from "../../../src/main/teaching/assignment/answer-sheet.ts";
import { markHandIn } from "../../../src/main/teaching/assignment/mark-hand-in.ts";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { saveHandIn } from "../../../src/main/teaching/assignment/save-hand-in.ts";
import { applyAnswerSheet } from "../../../src/main/teaching/assignment/work-through.ts";
import { createPlanCache, readLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { type AssignmentKey, readAssignment, readKey } from "../../../src/teaching/assignment/assignment.ts";
import type { MarkedHandIn } from "../../../src/teaching/assignment/marked-hand-in.ts";
import { assignCases } from "../../../src/teaching/assignment/student.ts";
import { countEchoStarts, withChangedEchoService } from "../../support/kernel/other-version.ts";
import { trustingTester } from "../../support/teaching/assignment.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const samplePath = (name: string): string => join(import.meta.dirname, "../../fixtures/assignments/format-1", name);
const releasedKey = readKey(readFileSync(samplePath("kinds.key.json"), "utf8"), "key");
const getPlan = createPlanCache();
const folder = new TempFolder();
afterAll(() => folder.remove());

const mark = (path: string, key = releasedKey, simulator = new LessonSimulator(engineContext, getPlan)): MarkedHandIn =>
	markHandIn({ path, file: "", hash: "", platformId: null, name: "" }, key, simulator);
const unmarkedQuestions = ({ questions }: MarkedHandIn): readonly string[] =>
	questions.filter(({ points }) => points === null).map(({ question }) => question);
const flagKinds = ({ flags }: MarkedHandIn): readonly string[] => flags.map(({ kind }) => kind);
/** Ids of the questions whose right answer depends on the simulated run. */
const runDependentQuestions = ["sent", "delivery", "errors", "crash", "far", "late"];

/** Simulates lessons as a later Quorate version would if `edit` had been applied to its built-in ping lab. */
function createEditedLabSimulator(edit: (text: string) => string): LessonSimulator {
	const edited = edit(readLab("ping").text);
	return new LessonSimulator(engineContext, (setup) => getPlan({ ...setup, labText: setup.labText ?? edited }));
}
const increaseLatency = (text: string): string => text.replace("default: 10ms", "default: 300ms");

function writeHandIn({ assignment }: Pick<AssignmentKey, "assignment">, fileName: string): string {
	const student = { name: "right", number: "" };
	const simulator = new LessonSimulator(engineContext, getPlan);
	const { lessons } = applyAnswerSheet({
		cases: assignCases(assignment, student),
		sheet: AnswerSheet.read(samplePath("right.yaml")),
		simulator,
		print: () => {},
	});
	const header = {
		assignment: assignment.id,
		title: assignment.title,
		quorate: assignment.quorate,
		student,
		work: "0".repeat(16),
	};
	saveHandIn(folder.file(fileName), { header, lessons, attachments: [], nowMs: 0 }, simulator);
	return folder.file(fileName);
}

describe("assignment files from release 892db54", () => {
	const rows = parse<Record<string, string>>(readFileSync(samplePath("marks.csv")), { columns: true, bom: true });

	test.each(rows)("the hand-in of $name gets the same marks as it did in that release", (row) => {
		const { flags, questions } = mark(samplePath(row.file ?? ""));
		expect(flags).toEqual([]);
		expect(
			questions.map(({ question, points, state }) => [
				`kinds/${question}`,
				state === "none" ? "" : String(points ?? "to mark"),
			]),
		).toEqual(Object.entries(row).filter(([column]) => column.includes("/")));
	});

	test("a hand-in keeps its marks when the built-in lab's texts, ids and layout change", () => {
		const reword = (text: string): string =>
			text
				.replace("title: Ping", "title: Echo\nversion: 2")
				.replace("[0.2, 0.5]", "[0.1, 0.1]")
				.replace("in time.", "quickly.")
				.replace("id: round-trip", "id: fast")
				.replace("breaks: round-trip", "breaks: fast");
		expect(mark(samplePath("right.quorate"), releasedKey, createEditedLabSimulator(reword))).toEqual(
			mark(samplePath("right.quorate")),
		);
	});

	test("when the built-in lab's latency changes, the questions that depend on the latency are left unmarked", () => {
		const marked = mark(samplePath("right.quorate"), releasedKey, createEditedLabSimulator(increaseLatency));
		// The lesson's second run sets its own latency, so the questions about that run are still marked.
		expect(unmarkedQuestions(marked)).toEqual(["sent", "delivery", "errors", "crash", "why"]);
		expect(flagKinds(marked)).toEqual(["version"]);
	});

	test("a student can still answer the old assignment, and the new hand-in is marked with the old key", () => {
		const assignment = readAssignment(readFileSync(samplePath("kinds.assignment.json"), "utf8"), "assignment");
		const marked = mark(writeHandIn({ assignment }, "late.quorate"));
		expect([flagKinds(marked), unmarkedQuestions(marked)]).toEqual([[], ["why"]]);
	});
});

describe.each([1, 2])("a hand-in of format %d", (format) => {
	let key = releasedKey;
	let path = samplePath("right.quorate");
	beforeAll(async () => {
		if (format === 1) return;
		const lessons = [{ text: readLessonText(samplePath("kinds/lesson.md")), isOpen: false, questions: [] }];
		key = await makeAssignment({ title: "Kinds", lessons, seeds: 1, points: {} }, trustingTester);
		path = writeHandIn(key, "today.quorate");
	});

	if (format === 2)
		test("is marked with the lab embedded in its assignment, even if the built-in lab changed", () => {
			expect(mark(path, key, createEditedLabSimulator(increaseLatency))).toEqual({ ...mark(path, key), flags: [] });
		});

	test("gets the same marks if a new version of a service repeats its runs, but a try has unrecorded ones", () => {
		const { flags, questions } = withChangedEchoService("same", () => mark(path, key));
		const waiting = { state: "toMark", points: null, hasVersionMismatch: true };
		const reason = "Mark kinds/far yourself, because this may differ in your Quorate: the service echo.";
		expect(flags).toEqual([{ kind: "version", reason }]);
		expect(questions).toEqual(
			mark(path, key).questions.map((each) => (each.question === "far" ? { ...each, ...waiting } : each)),
		);
	});

	test("keeps the marks of questions that do not depend on the run if a new version of a service produces different events", () => {
		const marked = withChangedEchoService("different", () => mark(path, key));
		expect([marked.isMarked, flagKinds(marked), unmarkedQuestions(marked)]).toEqual([
			true,
			["version"],
			[...runDependentQuestions, "why"],
		]);
		const runIndependentPoints = ({ questions }: MarkedHandIn) =>
			questions.filter(({ question }) => !runDependentQuestions.includes(question)).map(({ points }) => points);
		expect(runIndependentPoints(marked)).toEqual(runIndependentPoints(mark(path, key)));
	});

	test("is marked with at most five simulations, and with none when the same runs are marked a second time", () => {
		const simulator = new LessonSimulator(engineContext, getPlan);
		// The five simulations are the two recorded runs, the two values adjacent to the answer of the `try` block, and the
		// search for the event that the student selected. Verifying the recorded runs needs no further simulation.
		expect(countEchoStarts(() => mark(path, key, simulator))).toBeLessThanOrEqual(5);
		expect(countEchoStarts(() => mark(path, key, simulator))).toBe(0);
	});
});

describe("assignment files in format 4", () => {
	const pathOf = (name: string): string => join(import.meta.dirname, "../../fixtures/assignments/format-4", name);
	const key = readKey(readFileSync(pathOf("a-dead-end.key.json"), "utf8"), "key");

	test("the assignment opens with its dead end", () => {
		const assignment = readAssignment(readFileSync(pathOf("a-dead-end.assignment.json"), "utf8"), "assignment");
		expect(assignment).toEqual(key.assignment);
		expect(assignment.parts[0]?.cases[0]?.lesson.steps[1]?.blocks).toMatchObject([
			{ deadEnds: [{ condition: "crashes >= 1" }] },
		]);
	});

	test("the key gives a hand-in the same marks", () => {
		expect(mark(pathOf("right.quorate"), key)).toMatchObject({ flags: [], questions: [{ points: 2 }] });
	});
});

describe("assignment files in format 6", () => {
	const pathOf = (name: string): string => join(import.meta.dirname, "../../fixtures/assignments/format-6", name);
	const key = readKey(readFileSync(pathOf("a-walkthrough.key.json"), "utf8"), "key");

	test("the assignment opens with its walkthrough, its group size and its deadline", () => {
		const assignment = readAssignment(readFileSync(pathOf("a-walkthrough.assignment.json"), "utf8"), "assignment");
		expect(assignment).toEqual(key.assignment);
		expect(assignment).toMatchObject({ version: 6, groupSize: 2, deadline: "2027-01-15T23:59+01:00" });
		expect(assignment.parts[0]?.cases[0]?.lesson.steps[1]?.blocks[0]?.kind).toBe("walkthrough");
	});

	test("the key gives a hand-in the same marks", () => {
		expect(mark(pathOf("right.quorate"), key)).toMatchObject({ flags: [], questions: [{ points: 2 }] });
	});
});

test("an assignment of built-in lessons from release 92d67826 gives the same marks, although they were rewritten", () => {
	const pathOf = (name: string): string =>
		join(import.meta.dirname, "../../fixtures/assignments/release-92d67826", name);
	const key = readKey(readFileSync(pathOf("week.key.json"), "utf8"), "key");
	expect(readAssignment(readFileSync(pathOf("week.assignment.json"), "utf8"), "assignment")).toEqual(key.assignment);
	const { flags, questions } = mark(pathOf("student.quorate"), key);
	expect(flags).toEqual([]);
	expect(Object.fromEntries(questions.map(({ question, points }) => [question, points]))).toEqual({
		error: 2,
		numbers: 0,
		same: 2,
		four: 0,
		attack: 2,
	});
});
