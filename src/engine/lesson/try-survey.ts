/**
 * Tests each `try` block of a lesson with values across its parameter's range, and finds the remarks that cannot point
 * towards a solution. This takes many runs, so only the author's check does it.
 */

import { expressionsInLesson } from "../../application/lesson/expressions.ts";
import type { PlanCompiler, RunSetup } from "../../application/lesson/lab-validator.ts";
import { type BlockOf, type Remark, remarksOf } from "../../application/lesson/lesson.ts";
import type { ParsedLesson } from "../../application/lesson/parse-lesson.ts";
import { initialRunPoint, type LessonCase, type Trial } from "../../application/lesson/progress.ts";
import { responsesToTrial } from "../../application/lesson/remarks.ts";
import { defaultLessonSeed, type Simulated } from "../../application/lesson/simulation.ts";
import { tryValue } from "../../application/lesson/tasks.ts";
import { isUnloggedBug, QuorateError, required } from "../../shared/errors.ts";
import { describeLab } from "../../shared/lab/compile.ts";
import type { EngineContext } from "../context.ts";
import type { LabText } from "../run/lab-text.ts";
import { LessonSimulator } from "./lesson-simulator.ts";
import type { Finding } from "./lesson-walk.ts";
import { valuesToTry } from "./try-values.ts";

/** The end of a parameter's range can give a run that would take hours. */
const eventsMax = 2_000_000;

interface TriedValue {
	readonly value: number;
	/** `untested`: the lab refuses the value, or the run is too long. */
	readonly outcome: Trial["outcome"] | "untested";
}

type Attempt = TriedValue & { readonly responses: readonly Remark[] };

export interface TrySurvey {
	readonly id: string;
	readonly line: number;
	/** In ascending order. */
	readonly values: readonly TriedValue[];
	readonly summary: string;
	readonly warnings: readonly Finding[];
}

interface SurveyOptions {
	readonly planOf: PlanCompiler;
	readonly labOf: (setup: RunSetup) => LabText;
}

const outcomeLabels = {
	solved: "passes with",
	notLimit: "meets the condition, but not at its limit, with",
	failed: "fails with",
	untested: "could not be run with",
} as const;

const listValues = (attempts: readonly TriedValue[], unit: string): string =>
	`${attempts.map(({ value }) => value).join(", ")} ${unit}`.trim();

function summarise({ id, unit }: BlockOf<"try">, attempts: readonly Attempt[]): string {
	const parts = Object.entries(outcomeLabels).flatMap(([wanted, label]) => {
		const matching = attempts.filter(({ outcome }) => outcome === wanted);
		return matching.length === 0 ? [] : `${label} ${listValues(matching, unit)}`;
	});
	return `#${id} ${parts.join("; ")}`;
}

function warnAbout(remark: Remark, attempts: readonly Attempt[], unit: string): readonly string[] {
	const shown = attempts.filter(({ responses }) => responses.includes(remark));
	const between = attempts.filter(
		({ value, outcome }) =>
			outcome === "solved" && shown.some((other) => other.value < value) && shown.some((other) => other.value > value),
	);
	if (between.length === 0) return [];
	const subject = `the ${remark.isHint ? "hint" : "remark"} "${remark.text}"`;
	return [
		`${subject} appears both below and above a passing value: it appears with ${listValues(shown, unit)}, and the task passes with ${listValues(between, unit)}`,
	];
}

function* attempt(lessonCase: LessonCase, block: BlockOf<"try">, value: number): Simulated<Attempt> {
	const trial = yield* tryValue(lessonCase, block, value);
	if ("problem" in trial) return { value, outcome: "untested", responses: [] };
	return { value, outcome: trial.outcome, responses: yield* responsesToTrial(block, trial) };
}

/** Uses the seed that students have in practice, which is where they see remarks. */
export function surveyTries(
	context: EngineContext,
	{ lesson, lines }: ParsedLesson,
	{ planOf, labOf }: SurveyOptions,
): readonly TrySurvey[] {
	const lessonCase = { lesson, seed: defaultLessonSeed, isAssigned: false };
	const simulator = new LessonSimulator(context, planOf, eventsMax);
	const survey = (block: BlockOf<"try">, line: number): TrySurvey => {
		const { parameters } = describeLab(labOf(initialRunPoint(lessonCase, block).setup).text);
		const parameter = parameters.find(({ name }) => name === block.parameter);
		const watch = expressionsInLesson({ steps: [{ heading: "", isOptional: false, blocks: [block] }] });
		const attempts = valuesToTry(block, required(parameter, "the parameter of a try block")).map((value): Attempt => {
			try {
				return simulator.run(attempt(lessonCase, block, value), watch);
			} catch (error) {
				if (!(error instanceof QuorateError) || isUnloggedBug(error)) throw error;
				return { value, outcome: "untested", responses: [] };
			}
		});
		const warnings = remarksOf(block).flatMap((remark) => warnAbout(remark, attempts, block.unit));
		return {
			id: block.id,
			line,
			values: attempts.map(({ value, outcome }) => ({ value, outcome })),
			summary: summarise(block, attempts),
			warnings: warnings.map((message) => ({ line, message })),
		};
	};
	return lesson.steps.flatMap(({ blocks }, step) =>
		blocks.flatMap((block, index) => (block.kind === "try" ? survey(block, lines[step]?.[index] ?? 1) : [])),
	);
}
