/**
 * Collects the programs and written answers of a class for comparison, with everything that the assignment gave the
 * students. Students are named only by their labels in the class results, which anonymous marking controls. Pure.
 */
import { languageOf } from "../../../shared/program/language.ts";
import type { AssignmentKey } from "../../assignment/assignment.ts";
import { qualifiedQuestionId, questionsOf } from "../../assignment/questions.ts";
import { isDesign, languageBlocks, starterCode } from "../../lesson/exercise.ts";
import type { BlockOf, Lesson } from "../../lesson/lesson.ts";
import { storedLanguage } from "../../lesson/progress/action-log.ts";
import type { Attempt, Mark } from "../attempts.ts";
import { type ClassResults, studentLabel } from "../class-results.ts";
import type { ComparedAnswer, ComparedQuestion } from "./compare-answers.ts";

/** The attempt that counts comes first, so it is always compared. */
const attemptsPerStudentMax = 5;

/** An attempt of one or more students. */
interface Work extends Omit<ComparedAnswer, "text"> {
	readonly marks: readonly Mark[];
}

/** Numbers the students by id, so that all who worked together on any file have the same number. */
function numberAuthors({ students, files }: ClassResults): ReadonlyMap<string, number> {
	const authors = new Map(students.map(({ student }, index) => [student.id, index]));
	for (const { group } of new Set(files.map(({ attempt }) => attempt))) {
		const numbers = new Set(group.flatMap(({ student }) => authors.get(student.id) ?? []));
		if (numbers.size < 2) continue;
		const lowest = Math.min(...numbers);
		for (const [id, number] of authors) if (numbers.has(number)) authors.set(id, lowest);
	}
	return authors;
}

function collectWork(results: ClassResults): readonly Work[] {
	const authors = numberAuthors(results);
	const entries = results.students.flatMap((result) =>
		result.attempts.slice(0, attemptsPerStudentMax).map((attempt) => ({ attempt, result })),
	);
	const toWork = ([attempt, members]: readonly [Attempt, typeof entries]): Work => ({
		author: Math.min(...members.flatMap(({ result }) => authors.get(result.student.id) ?? [])),
		students: members.map(({ result }) => studentLabel(result)).join(" + "),
		isCounted: members.some(({ result }) => result.attempts[0] === attempt),
		marks: attempt.marks,
	});
	return Array.from(
		Map.groupBy(entries, ({ attempt }) => attempt),
		toWork,
	);
}

const proseOf = ({ steps }: Lesson): readonly string[] =>
	steps.flatMap(({ blocks }) => blocks.flatMap((block) => ("text" in block ? block.text : [])));

/** The contents of fenced code blocks and code spans. */
const codeIn = (markdown: string): readonly string[] =>
	Array.from(
		markdown.matchAll(/```[^\n`]*\n([^`]*(?:``?[^`]+)*)```|`([^`\n]+)`/g),
		([, block, span]) => block ?? span ?? "",
	);

interface Version {
	/** One case of the lesson. */
	readonly lesson: Lesson;
	readonly block: BlockOf<"write" | "program">;
}

function givenWith({ lesson, block }: Version): readonly string[] {
	return block.kind === "program"
		? [starterCode(lesson, block), ...proseOf(lesson).flatMap(codeIn)]
		: [block.start, block.model, ...block.criteria, ...proseOf(lesson)];
}

/** Without empty answers, and without those that an author repeats in another attempt. */
function answersTo(isToQuestion: (mark: Mark) => boolean, work: readonly Work[]): readonly ComparedAnswer[] {
	const answers = work.flatMap(({ marks, ...owner }) => {
		const text = marks.find(isToQuestion)?.answer ?? "";
		return text.trim() === "" ? [] : { ...owner, text };
	});
	const repeats = Map.groupBy(answers, ({ author, text }) => `${author} ${text}`);
	return [...repeats.values()].flatMap((same) => same.find(({ isCounted }) => isCounted) ?? same.slice(0, 1));
}

const questionNameOf = ({ lesson, block }: Version): string => qualifiedQuestionId(lesson.id, block.id);
const languageOfVersion = ({ block }: Version): string => languageOf(block.kind === "program" ? block.file : "");

/**
 * The questions that at least two authors have answered with a program or a text. An exercise is there once for each
 * language, because only programs in one language can be compared. Designs are left out: a task has few right ones.
 */
export function collectAnswers(results: ClassResults, key: AssignmentKey): readonly ComparedQuestion[] {
	const work = collectWork(results);
	const versions = key.parts
		.flatMap(({ cases }) => cases)
		.flatMap((lesson) =>
			questionsOf(lesson).flatMap((block): readonly Version[] => {
				if (block.kind === "program" && !isDesign(block))
					return languageBlocks(block).map((program) => ({ lesson, block: program }));
				return block.kind === "write" ? [{ lesson, block }] : [];
			}),
		);
	const byQuestion = Map.groupBy(versions, (version) => `${questionNameOf(version)} ${languageOfVersion(version)}`);
	return [...byQuestion].flatMap(([group, cases]): readonly ComparedQuestion[] => {
		const answers = answersTo((mark) => `${mark.name} ${storedLanguage(mark)}` === group, work);
		if (new Set(answers.map(({ author }) => author)).size < 2) return [];
		const { lesson, block } = cases[0] as Version;
		const question = {
			name: questionNameOf({ lesson, block }),
			answers,
			given: [...new Set(cases.flatMap(givenWith))],
		};
		return block.kind === "write"
			? [{ ...question, kind: "write" }]
			: [{ ...question, kind: "program", path: block.file, starter: starterCode(lesson, block) }];
	});
}
