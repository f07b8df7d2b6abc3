/** A made-up class with planted copies, and the count of found copies and false hints. For tests and the benchmark. */
import { createHash } from "node:crypto";
import { makeAssignment } from "../../../../src/main/teaching/assignment/new-assignment.ts";
import { readListedLessonText } from "../../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import type { MarkedHandIn } from "../../../../src/teaching/assignment/marked-hand-in.ts";
import { type ClassResults, deriveClassResults } from "../../../../src/teaching/marking/class-results.ts";
import { collectAnswers } from "../../../../src/teaching/marking/similarity/class-answers.ts";
import { compareAnswers } from "../../../../src/teaching/marking/similarity/compare-answers.ts";
import type { SimilarityReport } from "../../../../src/teaching/marking/similarity/report.ts";
import { shortExerciseNames } from "../../../programs/exercises/exercise-cases.ts";
import { trustingTester } from "../../../support/teaching/assignment.ts";
import { Choices } from "./choices.ts";
import { disguiseProgram, rewordText } from "./disguises.ts";
import { withHabits } from "./habits.ts";
import { programWriters } from "./independent-programs.ts";
import { textWriters, withOwnWords } from "./independent-texts.ts";

/** The built-in lesson of each question. */
const lessonsByQuestion = new Map<string, string>([
	...shortExerciseNames.map((name) => [name, `exercise-${name}`] as const),
	["game", "failure-detectors"],
	["split-brain", "review"],
]);

const key = await makeAssignment(
	{
		title: "Term",
		seeds: 1,
		points: {},
		lessons: Array.from(lessonsByQuestion, ([question, lesson]) => ({
			text: readListedLessonText(lesson),
			isOpen: true,
			questions: [question],
		})),
	},
	trustingTester,
);

const isText = (question: string): boolean => question in textWriters;

export interface Answer {
	/** As typed into the hand-in. */
	readonly name: string;
	readonly number?: string;
	readonly text: string;
}

function toHandIn(question: string, { name, number = "", text }: Answer): MarkedHandIn {
	const digestOf = (content: string): string => createHash("sha256").update(content).digest("hex");
	const mark: MarkedHandIn["questions"][number] = {
		lesson: lessonsByQuestion.get(question) as string,
		question,
		kind: isText(question) ? "write" : "program",
		asked: "",
		answer: text,
		expected: "",
		criteria: [],
		state: "toMark",
		points: null,
		pointsMax: 2,
		run: null,
		branch: 0,
		atUs: 0,
	};
	return {
		file: "",
		hash: digestOf(name + text),
		platformId: null,
		student: { name, number },
		assignment: key.assignment.id,
		work: digestOf(name).slice(0, 16),
		isMarked: true,
		flags: [],
		questions: [mark],
	};
}

/** The results of a class that answered one question. */
export function classOf(question: string, answers: readonly Answer[]): ClassResults {
	const results = answers.map((answer) => toHandIn(question, answer));
	const files = results.map(({ hash }, index) => ({
		file: `${index}.quorate`,
		source: { stored: "", entries: [] },
		uploader: null,
		content: { kind: "handIn" as const, hash },
	}));
	return deriveClassResults({ files, results, roster: null, marks: [], decisions: [] });
}

/** The student with the first text is `S0`. */
export const numbered = (texts: readonly string[]): readonly Answer[] =>
	texts.map((text, index) => ({ name: `S${index}`, text }));

export const reportOn = (results: ClassResults): SimilarityReport => compareAnswers(collectAnswers(results, key));

export const writers = { ...programWriters, ...textWriters } as const;
export type GeneratedQuestion = keyof typeof writers;

export interface GeneratedClass {
	readonly answers: readonly Answer[];
	/** For each student who copied, the name of the source. */
	readonly sources: ReadonlyMap<string, string>;
}

interface ClassOptions {
	readonly seed: number;
	readonly size: number;
	/** For each copied answer, the number of students who hand it in, with its author. */
	readonly ringSizes: readonly number[];
	/** The chance that a student has each personal habit. With 0, many independent answers differ only in names. */
	readonly habitRatio?: number;
}

export function generateClass(
	question: GeneratedQuestion,
	{ seed, size, ringSizes, habitRatio = 0.3 }: ClassOptions,
): GeneratedClass {
	const choices = new Choices(`${question} ${seed}`);
	const disguise = isText(question) ? rewordText : disguiseProgram;
	const personalise = isText(question) ? withOwnWords : withHabits;
	const origins = ringSizes.flatMap((ringSize, origin) => Array.from({ length: ringSize - 1 }, () => origin));
	const originals = Array.from({ length: size - origins.length }, () =>
		personalise(choices, writers[question](choices), habitRatio),
	);
	const copies = origins.map((origin) => disguise(choices, originals[origin] as string));
	return {
		answers: numbered([...originals, ...copies]),
		sources: new Map(origins.map((origin, copy) => [`S${originals.length + copy}`, `S${origin}`])),
	};
}

/** 14 copies: a ring of five, and ten pairs. */
export const classOf200 = { size: 200, ringSizes: [5, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2] } as const;

/** A copy is found if it is listed with its source or another copy of it. Every other pair is a false hint. */
export function score(
	{ sources }: GeneratedClass,
	pairs: readonly { readonly left: { readonly students: string }; readonly right: { readonly students: string } }[],
): { readonly found: number; readonly falseHints: number } {
	const originOf = (name: string): string => sources.get(name) ?? name;
	const truePairs = pairs.filter(({ left, right }) => originOf(left.students) === originOf(right.students));
	const listed = new Set(truePairs.flatMap(({ left, right }) => [left.students, right.students]));
	return {
		found: [...sources.keys()].filter((name) => listed.has(name)).length,
		falseHints: pairs.length - truePairs.length,
	};
}
