/**
 * Tests code for a lesson's `program` block in the sandbox, on the calling thread. Limits are counts, so every computer
 * gets the same verdict.
 */

import type { TestVerdict } from "../../shared/batch/test-verdict.ts";
import { QuorateError } from "../../shared/errors.ts";
import { languageOf, type ProgramLanguage, programLanguages } from "../../shared/program/language.ts";
import type { SearchSpec } from "../../shared/search/search-spec.ts";
import { levelsToTest, levelVerdicts, type ProgramVerdict } from "../../teaching/assignment/program-verdict.ts";
import { isDesign, languageBlocks, type ProgramBlock, starterCode } from "../../teaching/lesson/exercise.ts";
import type { Lesson } from "../../teaching/lesson/lesson.ts";
import type { Level } from "../../teaching/lesson/level.ts";
import type { ParsedLesson } from "../../teaching/lesson/parsing/parse-lesson.ts";
import type { EngineContext } from "../context.ts";
import type { Finding } from "../lesson/lesson-walk.ts";
import { testInline } from "./inline-test.ts";
import { labWithCode } from "./lab-with-code.ts";

export interface CodeToTest {
	readonly lesson: Pick<Lesson, "labs">;
	readonly block: ProgramBlock;
	readonly code: string;
	/** Defaults to that of the lab's own test, which students run. */
	readonly firstSeed?: number | undefined;
}

export function testOverrides({ block: { variant, parameters }, firstSeed }: CodeToTest): Partial<SearchSpec> {
	return {
		...(variant !== null && { variant }),
		...(firstSeed !== undefined && { firstSeed }),
		settings: Object.entries(parameters).map(([name, value]) => ({ name, value })),
	};
}

/**
 * Runs one level, or else the full test. Code that does not compile fails.
 * @throws QuorateError `usage` if the lab cannot be tested
 */
function testLevel(context: EngineContext, toTest: CodeToTest, level?: Level): TestVerdict {
	try {
		return testInline(
			context,
			labWithCode(context.services, toTest.lesson, toTest.block, toTest.code),
			testOverrides(toTest),
			level,
		);
	} catch (error) {
		if (!(error instanceof QuorateError) || error.code !== "lab-invalid") throw error;
		return {
			status: "failed",
			summary: isDesign(toTest.block) ? "The design was refused." : "The program does not compile.",
			explanation: error.message,
			seed: null,
			commands: [],
		};
	}
}

/** Runs the full test and, after a failure, the other levels. @throws QuorateError `usage` */
export function testCode(context: EngineContext, toTest: CodeToTest): ProgramVerdict {
	const { levels } = toTest.block;
	const full = testLevel(context, toTest);
	if (levels === undefined) return full;
	const verdicts = new Map(levelsToTest(levels, full).map((level) => [level.id, testLevel(context, toTest, level)]));
	return { ...full, levels: levelVerdicts(levels, full, verdicts) };
}

/** One line for a terminal. Programs choose parts of the text, so it has no control characters. */
export function describeVerdict({ summary, explanation, cause }: TestVerdict): string {
	const faults = cause?.faults ?? [];
	return [summary, explanation, faults.length === 0 ? "" : `Faults: ${faults.join("; ")}`]
		.join(" ")
		.replaceAll(/[\s\p{Cc}]+/gu, " ")
		.trim();
}

const idleCode = { javascript: "export default function () {}\n", python: "def main(node):\n    pass\n" } as const;

/** A level must require progress, and more than the starter code does. */
function findUnearnedCredit(context: EngineContext, toTest: CodeToTest, subject: string): readonly string[] {
	const { status, levels = [] } = testCode(context, toTest);
	if (status === "passed") return [`${subject} passes the test already`];
	const advice = isDesign(toTest.block)
		? 'start with less, or give that level no weight, as in weights="0 1 1 1"'
		: "make that level harder, or give it weight=0";
	return levels
		.filter((level) => level.status === "passed" && level.weight > 0)
		.map(({ id }) => `${subject} earns the level ${id}; ${advice}`);
}

/** Marking skips the other levels of a program that passes the full test, so it would not notice an impossible one. */
function findSolutionProblems(context: EngineContext, toTest: CodeToTest, subject: string): readonly string[] {
	const full = testLevel(context, toTest);
	if (full.status !== "passed") return [`${subject} does not pass. ${describeVerdict(full)}`];
	return (toTest.block.levels ?? []).flatMap((level) => {
		const verdict = level.test === null ? full : testLevel(context, toTest, level);
		return verdict.status === "passed"
			? []
			: [`${subject} does not pass the level ${level.id}. ${describeVerdict(verdict)}`];
	});
}

/** With levels, a program that does nothing must not earn points either. That is the same in every language. */
function checkExercise(
	context: EngineContext,
	{ lesson, solutions }: ParsedLesson,
	blocks: readonly ProgramBlock[],
	firstSeed: number | undefined,
): readonly string[] {
	return blocks.flatMap((block, index) => {
		const language = languageOf(block.file);
		const withCode = (code: string): CodeToTest => ({ lesson, block, code, firstSeed });
		const starter = isDesign(block) ? "the starting design" : `the starter code ${block.file}`;
		const messages = [...findUnearnedCredit(context, withCode(starterCode(lesson, block)), starter)];
		if (block.levels !== undefined && index === 0 && !isDesign(block))
			messages.push(...findUnearnedCredit(context, withCode(idleCode[language]), "a program that does nothing"));
		const solution = solutions.get(block.id)?.find(({ fileName }) => languageOf(fileName) === language);
		if (solution !== undefined)
			messages.push(...findSolutionProblems(context, withCode(solution.code), `the solution ${solution.fileName}`));
		return messages;
	});
}

/** Reports each exercise whose starter code earns points, or whose solution fails a test, in one of the languages. */
export function checkExercises(
	context: EngineContext,
	parsed: ParsedLesson,
	firstSeed?: number,
	languages: readonly ProgramLanguage[] = programLanguages,
): readonly Finding[] {
	const findings: Finding[] = [];
	for (const [stepIndex, { blocks }] of parsed.lesson.steps.entries())
		for (const [blockIndex, block] of blocks.entries()) {
			if (block.kind !== "program") continue;
			const line = parsed.lines[stepIndex]?.[blockIndex] ?? 1;
			const allowed = languageBlocks(block).filter(
				({ file }) => isDesign({ file }) || languages.includes(languageOf(file)),
			);
			findings.push(...checkExercise(context, parsed, allowed, firstSeed).map((message) => ({ line, message })));
		}
	return findings;
}
