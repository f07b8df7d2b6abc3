/**
 * Holds what the teacher has entered to correct each assignment, and what that would change. Outlives the dialogs, so
 * that a decision from one of them also counts in the next. No rendering.
 */

import type { CallReply, CallRequest } from "../../../../contract/calls.ts";
import type { LabClient } from "../../../../contract/client.ts";
import { errorSentences, QuorateError, required } from "../../../../shared/errors.ts";
import {
	type ChangedAnswer,
	type CorrectionChoices,
	type CorrectionReview,
	type ListedQuestion,
	listUndecided,
	noChoices,
} from "../../../../teaching/assignment/correction/correction.ts";
import { Store } from "../../../state/store.ts";
import type { UnsavedItem } from "../../../state/unsaved-work.ts";
import { strings } from "../../../strings.ts";
import { noPickedLessons, type PickedLessons, toLessonRequests } from "./picked-lessons.ts";
import type { SeedTests } from "./seed-tests.ts";

export interface CorrectionForm {
	readonly choices: CorrectionChoices;
	readonly picked: PickedLessons;
	/** The positions of the lessons whose changes are left out. */
	readonly skipped: readonly number[];
	/** Those whose changes are included, although they may be meant for another assignment. */
	readonly accepted: readonly number[];
}

export interface PendingCorrection {
	readonly form: CorrectionForm;
	/** The last review that succeeded, so that its controls stay while the teacher repairs a mistake. */
	readonly reviewed?: CallReply<"assignments.reviewCorrection"> | undefined;
	/** Why the form cannot be applied. */
	readonly problem: string | null;
	readonly isReviewing: boolean;
}

const emptyForm: CorrectionForm = {
	choices: { ...noChoices, keepsReworded: true },
	picked: noPickedLessons,
	skipped: [],
	accepted: [],
};
export const noCorrection: PendingCorrection = { form: emptyForm, problem: null, isReviewing: true };

/** Whether the form has changes of its own, as opposed to decisions about those in the library's lessons. */
export function hasEntries({ form: { choices, picked } }: PendingCorrection): boolean {
	const { title, deadline, add, withdraw, points } = choices;
	const lists = [add, withdraw, Object.keys(points), picked.lessons];
	return title !== undefined || deadline !== undefined || lists.some(({ length }) => length > 0);
}

export const hasChanges = ({ reviewed, problem }: PendingCorrection): boolean =>
	problem !== null ||
	(reviewed?.review.effects.length ?? 0) > 0 ||
	reviewed?.lessons.some((lesson) => lesson.hasChanges && !lesson.isForOthers) === true;

const toggled = <Item>(items: readonly Item[], item: Item): Item[] =>
	items.includes(item) ? items.filter((other) => other !== item) : [...items, item];

export const toggleQuestion = (
	{ name, state }: ListedQuestion,
	{ add, withdraw }: CorrectionChoices,
): Partial<CorrectionChoices> =>
	state === "assigned" || state === "new" ? { withdraw: toggled(withdraw, name) } : { add: toggled(add, name) };

export const takesLesson = ({ form, reviewed }: PendingCorrection, part: number): boolean =>
	reviewed?.lessons[part]?.isForOthers === true ? form.accepted.includes(part) : !form.skipped.includes(part);

export const toggleLesson = ({ form, reviewed }: PendingCorrection, part: number): Partial<CorrectionForm> =>
	reviewed?.lessons[part]?.isForOthers === true
		? { accepted: toggled(form.accepted, part) }
		: { skipped: toggled(form.skipped, part) };

export const isUndecided = ({ form, reviewed }: PendingCorrection): boolean =>
	reviewed !== undefined && listUndecided(reviewed.review, form.choices).length > 0;

/** A lesson with a problem must be repaired or left out, so that its changes are never dropped unnoticed. */
function isReady(correction: PendingCorrection): boolean {
	const { reviewed, problem, isReviewing } = correction;
	if (reviewed === undefined || problem !== null || isReviewing || isUndecided(correction)) return false;
	return reviewed.lessons.every((lesson, part) => lesson.problem === null || !takesLesson(correction, part));
}

