/**
 * Finds the right answer for each version of one question, from the teacher's decisions. The key keeps every version's
 * own answer, so that a decision can change later. Positions are those in the result of `editionsOfCase`. Pure.
 */

import { assert, required } from "../../../shared/errors.ts";
import { ownValue } from "../../lesson/editions/history.ts";
import { digestTexts, layoutOf, optionTexts } from "../../lesson/editions/layout.ts";
import { findOptions } from "../../lesson/editions/resolve-work.ts";
import { findKind } from "../../lesson/questions/question-kinds.ts";
import type { AnswerDecision } from "../assignment.ts";
import { findQuestion, type GradableBlock } from "../questions.ts";
import type { NumberedCase } from "./case-editions.ts";
import { describeAnswer, matchOptions, withAnswerOf } from "./right-answers.ts";

export type VersionDecision = AnswerDecision | "undecided";

/** The kinds of edition that can follow each kind in the list. */
const nextKinds: { readonly [Kind in NumberedCase["kind"]]: readonly NumberedCase["kind"][] } = {
	present: ["superseded", "parallel"],
	superseded: ["superseded", "parallel"],
	parallel: ["parallel"],
};

function assertOrder(editions: readonly NumberedCase[]): void {
	let allowed: readonly NumberedCase["kind"][] = ["present"];
	for (const { kind } of editions) {
		assert(allowed.includes(kind), "editions are in the order present, superseded, parallel");
		allowed = nextKinds[kind];
	}
}

export class QuestionVersions {
	/** Invariant: in the order of `nextKinds`. A successor has a lower position, so every chain of successors ends. */
	readonly #editions: readonly NumberedCase[];
	readonly #id: string;
	readonly #assumed: AnswerDecision | undefined;

	/** @param assumed stands in for the decisions that the teacher has not made */
	constructor(editions: readonly NumberedCase[], id: string, assumed?: AnswerDecision) {
		assertOrder(editions);
		this.#editions = editions;
		this.#id = id;
		this.#assumed = assumed;
	}

	#caseAt(position: number): NumberedCase {
		return required(this.#editions[position], "an edition");
	}

