/** Plans the next correction of an assignment in the library, from its working copies and the teacher's choices. */
import { type AssignmentKey, editionOf } from "../../application/assignment/assignment.ts";
import { noChoices } from "../../application/assignment/correction/correction.ts";
import type { ReviewedLesson } from "../../application/contract/assignment-calls.ts";
import type { CallReply, CallRequest } from "../../application/contract/calls.ts";
import { errorSentences, QuorateError } from "../../shared/errors.ts";
import { findPart, firstCases, type PlannedCorrection, planCorrection } from "../assignment/correct-assignment.ts";
import type { LessonText } from "../lesson-catalog/lesson-catalog.ts";
import { MarkingFolder } from "./marking-folder.ts";
import { WorkingCopies } from "./working-copies.ts";

type Changes = Pick<ReviewedLesson, "hasChanges" | "problem">;

interface LibraryCorrectionOptions extends Omit<CallRequest<"assignments.reviewCorrection">, "lessons"> {
	readonly library: string;
	/** From outside the library. */
	readonly lessons: readonly LessonText[];
}

export class LibraryCorrection {
	readonly key: AssignmentKey;
	readonly lessons: readonly ReviewedLesson[];
	readonly #options: LibraryCorrectionOptions;
	readonly #copies: WorkingCopies;
	/** By part. */
	readonly #taken = new Map<number, LessonText>();
	readonly #takenCopies = new Map<number, string>();

	/** @throws QuorateError */
	constructor(options: LibraryCorrectionOptions) {
		this.#options = options;
		this.key = MarkingFolder.in(options.library, options.assignment).readKey();
		this.#copies = new WorkingCopies(options.library, this.key);
		for (const text of options.lessons) this.#taken.set(findPart(this.key, text), text);
		this.lessons = firstCases(this.key).map(({ title }, part) => ({ title, ...this.#selectLesson(part) }));
	}

	#compare(part: number, read: () => LessonText | undefined): Changes & { readonly text?: LessonText } {
		try {
			const text = read();
			if (text === undefined) return { hasChanges: false, problem: null };
			const { review } = planCorrection({ key: this.key, lessons: [{ ...text, part }], choices: noChoices });
			return { text, hasChanges: review.effects.length > 0, problem: null };
		} catch (error) {
			if (!(error instanceof QuorateError) || error.code === "internal") throw error;
			return { hasChanges: true, problem: errorSentences({ ...error, message: error.message, kept: "" }).join(". ") };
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
		if (this.#taken.has(part)) return { workingCopy, isEditable, hasChanges: false, problem: null };
		if (copy !== undefined && !this.#options.skipped.includes(part)) {
			this.#taken.set(part, copy);
			this.#takenCopies.set(part, copy.id);
		} else {
			// The original only lists the questions. An update of Quorate must not bring changes of a built-in lesson.
			const { text, hasChanges } = this.#compare(part, () => this.#copies.original(part));
			if (text !== undefined && (!hasChanges || this.key.parts[part]?.source !== undefined))
				this.#taken.set(part, text);
		}
		return { workingCopy, isEditable, ...changes };
	}

	/** @throws QuorateError `usage`, `lab-invalid` */
	plan(): PlannedCorrection {
		const lessons = [...this.#taken].map(([part, text]) => ({ ...text, part }));
		return planCorrection({
			key: this.key,
			lessons: lessons.toSorted((a, b) => a.part - b.part),
			choices: this.#options.choices,
		});
	}

	describe(): CallReply<"assignments.reviewCorrection"> {
		const { assignment } = this.key;
		const { title, deadline = null } = assignment;
		return { title, edition: editionOf(assignment), deadline, lessons: this.lessons, review: this.plan().review };
	}

	/** Stores the verified key. @throws QuorateError `usage` if the library's key has changed meanwhile */
	store(corrected: AssignmentKey): void {
		const { library, assignment } = this.#options;
		const { relation } = MarkingFolder.in(library, assignment).open(corrected);
		if (relation === "older" || relation === "diverged")
			throw new QuorateError("usage", "The key was corrected in another window meanwhile", {
				advice: "Read the list of changes once more.",
			});
		const copies = new WorkingCopies(library, corrected);
		for (const [part, lesson] of this.#takenCopies) copies.link(part, lesson);
	}
}
