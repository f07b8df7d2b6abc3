/** Builds a student's submission (hand-in) for an assignment from the stored action logs. */

import type { CallRequest } from "../../../../contract/calls.ts";
import type { LabClient } from "../../../../contract/client.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import {
	deriveAnswers,
	type LoggedLesson,
	renderQuestionAndAnswer,
	type StudentAnswer,
} from "../../../../teaching/assignment/answers.ts";
import type { Assignment } from "../../../../teaching/assignment/assignment.ts";
import { handInEditionOf } from "../../../../teaching/assignment/hand-in.ts";
import { withoutPictures } from "../../../../teaching/assignment/part-pictures.ts";
import { qualifiedQuestionId } from "../../../../teaching/assignment/questions.ts";
import { assignCases } from "../../../../teaching/assignment/student.ts";
import { type ResolvedWork, resolveWork } from "../../../../teaching/lesson/editions/resolve-work.ts";
import {
	answeredProgram,
	type CodeStatus,
	codeStatus,
	hasFailingWork,
	languageBlocks,
	programBlocksOf,
	starterCode,
} from "../../../../teaching/lesson/exercise.ts";
import type { Lesson } from "../../../../teaching/lesson/lesson.ts";
import type { PicturesField } from "../../../../teaching/lesson/pictures/pictures.ts";
import type { LessonLogStore } from "../../../../teaching/lesson/progress/action-log.ts";
import { inheritedCode, isTouched } from "../../../../teaching/lesson/progress/stages.ts";
import { findKind } from "../../../../teaching/lesson/questions/question-kinds.ts";
import { isRight } from "../../../../teaching/lesson/questions/verdict.ts";
import { readTypedNumber } from "../../../../teaching/lesson/text/typed-number.ts";
import type { AssignedWork, Learners } from "../../learners/state/learner.ts";
import { flushJournals } from "../../lessons/state/action-journal.ts";
import { SimulationClient } from "../../lessons/state/simulation-client.ts";

type CopyWarning = "copyConflict" | "copyUnreadable";

export interface HandInLine extends PicturesField {
	readonly name: string;
	readonly question: string;
	/** Empty if there is none. */
	readonly answer: string;
	/** `markdown`: the answer is made of the lesson's options, not typed by the student. */
	readonly form: "text" | "markdown" | "code";
	readonly warning:
		| StudentAnswer["warning"]
		| "outdated"
		| "unsolved"
		| "unreadable"
		| Exclude<CodeStatus, "passing">
		| "otherPasses"
		| "inherited"
		| CopyWarning;
	/** The file of a program; otherwise empty. */
	readonly file: string;
}

export interface HandInContent {
	readonly lines: readonly HandInLine[];
	readonly begunLessons: ReadonlySet<string>;
	readonly doneLessons: ReadonlySet<string>;
	readonly failingLessons: ReadonlySet<string>;
	/** False if some work could not be stored, and is therefore missing here. */
	readonly isComplete: boolean;
	readonly request: CallRequest<"assignments.handIn">;
}

/** Takes changes from other editors into the log. @returns warnings by block id */
async function syncCopies(lesson: Lesson, store: LessonLogStore): Promise<ReadonlyMap<string, CopyWarning>> {
	const warnings = new Map<string, CopyWarning>();
	for (const block of programBlocksOf(lesson.steps).flatMap((each) => languageBlocks(each))) {
		try {
			const result = await store.syncCode?.({
				block: block.id,
				file: block.file,
				starter: starterCode(lesson, block),
				create: false,
			});
			if (result?.isConflict === true) warnings.set(block.id, "copyConflict");
		} catch (error) {
			if (!(error instanceof QuorateError) || error.code === "internal") throw error;
			warnings.set(block.id, "copyUnreadable");
		}
	}
	return warnings;
}

function answerWarning(
	{ question, input, verdict, warning }: StudentAnswer,
	lesson: Lesson,
	resolved: ResolvedWork,
): HandInLine["warning"] {
	const { blocks, outdated } = resolved;
	if (outdated.has(question.id)) return "outdated";
	if (question.kind === "program") {
		const work = blocks.get(question.id);
		const status = codeStatus(lesson, question, work);
		if (status === "passing") return null;
		const isInherited = languageBlocks(question).some((block) => inheritedCode(lesson, block, resolved) !== undefined);
		if (status === "unchanged" && isInherited && !isTouched(work)) return "inherited";
		return languageBlocks(question).some((block) => codeStatus(lesson, block, work) === "passing")
			? "otherPasses"
			: status;
	}
	if (warning !== null || input === null) return warning;
	if ("unit" in question && "problem" in readTypedNumber(input.text, question.unit)) return "unreadable";
	return (question.kind === "task" || question.kind === "try") && !isRight(verdict) ? "unsolved" : null;
}

export async function loadHandIn(
	{ client, learners }: { readonly client: LabClient; readonly learners: Pick<Learners, "logStore"> },
	assignment: Assignment,
	{ student, work }: Pick<AssignedWork, "student" | "work">,
): Promise<HandInContent> {
	// Bound before the first await: the current learner may change while this runs.
	const cases = assignCases(assignment, student).map((assigned) => ({
		...assigned,
		store: learners.logStore({ lesson: assigned.lesson.id, assignment: assignment.id }),
	}));
	const isComplete = await flushJournals();
	const lessons: LoggedLesson[] = [];
	const lines: HandInLine[] = [];
	const doneLessons = new Set<string>();
	const failingLessons = new Set<string>();
	for (const { lesson, seed, store } of cases) {
		const copyWarnings = await syncCopies(lesson, store);
		const logged = { lesson: withoutPictures(lesson), seed, log: await store.append([]) };
		const simulation = new SimulationClient(client, lesson);
		lessons.push(logged);
		const resolved = resolveWork(lesson, logged.log);
		if (resolved.isDone && resolved.outdated.size + resolved.missedSteps.length === 0) doneLessons.add(lesson.id);
		if (hasFailingWork(resolved)) failingLessons.add(lesson.id);
		for (const answer of await simulation.run(deriveAnswers(logged))) {
			const { id, kind } = answer.question;
			lines.push({
				name: qualifiedQuestionId(lesson.id, id),
				...(await simulation.run(renderQuestionAndAnswer(answer))),
				pictures: lesson.pictures,
				form: findKind({ kind })?.answerForm === "markdown" ? "markdown" : kind === "program" ? "code" : "text",
				file:
					answer.question.kind === "program"
						? answeredProgram(lesson, answer.question, resolved.blocks.get(id)).file
						: "",
				warning: copyWarnings.get(id) ?? answerWarning(answer, lesson, resolved),
			});
		}
	}
	return {
		lines,
		begunLessons: new Set(lessons.filter(({ log }) => log.length > 0).map(({ lesson }) => lesson.id)),
		doneLessons,
		failingLessons,
		isComplete,
		request: {
			header: { assignment: assignment.id, ...handInEditionOf(assignment), title: assignment.title, student, work },
			lessons,
		},
	};
}
