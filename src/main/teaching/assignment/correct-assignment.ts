/**
 * Corrects an assignment that students have, from the teacher's corrected lessons. It keeps its id, labs and seeds, so
 * every student keeps their run.
 */

import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { QuorateError, required } from "../../../shared/errors.ts";
import { pluralise } from "../../../shared/plural.ts";
import { suggestionHint } from "../../../shared/text/nearest.ts";
import { type AssignmentKey, editionOf, type KeyPart } from "../../../teaching/assignment/assignment.ts";
import { withoutEditions } from "../../../teaching/assignment/copy-key.ts";
import {
	type CorrectedPart,
	type CorrectionStage,
	correctPart,
} from "../../../teaching/assignment/correction/correct-part.ts";
import {
	type CorrectionChoices,
	type CorrectionReview,
	refuseCorrection,
} from "../../../teaching/assignment/correction/correction.ts";
import { withSource } from "../../../teaching/assignment/correction/stored-part.ts";
import { formatDeadline } from "../../../teaching/assignment/deadline.ts";
import { withDeadlineStamp } from "../../../teaching/assignment/deadline-order.ts";
import { keepOriginalCriteria } from "../../../teaching/assignment/key-criteria.ts";
import { nextEdition, reviseKey } from "../../../teaching/assignment/lineage.ts";
import { forAnswerKey, mapBlocks, questionsOf } from "../../../teaching/assignment/questions.ts";
import { isDesign, languagesOf, programBlocksOf } from "../../../teaching/lesson/exercise.ts";
import type { Lesson } from "../../../teaching/lesson/lesson.ts";
import { showsPictureNames, withHiddenPictureNames } from "../../../teaching/lesson/pictures/hidden-names.ts";
import { requirePictures } from "../../../teaching/lesson/pictures/missing-pictures.ts";
import {
	type CorrectableQuestion,
	findUndecided,
	listCorrectableQuestions,
} from "../../../teaching/marking/correctable-questions.ts";
import { withDeadline } from "../../../teaching/marking/key-correction.ts";
import { runBatch } from "../../batch/runner.ts";
import { programVersion } from "../../files/program-folder.ts";
import { type LessonText, parseWithLabs } from "../lesson-catalog/lesson-catalog.ts";
import {
	checkKey,
	drawTestSeed,
	embedLabs,
	expandCases,
	type ParsedCase,
	restrictLanguages,
	type SeedTester,
	sourceOf,
} from "./new-assignment.ts";

const wordsCharsMax = 300;

export interface Correction {
	readonly key: AssignmentKey;
	/** Lessons that are not given stay as they are. */
	readonly lessons: readonly (LessonText & { readonly part?: number })[];
	readonly choices: CorrectionChoices;
	/** By default, `publishing`. */
	readonly stage?: CorrectionStage;
}

export const firstCases = (key: AssignmentKey): readonly Lesson[] =>
	key.assignment.parts.map(({ cases }) => required(cases[0], "a case").lesson);

/** A lesson's id comes from the name of its file or folder, which may have changed. So its content counts for more. */
export function findPart(key: AssignmentKey, text: LessonText): number {
	const { lesson } = parseWithLabs(expandCases({ text })[0] ?? text);
	const ids = questionsOf(lesson).map(({ id }) => id);
	const scores = firstCases(key).map((assigned) => {
		const sharedRatio =
			questionsOf(assigned).filter(({ id }) => ids.includes(id)).length / questionsOf(assigned).length;
		return 2 * sharedRatio + 2 * Number(assigned.title === lesson.title) + Number(assigned.id === lesson.id);
	});
	const best = Math.max(...scores);
	if (best > 0 && scores.indexOf(best) === scores.lastIndexOf(best)) return scores.indexOf(best);
	const titles = firstCases(key).map(({ title }) => `“${title}”`);
	return refuseCorrection(
		`“${lesson.title}” is not a lesson of this assignment`,
		`Its lessons are ${titles.join(", ")}.`,
	);
}

/** The cases are tested with the assignment's labs, whatever has happened to their files since. */
export function parseCases(text: LessonText, assigned: Lesson): readonly ParsedCase[] {
	const languages = programBlocksOf(assigned.steps).flatMap((block) => (isDesign(block) ? [] : languagesOf(block)));
	return expandCases({ text: { ...text, id: assigned.id } }).map((caseText) => {
		const parsed = parseWithLabs(caseText);
		const written = showsPictureNames(assigned) ? parsed.lesson : withHiddenPictureNames(parsed.lesson);
		const labs = { ...written.labs, ...assigned.labs };
		const lesson = restrictLanguages(forAnswerKey(written), languages);
		return { text: caseText, parsed: { ...parsed, lesson: { ...written, labs } }, lesson };
	});
}

