/** Digests of the parts of an answer key, from which marking finds the questions that a correction has changed. */
import type { AssignmentKey } from "../../application/assignment/assignment.ts";
import { type CasePosition, editionsOfCase } from "../../application/assignment/correction/case-editions.ts";
import { QuestionVersions } from "../../application/assignment/correction/question-versions.ts";
import { hasCriteriaPoints } from "../../application/assignment/key-criteria.ts";
import { defaultPointsOf } from "../../application/assignment/points.ts";
import {
	type GradableBlock,
	isGradable,
	qualifiedQuestionId,
	questionsOf,
} from "../../application/assignment/questions.ts";
import type { Lesson } from "../../application/lesson/lesson.ts";
import { withDeadline } from "../../application/marking/key-correction.ts";
import { type Infer, z } from "../../shared/encoding/schema.ts";
import { hashJson, simulatorVersions } from "../batch/identity.ts";

export const keyDigests = z.strictObject({
	/** Covers the simulator's versions and everything in the key that a correction cannot change. */
	base: z.string(),
	/** For each part and each of its cases: the questions in their order, named `lesson/question`. */
	parts: z.array(z.array(z.array(z.strictObject({ name: z.string(), digest: z.string(), points: z.number() })))),
});
export type KeyDigests = Infer<typeof keyDigests>;

/**
 * Raise the number of a kind when its answers are worded differently. Cached results then count like those before a
 * correction of such questions: their lessons are replayed, and no program is tested again.
 */
export const wordingVersions: { readonly [kind in GradableBlock["kind"]]?: number } = { task: 2, select: 2 };

const withoutQuestions = (lesson: Lesson): Lesson => ({
	...lesson,
	steps: lesson.steps.map((step) => ({ ...step, blocks: step.blocks.filter((block) => !isGradable(block)) })),
});

/** A correction raises the key to format 11, which must not invalidate the results that an earlier release cached. */
function uncorrectedVersion({ version, assignment, parts }: AssignmentKey): number {
	if (version < 11) return version;
	return Math.max(assignment.version, parts.some(({ cases }) => cases.some(hasCriteriaPoints)) ? 10 : 0);
}

export function digestKey(key: AssignmentKey): KeyDigests {
	const { parts, points, revisions: _, fullPoints = [], ...rest } = withDeadline(key, null);
	const digestQuestions = (lesson: Lesson, position: CasePosition): KeyDigests["parts"][number][number] =>
		questionsOf(lesson).map((block) => {
			const name = qualifiedQuestionId(lesson.id, block.id);
			const wording = wordingVersions[block.kind];
			const versions = new QuestionVersions(editionsOfCase(key, position), block.id);
			const earlier = versions.positions
				.filter((each) => versions.decisionAt(each) !== null || versions.isParallel(each))
				.map((each) => [versions.decisionAt(each), versions.solvedAt(each)]);
			const hasFullPoints = fullPoints.includes(name);
			const plain = wording === undefined ? block : { block, wording };
			const digest = hashJson(earlier.length > 0 || hasFullPoints ? { plain, earlier, hasFullPoints } : plain);
			return { name, digest, points: points[name] ?? defaultPointsOf(block) };
		});
	const lessons = parts.map(({ cases }) => cases.map(withoutQuestions));
	return {
		base: hashJson({ key: { ...rest, version: uncorrectedVersion(key) }, lessons, versions: simulatorVersions() }),
		parts: parts.map(({ cases }, part) => cases.map((lesson, index) => digestQuestions(lesson, { part, index }))),
	};
}
