/** Plans the next correction of an assignment in the library, from its working copies and the teacher's choices. */

import type { ReviewedLesson } from "../../../contract/assignment-calls.ts";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { errorSentences, QuorateError, required, unlessInvalid } from "../../../shared/errors.ts";
import { type AssignmentKey, editionOf } from "../../../teaching/assignment/assignment.ts";
import { withoutEditions } from "../../../teaching/assignment/copy-key.ts";
import {
	type ListedQuestion,
	noChoices,
	refuseCorrection,
} from "../../../teaching/assignment/correction/correction.ts";
import { listUnpublishedWithdrawals } from "../../../teaching/assignment/correction/withdrawal.ts";
import { reviseKey } from "../../../teaching/assignment/lineage.ts";
import { qualifiedQuestionId, questionsOf } from "../../../teaching/assignment/questions.ts";
import { isOptionalStage } from "../../../teaching/lesson/exercise.ts";
import { plainLine } from "../../../teaching/lesson/text/lesson-text.ts";
import { correctKey } from "../../../teaching/marking/key-correction.ts";
import { describeKeyCorrection, listKeyQuestions, toKeyCorrections } from "../../../teaching/marking/question-list.ts";
import {
	findPart,
	firstCases,
	type PlannedCorrection,
	parseCases,
	planCorrection,
} from "../assignment/correct-assignment.ts";
import { checkKey } from "../assignment/new-assignment.ts";
import { type LessonText, lessonIds, requireNamedMaterial } from "../lesson-catalog/lesson-catalog.ts";
import { MarkingFolder } from "./marking-folder.ts";
import { WorkingCopies } from "./working-copies.ts";

type Changes = Pick<ReviewedLesson, "hasChanges" | "problem">;

interface LibraryCorrectionOptions extends Omit<CallRequest<"assignments.reviewCorrection">, "lessons"> {
	readonly library: string;
	/** From outside the library. */
	readonly lessons: readonly LessonText[];
	readonly drafts: { has(id: string): boolean; hasHandIns(id: string): boolean };
}

/** A lesson whose questions are all withdrawn stays as students have it. */
const hasQuestions = ({ parts }: AssignmentKey, part: number): boolean =>
	questionsOf(required(parts[part]?.cases[0], "a case")).length > 0;

export class LibraryCorrection {
	readonly key: AssignmentKey;
	readonly lessons: readonly ReviewedLesson[];
	readonly #options: LibraryCorrectionOptions;
	readonly #copies: WorkingCopies;
	readonly #isDraft: boolean;
	/** By part. */
	readonly #taken = new Map<number, LessonText>();
	readonly #takenCopies = new Map<number, string>();

