/** Updating Quorate in the middle of a school term changes no student's marks. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { AnswerSheet } from "../../src/main/assignment/answer-sheet.ts";
import { markHandIn } from "../../src/main/assignment/mark-hand-in.ts";
import { makeAssignment } from "../../src/main/assignment/new-assignment.ts";
import { saveHandIn } from "../../src/main/assignment/save-hand-in.ts";
import { applyAnswerSheet } from "../../src/main/assignment/work-through.ts";
import { readLab } from "../../src/main/run/lab-catalog.ts";
import { createPlanCache, readLessonText } from "../../src/main/run/lesson-catalog.ts";
import { LessonSimulator } from "../../src/main/run/lesson-simulator.ts";
import { type AssignmentKey, readAssignment, readKey } from "../../src/shared/assignment/assignment.ts";
import type { MarkedHandIn } from "../../src/shared/assignment/marked-hand-in.ts";
import { assignCases } from "../../src/shared/assignment/student.ts";
import { TempFolder } from "../support/command-line.ts";
import { countEchoStarts, withChangedEchoService } from "../support/other-version.ts";

const samplePath = (name: string): string => join(import.meta.dirname, "format-1", name);
const releasedKey = readKey(readFileSync(samplePath("kinds.key.json"), "utf8"), "key");
const planOf = createPlanCache();
const folder = new TempFolder();
afterAll(() => folder.remove());

const mark = (path: string, key = releasedKey, simulator = new LessonSimulator(planOf)): MarkedHandIn =>
	markHandIn({ path, file: "", hash: "", platformId: null, name: "" }, key, simulator);
const unmarkedQuestions = ({ questions }: MarkedHandIn): readonly string[] => questions.filter(({ points }) => points === null).map(({ question }) => question);
const flagKinds = ({ flags }: MarkedHandIn): readonly string[] => flags.map(({ kind }) => kind);
/** Ids of the questions whose right answer depends on the simulated run. */
const runDependentQuestions = ["sent", "delivery", "errors", "crash", "far", "late"];

/** The simulator of a version in which the built-in lab was edited. */
function createEditedLabSimulator(edit: (text: string) => string): LessonSimulator {
	const edited = edit(readLab("ping").text);
	return new LessonSimulator((setup) => planOf({ ...setup, labText: setup.labText ?? edited }));
}
const increaseLatency = (text: string): string => text.replace("default: 10ms", "default: 300ms");

function writeHandIn({ assignment }: Pick<AssignmentKey, "assignment">, fileName: string): string {
	const student = { name: "right", number: "" };
	const simulator = new LessonSimulator(planOf);
	const { lessons } = applyAnswerSheet({
		cases: assignCases(assignment, student),
		sheet: AnswerSheet.read(samplePath("right.yaml")),
		simulator,
		print: () => {},
	});
	const header = { assignment: assignment.id, title: assignment.title, quorate: assignment.quorate, student, work: "0".repeat(16) };
	saveHandIn(folder.file(fileName), { header, lessons, attachments: [], nowMs: 0 }, simulator);
	return folder.file(fileName);
}

describe("assignment files from release 892db54", () => {
	const rows = parse<Record<string, string>>(readFileSync(samplePath("marks.csv")), { columns: true, bom: true });

	test.each(rows)("get the same marks as in that release: $name", (row) => {
		const { flags, questions } = mark(samplePath(row.file ?? ""));
		expect(flags).toEqual([]);
		expect(questions.map(({ question, points, state }) => [`kinds/${question}`, state === "none" ? "" : String(points ?? "to mark")])).toEqual(
			Object.entries(row).filter(([column]) => column.includes("/")),
		);
	});

	test("keep their marks when the lab is reworded and rearranged", () => {
		const reword = (text: string): string =>
			text
				.replace("title: Ping", "title: Echo\nversion: 2")
				.replace("[0.2, 0.5]", "[0.1, 0.1]")
				.replace("in time.", "quickly.")
				.replace("id: round-trip", "id: fast")
				.replace("breaks: round-trip", "breaks: fast");
		expect(mark(samplePath("right.quorate"), releasedKey, createEditedLabSimulator(reword))).toEqual(mark(samplePath("right.quorate")));
	});

	test("leave only the affected questions unmarked when the lab's latency changes", () => {
		const marked = mark(samplePath("right.quorate"), releasedKey, createEditedLabSimulator(increaseLatency));
		// The second run sets its own latency.
		expect(unmarkedQuestions(marked)).toEqual(["sent", "delivery", "errors", "crash", "why"]);
		expect(flagKinds(marked)).toEqual(["version"]);
	});

	test("can still be worked on and marked", () => {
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
		key = await makeAssignment({ title: "Kinds", lessons, seeds: 1, points: {} }, { testSeed: async () => [], threads: 1, onProgress: () => {} });
		path = writeHandIn(key, "today.quorate");
	});

	if (format === 2)
		test("is marked with the lab embedded in its assignment, even if the built-in lab changed", () => {
			expect(mark(path, key, createEditedLabSimulator(increaseLatency))).toEqual({ ...mark(path, key), flags: [] });
		});

	test("is verified if a new service version gives the same events", () => {
		expect(withChangedEchoService("same", () => mark(path, key))).toEqual({ ...mark(path, key), flags: [] });
	});

	test("keeps the marks of run-independent questions if a new service version gives different events", () => {
		const marked = withChangedEchoService("different", () => mark(path, key));
		expect([marked.isMarked, flagKinds(marked), unmarkedQuestions(marked)]).toEqual([true, ["version"], [...runDependentQuestions, "why"]]);
		const runIndependentPoints = ({ questions }: MarkedHandIn) =>
			questions.filter(({ question }) => !runDependentQuestions.includes(question)).map(({ points }) => points);
		expect(runIndependentPoints(marked)).toEqual(runIndependentPoints(mark(path, key)));
	});

	test("needs no extra simulation for verification, and none at all for a second student with the same runs", () => {
		const simulator = new LessonSimulator(planOf);
		// Five simulations: two recorded runs, the two values next to the answer of the try question, and the search for the selected
		// event.
		expect(countEchoStarts(() => mark(path, key, simulator))).toBeLessThanOrEqual(5);
		expect(countEchoStarts(() => mark(path, key, simulator))).toBe(0);
	});
});