/** A title that the teacher has deleted stays as it was. */
function toRequest(
	assignment: string,
	{ choices, picked, skipped, accepted }: CorrectionForm,
): CallRequest<"assignments.reviewCorrection"> {
	const title = choices.title?.trim() || undefined;
	return {
		assignment,
		lessons: toLessonRequests(picked),
		skipped: [...skipped],
		accepted: [...accepted],
		choices: { ...choices, title },
	};
}

/** The questions whose changed answer is not the one that was shown before. */
function listOutdated({ before, after }: Record<"before" | "after", CorrectionReview>): readonly string[] {
	const describe = ({ name, after: text, premise, inLesson }: ChangedAnswer): string =>
		JSON.stringify([name, text, premise.after, inLesson]);
	const wasShown = (answer: ChangedAnswer): boolean => before.answers.map(describe).includes(describe(answer));
	return after.answers.filter((answer) => !wasShown(answer)).map(({ name }) => name);
}

interface CorrectionsDependencies {
	readonly client: LabClient;
	readonly seedTests: SeedTests;
	fail(error: unknown): void;
}

export class Corrections {
	/** By assignment id. */
	readonly store = new Store<{ readonly pending: ReadonlyMap<string, PendingCorrection> }>({ pending: new Map() });
	readonly #dependencies: CorrectionsDependencies;
	/** The newest review of each assignment. Replies to older ones are ignored. */
	readonly #reviews = new Map<string, Promise<unknown>>();
	/** Their stored keys may still be taken back, so a review would be misleading. */
	readonly #applying = new Set<string>();

	constructor(dependencies: CorrectionsDependencies) {
		this.#dependencies = dependencies;
	}

	of(assignment: string): PendingCorrection {
		return this.store.get().pending.get(assignment) ?? noCorrection;
	}

