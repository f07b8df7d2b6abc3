/** Texts for students that all platforms share. They have no ids, and no remarks meant for the teacher. Pure. */

import type { ProgramTest } from "../assignment/points.ts";
import { stripMarkdown } from "../lesson/text/lesson-text.ts";
import type { Attempt, Mark } from "./attempts.ts";
import { formatCriterionPoints, lacksPoints } from "./criteria.ts";
import { isWaiting } from "./uploads.ts";

export const withheldLine = "More feedback follows later.";

export const notMarkedText = "Your upload could not be marked. Please tell your teacher.";

const waitingText = "Your hand-in was received, but it is not marked yet.";

const uploadAdvice =
	"Open the assignment in Quorate, press “Save the file to hand in…”, and upload that .quorate file.";

export const designLevelRule = "A level counts only if the design also passes those before it.";

export function describeCost({ cost, budget }: NonNullable<ProgramTest["design"]>): string {
	return `Cost: ${cost}, ${cost > budget ? "over" : "within"} the budget of ${budget}.`;
}

/** Unlike that of a program, the summary of a design's test does not name the seed. */
export const describeFailingSeed = (seed: number): string => `The failing run has seed ${seed}.`;

/** The start of the question's first paragraph, as plain text on one line. */
export function questionTitle({ asked }: Mark, charsMax: number): string {
	const [paragraph = ""] = asked.trim().split("\n\n");
	const characters = [...stripMarkdown(paragraph).replaceAll(/\s+/g, " ")];
	return characters.length <= charsMax ? characters.join("") : `${characters.slice(0, charsMax - 1).join("")}…`;
}

/**
 * A verdict for each criterion that the teacher has judged by ticks; of the deductions, only those that apply. It has
 * points only if the ticks give the answer's points.
 */
export function judgeCriteria({
	rubric,
	judgement,
	given,
	points,
}: Mark): readonly { readonly verdict: string; readonly text: string; readonly isDeduction: boolean }[] {
	if (judgement === null || points === null) return [];
	return rubric.flatMap((criterion) => {
		if (lacksPoints(criterion)) return [];
		const { text } = criterion;
		const isDeduction = criterion.points < 0;
		const amount = given?.value.points === null ? ` (${formatCriterionPoints(criterion)})` : "";
		if (judgement.ticked.includes(criterion))
			return { verdict: `${isDeduction ? "Deduction" : "Met"}${amount}`, text, isDeduction };
		return isDeduction || judgement.unseen.includes(criterion) ? [] : { verdict: "Not met", text, isDeduction };
	});
}

/** Says why none of a student's files is marked, and what to do. An attempt's own `problem` is for the teacher. */
export function explainUnmarked(attempts: readonly Attempt[]): string {
	if (attempts.some(isWaiting)) return waitingText;
	const unreadable = attempts.find(
		({ problem, otherWork }) => problem?.kind === "unreadable" && otherWork === undefined,
	);
	if (unreadable === undefined && attempts.some(({ otherWork }) => otherWork?.form === "progress"))
		return `You sent your progress file, which is not a hand-in. ${uploadAdvice}`;
	if (unreadable === undefined) return `Your upload has no hand-in. ${uploadAdvice}`;
	const { result } = unreadable;
	if (result === null)
		return `Your upload could not be opened. ${uploadAdvice} If you did that already, tell your teacher.`;
	const kinds = new Set(result.flags.map(({ kind }) => kind));
	if (!kinds.has("assignment")) return `Your file is damaged. ${uploadAdvice}`;
	return result.assignment === null
		? `Your file is a saved run, not a hand-in. ${uploadAdvice}`
		: `Your file is a hand-in for another assignment. ${uploadAdvice}`;
}
