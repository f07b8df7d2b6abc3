/**
 * Checks a lesson against its runs: drives the engine like a student who asks for every solution, and tests each claim
 * and value.
 */

import { formatDurationUs } from "../../shared/units.ts";
import type { BlockOf } from "../../teaching/lesson/lesson.ts";
import { pauseConditionOf, type Remark, remarksOf } from "../../teaching/lesson/lesson.ts";
import type { PlanCompiler } from "../../teaching/lesson/parsing/lab-validator.ts";
import type { ParsedLesson } from "../../teaching/lesson/parsing/parse-lesson.ts";
import type { LessonAction } from "../../teaching/lesson/progress/action-log.ts";
import { deriveProgress } from "../../teaching/lesson/progress/engine.ts";
import { foldLog } from "../../teaching/lesson/progress/lesson-work.ts";
import { type BlockProgress, isRunBlock, type StepProgress, stepAt } from "../../teaching/lesson/progress/progress.ts";
import { matchesNumber } from "../../teaching/lesson/progress/remarks.ts";
import {
	isMet,
	type RunPoint,
	type RunValue,
	type Simulated,
	valuesAt,
} from "../../teaching/lesson/progress/simulation.ts";
import { conditionAt } from "../../teaching/lesson/progress/tasks.ts";
import { expectedNumber } from "../../teaching/lesson/questions/number.ts";
import { findCorrectSelection } from "../../teaching/lesson/questions/select.ts";
import { conditionParts, expressionsInTexts } from "../../teaching/lesson/text/expression-syntax.ts";
import { blockTexts, expressionsInLesson } from "../../teaching/lesson/text/expressions.ts";
import { pointAtMoment } from "../../teaching/lesson/walkthrough/resolve.ts";
import { questionTexts } from "../../teaching/lesson/walkthrough/walkthrough.ts";
import type { EngineContext } from "../context.ts";
import { LessonSimulator } from "./lesson-simulator.ts";

/** A statement of the lesson that its run contradicts. */
export interface Finding {
	readonly line: number;
	readonly message: string;
}

export interface WalkOptions {
	readonly seed: number;
	readonly planOf: PlanCompiler;
	/** Called with each solved step. */
	readonly onStep?: (step: StepProgress, simulate: <Result>(task: Simulated<Result>) => Result) => void;
}

/** The lesson's expressions, plus those of its claims and chart series. */
export function checkedExpressions({ lesson, claims }: ParsedLesson): readonly string[] {
	const series = lesson.steps.flatMap(({ blocks }) =>
		blocks.flatMap((block) => (block.kind === "show" ? block.series : [])),
	);
	return [
		...expressionsInLesson(lesson),
		...claims.map(({ condition }) => condition),
		...series.map(({ expression }) => expression),
	];
}

/** @returns findings in the order of the lesson */
export function walkLesson(
	context: EngineContext,
	parsed: ParsedLesson,
	{ seed, planOf, onStep }: WalkOptions,
): readonly Finding[] {
	const { lesson } = parsed;
	const simulator = new LessonSimulator(context, planOf);
	const watch = checkedExpressions(parsed);
	const simulate = <Result>(task: Simulated<Result>): Result => simulator.run(task, watch);
	const log: LessonAction[] = [];
	const derive = (index: number): StepProgress =>
		stepAt(simulate(deriveProgress({ lesson, seed, isAssigned: false }, foldLog(log))), index);
	// Step by step, so that each run only moves forward.
	return lesson.steps.flatMap((_, index) => {
		log.push({ kind: "next", to: index });
		for (const { key, block } of derive(index).blocks)
			log.push({ kind: isRunBlock(block) ? "run" : "reveal", block: key });
		const step = derive(index);
		onStep?.(step, simulate);
		return simulate(checkStep(parsed, step));
	});
}

/** Tests the claims, values and solutions of a completed step. */
export function* checkStep({ claims, lines }: ParsedLesson, step: StepProgress): Simulated<readonly Finding[]> {
	const findings: Finding[] = [];
	const report = (line: number, messages: readonly string[]): void =>
		void findings.push(...messages.map((message) => ({ line, message })));
	report(lines[step.index]?.[0] ?? 1, yield* missingValues([step.heading], step.before));
	for (let index = 0; index <= step.blocks.length; index++) {
		const point = step.blocks[index - 1]?.after ?? step.before;
		for (const { condition, line } of claims.filter((claim) => claim.step === step.index && claim.block === index))
			report(line, yield* describeUnmet(condition, point, (part) => `"${part}" is not true`));
		const progress = step.blocks[index];
		if (progress === undefined) break;
		const { before, after } = blockTexts(progress.block);
		if (progress.block.kind === "walkthrough") {
			report(lines[step.index]?.[index] ?? 1, yield* checkWalkthrough(progress.block, progress.walked));
			continue;
		}
		const messages = [
			...(yield* missingValues(before, progress.before)),
			...(yield* checkBlock(progress)),
			...(yield* missingValues(after, progress.after)),
		];
		for (const remark of remarksOf(progress.block)) messages.push(...(yield* checkRemark(remark, progress)));
		report(lines[step.index]?.[index] ?? 1, messages);
	}
	return findings;
}