	#set(assignment: string, changes: Partial<PendingCorrection>): void {
		const pending = new Map(this.store.get().pending).set(assignment, { ...this.of(assignment), ...changes });
		this.store.set({ pending });
	}

	edit(assignment: string, changes: Partial<CorrectionForm>): void {
		this.#set(assignment, { form: { ...this.of(assignment).form, ...changes } });
		void this.review(assignment);
	}

	choose(assignment: string, changes: Partial<CorrectionChoices>): void {
		this.edit(assignment, { choices: { ...this.of(assignment).form.choices, ...changes } });
	}

	reset(assignment: string): void {
		this.#reviews.delete(assignment);
		this.#set(assignment, { ...noCorrection, reviewed: undefined });
	}

	/** Resolves when the newest review has arrived. Never rejects. */
	async review(assignment: string): Promise<void> {
		if (this.#applying.has(assignment)) return;
		const review = this.#requestReview(assignment).then((outcome) => {
			if (this.#reviews.get(assignment) === review) this.#receive(assignment, outcome);
		});
		this.#reviews.set(assignment, review);
		this.#set(assignment, { isReviewing: true });
		await this.#whenReviewed(assignment);
	}

	/** A decision is about the change that the teacher has seen, so it is asked again if the lesson has changed since. */
	#receive(assignment: string, outcome: Pick<PendingCorrection, "reviewed" | "problem">): void {
		const { form, reviewed } = this.of(assignment);
		const outdated =
			reviewed && outcome.reviewed ? listOutdated({ before: reviewed.review, after: outcome.reviewed.review }) : [];
		const { confirmed, replaced } = form.choices;
		const isCurrent = (id: string): boolean => !outdated.includes(id);
		this.#set(assignment, { ...outcome, isReviewing: false });
		if (![...confirmed, ...replaced].every(isCurrent))
			this.choose(assignment, { confirmed: confirmed.filter(isCurrent), replaced: replaced.filter(isCurrent) });
	}

	async #whenReviewed(assignment: string): Promise<void> {
		const review = this.#reviews.get(assignment);
		await review;
		if (this.#reviews.get(assignment) !== review) await this.#whenReviewed(assignment);
	}

	async #requestReview(assignment: string): Promise<Pick<PendingCorrection, "reviewed" | "problem">> {
		const { client, fail } = this.#dependencies;
		try {
			const request = toRequest(assignment, this.of(assignment).form);
			return { reviewed: await client.call("assignments.reviewCorrection", request), problem: null };
		} catch (error) {
			if (error instanceof QuorateError && error.code !== "internal")
				return { problem: errorSentences({ message: error.message, kept: "", advice: error.advice }).join(". ") };
			fail(error);
			return { problem: String(error) };
		}
	}

	/** The library's lesson in which only this assignment's lesson is edited. Makes it if necessary. */
	async ownWorkingCopy(assignment: string, part: number): Promise<string> {
		const { client } = this.#dependencies;
		await this.#whenReviewed(assignment);
		const correction = this.of(assignment);
		const { workingCopy, sharers, hasChanges: isEdited } = required(correction.reviewed?.lessons[part], "a lesson");
		if (workingCopy !== null && sharers.length === 0) return workingCopy;
		const fromWorkingCopy = isEdited && takesLesson(correction, part);
		const document = await client.call("assignments.readLesson", { assignment, part, fromWorkingCopy });
		const { lesson } = (await client.call("lessonEditor.save", document)).base;
		await client.call("assignments.linkLesson", { assignment, part, lesson });
		return lesson;
	}

	/**
	 * Tests and stores the corrections of these assignments: all of them, or none.
	 * @param publish runs once they are stored. Unless it resolves with true, they are taken back, and pending again
	 * @returns whether they stay stored; a failed test has been reported
	 */
	async apply(assignments: readonly string[], publish?: () => Promise<boolean>): Promise<boolean> {
		const { client } = this.#dependencies;
		await Promise.all(assignments.map((assignment) => this.#whenReviewed(assignment)));
		if (!assignments.every((assignment) => isReady(this.of(assignment)))) return false;
		const isPublishing = publish !== undefined;
		const changed = assignments.filter((assignment) => {
			const { review, leaving } = required(this.of(assignment).reviewed, "a review");
			return review.effects.length > 0 || (isPublishing && leaving.length > 0);
		});
		const drafts = isPublishing ? assignments.filter((assignment) => this.of(assignment).reviewed?.isDraft) : [];
		const stored: CallReply<"assignments.correct">[] = [];
		let isKept = false;
		for (const assignment of changed) this.#applying.add(assignment);
		try {
			for (const assignment of changed) {
				const correction = await this.#store(assignment, isPublishing);
				if (correction === undefined) return false;
				stored.push(correction);
			}
			isKept = (await publish?.()) ?? true;
			return isKept;
		} finally {
			for (const correction of isKept ? [] : stored) await client.call("assignments.takeBack", correction);
			for (const assignment of isKept ? [] : drafts) await client.call("assignments.keepDraft", { assignment });
			for (const assignment of changed) {
				this.#applying.delete(assignment);
				if (isKept) this.reset(assignment);
				await this.review(assignment);
			}
		}
	}

	#store(assignment: string, isPublishing: boolean): Promise<CallReply<"assignments.correct"> | undefined> {
		const { client, seedTests } = this.#dependencies;
		const { form, reviewed } = this.of(assignment);
		const { title, review } = required(reviewed, "a review");
		return seedTests.run(title, () =>
			client.call("assignments.correct", { ...toRequest(assignment, form), review, isPublishing }),
		);
	}

	listUnsaved(): readonly UnsavedItem[] {
		return [...this.store.get().pending.values()].filter(hasEntries).map(({ form, reviewed }) => ({
			place: reviewed?.title ?? "",
			name: strings.correcting.entries,
			text: form.choices.title ?? null,
		}));
	}
}