	/** @throws QuorateError */
	constructor(options: LibraryCorrectionOptions) {
		this.#options = options;
		this.key = MarkingFolder.in(options.library, options.assignment).readKey();
		this.#copies = new WorkingCopies(options.library, this.key);
		this.#isDraft = options.drafts.has(options.assignment);
		for (const text of options.lessons) this.#taken.set(findPart(this.key, text), text);
		this.lessons = firstCases(this.key).map(({ title }, part) => ({ title, ...this.#selectLesson(part) }));
	}

	#compare(part: number, read: () => LessonText | undefined): Changes & { readonly text?: LessonText } {
		try {
			const text = read();
			if (text === undefined || !hasQuestions(this.key, part)) return { hasChanges: false, problem: null };
			return { text, hasChanges: this.#changesKey(part, text), problem: null };
		} catch (error) {
			if (!(error instanceof QuorateError) || error.code === "internal") throw error;
			return {
				hasChanges: true,
				problem: errorSentences({ ...error, message: error.message, kept: "" })
					.join(". ")
					.replaceAll(/([.?])\. /g, "$1 "),
			};
		}
	}

	#changesKey(part: number, text: LessonText): boolean {
		try {
			const { review } = planCorrection({
				key: this.key,
				lessons: [{ ...text, part }],
				choices: { ...noChoices, add: this.#listNewQuestions(part, text) },
				stage: this.#isDraft ? "draft" : "saving",
			});
			return review.effects.length > 0;
		} catch (error) {
			// A deleted lab is no mistake in the lesson's text.
			if (text.library !== undefined) requireNamedMaterial(text, text.library);
			throw error;
		}
	}

	#selectLesson(part: number): Omit<ReviewedLesson, "title"> {
		let workingCopy: string | null = null;
		const { text: copy, ...changes } = this.#compare(part, () => {
			const found = this.#copies.find(part);
			workingCopy = found?.id ?? null;
			return found;
		});
		const isEditable = workingCopy !== null || this.#copies.original(part) !== undefined;
		const sharers = workingCopy === null ? [] : this.#copies.listSharers(workingCopy);
		const lesson = { workingCopy, isEditable, sharers, isForOthers: false };
		if (this.#taken.has(part)) return { ...lesson, hasChanges: false, problem: null };
		const { skipped, accepted = [] } = this.#options;
		const isForOthers = changes.hasChanges && sharers.length > 0 && !this.#isDraft;
		if (copy !== undefined && (isForOthers ? accepted.includes(part) : !skipped.includes(part))) {
			this.#taken.set(part, copy);
			this.#takenCopies.set(part, copy.id);
		} else {
			// The original only lists the questions. An update of Quorate must not bring changes of a built-in lesson.
			const { text, hasChanges } = this.#compare(part, () => this.#copies.original(part));
			if (text !== undefined && (!hasChanges || this.key.parts[part]?.source !== undefined))
				this.#taken.set(part, text);
		}
		return { ...lesson, ...changes, isForOthers };
	}

	#namesIn(part: number, text: LessonText | undefined): readonly string[] | null {
		const assigned = required(firstCases(this.key)[part], "a part");
		const lesson = text && unlessInvalid(() => parseCases(text, assigned)[0]?.parsed.lesson);
		const blocks = lesson && questionsOf(lesson).filter((block) => !isOptionalStage(block));
		return blocks?.map(({ id }) => qualifiedQuestionId(assigned.id, id)) ?? null;
	}

	/**
	 * A draft follows its lessons, so it takes the questions that were written since it last did. So does a lesson that
	 * has none of its assigned questions left.
	 */
	#listNewQuestions(part: number, text: LessonText): readonly string[] {
		const names = this.#namesIn(part, text) ?? [];
		const inKey = listKeyQuestions(this.key).map(({ name }) => name);
		if (names.every((name) => inKey.includes(name))) return [];
		if (!this.#isDraft && names.some((name) => inKey.includes(name))) return [];
		const known = this.#namesIn(part, this.#copies.original(part));
		return known === null ? [] : names.filter((name) => !known.includes(name));
	}

	/** The questions of the lessons, in the key's state, and then those that only the key has. */
	#listQuestions(inLessons: readonly ListedQuestion[], newNames: readonly string[]): readonly ListedQuestion[] {
		const inKey = listKeyQuestions(this.key);
		return firstCases(this.key).flatMap(({ id }, part) => {
			const isOwn = ({ name }: ListedQuestion): boolean => name.startsWith(qualifiedQuestionId(id, ""));
			if (!inLessons.some(isOwn)) return inKey.filter(isOwn);
			// The teacher has not written the questions that an excerpt of a built-in lesson leaves out.
			const isBuiltIn =
				this.key.parts[part]?.source === undefined && lessonIds().includes(this.#taken.get(part)?.id ?? "");
			return inLessons.filter(isOwn).map((question) => {
				const ownState = isBuiltIn && question.state === "leftOut" ? "unassigned" : question.state;
				const state = inKey.find(({ name }) => name === question.name)?.state ?? ownState;
				return { ...question, state: newNames.includes(question.name) ? "new" : state };
			});
		});
	}