const formatTimeSuffix = (point: RunPoint | null): string =>
	point === null ? "" : ` at ${formatDurationUs(point.atUs)}`;

function* readValue(expression: string, point: RunPoint | null): Simulated<RunValue | null> {
	return (yield* valuesAt(point, [expression])).get(expression) ?? null;
}

function* missingValues(texts: readonly string[], point: RunPoint | null): Simulated<readonly string[]> {
	const expressions = expressionsInTexts(texts);
	const values = yield* valuesAt(point, expressions);
	return expressions
		.filter((name) => (values.get(name)?.text ?? "") === "")
		.map((name) => `{${name}} has no value${formatTimeSuffix(point)}`);
}

/** Ends before the period, which belongs to the value. */
const comparisonPattern = /\s*(?:<=|>=|==|!=|<|>).*?(?=\s(?:after|before|between)\s|$)/;

/** Describes the first false part of a condition, with the value that was compared. */
function* describeUnmet(
	condition: string,
	point: RunPoint | null,
	describe: (part: string) => string,
): Simulated<readonly string[]> {
	for (const part of conditionParts(condition)) {
		if ((yield* readValue(part, point))?.number === 1) continue;
		const expression = part.replace(/^not\s+/, "").replace(comparisonPattern, "");
		const observed = (yield* readValue(expression, point))?.text ?? "";
		return [`${describe(part)}${observed === "" ? "" : `; the value is ${observed}`}${formatTimeSuffix(point)}`];
	}
	return [];
}

/** A remark must describe an attempt that the student can make, and that is not the solution. */
function* checkRemark({ answer, condition }: Remark, { block, before }: BlockProgress): Simulated<readonly string[]> {
	const subject = `the remark or hint for "${answer ?? condition}"`;
	if (answer === undefined)
		return block.kind !== "try" && condition !== undefined && (yield* isMet(condition, before))
			? [`${subject} applies before the student has done anything${formatTimeSuffix(before)}`]
			: [];
	if (block.kind === "select")
		return (yield* findCorrectSelection({ ...block, condition: answer }, before)) === ""
			? [`${subject} matches nothing${formatTimeSuffix(before)}`]
			: [];
	const matchesSolution =
		block.kind === "number"
			? matchesNumber(answer, (yield* expectedNumber(block, before))?.value ?? Number.NaN, block.tolerance)
			: block.kind === "try" && condition === undefined && matchesNumber(answer, Number(block.solution));
	return matchesSolution ? [`${subject} applies to the right answer too`] : [];
}

function* checkWalkthrough(block: BlockOf<"walkthrough">, point: RunPoint | null): Simulated<readonly string[]> {
	if (point === null) return ["expected run=compared only in the step after ::compare"];
	const { walkthrough, text } = yield { kind: "walkthrough", point, block };
	if (walkthrough === undefined) return [text];
	const messages: string[] = [];
	for (const [index, sentence] of block.sentences.entries()) {
		const [question = "", ...answers] = questionTexts(sentence.question);
		messages.push(
			...(yield* missingValues([question], pointAtMoment(point, walkthrough, index - 1))),
			...(yield* missingValues([sentence.text, ...answers], pointAtMoment(point, walkthrough, index))),
		);
	}
	return messages;
}

function* checkBlock({
	block,
	before,
	after,
	compared,
	status,
	clock,
	trials,
}: BlockProgress): Simulated<readonly string[]> {
	switch (block.kind) {
		case "run":
		case "continue":
		case "compare": {
			// The engine simulates only on demand. A run that no text reads must work, too.
			const point = compared ?? after;
			if (point !== null) yield { kind: "values", point, expressions: [] };
			const condition = pauseConditionOf(block);
			if (condition === null) return [];
			return yield* describeUnmet(
				condition,
				point,
				(part) => `the run should pause when "${part}", but it is not true`,
			);
		}
		case "show": {
			const values = yield* valuesAt(
				before,
				block.series.map(({ expression }) => expression),
			);
			return [...values].flatMap(([expression, value]) =>
				value === null ? [`"${expression}" has no value${formatTimeSuffix(before)}`] : [],
			);
		}
		case "number":
			return (yield* expectedNumber(block, before)) === null
				? [`"${block.answer}" is not a number${formatTimeSuffix(before)}`]
				: [];
		case "select":
			return (yield* findCorrectSelection(block, before)) === ""
				? [`there is no ${block.condition} to select${formatTimeSuffix(before)}`]
				: [];
		case "wait":
		case "task":
		case "try":
			if (status === "done" && clock?.elapsedUs === 0)
				return [`"${block.condition}" is true before the student has done anything${formatTimeSuffix(before)}`];
			for (const { condition } of block.kind === "try" ? [] : (block.deadEnds ?? []))
				for (const point of [before, after])
					if (yield* isMet(condition, point))
						return [`the task can be solved, but ::stuck with "${condition}" is true${formatTimeSuffix(point)}`];
			if (trials.at(-1)?.outcome === "notLimit")
				return [`"${block.condition}" is true also one step below and above the solution${formatTimeSuffix(after)}`];
			return yield* describeUnmet(
				block.kind === "try" ? block.condition : yield* conditionAt(block, before),
				after,
				(part) => `the solution does not make "${part}" true`,
			);
		default:
			return [];
	}
}
