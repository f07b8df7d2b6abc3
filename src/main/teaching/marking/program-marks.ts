/**
 * Marks the programs of hand-ins: tests the code against the key's lab with the key's secret seeds. Identical code is
 * tested once. A design is marked in the same way, with its lab file as the code.
 */

import { labWithCode } from "../../../engine/program-test/lab-with-code.ts";
import { type CodeToTest, testOverrides } from "../../../engine/program-test/program-tests.ts";
import { compile } from "../../../engine/run/lab-text.ts";
import { labOverridesOf, prepareSearch } from "../../../engine/search/search-setup.ts";
import { registry, serviceTables } from "../../../os/registry.ts";
import { testSpec } from "../../../shared/batch/test-spec.ts";
import type { TestVerdict } from "../../../shared/batch/test-verdict.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { AssignmentKey } from "../../../teaching/assignment/assignment.ts";
import { type Flag, type MarkedHandIn, programTestLimits } from "../../../teaching/assignment/marked-hand-in.ts";
import {
	type MarkedLevel,
	type QuestionMark,
	type TestOutcome,
	withPointsMax,
} from "../../../teaching/assignment/points.ts";
import { isConclusive, type LevelVerdict, type ProgramVerdict } from "../../../teaching/assignment/program-verdict.ts";
import { qualifiedQuestionId } from "../../../teaching/assignment/questions.ts";
import { assignCases } from "../../../teaching/assignment/student.ts";
import { inLanguage, programBlocksOf } from "../../../teaching/lesson/exercise.ts";
import { levelSpec } from "../../../teaching/lesson/level.ts";
import { storedLanguage } from "../../../teaching/lesson/progress/action-log.ts";
import { hashJson } from "../../batch/identity.ts";
import { failureOverrides, saveFailure } from "../../batch/search-session.ts";
import { engineContext } from "../../run/engine-context.ts";
import type { CodeToMark, MarkingVerdict } from "../assignment/changed-versions.ts";
import { firstFlagPerKind, flagChangedAnswers } from "../assignment/flags.ts";

/** Everything but the code comes from the key. @throws QuorateError `usage` */
function codeToTest(key: AssignmentKey, { student }: MarkedHandIn, mark: QuestionMark): CodeToTest {
	const lessons = assignCases(key.assignment, student).map(({ index }, part) => key.parts[part]?.cases[index]);
	const lesson = lessons.find((candidate) => candidate?.id === mark.lesson);
	const block = programBlocksOf(lesson?.steps ?? []).find(({ id }) => id === mark.question);
	if (lesson?.labs === undefined || block === undefined || key.firstTestSeed === undefined)
		throw new QuorateError("usage", "The key does not fit its assignment", {
			advice: "Use the key as Quorate has saved it.",
		});
	const program = inLanguage(block, storedLanguage(mark));
	return { lesson: { labs: lesson.labs }, block: program, code: mark.answer, firstSeed: key.firstTestSeed };
}

function toOutcome({ status, summary, explanation, seed, commands, cause }: TestVerdict): TestOutcome {
	const clip = (text: string): string => text.slice(0, programTestLimits.textChars).toWellFormed();
	const failure =
		status === "failed" && seed !== null ? { seed, commands: commands.slice(0, programTestLimits.commands) } : null;
	const test = { summary: clip(summary), explanation: clip(explanation), failure };
	if (cause === undefined) return test;
	return {
		...test,
		cause: { faults: cause.faults.slice(0, programTestLimits.commands).map(clip), notes: cause.notes },
	};
}

function toMarkedLevel(verdict: LevelVerdict): MarkedLevel {
	const { id, title, weight, status } = verdict;
	return { id, title, weight, isPassed: status === "passed", ...toOutcome(verdict) };
}

/** @param verdict must be conclusive */
function markProgram(mark: QuestionMark, verdict: MarkingVerdict): QuestionMark {
	const levels = verdict.levels?.map(toMarkedLevel);
	const design = verdict.design && { cost: verdict.design.cost, budget: verdict.design.budget };
	const test = { ...toOutcome(verdict), ...(levels && { levels }), ...(design && { design }) };
	if (verdict.changes?.length) return { ...mark, test, hasVersionMismatch: true };
	const isPartly = levels?.some(({ isPassed, weight }) => isPassed && weight > 0) === true;
	const state = verdict.status === "passed" ? "right" : isPartly ? "partly" : "wrong";
	return withPointsMax({ ...mark, test, state }, mark.pointsMax);
}

