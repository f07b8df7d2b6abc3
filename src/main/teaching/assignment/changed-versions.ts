/**
 * Finds the answers that the student's version of Quorate may have judged differently, which are left to the teacher: a
 * check behind the answer has another version, or a service has, and no recording shows that the run is the same.
 * `verifyRun` compares the recordings.
 */

import { engineVersion } from "../../../core/event-log.ts";
import type { EngineContext } from "../../../engine/context.ts";
import { labWithCode } from "../../../engine/program-test/lab-with-code.ts";
import { type CodeToTest, testCode, testOverrides } from "../../../engine/program-test/program-tests.ts";
import { prepareSearch } from "../../../engine/search/search-setup.ts";
import { registry } from "../../../os/registry.ts";
import { testSpec } from "../../../shared/batch/test-spec.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { nullOnError } from "../../../shared/errors.ts";
import { describeLab } from "../../../shared/lab/compile.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { StudentAnswer } from "../../../teaching/assignment/answers.ts";
import type { ProgramVerdict } from "../../../teaching/assignment/program-verdict.ts";
import { needsOnlyLab } from "../../../teaching/assignment/questions.ts";
import type { Lesson } from "../../../teaching/lesson/lesson.ts";
import type { RunPoint } from "../../../teaching/lesson/progress/simulation.ts";
import { tryInput } from "../../../teaching/lesson/progress/tasks.ts";
import { conditionParts, isExpression } from "../../../teaching/lesson/text/expression-syntax.ts";
import { changedInvariants, changedParts, type KnownVersions, raisedVersions } from "../../run/parts.ts";
import type { HandInLog, HandInSource } from "./hand-in-logs.ts";
import type { VerifyContext } from "./hand-in-runs.ts";

/**
 * Before format 7, a hand-in has only the versions that its recordings use. Every other service or invariant that has
 * ever changed then counts as different.
 */
function studentsVersions({ handIn, recordings }: HandInSource, run: number): KnownVersions {
	const recorded = recordings.use(run, ({ header }) => header);
	const listed = handIn.version === 1 ? undefined : handIn.versions;
	return { engineVersion: recorded.engineVersion, serviceVersions: { ...listed, ...recorded.serviceVersions } };
}

/** For `testForMarking`. @returns undefined if the student had the present versions */
export function otherVersionsOf(source: HandInSource): KnownVersions | undefined {
	const versions = studentsVersions(source, 0);
	const raised = Object.entries(versions.serviceVersions).filter(([, version]) => version > 1);
	const isPresent =
		versions.engineVersion === engineVersion &&
		canonicalJson(Object.fromEntries(raised)) === canonicalJson(raisedVersions(registry));
	return isPresent ? undefined : versions;
}

interface DecidingRun {
	readonly plan: Plan;
	readonly expressions: readonly string[];
	readonly isRecorded: boolean;
}

/** @returns phrases such as `the check db.noLostWrite` */
function describeChanges(header: KnownVersions, { plan, expressions, isRecorded }: DecidingRun): readonly string[] {
	const services = isRecorded ? [] : changedParts({ header, plan }, registry).filter(({ part }) => registry.has(part));
	return [
		...changedInvariants({ header, plan }, expressions, registry).map((name) => `the check ${name}`),
		...services.map(({ part }) => `the service ${part}`),
	];
}

interface AnswerContext extends HandInSource, VerifyContext {
	/** The lesson as stored in the answer key, with its solutions. */
	readonly solved: Lesson;
	readonly logged: HandInLog;
}

/**
 * The expressions that can decide a question's points: its own, and the earlier goals in its run, because a run stops
 * when it reaches a goal.
 */
function decidingExpressions({ steps }: Lesson, questionId: string): readonly string[] {
	let goals: readonly string[] = [];
	for (const block of steps.flatMap(({ blocks }) => blocks)) {
		if (block.kind === "run" || block.kind === "try") goals = [];
		const hasGoal = block.kind === "wait" || block.kind === "task" || block.kind === "try";
		if (hasGoal) goals = [...goals, ...conditionParts(block.condition)];
		if (!("id" in block) || block.id !== questionId) continue;
		if (block.kind === "number") return isExpression(block.answer) ? [...goals, block.answer] : [];
		return hasGoal || (block.kind === "select" && !needsOnlyLab(block)) ? goals : [];
	}
	return [];
}

/** The ends of the runs that decide an answer. A `try` block also runs adjacent values, which no hand-in records. */
function decidingPoints(
	{ question, input, point }: StudentAnswer,
	{ logged, simulator, watch }: AnswerContext,
): readonly RunPoint[] {
	if (point === null || input === null) return [];
	if (question.kind !== "try") return [point];
	const points: RunPoint[] = [];
	const trial = tryInput({ ...logged, isAssigned: true }, question, input);
	for (let next = trial.next(); next.done !== true; next = trial.next(simulator.answer({ query: next.value, watch })))
		if (next.value.kind === "goal") points.push(next.value.point);
	return points;
}

function changesBehind(answer: StudentAnswer, context: AnswerContext): readonly string[] {
	const { solved, logged, simulator } = context;
	const expressions = decidingExpressions(solved, answer.question.id);
	if (expressions.length === 0) return [];
	const recording = logged.runs.get(answer.question.id);
	return decidingPoints(answer, context).flatMap((point, index) =>
		describeChanges(studentsVersions(context, recording?.run ?? 0), {
			plan: simulator.planOf(point.setup),
			expressions,
			isRecorded: index === 0 && recording !== undefined,
		}),
	);
}

/** @returns the changes by question id, only for the questions that have some */
export function findChangedAnswers(
	answers: readonly StudentAnswer[],
	context: AnswerContext,
): ReadonlyMap<string, readonly string[]> {
	const entries = answers.map((answer) => [answer.question.id, changesBehind(answer, context)] as const);
	return new Map(entries.filter(([, changes]) => changes.length > 0));
}

export interface CodeToMark extends CodeToTest {
	/** The student's, unless they are the present ones. */
	readonly otherVersions?: KnownVersions | undefined;
}

export interface MarkingVerdict extends ProgramVerdict {
	/** The student's version of Quorate may have given another verdict because of these. */
	readonly changes?: readonly string[];
}

/** Tests a program or design. No run of its test is recorded. */
export function testForMarking(context: EngineContext, toMark: CodeToMark): MarkingVerdict {
	const verdict = testCode(context, toMark);
	if (toMark.otherVersions === undefined) return verdict;
	// Every release refuses code that does not compile.
	const setup = nullOnError(() => {
		const lab = labWithCode(context.services, toMark.lesson, toMark.block, toMark.code);
		return prepareSearch(context, lab, testSpec(describeLab(lab.text, lab.fileName).search, testOverrides(toMark)));
	});
	if (setup === null) return verdict;
	const { plan, checks } = setup;
	const expressions = [...plan.checks, ...checks].map(({ expression }) => expression);
	return { ...verdict, changes: describeChanges(toMark.otherVersions, { plan, expressions, isRecorded: false }) };
}
