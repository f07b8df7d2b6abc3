/**
 * Implements `quorate assignment work`: converts an answer sheet (a student's text file of answers) into the log of
 * actions that the same answers would produce in the window. A lesson consists of steps, and a step of blocks: texts,
 * runs, questions and tasks.
 */

import type { LessonSimulator } from "../../../engine/lesson/lesson-simulator.ts";
import { describeVerdict, testCode } from "../../../engine/program-test/program-tests.ts";
import { parseRule } from "../../../shared/command/command-rule.ts";
import { parseDelayedCommand } from "../../../shared/command/delayed-command.ts";
import { describeDesignRules } from "../../../shared/design/rules-text.ts";
import { readTask } from "../../../shared/design/task.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { languageOf } from "../../../shared/program/language.ts";
import { normaliseLine } from "../../../shared/text/typed-text.ts";
import type { LoggedLesson } from "../../../teaching/assignment/answers.ts";
import { describeLevels } from "../../../teaching/assignment/program-verdict.ts";
import { isGradable, qualifiedQuestionId } from "../../../teaching/assignment/questions.ts";
import type { AssignedCase } from "../../../teaching/assignment/student.ts";
import { optionTexts, stampActions } from "../../../teaching/lesson/editions/layout.ts";
import {
	isDesign,
	labTextOf,
	languageBlocks,
	type ProgramBlock,
	starterCode,
} from "../../../teaching/lesson/exercise.ts";
import { type Lesson, type LessonBlock, lessonLimits } from "../../../teaching/lesson/lesson.ts";
import { labelStyleOf, optionLabel } from "../../../teaching/lesson/option-references.ts";
import type { PlanCompiler } from "../../../teaching/lesson/parsing/lab-validator.ts";
import {
	type ActionLog,
	type LessonAction,
	languageField,
	logLimits,
} from "../../../teaching/lesson/progress/action-log.ts";
import { deriveProgress } from "../../../teaching/lesson/progress/engine.ts";
import { foldLog } from "../../../teaching/lesson/progress/lesson-work.ts";
import { readNewNumber } from "../../../teaching/lesson/progress/parameter-value.ts";
import { type BlockProgress, type StepProgress, stepAt } from "../../../teaching/lesson/progress/progress.ts";
import { parseSelected } from "../../../teaching/lesson/progress/selection.ts";
import {
	fillPlaceholdersAt,
	type RunPoint,
	type Simulated,
	valuesAt,
} from "../../../teaching/lesson/progress/simulation.ts";
import { scriptToMoves } from "../../../teaching/lesson/progress/tasks.ts";
import { findKind, isQuestion, kindOf } from "../../../teaching/lesson/questions/question-kinds.ts";
import { isRight } from "../../../teaching/lesson/questions/verdict.ts";
import { expressionsInTexts, splitCommands } from "../../../teaching/lesson/text/expression-syntax.ts";
import { expressionsInLesson } from "../../../teaching/lesson/text/expressions.ts";
import { formatNumberWithUnit, readTypedNumber } from "../../../teaching/lesson/text/typed-number.ts";
import { engineContext } from "../../run/engine-context.ts";
import { requireLanguage } from "../lesson-catalog/lesson-exercise.ts";
import type { AnswerSheet } from "./answer-sheet.ts";

export interface WorkOptions {
	/** This student's version of each lesson, with its seed. */
	readonly cases: readonly AssignedCase[];
	readonly sheet: AnswerSheet;
	readonly simulator: LessonSimulator;
	/** Receives what the student reads, in order. */
	print(text: string): void;
}

export interface CompletedWork {
	readonly lessons: readonly LoggedLesson[];
	/**
	 * Names of the unanswered questions (`missing`), and of the tasks whose answer does not reach the goal (`unsolved`).
	 */
	readonly missing: readonly string[];
	readonly unsolved: readonly string[];
	/** One line for each program that does not pass the students' test. */
	readonly failedTests: readonly string[];
}

/** @throws QuorateError `usage` for an answer that cannot be read, `command-invalid` */
export function applyAnswerSheet(options: WorkOptions): CompletedWork {
	const incomplete: IncompleteAnswers = { missing: [], unsolved: [], failedTests: [] };
	const lessons = options.cases.map((assigned) =>
		options.simulator.run(applySheetToLesson(assigned, options, incomplete), expressionsInLesson(assigned.lesson)),
	);
	return { lessons, ...incomplete };
}

type IncompleteAnswers = { readonly missing: string[]; readonly unsolved: string[]; readonly failedTests: string[] };