export class ProgramMarker {
	readonly #key: AssignmentKey;
	readonly #runTest: (toTest: CodeToMark) => Promise<MarkingVerdict>;
	readonly #verdicts = new Map<string, Promise<MarkingVerdict>>();

	constructor(key: AssignmentKey, runTest: (toTest: CodeToMark) => Promise<MarkingVerdict>) {
		this.#key = key;
		this.#runTest = runTest;
	}

	/**
	 * Only the full test gives all points. Otherwise a program gets those of the levels that it passes, if the exercise
	 * has levels. If a test cannot finish on this computer, the program is left to the teacher.
	 */
	async mark(result: MarkedHandIn): Promise<MarkedHandIn> {
		const questions: QuestionMark[] = [];
		const flags: Flag[] = [];
		for (const { otherVersions, ...mark } of result.questions as readonly QuestionMark[]) {
			if (mark.kind !== "program" || mark.state !== "toMark" || mark.isUnseen || mark.isFromUnknownEdition) {
				questions.push(mark);
				continue;
			}
			const verdict = await this.#test({ ...codeToTest(this.#key, result, mark), otherVersions });
			if (isConclusive(verdict)) {
				questions.push(markProgram(mark, verdict));
				const { changes = [] } = verdict;
				if (changes.length > 0) flags.push(...flagChangedAnswers(mark.lesson, new Map([[mark.question, changes]])));
				continue;
			}
			const subject = mark.isDesign ? "design" : "program";
			const reason = `A ${subject} was not tested: ${mark.lesson}/${mark.question}. It is tried again the next time.`;
			flags.push({ kind: "failed", reason, anonymousReason: reason });
			const unfinished = [verdict, ...(verdict.levels ?? [])].find(({ status }) => status === "incomplete");
			questions.push({ ...mark, test: toOutcome(unfinished ?? verdict) });
		}
		return { ...result, questions, flags: firstFlagPerKind([...result.flags, ...flags]) };
	}

	#test(toTest: CodeToMark): Promise<MarkingVerdict> {
		const id = hashJson(toTest);
		const verdict =
			this.#verdicts.get(id) ??
			this.#runTest(toTest).catch((error: unknown): ProgramVerdict => {
				// The thread's limits of time and memory depend on the computer, so they must not decide a mark.
				if (!(error instanceof QuorateError) || !["too-busy", "sandbox-full"].includes(error.code)) throw error;
				return {
					status: "incomplete",
					summary: "The test did not finish.",
					explanation: `${error.message}.`,
					seed: null,
					commands: [],
				};
			});
		this.#verdicts.set(id, verdict);
		return verdict;
	}
}

/**
 * Repeats the run in which a student's program failed, and saves it as a session.
 * @param level the id of a level; by default the full test
 * @throws QuorateError `session-not-found`, `disk-full`
 */
export async function saveFailingRun(
	path: string,
	key: AssignmentKey,
	{
		result,
		question,
		level,
	}: { readonly result: MarkedHandIn | undefined; readonly question: string; readonly level?: string | undefined },
): Promise<void> {
	const mark = result?.questions.find(
		(candidate) => qualifiedQuestionId(candidate.lesson, candidate.question) === question,
	);
	const outcome = level === undefined ? mark?.test : mark?.test?.levels?.find(({ id }) => id === level);
	const failure = outcome?.failure ?? null;
	if (result === undefined || mark === undefined || failure === null)
		throw new QuorateError("session-not-found", "This answer has no failing run");
	const toTest = codeToTest(key, result, mark);
	const lab = labWithCode(serviceTables, toTest.lesson, toTest.block, toTest.code);
	const overrides = testOverrides(toTest);
	const { description } = compile(lab, registry, labOverridesOf(testSpec({}, overrides)));
	const failedLevel = toTest.block.levels?.find(({ id }) => id === level);
	const setup = prepareSearch(engineContext, lab, levelSpec(testSpec(description.search, overrides), failedLevel));
	const run = { ...failure, check: "", isAddedInvariant: false };
	// A mark does not name the failed check, so the run gets every invariant that the test watched.
	const invariants = setup.checks.flatMap(({ id, isAdded }) => (isAdded ? [id] : []));
	const { plan } = compile(lab, registry, { ...failureOverrides(setup.spec, run), invariants });
	await saveFailure(setup, run, { path, replaces: false }, plan);
}
