// Also runs under Wine.
/** The optional stage of the Raft project, in new assignments and in one that release ee29046e made. */
import { strFromU8 } from "fflate/browser";
import { describe, expect, test } from "vitest";
import { firstCases, planCorrection } from "../../../src/main/teaching/assignment/correct-assignment.ts";
import {
	type AssignedLesson,
	makeAssignment,
	questionsToAssign,
} from "../../../src/main/teaching/assignment/new-assignment.ts";
import { parseWithLabs, readListedLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { type AssignmentKey, readKey } from "../../../src/teaching/assignment/assignment.ts";
import { noChoices } from "../../../src/teaching/assignment/correction/correction.ts";
import { programBlocksOf } from "../../../src/teaching/lesson/exercise.ts";
import { requiredStepCount } from "../../../src/teaching/lesson/step-count.ts";
import { readReleaseArchive } from "../../support/hosts/release-archive.ts";
import { inlineTester, trustingTester } from "../../support/teaching/assignment.ts";

const text = readListedLessonText("exercise-raft");
const requiredStages = ["election", "log", "store"];

const assigned = (selection: Partial<AssignedLesson>) => [{ text, isOpen: true, questions: [], ...selection }];
const make = (selection: Partial<AssignedLesson>): Promise<AssignmentKey> =>
	makeAssignment({ title: "Raft", lessons: assigned(selection), seeds: 1, points: {} }, trustingTester);
const stagesIn = (key: AssignmentKey): readonly string[] =>
	programBlocksOf(firstCases(key)[0]!.steps).map(({ id }) => id);

describe("a new assignment", () => {
	test("offers the stage, and has no trace of it unless it is chosen", async () => {
		expect(questionsToAssign(assigned({}))[0]?.optionalStages).toEqual([{ question: "five", heading: "Five nodes" }]);
		const key = await make({});
		expect(stagesIn(key)).toEqual(requiredStages);
		expect(JSON.stringify(firstCases(key)[0]?.steps)).not.toMatch(/stage 4|five nodes/i);
	});

	test.each([{ optionalStages: ["five"] }, { questions: [...requiredStages, "five"] }])(
		"with %j requires the stage",
		async (selection) => {
			const key = await make(selection);
			const { steps } = firstCases(key)[0]!;
			expect(stagesIn(key)).toEqual([...requiredStages, "five"]);
			expect(JSON.stringify(steps)).not.toContain('"isOptional":true');
		},
	);
});

describe("a lesson", () => {
	test("can have an optional stage only in its extra part", () => {
		expect(() => parseWithLabs({ ...text, text: text.text.replace("\n# Five nodes", "\n## Five nodes") })).toThrow(
			"an optional stage belongs in the extra part",
		);
	});

	test("assigns a stage in its extra part that is not marked as optional", async () => {
		const key = await make({ text: { ...text, text: text.text.replace(" optional=true", "") } });
		expect(stagesIn(key)).toEqual([...requiredStages, "five"]);
	});
});

describe("an assignment of release ee29046e", () => {
	const key = readKey(strFromU8(readReleaseArchive("ee29046e-raft")["release.key.json"]!), "key");
	const correct = (add: readonly string[]): Promise<AssignmentKey> =>
		planCorrection({ key, lessons: [text], choices: { ...noChoices, add: [...add] } }).verify(inlineTester);

	test("has all the steps that finish today's lesson", () => {
		expect(requiredStepCount(parseWithLabs(text).lesson.steps)).toBe(firstCases(key)[0]?.steps.length);
	});

	test("keeps its stages, judge and secret seeds when it is corrected with today's lesson", async () => {
		const corrected = await correct([]);
		expect(stagesIn(corrected)).toEqual(requiredStages);
		expect(firstCases(corrected)[0]?.labs).toEqual(firstCases(key)[0]?.labs);
		expect(corrected.parts[0]?.cases[0]?.labs).toMatchObject(key.parts[0]!.cases[0]!.labs!);
		expect(corrected.firstTestSeed).toBe(key.firstTestSeed);
	});

	test("can get a required stage back, which is checked without the optional one", async () => {
		const withdrawal = { ...noChoices, withdraw: ["exercise-raft/store"] };
		const shorter = await planCorrection({ key, lessons: [text], choices: withdrawal }).verify(trustingTester);
		const checked: string[] = [];
		const choices = { ...noChoices, add: ["exercise-raft/store"] };
		await planCorrection({ key: shorter, lessons: [text], choices }).verify({
			...trustingTester,
			checkExercises: async ({ lesson }) => {
				checked.push(...programBlocksOf(lesson.steps).map(({ id }) => id));
				return [];
			},
		});
		expect(checked).toEqual(requiredStages);
	});

	test("refuses the stage, because its lab has only three nodes", async () => {
		await expect(async () => correct(["exercise-raft/five"])).rejects.toThrow("needs the variant “five”");
	});
});
