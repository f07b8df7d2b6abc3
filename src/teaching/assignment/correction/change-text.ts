/** Tells students and teachers what the editions of an assignment have changed. Pure. */
import type { Assignment, AssignmentChange } from "../assignment.ts";
import type { QuestionMark } from "../points.ts";

const sentences: { readonly [Kind in AssignmentChange["kind"]]: (subject: string) => string } = {
	text: (lesson) => `The text of ${lesson} is corrected.`,
	reworded: (question) => `The question ${question} has a new wording. Your answer stays.`,
	options: (question) => `The options of ${question} have changed. If you chose one that is gone, please answer again.`,
	replaced: (question) => `${question} replaces an earlier question. Please answer it, even if you answered that one.`,
	added: (question) => `The question ${question} is new.`,
	withdrawn: (question) => `The question ${question} is withdrawn, and gives no points.`,
};

/** For students, newest edition first. */
export function describeChanges({
	changes = [],
	parts,
}: Assignment): readonly { readonly edition: number; readonly sentences: readonly string[] }[] {
	const titleOf = (id: string): string =>
		parts.find(({ cases }) => cases[0]?.lesson.id === id)?.cases[0]?.lesson.title ?? id;
	const describe = ({ kind, lesson, asked }: AssignmentChange): string => {
		if (kind === "text") return sentences.text(`“${titleOf(lesson)}”`);
		return sentences[kind](parts.length > 1 ? `“${asked}” in “${titleOf(lesson)}”` : `“${asked}”`);
	};
	const byEdition = [...Map.groupBy(changes, ({ edition }) => edition)].toReversed();
	return byEdition.map(([edition, ofEdition]) => ({ edition, sentences: ofEdition.map(describe) }));
}

/** For the teacher and the student alike. Null if the answer is to the question as it is now. */
export function editionNote({ askedIn, isUnseen, isFromUnknownEdition, hasFullPoints }: QuestionMark): string | null {
	if (hasFullPoints) return "Everybody gets full points for this question.";
	if (isUnseen) return "This question was added after the edition that was handed in.";
	if (isFromUnknownEdition) return "This question was answered in an edition that the key does not know.";
	return askedIn === undefined
		? null
		: `The answer is to the question as edition ${askedIn} asked it, and is marked with the key for that version.`;
}