const gapNote =
	"[The names and numbers of your run appear in this step once you have answered the tasks before them.]\n";

function* lacksValue(texts: readonly string[], point: RunPoint | null): Simulated<boolean> {
	const expressions = expressionsInTexts(texts);
	const values = yield* valuesAt(point, expressions);
	return expressions.some((expression) => !values.get(expression)?.text);
}

function* applySheetToLesson(
	{ lesson, seed }: AssignedCase,
	{ sheet, simulator, print }: WorkOptions,
	incomplete: IncompleteAnswers,
): Simulated<LoggedLesson> {
	const { missing, unsolved } = incomplete;
	const log: LessonAction[] = [];
	function* deriveStep(index: number): Simulated<StepProgress> {
		return stepAt(yield* deriveProgress({ lesson, seed, isAssigned: true }, foldLog(log)), index);
	}
	print(`# ${lesson.title}`);
	for (const [index, { heading, blocks }] of lesson.steps.entries()) {
		log.push({ kind: "next", to: index });
		print(`\n## ${index + 1}. ${yield* fillPlaceholdersAt(heading, (yield* deriveStep(index)).before)}\n`);
		let hasGap = false;
		for (const [position, block] of blocks.entries()) {
			const progress = (yield* deriveStep(index)).blocks[position] as BlockProgress;
			const texts = printedTexts(block);
			for (const text of texts) print(yield* fillPlaceholdersAt(text, progress.before));
			hasGap ||= yield* lacksValue(texts, progress.before);
			if (block.kind === "program") {
				log.push(...applyProgramAnswer({ lesson, block }, { sheet, print }, incomplete));
				continue;
			}
			// Predictions give no points. The lookup only keeps an answer to one from being rejected as an unknown question.
			if (block.kind === "predict") sheet.get(lesson.id, block.id);
			const questionId = block.kind === "wait" ? `step ${index + 1}` : isGradable(block) ? block.id : null;
			const name = qualifiedQuestionId(lesson.id, questionId ?? "");
			const answerText =
				questionId === null ? undefined : sheet.get(lesson.id, questionId, block.kind === "write" ? "text" : "value");
			if (answerText !== undefined) {
				log.push(...parseAnswerActions(progress, { written: answerText, name, planOf: simulator.planOf }));
				print(`> ${answerText}${formatParsedNumberNote(block, answerText)}\n`);
			} else if (questionId !== null) {
				print(`[no answer: ${lesson.id}, ${questionId}]\n`);
				missing.push(name);
			}
			const { status, verdict } = (yield* deriveStep(index)).blocks[position] as BlockProgress;
			if (verdict !== null && "problem" in verdict) throw new QuorateError("usage", `${name}: ${verdict.problem}`);
			if (verdict !== null && !isRight(verdict)) unsolved.push(name);
			if (status === "open") log.push({ kind: "skip", block: progress.key });
		}
		if (hasGap) print(gapNote);
	}
	return { lesson, seed, log: stampActions({ lesson, isAssigned: true }, [...log, { kind: "finish" }]) };
}

/**
 * Prints the student's code, or else the starter code in each language, and tests it as the window's "Test" does. The
 * name of the student's file tells the language.
 */
function applyProgramAnswer(
	{ lesson, block: exercise }: { readonly lesson: Lesson; readonly block: ProgramBlock },
	{ sheet, print }: Pick<WorkOptions, "sheet" | "print">,
	{ missing, failedTests }: IncompleteAnswers,
): ActionLog {
	const { id } = exercise;
	const name = qualifiedQuestionId(lesson.id, id);
	const file = sheet.get(lesson.id, id);
	const code = sheet.getCode(lesson.id, id, isDesign(exercise) ? "design" : "program");
	const block =
		file === undefined || isDesign(exercise) ? exercise : requireLanguage(lesson, exercise, languageOf(file));
	if (code === undefined || code.trim() === starterCode(lesson, block).trim()) {
		if (isDesign(block)) {
			for (const paragraph of describeDesignRules(readTask(labTextOf(lesson, block)))) print(`${paragraph}\n`);
			print(`Save your design in a file. Your answer is the name of that file, such as "${id}: ./${block.file}".\n`);
		}
		for (const each of languageBlocks(block)) {
			const heading = isDesign(each) ? "Starting design" : `Starter code of ${each.file}`;
			print(`[no answer: ${lesson.id}, ${id}] ${heading}:\n\n${starterCode(lesson, each).trimEnd()}\n`);
		}
		missing.push(name);
		return [{ kind: "skip", block: id }];
	}
	print(`> ${block.file}:\n\n${code.trimEnd()}\n`);
	const verdict = testCode(engineContext, { lesson, block, code });
	if (verdict.status === "passed") print(`${verdict.summary}\n`);
	else {
		const levels = verdict.levels === undefined ? "" : `${describeLevels(verdict.levels)} `;
		failedTests.push(`${name} does not pass the test. ${levels}${describeVerdict(verdict)}`);
	}
	return [{ kind: "code", block: block.id, text: code, ...languageField(block.file) }];
}

