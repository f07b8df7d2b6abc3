/** Compares the questions of one lesson in two editions of an assignment, and says what that means for answers. Pure. */

import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { optionTexts } from "../../lesson/editions/layout.ts";
import { compareOptions, type Rewording } from "../../lesson/editions/next-edition.ts";
import type { Lesson } from "../../lesson/lesson.ts";
import { namesPositions } from "../../lesson/option-references.ts";
import { picturesUsedBy } from "../../lesson/pictures/pictures.ts";
import { quote } from "../../lesson/questions/key-text.ts";
import { findKind, isAboutRun, isQuestion, keyAnswerOf } from "../../lesson/questions/question-kinds.ts";
import type { AssignmentChange } from "../assignment.ts";
import { findQuestion, type GradableBlock, qualifiedQuestionId } from "../questions.ts";
import type { CaseEdition } from "./case-editions.ts";
import { runPosition } from "./corrected-lesson.ts";
import type { ChangedAnswer, CorrectionChoices } from "./correction.ts";
import { comparePremises, isRespelling } from "./premise.ts";
import type { VersionDecision } from "./question-versions.ts";
import { describeAnswer, hasSameAnswer, matchOptions } from "./right-answers.ts";

/** The lessons of students have their pictures. */
export interface CasePair {
	readonly former: CaseEdition;
	readonly next: CaseEdition;
}

export interface QuestionChange {
	/** Null if students see no difference. */
	readonly kind: AssignmentChange["kind"] | null;
	readonly rewordings: readonly Rewording[];
	readonly effects: readonly string[];
	readonly answer?: ChangedAnswer | undefined;
	/** Set if the answer changes, or if the question is replaced or may have another meaning. */
	readonly decision?: VersionDecision | undefined;
}

const picturesOf = (block: GradableBlock, { pictures }: Lesson): string =>
	canonicalJson(picturesUsedBy(block, pictures));

/** The question as the teacher compares it. A new option is part of it, because nobody could choose that so far. */
function describeQuestion(block: GradableBlock, { withOptions }: { readonly withOptions: boolean }): string {
	const unit = "unit" in block && block.unit !== "" ? ` [${block.unit}]` : "";
	const texts = "hasFixedOrder" in block ? optionTexts(block) : optionTexts(block).toSorted();
	const options = withOptions ? texts : [];
	return [`${block.text}${unit}`, ...options].join(" / ").replaceAll(/\s+/g, " ").slice(0, 4_000);
}

/** "Both A and B" has another meaning once other options are A and B. */
const hasMovedPositions = (before: GradableBlock, after: GradableBlock): boolean =>
	before.kind === "choice" &&
	after.kind === "choice" &&
	before.hasFixedOrder === true &&
	namesPositions(after) &&
	optionTexts(before).some((text, index) => ![-1, index].includes(optionTexts(after).indexOf(text)));

function describeNewAnswer(after: GradableBlock, { inKey, inLesson }: ChangedAnswer): string {
	if (after.kind === "write")
		return "Its model answer or criteria change. Look again at the answers that you have marked.";
	return `The right answer is now ${inLesson}, instead of ${inKey}. This applies to all hand-ins.`;
}

/** Without a stored answer, any change but to the wording can change which answers are right. */
const problemOf = (block: GradableBlock): string | null =>
	isQuestion(block) && keyAnswerOf(block) === undefined ? canonicalJson({ ...block, text: "", feedback: "" }) : null;

const askedAgain = "An answer that is not given again is marked as it was asked.";
const replacement: Omit<QuestionChange, "rewordings"> = {
	kind: "replaced",
	effects: [`It counts as a new question, so students are asked again. ${askedAgain}`],
};

