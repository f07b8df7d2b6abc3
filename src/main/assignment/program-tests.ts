/**
 * Tests code for a lesson's `program` block in the sandbox, on the calling thread. Limits are counts, so every computer
 * gets the same verdict.
 */

import { levelsToTest, levelVerdicts, type ProgramVerdict } from "../../shared/batch/program-verdict.ts";
import type { TestVerdict } from "../../shared/batch/test-verdict.ts";
import { QuorateError } from "../../shared/errors.ts";
import { type ProgramBlock, starterCode } from "../../shared/lesson/exercise.ts";
import type { Lesson } from "../../shared/lesson/lesson.ts";
import type { Level } from "../../shared/lesson/level.ts";
import type { ParsedLesson } from "../../shared/lesson/parse-lesson.ts";
import type { SearchSpec } from "../../shared/search/search-spec.ts";
import { testInline } from "../batch/inline-test.ts";
import { labWithCode } from "../run/lesson-exercise.ts";
import type { Finding } from "../run/lesson-walk.ts";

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
function testLevel(toTest: CodeToTest, level?: Level): TestVerdict {
	try {
		return testInline(labWithCode(toTest.lesson, toTest.block, toTest.code), testOverrides(toTest), level);
	} catch (error) {
		if (!(error instanceof QuorateError) || error.code !== "lab-invalid") throw error;
		return {
			status: "failed",
			summary: "The program does not compile.",
			explanation: error.message,
			seed: null,
			commands: [],
		};
	}
}

/** Runs the full test and, after a failure, the other levels. @throws QuorateError `usage` */
export function testCode(toTest: CodeToTest): ProgramVerdict {
	const { levels } = toTest.block;
	const full = testLevel(toTest);
	if (levels === undefined) return full;
	const verdicts = new Map(levelsToTest(levels, full).map((level) => [level.id, testLevel(toTest, level)]));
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

/** Reports each exercise whose starter code passes, or whose solution does not. */
export function checkExercises({ lesson, lines, solutions }: ParsedLesson, firstSeed?: number): readonly Finding[] {
	const findings: Finding[] = [];
	for (const [stepIndex, { blocks }] of lesson.steps.entries())
		for (const [blockIndex, block] of blocks.entries()) {
			if (block.kind !== "program") continue;
			const line = lines[stepIndex]?.[blockIndex] ?? 1;
			const test = (code: string): TestVerdict => testCode({ lesson, block, code, firstSeed });
			if (test(starterCode(lesson, block)).status === "passed")
				findings.push({ line, message: `the starter code ${block.file} passes the test already` });
			const solution = solutions.get(block.id);
			if (solution === undefined) continue;
			const verdict = test(solution.code);
			if (verdict.status !== "passed")
				findings.push({
					line,
					message: `the solution ${solution.fileName} does not pass. ${describeVerdict(verdict)}`,
				});
		}
	return findings;
}
