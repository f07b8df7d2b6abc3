/**
 * Tests each `try` block of a lesson with values across its parameter's range, and finds the remarks that cannot point
 * towards a solution. This takes many runs, so only the author's check does it.
 */

import { isUnloggedBug, QuorateError, required } from "../../shared/errors.ts";
import { describeLab } from "../../shared/lab/compile.ts";
import { type BlockOf, type Remark, remarksOf } from "../../teaching/lesson/lesson.ts";
import type { PlanCompiler, RunSetup } from "../../teaching/lesson/parsing/lab-validator.ts";
import type { ParsedLesson } from "../../teaching/lesson/parsing/parse-lesson.ts";
import { initialRunPoint, type Trial } from "../../teaching/lesson/progress/progress.ts";
import { responsesToTrial } from "../../teaching/lesson/progress/remarks.ts";
import { defaultLessonSeed } from "../../teaching/lesson/progress/simulation.ts";
import { tryValue } from "../../teaching/lesson/progress/tasks.ts";
import { expressionsInLesson } from "../../teaching/lesson/text/expressions.ts";
import type { EngineContext } from "../context.ts";
import type { LabText } from "../run/lab-text.ts";
import { LessonSimulator } from "./lesson-simulator.ts";
import { valuesToTry } from "./try-values.ts";

/** The end of a parameter's range can give a run that would take hours. */
const eventsMax = 2_000_000;

interface Attempt {
	readonly value: number;
	/** `untested`: the lab refuses the value, or the run is too long. */
	readonly outcome: Trial["outcome"] | "untested";
	readonly responses: readonly Remark[];
}

export interface TrySurvey {
	readonly line: number;
	/** In ascending order. */
	readonly attempts: readonly Attempt[];
	readonly summary: string;
	readonly warnings: readonly string[];
}

const outcomeLabels = {
	solved: "passes with",
	notLimit: "meets the condition, but not at its limit, with",
	failed: "fails with",
	untested: "could not be run with",
} as const;

const listValues = (attempts: readonly Attempt[], unit: string): string =>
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
	const subject = `the ${remark.isHint ? "hint" : "remark"} "${remark.text}"`;
	const values = `it appears with ${listValues(shown, unit)}, and the task passes with ${listValues(between, unit)}`;
	const advice = "If it says which way to go, limit it to one side with `answer`";
	return between.length === 0 ? [] : [`${subject} appears both below and above a passing value: ${values}. ${advice}`];
}

/** Uses the seed that students have in practice, which is where they see remarks. */
export function surveyTries(
	context: EngineContext,
	{ lesson, lines }: ParsedLesson,
	{ planOf, labOf }: { readonly planOf: PlanCompiler; readonly labOf: (setup: RunSetup) => LabText },
): readonly TrySurvey[] {
	const lessonCase = { lesson, seed: defaultLessonSeed, isAssigned: false };
	const simulator = new LessonSimulator(context, planOf, eventsMax);
	const watch = expressionsInLesson(lesson);
	const attempt = (block: BlockOf<"try">, value: number): Attempt => {
		try {
			const trial = simulator.run(tryValue(lessonCase, block, value), watch);
			if (!("problem" in trial))
				return { value, outcome: trial.outcome, responses: simulator.run(responsesToTrial(block, trial), watch) };
		} catch (error) {
			if (!(error instanceof QuorateError) || isUnloggedBug(error)) throw error;
		}
		return { value, outcome: "untested", responses: [] };
	};
	const survey = (block: BlockOf<"try">, line: number): TrySurvey => {
		const { parameters } = describeLab(labOf(initialRunPoint(lessonCase, block).setup).text);
		const parameter = parameters.find(({ name }) => name === block.parameter);
		const attempts = valuesToTry(block, required(parameter, "its parameter")).map((value) => attempt(block, value));
		const warnings = remarksOf(block).flatMap((remark) => warnAbout(remark, attempts, block.unit));
		return { line, attempts, summary: summarise(block, attempts), warnings };
	};
	return lesson.steps.flatMap(({ blocks }, step) =>
		blocks.flatMap((block, index) => (block.kind === "try" ? survey(block, lines[step]?.[index] ?? 1) : [])),
	);
}
