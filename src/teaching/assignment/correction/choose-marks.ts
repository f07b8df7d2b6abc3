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

	/** The version that the student saw, if the teacher has called a later one a new question. */
	#positionAsAsked(question: string): number {
		const { editions, log, parallel } = this.#marker;
		const edition = editionOfInput(log, question);
		const versions = this.#versionsOf(question);
		if (parallel === null || edition <= parallel.sharedEdition) return versions.positionOfEdition(edition);
		const position = listParallelLine(editions, parallel.editionId).find(
			(each) => versions.positions.includes(each) && required(editions[each], "an edition").edition >= edition,
		);
		if (position !== undefined && versions.decisionAt(position) === "newQuestion") return position;
		return versions.positionOfEdition(parallel.sharedEdition);
	}

	/** An answer that does not count for its version of the question is marked in the next older one in which it does. */
	choose(present: QuestionMark): QuestionMark {
		const { question } = present;
		const versions = this.#versionsOf(question);
		const asAsked = this.#positionAsAsked(question);
		const { positions } = versions;
		const candidates = [...positions.filter((each) => each >= asAsked), ...positions.filter((each) => each < asAsked)];
		for (const position of candidates) {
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