	/** With the answer that the key has stored for that edition. */
	questionAt(position: number): GradableBlock {
		return required(findQuestion(this.#caseAt(position).solved, this.#id), "a question");
	}

	#layoutAt(position: number): { readonly asked: string; readonly options: readonly string[] } | undefined {
		return ownValue(layoutOf(this.#caseAt(position).asked).questions, this.#id);
	}

	/** The positions of the editions that have the question. */
	get positions(): readonly number[] {
		return this.#editions.flatMap(({ solved }, position) => (findQuestion(solved, this.#id) ? position : []));
	}

	isParallel(position: number): boolean {
		return this.#caseAt(position).kind === "parallel";
	}

	/** The edition whose answer this one can follow. Undefined if no later edition of this key has the question. */
	successorOf(position: number): number | undefined {
		const version = this.#caseAt(position);
		switch (version.kind) {
			case "present":
				return undefined;
			case "superseded":
				return this.positions.findLast((other) => other < position);
			case "parallel":
				return this.positions.findLast(
					(other) => !this.isParallel(other) && this.#caseAt(other).edition >= version.sharedEdition,
				);
		}
	}

	/** Whether a student who answered in the first edition is asked again in the other. */
	isReplaced(position: number, other: number): boolean {
		return this.#layoutAt(position)?.asked !== this.#layoutAt(other)?.asked;
	}

	/** Whether the teacher can say that the key was wrong, which needs an answer of the same kind to follow. */
	canFollow(position: number): boolean {
		const successor = this.successorOf(position);
		if (successor === undefined || this.isParallel(position)) return false;
		const question = this.questionAt(position);
		return question.kind === this.questionAt(successor).kind && describeAnswer(question) !== "";
	}

	/** Null if the next edition has the same question with the same answer. */
	decisionAt(position: number): VersionDecision | null {
		const version = this.#caseAt(position);
		if (version.kind === "present") return null;
		const successor = this.successorOf(position);
		if (successor === undefined) return "newQuestion";
		const recorded = ownValue(version.decisions, this.#id);
		if (recorded === undefined && (version.kind === "parallel" || !this.isReplaced(position, successor))) return null;
		if (!this.canFollow(position)) return "newQuestion";
		return recorded === undefined || recorded === "undecided" ? (this.#assumed ?? "undecided") : recorded;
	}

	/** Whether the edition is marked with its own answer. */
	hasOwnAnswer(position: number): boolean {
		const version = this.#caseAt(position);
		const decision = this.decisionAt(position);
		if (version.kind === "present" || decision === "newQuestion") return true;
		if (version.kind === "parallel" || decision === "wrongKey") return false;
		const followsPresent = version.choicesFollow === "present" && this.questionAt(position).kind === "choice";
		return this.isReplaced(position, followsPresent ? 0 : required(this.successorOf(position), "a successor"));
	}

	/** For each option of one version, its position in another, by the rewordings that the other has confirmed; or -1. */
	#findReworded(position: number, { within }: { readonly within: number }): readonly number[] {
		const [question, other] = [this.questionAt(position), this.questionAt(within)];
		const { asked } = this.#caseAt(within);
		const askedTexts = optionTexts(findQuestion(asked, this.#id) ?? other);
		return findOptions(asked, this.#id, digestTexts(optionTexts(question))).map((found) =>
			optionTexts(other).indexOf(askedTexts[found] ?? ""),
		);
	}

	/** For each option, its position in a version that this one follows; -1 if it is gone. */
	#followOptions(position: number, later: number): readonly number[] {
		const successor = required(this.successorOf(position), "a successor");
		// Another computer has reworded the options of the shared edition, so its rewordings lead the other way.
		const fromShared = this.isParallel(position) ? this.#findReworded(later, { within: position }) : [];
		const alike = matchOptions(this.questionAt(position), this.questionAt(later));
		const positions = this.#findReworded(position, { within: later }).map(
			(found, index) => [fromShared.indexOf(index), found, alike[index] ?? -1].find((each) => each >= 0) ?? -1,
		);
		if (successor === later || !positions.includes(-1)) return positions;
		// A text can change step by step until neither a rewording nor its spelling links the two ends.
		const onward = this.#followOptions(successor, later);
		return this.#followOptions(position, successor).map((next) => onward[next] ?? -1);
	}

	isOrder(position: number): boolean {
		return findKind(this.questionAt(position))?.arrangesOptions === true;
	}

	/** The position of the version whose stored answer marks this edition's hand-ins. An order needs all its items. */
	answerPositionOf(position: number): number {
		const successor = this.successorOf(position);
		if (successor === undefined || this.hasOwnAnswer(position)) return position;
		const later = this.answerPositionOf(successor);
		return this.isOrder(position) && this.#followOptions(position, later).includes(-1) ? position : later;
	}

	/** The question as that edition asked it, with the answer that counts for it. */
	solvedAt(position: number): GradableBlock {
		const question = this.questionAt(position);
		const successor = this.successorOf(position);
		if (successor === undefined || this.hasOwnAnswer(position)) return question;
		if (this.isOrder(position)) {
			const later = this.answerPositionOf(position);
			if (later === position) return question;
			return withAnswerOf(question, this.questionAt(later), this.#followOptions(position, later));
		}
		const source = this.solvedAt(successor);
		if (this.isParallel(position)) return withAnswerOf(question, source, this.#followOptions(position, successor));
		const isWrongKey = this.decisionAt(position) === "wrongKey";
		const alike = matchOptions(question, source);
		if (question.kind !== "choice") return withAnswerOf(question, source, alike);
		const confirmed = findOptions(this.#caseAt(successor).asked, this.#id, this.#layoutAt(position)?.options ?? []);
		if (!isWrongKey) return withAnswerOf(question, source, confirmed);
		// An option that was deleted along with a wrong key is wrong.
		const options = question.options.map((option, index) => ({
			...option,
			isRight: option.isRight && alike[index] !== -1,
		}));
		// Nobody was asked about the rewordings of a question that was replaced at first.
		const guessed = this.isReplaced(position, successor) ? alike : confirmed;
		const positions = confirmed.map((found, index) => (found >= 0 ? found : (guessed[index] ?? -1)));
		return withAnswerOf({ ...question, options }, source, positions);
	}

	/** The oldest version since this edition that a new question followed; by default, the present one. */
	positionOfEdition(edition: number): number {
		const isFollowedByNew = (position: number): boolean =>
			!this.isParallel(position) &&
			this.#caseAt(position).edition >= edition &&
			this.decisionAt(position) === "newQuestion";
		return this.positions.findLast(isFollowedByNew) ?? 0;
	}

	/** Whether only corrections of a wrong key, or the way from another computer, lead from this edition to the present. */
	isPresentVersion(position: number): boolean {
		const decisions: VersionDecision[] = [];
		for (let each: number | undefined = position; each !== undefined; each = this.successorOf(each)) {
			const decision = this.decisionAt(each);
			if (decision !== null) decisions.push(decision);
		}
		const isReached = this.#caseAt(position).kind !== "superseded" || decisions.length > 0;
		return isReached && decisions.every((decision) => decision === "wrongKey");
	}
}
