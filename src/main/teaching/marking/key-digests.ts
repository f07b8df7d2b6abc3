/**
 * Digests of the questions of an answer key. A saved mark holds for as long as its question keeps its digest, so a
 * digest must depend on the key alone, and a later release must compute the same one.
 */

import { type Infer, z } from "../../../shared/encoding/schema.ts";
import type { AssignmentKey } from "../../../teaching/assignment/assignment.ts";
import { type CasePosition, editionsOfCase } from "../../../teaching/assignment/correction/case-editions.ts";
import { QuestionVersions } from "../../../teaching/assignment/correction/question-versions.ts";
import { describeAnswer, withAnswerOf } from "../../../teaching/assignment/correction/right-answers.ts";
import { defaultPointsOf } from "../../../teaching/assignment/points.ts";
import { type GradableBlock, qualifiedQuestionId, questionsOf } from "../../../teaching/assignment/questions.ts";
import { optionTexts } from "../../../teaching/lesson/editions/layout.ts";
import { hashJson } from "../../batch/identity.ts";

/** `name` is `lesson/question`. */
const questionDigest = z.strictObject({
	name: z.string(),
	digest: z.string(),
	/** The digest up to release 0.8.0, if that release took another answer from this key for one of the editions. */
	misreadDigest: z.string().optional(),
	points: z.number(),
});
export type QuestionDigest = Infer<typeof questionDigest>;

/** Not strict, because marks formats 3 to 7 also have a digest of the simulator's versions. */
export const keyDigests = z.object({
	/** For each part and each of its cases: the questions in their order. */
	parts: z.array(z.array(z.array(questionDigest))),
});
export type KeyDigests = Infer<typeof keyDigests>;

/** Release 0.4.0 added a constant to the digests of tasks and selections. */
const digestInputOf = (block: GradableBlock): unknown =>
	block.kind === "task" || block.kind === "select" ? { block, wording: 2 } : block;

/** Up to release 0.8.0, a corrected answer did not get past a reworded item, or another computer's reworded option. */
function solvedAsReleased(versions: QuestionVersions, position: number): GradableBlock {
	const question = versions.questionAt(position);
	const successor = versions.successorOf(position);
	if (successor === undefined || versions.hasOwnAnswer(position)) return question;
	if (!versions.isOrder(position) && !versions.isParallel(position)) return versions.solvedAt(position);
	const source = solvedAsReleased(versions, successor);
	const isReworded = optionTexts(question).some((text) => !optionTexts(source).includes(text));
	const stops = isReworded && !versions.isParallel(position) && versions.decisionAt(position) !== "wrongKey";
	return stops ? question : withAnswerOf(question, source);
}

export function digestKey(key: AssignmentKey): KeyDigests {
	const digestQuestion = (block: GradableBlock, name: string, position: CasePosition): QuestionDigest => {
		const versions = new QuestionVersions(editionsOfCase(key, position), block.id);
		const earlier = versions.positions
			.filter((each) => versions.decisionAt(each) !== null || versions.isParallel(each))
			.map((each) => [versions.decisionAt(each), solvedAsReleased(versions, each)]);
		const hasFullPoints = key.fullPoints?.includes(name) === true;
		const plain = digestInputOf(block);
		const digest = hashJson(earlier.length > 0 || hasFullPoints ? { plain, earlier, hasFullPoints } : plain);
		const points = key.points[name] ?? defaultPointsOf(block);
		const answers = versions.positions.map((each) => describeAnswer(versions.solvedAt(each)));
		const wasMisread = versions.positions.some(
			(each, index) => describeAnswer(solvedAsReleased(versions, each)) !== answers[index],
		);
		return wasMisread
			? { name, digest: hashJson({ digest, answers }), misreadDigest: digest, points }
			: { name, digest, points };
	};
	return {
		parts: key.parts.map(({ cases }, part) =>
			cases.map((lesson, index) =>
				questionsOf(lesson).map((block) =>
					digestQuestion(block, qualifiedQuestionId(lesson.id, block.id), { part, index }),
				),
			),
		),
	};
}

/** @returns a function that replaces the digests that release 005b8fab computed for this key's questions by today's */
export function createDigestUpgrader(key: AssignmentKey): (stored: KeyDigests) => KeyDigests {
	const blocks = key.parts.flatMap(({ cases }) => cases.flatMap(questionsOf));
	const upgraded = new Map(
		blocks
			.filter((block) => digestInputOf(block) !== block)
			.map((block) => [hashJson(block), hashJson(digestInputOf(block))]),
	);
	const upgrade = (question: QuestionDigest): QuestionDigest => ({
		...question,
		digest: upgraded.get(question.digest) ?? question.digest,
	});
	return ({ parts }) => ({ parts: parts.map((cases) => cases.map((questions) => questions.map(upgrade))) });
}