/** For a question that gives points in both editions. */
export function compareQuestion({ former, next }: CasePair, id: string, choices: CorrectionChoices): QuestionChange {
	const [before, after] = [findQuestion(former.solved, id), findQuestion(next.solved, id)];
	if (before === undefined || after === undefined) return { kind: null, rewordings: [], effects: [] };
	const isMoved = runPosition(former.asked, id) !== runPosition(next.asked, id);
	const isOtherQuestion = before.kind !== after.kind || problemOf(before) !== problemOf(after);
	if (isOtherQuestion || (isMoved && isAboutRun(after)))
		return { ...replacement, rewordings: [], decision: "newQuestion" };

	const { confirmed, replaced, keepsReworded } = choices;
	const name = qualifiedQuestionId(next.asked.id, id);
	const options = compareOptions({ former: former.asked, lesson: next.asked }, id);
	const withOptions = options.added.length > 0 || hasMovedPositions(before, after);
	const premise = comparePremises({ before: former.asked, after: next.asked }, id);
	const hasNewPicture =
		picturesOf(findQuestion(former.asked, id) ?? before, former.asked) !==
		picturesOf(findQuestion(next.asked, id) ?? after, next.asked);
	const texts = {
		before: describeQuestion(before, { withOptions }),
		after: `${describeQuestion(after, { withOptions })}${hasNewPicture ? " [another picture]" : ""}`,
	};
	const positions = matchOptions(before, after).map((alike, index) => {
		const rewording = options.rewordings.find((each) => each.before === optionTexts(before)[index]);
		return rewording !== undefined && confirmed.includes(rewording.id)
			? optionTexts(after).indexOf(rewording.after)
			: alike;
	});
	const answer = hasSameAnswer(before, after, positions)
		? undefined
		: { name, ...texts, premise, inKey: describeAnswer(before), inLesson: describeAnswer(after), isKept: false };
	const isReworded = texts.before !== texts.after;
	// The goal of a task and the test of an exercise cannot change, so their work always carries over.
	const canBeReplaced = isQuestion(after);
	const hasNewPremise = canBeReplaced && premise.before !== premise.after;
	const wording = { id: name, lesson: next.asked.id, question: id, ...texts, premise };
	const wordings = hasNewPremise || (isReworded && canBeReplaced) ? [wording] : [];
	if (canBeReplaced && replaced.includes(name))
		return { ...replacement, rewordings: wordings, answer, decision: "newQuestion" };
	const isConfirmed = confirmed.includes(name) || (keepsReworded && answer === undefined);
	if (isReworded && canBeReplaced && !isConfirmed)
		return { ...replacement, rewordings: wordings, answer, decision: "undecided" };

	const reworded = options.rewordings.map(({ from: _, to: __, ...rewording }) => rewording);
	const { carried = [], lost = [] } = Object.groupBy(reworded, (each) =>
		confirmed.includes(each.id) ? "carried" : "lost",
	);
	const gone = [...options.removed, ...lost.map((rewording) => rewording.before)];
	const isArranged = findKind(after)?.arrangesOptions === true;
	const isAskedAgain = gone.length > 0 || (isArranged && withOptions);
	const who = isArranged ? "Its items change, so all students" : `Students who chose ${gone.map(quote).join(" or ")}`;
	const isNewText = isReworded || carried.length > 0;
	// Answers stay by default. But if the answer changes later, the teacher must be able to tell the two versions apart.
	const isInDoubt =
		wordings.length > 0 &&
		!confirmed.includes(name) &&
		describeAnswer(after) !== "" &&
		![texts, premise].every(isRespelling);
	const answerDecision = isConfirmed ? "wrongKey" : "undecided";
	return {
		kind: isAskedAgain ? "options" : isNewText || hasNewPremise ? "reworded" : null,
		rewordings: [...wordings, ...reworded],
		effects: [
			...(isNewText && !isAskedAgain ? ["It has a new wording. Answers stay."] : []),
			...(hasNewPremise && !isAskedAgain ? ["The text above it changes. Answers stay."] : []),
			...(isAskedAgain ? [`${who} are asked again. ${askedAgain}`] : []),
			...(answer === undefined ? [] : [describeNewAnswer(after, answer)]),
		],
		answer,
		decision: answer === undefined ? (isInDoubt ? "undecided" : undefined) : answerDecision,
	};
}

const changeKinds = ["replaced", "options", "reworded"] as const;

/** The change of a question in all cases together. One that is replaced in any case is replaced in all. */
export function mergeChanges(changes: readonly QuestionChange[]): QuestionChange {
	const kind = changeKinds.find((candidate) => changes.some((change) => change.kind === candidate)) ?? null;
	const deciding = kind === "replaced" ? changes.filter((change) => change.kind === kind) : changes;
	const rewordings = new Map(
		deciding.flatMap((change) => change.rewordings.map((each) => [each.id, each] as const)).toReversed(),
	);
	return {
		kind,
		rewordings: [...rewordings.values()].toReversed(),
		effects: [...new Set(deciding.flatMap(({ effects }) => effects))],
		answer: changes.find(({ answer }) => answer !== undefined)?.answer,
		decision: deciding.find(({ decision }) => decision !== undefined)?.decision,
	};
}

export const addition: QuestionChange = {
	kind: "added",
	rewordings: [],
	effects: ["It is added. In a hand-in from an earlier edition, it waits for your decision."],
};
export const withdrawal: QuestionChange = {
	kind: "withdrawn",
	rewordings: [],
	effects: ["It is withdrawn. It gives no points in any hand-in, and the maximum drops."],
};
