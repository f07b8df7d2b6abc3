/** Decides for each answer of a hand-in which version of its question marks it. Pure. */
import { required } from "../../../shared/errors.ts";
import type { Lesson } from "../../lesson/lesson.ts";
import type { ActionLog } from "../../lesson/progress/action-log.ts";
import { isEmptyInput } from "../../lesson/progress/lesson-work.ts";
import { type AnswerDecision, answerDecisions } from "../assignment.ts";
import type { QuestionMark } from "../points.ts";
import { mapQuestions } from "../questions.ts";
import type { NumberedCase } from "./case-editions.ts";
import { QuestionVersions } from "./question-versions.ts";

export interface EditionMarker {
	readonly editions: readonly NumberedCase[];
	readonly log: ActionLog;
	/** For a hand-in of an edition that another computer made. */
	readonly parallel: { readonly editionId: string; readonly sharedEdition: number } | null;
	/** Replays the log on the edition at this position. */
	mark(position: number, solved: Lesson): readonly QuestionMark[];
}

/** The edition in which the student last gave input to the question. */
function editionOfInput(log: ActionLog, question: string): number {
	const inputs = log.filter((action) => action.kind === "answer" || action.kind === "draft");
	return inputs.findLast((action) => action.block === question && !isEmptyInput(action))?.stamp?.edition ?? 1;
}

/** The positions of another computer's editions that lead to this one or follow it, oldest first. */
function listParallelLine(editions: readonly NumberedCase[], editionId: string): readonly number[] {
	const parallel = editions.flatMap((each, position) => (each.kind === "parallel" ? { ...each, position } : []));
	const following = parallel.filter(({ editionIds }) => editionIds.includes(editionId));
	const earlierIds = following.flatMap(({ editionIds }) => editionIds.slice(0, editionIds.indexOf(editionId)));
	const leading = parallel.filter(({ editionIds }) => earlierIds.includes(editionIds.at(-1) ?? ""));
	return [...leading, ...following].toSorted((a, b) => a.edition - b.edition).map(({ position }) => position);
}

class MarkChooser {
	readonly #marker: EditionMarker;
	readonly #assumed: AnswerDecision | undefined;
	readonly #marks = new Map<number, readonly QuestionMark[]>();

	constructor(marker: EditionMarker, assumed?: AnswerDecision) {
		this.#marker = marker;
		this.#assumed = assumed;
	}

	#versionsOf(question: string): QuestionVersions {
		return new QuestionVersions(this.#marker.editions, question, this.#assumed);
	}

	marksAt(position: number): readonly QuestionMark[] {
		const cached = this.#marks.get(position);
		if (cached !== undefined) return cached;
		const { solved } = required(this.#marker.editions[position], "an edition");
		const marks = this.#marker.mark(
			position,
			mapQuestions(solved, ({ id }) => this.#versionsOf(id).solvedAt(position)),
		);
		this.#marks.set(position, marks);
		return marks;
	}

	/**
	 * The versions that may mark the answer, best first. The first is the one that the student saw, if the teacher has
	 * called a later one a new question. Older ones follow, in case the answer does not count there.
	 */
	#listCandidates(question: string): readonly number[] {
		const { editions, log, parallel } = this.#marker;
		const edition = editionOfInput(log, question);
		const versions = this.#versionsOf(question);
		const { positions } = versions;
		const startingAt = (first: number): readonly number[] => [
			...positions.filter((each) => each >= first),
			...positions.filter((each) => each < first),
		];
		if (parallel === null || edition <= parallel.sharedEdition) return startingAt(versions.positionOfEdition(edition));
		const seen = listParallelLine(editions, parallel.editionId).find(
			(each) => positions.includes(each) && required(editions[each], "an edition").edition >= edition,
		);
		if (seen !== undefined && versions.decisionAt(seen) === "newQuestion") return startingAt(seen);
		const candidates = startingAt(versions.positionOfEdition(parallel.sharedEdition));
		if (seen === undefined) return candidates;
		// Any other version could count an older answer, or be a new question of the other computer.
		const ownBefore = candidates.slice(
			0,
			candidates.findIndex((each) => versions.isParallel(each)),
		);
		return [...ownBefore.filter((each) => !versions.isReplaced(seen, each)), seen, ...candidates];
	}

	choose(present: QuestionMark): QuestionMark {
		const { question } = present;
		const versions = this.#versionsOf(question);
		for (const position of this.#listCandidates(question)) {
			const mark = this.marksAt(position).find((each) => each.question === question);
			if (mark === undefined || mark.state === "none") continue;
			const askedIn = required(this.#marker.editions[position], "an edition").edition;
			return versions.isPresentVersion(position) ? mark : { ...mark, askedIn };
		}
		return present;
	}
}

/** A mark `needsDecision` if a decision that the teacher has not made would give it other points. */
export function chooseMarks(marker: EditionMarker): readonly QuestionMark[] {
	const chooser = new MarkChooser(marker);
	const alternatives = answerDecisions.map((assumed) => new MarkChooser(marker, assumed));
	return chooser.marksAt(0).map((present) => {
		const mark = chooser.choose(present);
		const versions = new QuestionVersions(marker.editions, present.question);
		const isUndecided = versions.positions.some((position) => versions.decisionAt(position) === "undecided");
		const needsDecision = isUndecided && alternatives.some((other) => other.choose(present).points !== mark.points);
		return needsDecision ? { ...mark, needsDecision } : mark;
	});
}
