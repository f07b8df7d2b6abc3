/**
 * Finds the answers that the student's version of Quorate may have judged differently, although their recording replays
 * exactly or they have none. They are left to the teacher, so that a corrected check or service changes no points by
 * itself. For programs and designs, see corrected-tests.ts.
 */

import { InvariantMonitor } from "../../../core/invariants.ts";
import type { Invariant } from "../../../core/node-api.ts";
import { LessonRun } from "../../../engine/lesson/lesson-run.ts";
import {
	type Correction,
	correctedServices,
	correctionsOf,
	invariantsIn,
	invariantVersion,
	lacksCorrection,
} from "../../../engine/services/corrections.ts";
import { registry } from "../../../os/registry.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { StudentAnswer } from "../../../teaching/assignment/answers.ts";
import { needsOnlyLab } from "../../../teaching/assignment/questions.ts";
import type { Lesson } from "../../../teaching/lesson/lesson.ts";
import type { RunPoint } from "../../../teaching/lesson/progress/simulation.ts";
import { tryInput } from "../../../teaching/lesson/progress/tasks.ts";
import { conditionParts, isExpression } from "../../../teaching/lesson/text/expression-syntax.ts";
import { engineContext } from "../../run/engine-context.ts";
import { recordedInvariantVersion } from "../../run/parts.ts";
import type { HandInLog, HandInSource } from "./hand-in-logs.ts";
import type { VerifyContext } from "./hand-in-runs.ts";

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

/** Replays the run only up to the point, so that a later difference does not affect an earlier answer. */
function differsFromVersion(invariant: Invariant, version: number, plan: Plan, point: RunPoint): boolean {
	const run = new LessonRun(engineContext, plan, point);
	const monitor = new InvariantMonitor(plan, [invariant]);
	run.kernel.log.observe(monitor);
	run.advanceTo({ ...point, atUs: Math.min(point.atUs, plan.untilUs) });
	if (monitor.differsFromVersion(version, point.atUs >= plan.untilUs)) return true;
	run.advanceTo(point);
	return monitor.differsFromVersion(version, false);
}

function runCorrections(answer: StudentAnswer, context: AnswerContext): readonly Correction[] {
	const { handIn, recordings, solved, logged, simulator } = context;
	const expressions = decidingExpressions(solved, answer.question.id);
	if (expressions.length === 0) return [];
	const recording = logged.runs.get(answer.question.id);
	const studentsVersion = (invariant: Invariant): number => {
		if (recording === undefined)
			return correctionsOf(invariant).findLast((own) => !lacksCorrection(handIn.quorate, own))?.version ?? 1;
		return recordings.use(recording.run, ({ header }) => recordedInvariantVersion(header, invariant));
	};
	return decidingPoints(answer, context).flatMap((point, index) => {
		const plan = simulator.planOf(point.setup);
		const invariants = invariantsIn(expressions, plan, registry).flatMap((invariant) => {
			const version = studentsVersion(invariant);
			// A later release can have a version that this one knows nothing about.
			if (version > invariantVersion(invariant)) return [{ kind: "invariant", name: invariant.name, version } as const];
			const missed = correctionsOf(invariant).filter((own) => own.version > version);
			return missed.filter((own) => differsFromVersion(invariant, own.version - 1, plan, point));
		});
		// `verifyRun` compares the events of a recorded run.
		const isRecorded = index === 0 && recording !== undefined;
		const lines = point.commands.map(({ line }) => line);
		const services = isRecorded ? [] : correctedServices(plan, registry, lines);
		return [...services.filter((service) => lacksCorrection(handIn.quorate, service)), ...invariants];
	});
}

/** @returns the corrections by question id, only for the questions that have some */
export function findCorrectedAnswers(
	answers: readonly StudentAnswer[],
	context: AnswerContext,
): ReadonlyMap<string, readonly Correction[]> {
	const entries = answers.map((answer) => [answer.question.id, runCorrections(answer, context)] as const);
	return new Map(entries.filter(([, corrections]) => corrections.length > 0));
}