/** A prediction gives no points, so the sheet does not offer its options. */
const optionsOf = (block: LessonBlock): readonly string[] => (block.kind === "predict" ? [] : optionTexts(block));

/** A sheet gives the number of an option, whichever letter other options call it by. */
function printedOptions(block: LessonBlock): readonly string[] {
	const style = block.kind === "choice" && block.hasFixedOrder ? labelStyleOf(block) : null;
	const letterOf = (index: number): string =>
		style === null || style === "123" ? "" : `(${optionLabel(style, index)}) `;
	return optionsOf(block).map((option, index) => `${index + 1}. ${letterOf(index)}${option}`);
}

function printedTexts(block: LessonBlock): readonly string[] {
	if (block.kind === "result") return [`${block.happened}\n`];
	const unit = "unit" in block && block.unit !== "" ? ` [${block.unit}]` : "";
	const sheetRules = isQuestion(block) ? kindOf(block).sheet?.describeRules(block) : undefined;
	const rules = sheetRules === undefined ? [] : [`${sheetRules}\n`];
	return "text" in block ? [`${block.text}${unit}\n`, ...rules, ...printedOptions(block)] : [];
}

function formatParsedNumberNote(block: LessonBlock, answerText: string): string {
	const parsed = "unit" in block ? readTypedNumber(answerText, block.unit) : null;
	return parsed === null || "problem" in parsed || String(parsed.value) === answerText
		? ""
		: ` (read as ${formatNumberWithUnit(parsed)})`;
}

interface SheetEntry {
	/** The answer as written in the sheet. */
	readonly written: string;
	/** `lesson/question`, for error messages. */
	readonly name: string;
	readonly planOf: PlanCompiler;
}

/**
 * Converts one answer to log actions. `key` identifies the block, `before` is the run at its start, and `clock` is
 * non-null if it takes commands.
 */
function parseAnswerActions(
	{ key, block, before, clock }: BlockProgress,
	{ written: answerText, name, planOf }: SheetEntry,
): ActionLog {
	const reject = (message: string): never => {
		throw new QuorateError("usage", `${name}: ${message}`);
	};
	const charsMax = clock === null ? lessonLimits.textChars : logLimits.lineChars;
	if (answerText.length > charsMax) reject(`expected at most ${charsMax} characters; found ${answerText.length}`);
	if (clock !== null && before !== null) {
		const lines = normaliseLine(answerText).split("\n").flatMap(splitCommands);
		const plan = planOf(before.setup);
		try {
			for (const line of lines) parseRule(parseDelayedCommand(line).command, plan);
		} catch (error) {
			if (!(error instanceof QuorateError)) throw error;
			throw new QuorateError(error.code, `${name}: ${error.message}`, { advice: error.advice, cause: error });
		}
		return scriptToMoves(key, lines, clock);
	}
	const parsed = "unit" in block ? readNewNumber(block, answerText) : null;
	if (parsed !== null && "problem" in parsed) reject(`cannot read "${answerText}". ${parsed.problem}`);
	if (block.kind === "select" && before !== null && parseSelected(answerText, planOf(before.setup)) === null)
		reject(`expected a part of the run, such as node web-3, link web-3 balancer or event 812; found "${answerText}"`);
	const syntax = findKind(block)?.sheet;
	if (answerText.trim().toLowerCase() === syntax?.word)
		return [{ kind: "answer", block: key, chosen: [], text: syntax.word }];
	const optionCount = optionsOf(block).length;
	if (optionCount === 0) return [{ kind: "answer", block: key, chosen: [], text: answerText }];
	const chosen = [...new Set(answerText.split(/[\s,;]+/).map((number) => Number(number) - 1))];
	if (chosen.some((index) => !Number.isInteger(index) || index < 0 || index >= optionCount))
		reject(`expected numbers from 1 to ${optionCount}, such as 2; found "${answerText}"`);
	if (syntax !== undefined && isQuestion(block) && !kindOf(block).canSubmit(block, { chosen, text: "" }))
		reject(`expected ${syntax.expected}; found "${answerText}"`);
	return [{ kind: "answer", block: key, chosen, text: "" }];
}