/** The others may not fit the assignment's labs. Empty texts take their place, so that each block keeps its line. */
function withOnlyExercises({ parsed, ...parsedCase }: ParsedCase, ids: readonly string[]): ParsedCase {
	const lesson = mapBlocks(parsed.lesson, (block) =>
		block.kind === "program" && !ids.includes(block.id) ? { kind: "text", text: "" } : block,
	);
	return { ...parsedCase, parsed: { ...parsed, lesson } };
}

function pointsEffects({ key, choices }: Correction, questions: CorrectionReview["questions"]): readonly string[] {
	const assigned = listCorrectableQuestions(key);
	return questions.flatMap(({ name, points }) => {
		const before = assigned.find((question) => question.name === name)?.points ?? points;
		const isChanged = points !== before && !choices.withdraw.includes(name);
		return isChanged ? [`${name}: It gives ${pluralise(points, "point")} instead of ${before}, in all hand-ins.`] : [];
	});
}

/** A new answer may not fit the words that an earlier edition had, although students kept their answers then. */
function describeOpenVersions(next: AssignmentKey, parts: readonly CorrectedPart[]): readonly string[] {
	const changed = parts.flatMap(({ answers }) => answers.flatMap(({ name, isKept }) => (isKept ? [] : name)));
	if (changed.length === 0) return [];
	const wordsOf = ({ cases: [first] }: Pick<CorrectableQuestion, "cases">): string =>
		`${first?.premise} ${first?.text}`.replaceAll(/\s+/g, " ");
	return listCorrectableQuestions(next).flatMap((question) => {
		const version = question.earlier[findUndecided(question)];
		if (!changed.includes(question.name) || version === undefined || version === question.earlier[0]) return [];
		if (wordsOf(version) === wordsOf(question)) return [];
		return `${question.name}: Edition ${version.edition} asked it in other words: “${wordsOf(version).slice(-wordsCharsMax)}”. When you mark, say whether the new answer also counts for that edition.`;
	});
}

function rejectUnknownNames(
	{ add, withdraw, points }: CorrectionChoices,
	{ questions }: Pick<CorrectionReview, "questions">,
): void {
	const names = questions.map(({ name }) => name);
	const unknown = [...add, ...withdraw, ...Object.keys(points)].find((name) => !names.includes(name));
	if (unknown !== undefined)
		refuseCorrection(`The corrected lessons have no question "${unknown}"${suggestionHint(unknown, names)}`);
}

function assembleKey({ key, choices }: Correction, corrected: ReadonlyMap<number, CorrectedPart>): AssignmentKey {
	const parts = key.assignment.parts.map((part, index) => corrected.get(index)?.part ?? part);
	const solvedParts = key.parts.map((part, index) => corrected.get(index)?.solvedPart ?? part);
	const next = keepOriginalCriteria({ ...key, parts: solvedParts, points: { ...key.points, ...choices.points } }, key);
	const { title = key.assignment.title } = choices;
	const newChanges = [...corrected.values()].flatMap((part) => part.changes);
	const isNewEdition =
		newChanges.length > 0 ||
		title !== key.assignment.title ||
		canonicalJson(parts) !== canonicalJson(key.assignment.parts);
	if (!isNewEdition) return next;
	const assignment = nextEdition(key.assignment, { changes: newChanges, title, parts, quorate: programVersion() });
	return { ...next, assignment };
}

interface Sources {
	readonly former: AssignmentKey;
	readonly sources: ReadonlyMap<number, KeyPart["source"]>;
}

/** A key from before format 11 gets its sources only along with a change, so that an unchanged lesson changes nothing. */
function withSources(next: AssignmentKey, { former, sources }: Sources): AssignmentKey {
	const isUnchanged = canonicalJson(next) === canonicalJson(former);
	const parts = next.parts.map((part, index) =>
		!sources.has(index) || (isUnchanged && part.source === undefined) ? part : withSource(part, sources.get(index)),
	);
	return { ...next, parts };
}

export interface PlannedCorrection {
	readonly review: CorrectionReview;
	/**
	 * Tests the corrected lessons with every seed that a student can have.
	 * @throws QuorateError `lab-invalid` if a statement is false for one of them
	 */
	verify(tester: SeedTester): Promise<AssignmentKey>;
}

