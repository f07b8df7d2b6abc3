/** Builds a small assignment and hand-ins for it with the same code that the CLI uses. */

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { AnswerSheet } from "../../../src/main/teaching/assignment/answer-sheet.ts";
import { makeAssignment, type SeedTester } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { saveHandIn } from "../../../src/main/teaching/assignment/save-hand-in.ts";
import { applyAnswerSheet } from "../../../src/main/teaching/assignment/work-through.ts";
import { workerTasks } from "../../../src/main/teaching/assignment/worker-tasks.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import { type HandInHeader, handInFileName } from "../../../src/teaching/assignment/hand-in.ts";
import { assignCases, type Student } from "../../../src/teaching/assignment/student.ts";
import { stableHash } from "../../../src/teaching/lesson/shuffle.ts";

const simulator = new LessonSimulator(engineContext, createPlanCache());

/** Tests lessons on the calling thread. */
export const inlineTester: SeedTester = {
	testSeed: async (lesson, seed) => workerTasks.testSeed({ lesson, seed }),
	checkExercises: async (lesson, firstSeed, languages) => workerTasks.checkExercises({ lesson, firstSeed, languages }),
	threads: 1,
	onProgress: () => {},
};

/** Accepts every seed and exercise without a run. */
export const trustingTester: SeedTester = { ...inlineTester, testSeed: async () => [], checkExercises: async () => [] };

/** A lesson on the smallest lab, with short runs and one question of each kind. */
export const pingLesson = `---
title: One link
summary: Two nodes exchange messages.
lab: ping
values:
  answers: count messageDelivered of client-1
---

## Two nodes

::run[Start]{until=2s}

## Answers

:::number{#answers answer=answers unit=messages}
How many messages did client-1 get by now?
:::

:::choice{#who}
Who answers?

- [ ] client-1
- [x] server-1
:::

:::order{#order}
Put in order.

- a question is sent
- it is delivered
- the answer is sent
:::

:::write{#why}
Why does client-1 wait?

> Because the answer takes time.
:::

:::task{#cut condition="count linkCut >= 1" solution="cut client-1 server-1"}
Cut the link.
:::
`;

/** A task needs format 14, which hides the formats that other features need. */
export const lessonWithoutTask = pingLesson.slice(0, pingLesson.indexOf("\n:::task"));

export function makeTestAssignment(
	options: {
		readonly title?: string;
		readonly seeds?: number;
		readonly lesson?: string;
		readonly groupSize?: number;
		readonly points?: AssignmentKey["points"];
	} = {},
): Promise<AssignmentKey> {
	const { title = "One link", seeds = 8, lesson = pingLesson, groupSize, points = {} } = options;
	return makeAssignment(
		{
			title,
			seeds,
			groupSize,
			points,
			lessons: [
				{
					text: { text: lesson, fileName: "one-link/lesson.md", id: "one-link", language: "en" },
					isOpen: false,
					questions: [],
				},
			],
		},
		inlineTester,
	);
}

export const goodAnswers = {
	who: "2",
	why: "Because the answer takes time.",
	cut: "cut client-1 server-1",
} as const;

export interface HandInOptions {
	readonly folder: string;
	readonly key: AssignmentKey;
	readonly student: Student;
	readonly answers?: { readonly [question: string]: string };
	/** The code for the exercises of further lessons. */
	readonly programs?: { readonly [lesson: string]: { readonly [question: string]: string } };
	readonly changes?: Partial<HandInHeader>;
	/** Solves this student's cases instead, to simulate copied work. */
	readonly casesOfStudent?: Student;
	readonly fileName?: string;
}

/** Works through the assignment and saves the hand-in. Returns its path. */
export function createHandIn({
	folder,
	key,
	student,
	answers = goodAnswers,
	programs = {},
	changes = {},
	casesOfStudent = student,
	fileName,
}: HandInOptions): string {
	const workFolder = join(folder, `.work-${stableHash(student.name + (fileName ?? ""))}`);
	mkdirSync(workFolder, { recursive: true });
	const sheet = join(workFolder, "answers.yaml");
	const answersByLesson: { [lesson: string]: { [question: string]: string } } = { "one-link": { ...answers } };
	for (const [lesson, codeByQuestion] of Object.entries(programs))
		for (const [question, code] of Object.entries(codeByQuestion)) {
			writeFileSync(join(workFolder, `${question}.js`), code);
			answersByLesson[lesson] = { ...answersByLesson[lesson], [question]: `./${question}.js` };
		}
	writeFileSync(sheet, JSON.stringify(answersByLesson));
	const { assignment } = key;
	const { lessons } = applyAnswerSheet({
		cases: assignCases(assignment, casesOfStudent),
		sheet: AnswerSheet.read(sheet),
		simulator,
		print: () => {},
	});
	const workId = stableHash(`work ${student.name} ${student.number}`).toString(16).padStart(16, "0");
	const header: HandInHeader = {
		assignment: assignment.id,
		title: assignment.title,
		quorate: assignment.quorate,
		student,
		work: workId,
		...changes,
	};
	const target = join(folder, fileName ?? handInFileName(header));
	mkdirSync(join(target, ".."), { recursive: true });
	saveHandIn(target, { header, lessons, attachments: [], nowMs: 0 }, simulator);
	return target;
}

/** Without the lessons' own files, which a key keeps so that they can be edited. */
export const withoutSources = (key: AssignmentKey): AssignmentKey => ({
	...key,
	parts: key.parts.map(({ source: _, ...part }) => part),
});
