/** Records in a key the teacher's decision about a version of a question. Pure. */
import { required } from "../../../shared/errors.ts";
import { ownValue } from "../../lesson/editions/history.ts";
import { plainLine } from "../../lesson/text/lesson-text.ts";
import { type AnswerDecision, type AssignmentKey, editionOf, type KeyPart } from "../assignment.ts";
import { nextEdition } from "../lineage.ts";
import { findQuestion } from "../questions.ts";
import { editionsOfCase, withoutLabs } from "./case-editions.ts";
import { withNextHistory } from "./stored-part.ts";

export interface QuestionInKey {
	readonly part: number;
	readonly id: string;
}

export const withPart = (key: AssignmentKey, part: number, changes: Partial<KeyPart>): AssignmentKey => ({
	...key,
	parts: key.parts.with(part, { ...required(key.parts[part], "a part"), ...changes }),
});

/** Keeps the present answers as the newest superseded version, which different questions of one edition can share. */
export function supersedeAnswer(key: AssignmentKey, { part, id }: QuestionInKey): AssignmentKey {
	const { superseded = [], cases: solvedCases } = required(key.parts[part], "a part");
	const edition = editionOf(key.assignment);
	const [newest] = superseded;
	const hasQuestion = newest?.cases.some(({ solved }) => findQuestion(solved, id)) === true;
	const isShared = hasQuestion && newest.decisions !== undefined && ownValue(newest.decisions, id) === undefined;
	if (isShared && newest.edition === edition) return key;
	const cases = solvedCases.map((_, index) => {
		const { asked, solved } = required(editionsOfCase(key, { part, index })[0], "a case");
		return { asked: withoutLabs(asked), solved: withoutLabs(solved) };
	});
	return withPart(key, part, { superseded: [{ edition, cases, decisions: {} }, ...superseded] });
}

/** The next edition, in which students are asked the question again. */
function askAgain(key: AssignmentKey, { part, id }: QuestionInKey): AssignmentKey {
	const { assignment } = key;
	const former = required(assignment.parts[part], "a part");
	const options = { edition: editionOf(assignment) + 1, replaced: [id], confirmed: [] };
	const cases = former.cases.map(({ lesson, seeds }) => ({
		lesson: withNextHistory({ former: lesson, lesson }, options),
		seeds,
	}));
	const { lesson } = required(cases[0], "a case");
	const asked = cases.length > 1 ? id : plainLine(findQuestion(lesson, id)?.text ?? "", 120);
	const changes = [{ kind: "replaced", lesson: lesson.id, question: id, asked } as const];
	const parts = assignment.parts.with(part, { ...former, cases });
	// The newest version has lasted until now. Unless it is the one that was decided on, it has the present answer.
	const [newest, ...older] = key.parts[part]?.superseded ?? [];
	const { decisions, ...version } = required(newest, "a version");
	const extended = {
		...version,
		edition: editionOf(assignment),
		decisions: { [id]: "wrongKey" as const, ...decisions },
	};
	return {
		...withPart(key, part, { superseded: [extended, ...older] }),
		assignment: nextEdition(assignment, { ...assignment, parts, changes }),
	};
}

/**
 * Answers are distinguished by the edition of their lesson. So if the lesson has not changed since that version, a new
 * question needs a new edition.
 * @param position of the version, in the result of `editionsOfCase`
 */
export function decideVersion(
	key: AssignmentKey,
	{ position, decision, ...question }: QuestionInKey & { readonly position: number; readonly decision: AnswerDecision },
): AssignmentKey {
	const { part, id } = question;
	const superseded = key.parts[part]?.superseded ?? [];
	const version = required(superseded[position - 1], "a version");
	const decisions = { ...version.decisions, [id]: decision };
	const decided = withPart(key, part, { superseded: superseded.with(position - 1, { ...version, decisions }) });
	const lessonEdition = key.assignment.parts[part]?.cases[0]?.lesson.history?.edition ?? 1;
	return decision === "newQuestion" && lessonEdition <= version.edition ? askAgain(decided, question) : decided;
}
