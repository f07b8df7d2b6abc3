/**
 * `node scripts/test-exercises.ts broadcast --seeds 2000` runs the reference solution of an exercise with many seeds,
 * on one thread. `--alternatives` runs the other correct solutions instead. `--mistakes` and `--exploits` run the wrong
 * ones, with the share of seeds that catch each. `--only TEXT` selects the programs whose title contains the text.
 * `--level ID` runs that level instead of the full test. Without a name it takes all exercises. Exits with 1 if a
 * correct program fails, or a wrong one passes the full test. `--record` instead stores the failure that the full test
 * finds for each wrong program, which the tests replay. `--python` takes the Python programs.
 */
import { engineContext } from "../src/main/run/engine-context.ts";
import { serviceTables } from "../src/os/registry.ts";
import "./sandbox/install-from-source.ts";
import { parseArgs } from "node:util";
import { testInline } from "../src/engine/program-test/inline-test.ts";
import { executeInline } from "../src/engine/run/headless-run.ts";
import type { LabText } from "../src/engine/run/lab-text.ts";
import { prepareSearch } from "../src/engine/search/search-setup.ts";
import { runSeed } from "../src/engine/search/seed-search.ts";
import { testSpec } from "../src/shared/batch/test-spec.ts";
import { describeLab } from "../src/shared/lab/compile.ts";
import { hasFailure } from "../src/shared/search/search-spec.ts";
import { type Level, levelSpec } from "../src/teaching/lesson/level.ts";
import {
	type ExerciseName,
	exerciseLab,
	exerciseNames,
	levelsOf,
	programsOf,
	solutionOf,
	sourceOf,
} from "../test/programs/exercises/exercise-cases.ts";
import type { ProgramText } from "../test/programs/exercises/exercise-programs.ts";
import { readKnownFailures, toKnownFailure, writeKnownFailures } from "../test/programs/exercises/known-failures.ts";

const { values, positionals } = parseArgs({
	allowPositionals: true,
	options: {
		seeds: { type: "string", default: "100" },
		alternatives: { type: "boolean" },
		mistakes: { type: "boolean" },
		exploits: { type: "boolean" },
		record: { type: "boolean" },
		python: { type: "boolean" },
		level: { type: "string" },
		only: { type: "string", default: "" },
	},
});
const seeds = Number(values.seeds);
if (!Number.isSafeInteger(seeds) || seeds < 1)
	throw new Error(`--seeds takes a whole number from 1, not "${values.seeds}"`);

const language = values.python ? "python" : "javascript";

const labOf = (name: ExerciseName, program: ProgramText): LabText =>
	exerciseLab(name, sourceOf(name, program, language), language);

function print(lines: readonly string[]): void {
	process.stdout.write(`${lines.join("\n  ")}\n`);
}

function findExercise(text: string): ExerciseName {
	const name = exerciseNames.find((candidate) => candidate === text);
	if (name === undefined) throw new Error(`Exercise not found: "${text}". Exercises: ${exerciseNames.join(", ")}`);
	return name;
}

function findLevel(name: ExerciseName): Level | undefined {
	const level = levelsOf(name).find(({ id }) => id === values.level);
	if (values.level !== undefined && level === undefined) throw new Error(`${name} has no level "${values.level}"`);
	return level;
}

function expectPass(label: string, lab: LabText, level: Level | undefined): void {
	const before = process.cpuUsage();
	const { status, summary, explanation, commands } = testInline(engineContext, lab, { seeds }, level);
	const { user, system } = process.cpuUsage(before);
	print([`${label}: ${summary} ${((user + system) / 1e6).toFixed(1)} CPU s`, explanation || [], commands].flat());
	if (status !== "passed") process.exitCode = 1;
}

function expectFailure(label: string, lab: LabText, level: Level | undefined): void {
	const { status, summary, explanation, commands } = testInline(engineContext, lab, {}, level);
	const setup = prepareSearch(engineContext, lab, levelSpec(testSpec(describeLab(lab.text).search), level));
	const fails = (_: unknown, index: number): boolean =>
		hasFailure(executeInline(engineContext, runSeed(serviceTables, setup, index + 1)));
	const share = `${Array.from({ length: seeds }).filter(fails).length} of ${seeds} seeds fail.`;
	print([`${label}: ${share} ${summary}`, explanation || [], commands].flat());
	if (status !== "failed" && status !== "overLimit" && level?.test == null) process.exitCode = 1;
}

function select<Program>(
	isWanted: boolean | undefined,
	byTitle: { readonly [title: string]: Program },
): [string, Program][] {
	return isWanted ? Object.entries(byTitle).filter(([title]) => title.includes(values.only)) : [];
}

/** Keeps the stored failures of the programs that `--only` leaves out. */
function recordFailures(name: ExerciseName): void {
	const stored = readKnownFailures(name, language);
	const { mistakes, exploits } = programsOf(name, language);
	const failures = Object.entries({ ...mistakes, ...exploits }).flatMap(([title, { program }]) => {
		if (!title.includes(values.only)) return stored[title] === undefined ? [] : [[title, stored[title]] as const];
		const verdict = testInline(engineContext, labOf(name, program));
		print([`${name}, ${title}: ${verdict.summary}`, verdict.explanation]);
		return [[title, toKnownFailure(verdict)] as const];
	});
	writeKnownFailures(name, language, Object.fromEntries(failures));
}

function runPrograms(name: ExerciseName): void {
	const { alternatives, mistakes, exploits } = programsOf(name, language);
	const level = findLevel(name);
	for (const [title, { program }] of [...select(values.mistakes, mistakes), ...select(values.exploits, exploits)])
		expectFailure(`${name}, ${title}`, labOf(name, program), level);
	for (const [title, program] of select(values.alternatives, alternatives))
		expectPass(`${name}, ${title}`, labOf(name, program), level);
	if (!values.mistakes && !values.exploits && !values.alternatives)
		expectPass(name, exerciseLab(name, solutionOf(name, language), language), level);
}

for (const name of positionals.length === 0 ? exerciseNames : positionals.map(findExercise)) {
	if (values.record) recordFailures(name);
	else runPrograms(name);
}