	/**
	 * Withdrawals and points change the key first, because they need no lesson.
	 * @throws QuorateError `usage`, `lab-invalid`
	 */
	plan({ isPublishing = false } = {}): PlannedCorrection {
		const { choices } = this.#options;
		const inKey = listKeyQuestions(this.key);
		const corrections = toKeyCorrections(inKey, choices);
		const key = corrections.reduce(correctKey, this.key);
		const isOnlyInLesson = (name: string): boolean => !inKey.some((question) => question.name === name);
		const newNames = [...this.#taken]
			.flatMap(([part, text]) => this.#listNewQuestions(part, text))
			.filter(isOnlyInLesson);
		const add = [...choices.add.filter(isOnlyInLesson), ...newNames.filter((name) => !choices.withdraw.includes(name))];
		const points = Object.fromEntries(Object.entries(choices.points).filter(([name]) => add.includes(name)));
		const lessons = [...this.#taken]
			.filter(([part]) => this.#isDraft || hasQuestions(key, part))
			.map(([part, text]) => ({ ...text, part }))
			.toSorted((a, b) => a.part - b.part);
		const stage = this.#isDraft ? "draft" : isPublishing ? "publishing" : "saving";
		const { review, verify } = planCorrection({
			key,
			lessons,
			choices: { ...choices, add, withdraw: [], points },
			stage,
		});
		// A draft's review names the questions that leave it.
		const unlisted = corrections.filter(
			({ question, drop }) =>
				!(this.#isDraft && drop === true && review.questions.some(({ name }) => name === question)),
		);
		const finish = (corrected: AssignmentKey): AssignmentKey =>
			this.#isDraft && corrections.length > 0 ? reviseKey(withoutEditions(corrected), corrected) : corrected;
		return {
			review: {
				...review,
				questions: this.#listQuestions(review.questions, newNames),
				effects: [...review.effects, ...unlisted.map((correction) => describeKeyCorrection(correction, inKey))],
				affectsWork: review.affectsWork || corrections.length > 0,
			},
			verify: async (tester) => finish(review.effects.length === 0 ? checkKey(key) : await verify(tester)),
		};
	}

	/** Without its lesson, a withdrawn question stays in the students' file. */
	listLeaving(): readonly string[] {
		const corrections = toKeyCorrections(listKeyQuestions(this.key), this.#options.choices);
		const key = corrections.reduce(correctKey, this.key);
		const parts = this.#isDraft ? [] : [...this.#taken.keys()].filter((part) => hasQuestions(key, part));
		return parts.flatMap((part) => listUnpublishedWithdrawals(key, part).map(({ text }) => plainLine(text, 200)));
	}

	describe(): CallReply<"assignments.reviewCorrection"> {
		const { assignment } = this.key;
		const { id, title, deadline = null } = assignment;
		return {
			title,
			edition: editionOf(assignment),
			deadline,
			lessons: this.lessons,
			review: this.plan().review,
			isDraft: this.#isDraft,
			hasHandIns: this.#options.drafts.hasHandIns(id),
			leaving: this.listLeaving(),
		};
	}

	/** Stores the verified key. @throws QuorateError `usage` if the library's key has changed meanwhile */
	store(corrected: AssignmentKey): void {
		const { library, assignment, drafts } = this.#options;
		if (this.#isDraft && !drafts.has(assignment))
			refuseCorrection("The assignment was handed out meanwhile", "Read the list of changes once more.");
		const { relation } = MarkingFolder.in(library, assignment).open(corrected);
		if (relation === "older" || relation === "diverged")
			throw new QuorateError("usage", "The key was corrected in another window meanwhile", {
				advice: "Read the list of changes once more.",
			});
		const copies = new WorkingCopies(library, corrected);
		for (const [part, lesson] of this.#takenCopies) copies.link(part, lesson);
	}
}