async function testSeeds(
	cases: readonly (ParsedCase & { readonly seeds: readonly number[] })[],
	tester: SeedTester,
): Promise<void> {
	const runs = cases.flatMap(({ text, parsed, seeds }) => seeds.map((seed) => ({ text, parsed, seed })));
	let doneCount = 0;
	const test = async (index: number): Promise<void> => {
		const { text, parsed, seed } = required(runs[index], "a run");
		const [finding] = await tester.testSeed(parsed, seed);
		if (finding !== undefined)
			throw new QuorateError(
				"lab-invalid",
				`The corrected lesson is false for the students with seed ${seed}:\n${text.fileName}:${finding.line}: ${finding.message}`,
				{
					kept: "The assignment was not changed.",
					advice: "Every student keeps their run, so the lesson must fit all of them.",
				},
			);
		tester.onProgress(++doneCount, runs.length);
	};
	await runBatch({
		count: runs.length,
		threads: tester.threads,
		chunkSizeMax: 1,
		runChunk: (indices) => Promise.all(indices.map(test)),
	});
}

/** Runs no simulation until `verify`. @throws QuorateError `usage`, `lab-invalid` */
export function planCorrection(correction: Correction): PlannedCorrection {
	const { key, lessons, choices, stage = "publishing" } = correction;
	const casesByPart = new Map<number, readonly ParsedCase[]>();
	const sources = new Map<number, KeyPart["source"]>();
	for (const text of lessons) {
		const part = text.part ?? findPart(key, text);
		const assigned = required(firstCases(key)[part], "a part");
		if (casesByPart.has(part))
			refuseCorrection(`Two of the lessons are corrections of “${assigned.title}”`, "Give only one of them.");
		casesByPart.set(part, parseCases(text, assigned));
		sources.set(part, sourceOf(text));
	}
	const corrected = new Map(
		[...casesByPart].map(([part, cases]) => [
			part,
			correctPart(
				cases.map(({ lesson }) => lesson),
				{ key, part, choices, stage, embedLabs },
			),
		]),
	);
	for (const [part, { solvedPart }] of corrected)
		for (const [index, { parsed }] of (casesByPart.get(part) ?? []).entries())
			requirePictures({ ...forAnswerKey(parsed.lesson), ...solvedPart.cases[index] }, parsed.pictureProblems);
	const parts = [...corrected.values()];
	const questions = parts.flatMap((part) => part.questions);
	rejectUnknownNames(choices, { questions });
	const { deadline = key.assignment.deadline ?? null } = choices;
	const isRescheduled = deadline !== (key.assignment.deadline ?? null);
	const edited = withSources(assembleKey(correction, corrected), { former: key, sources });
	const assembled =
		stage === "draft" && canonicalJson(edited) !== canonicalJson(key) ? withoutEditions(edited) : edited;
	const scheduled = isRescheduled ? withDeadline(assembled, deadline) : assembled;
	// No student has an older file of a draft.
	const next = reviseKey(
		isRescheduled && stage !== "draft" ? withDeadlineStamp(scheduled, Date.now()) : scheduled,
		key,
	);
	const newPoints = pointsEffects(correction, questions);
	const isRenamed = next.assignment.title !== key.assignment.title;
	const effects = [
		...(isRenamed ? [`The title is now “${next.assignment.title}”.`] : []),
		...(isRescheduled ? [`The deadline is now: ${deadline === null ? "none" : formatDeadline(deadline)}.`] : []),
		...parts.flatMap((part) => part.effects),
		...newPoints,
		...describeOpenVersions(next, parts),
	];
	const review: CorrectionReview = {
		edition: editionOf(next.assignment) === editionOf(key.assignment) ? null : editionOf(next.assignment),
		questions,
		rewordings: parts.flatMap((part) => part.rewordings),
		answers: parts.flatMap((part) => part.answers),
		effects:
			effects.length === 0 && next !== key
				? ["Only details change, such as your feedback, or parts that are not assigned. All marks stay as they are."]
				: effects,
		warnings: parts.flatMap((part) => part.warnings),
		affectsWork: newPoints.length > 0 || parts.some((part) => part.affectsWork),
	};
	const verify = async (tester: SeedTester): Promise<AssignmentKey> => {
		const cases = [...casesByPart].flatMap(([part, parsedCases]) =>
			parsedCases.map((parsed, index) => ({ ...parsed, seeds: key.assignment.parts[part]?.cases[index]?.seeds ?? [] })),
		);
		await testSeeds(cases, tester);
		const programIds = ({ parts: solved }: AssignmentKey, part: number): readonly string[] =>
			programBlocksOf(solved[part]?.cases[0]?.steps ?? []).map(({ id }) => id);
		const withNewExercise = [...casesByPart].filter(([part]) =>
			programIds(next, part).some((id) => !programIds(key, part).includes(id)),
		);
		const exercises = withNewExercise.flatMap(([part, parsedCases]) =>
			parsedCases.map((parsedCase) => withOnlyExercises(parsedCase, programIds(next, part))),
		);
		const firstTestSeed = await drawTestSeed(exercises, { tester, firstTestSeed: key.firstTestSeed });
		return checkKey({ ...next, ...(firstTestSeed !== undefined && { firstTestSeed }) });
	};
	return { review, verify };
}
