/** `quorate lessons`: lists the lessons, or checks a lesson's claims against its runs. */

import { type Finding, walkLesson } from "../../../engine/lesson/lesson-walk.ts";
import { surveyTries } from "../../../engine/lesson/try-survey.ts";
import { checkExercises } from "../../../engine/program-test/program-tests.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import { languageOf } from "../../../shared/program/language.ts";
import { isDesign, languageBlocks, programBlocksOf } from "../../../teaching/lesson/exercise.ts";
import { lessonFormatInfo, lessonFormats } from "../../../teaching/lesson/lesson-formats.ts";
import { formatWarnings } from "../../../teaching/lesson/parsing/parse-lesson.ts";
import { defaultLessonSeed } from "../../../teaching/lesson/progress/simulation.ts";
import { requiredStepCount } from "../../../teaching/lesson/step-count.ts";
import { requireAnswersOn } from "../../catalog/answer-policy.ts";
import { engineContext } from "../../run/engine-context.ts";
import {
	createPlanCache,
	lessonLabOf,
	listLessons,
	parseWithLabs,
} from "../../teaching/lesson-catalog/lesson-catalog.ts";
import type { CommandContext } from "../command-context.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { type LibraryFlag, libraryOf, libraryOption } from "../library-flag.ts";
import type { Terminal } from "../terminal.ts";
import { readLessonArgument } from "./lesson-argument.ts";
import { exportLessonsCommand, type LessonExportFlags } from "./lesson-export-command.ts";

export interface LessonsFlags extends LibraryFlag {
	readonly seeds?: string;
	readonly json?: boolean;
}

const defaultSeedCount = 3;
const seedsMax = 1_000;

export function addLessonsCommand({ program, terminal, finish }: CommandContext): void {
	program
		.command("lessons")
		.argument("[file]", "a lesson's name or file: check it, and compare what it says with its runs")
		.description("list, check or export lessons")
		.option("--seeds <n>", "number of seeds of a check (default: 3)")
		.option("--json", "print JSON")
		.option(
			"--format <name>",
			`export it as ${lessonFormats.map((format) => `${format}: ${lessonFormatInfo[format].summary}`).join("; ")}`,
		)
		.option("--out <file>", "file of the export (default: standard output)")
		.option("--force", "replace an existing file")
		.option(...libraryOption)
		.hook("preAction", (command) => {
			// A check's findings can reveal answers, as an export does.
			if (command.args.length > 0 || command.opts().format !== undefined) requireAnswersOn();
		})
		.action(async (file: string | undefined, { format, ...flags }: LessonsFlags & Partial<LessonExportFlags>) =>
			finish(
				format === undefined
					? lessonsCommand(file, flags, terminal)
					: await exportLessonsCommand(file, { format, ...flags }, terminal),
			),
		);
}

export function lessonsCommand(file: string | undefined, flags: LessonsFlags, terminal: Terminal): ExitCode {
	return file === undefined ? printLessonList(flags, terminal) : checkLesson(file, flags, terminal);
}

function printLessonList({ json, ...flags }: LessonsFlags, terminal: Terminal): ExitCode {
	const { lessons, invalid } = listLessons("en", { library: libraryOf(flags) });
	if (json === true) terminal.line(JSON.stringify({ lessons, invalid }));
	else
		for (const { id, title, minutes, summary, isOwn } of lessons)
			terminal.line(
				`${terminal.style(id, "bold")}  ${title} (${minutes} min${isOwn ? ", in your library" : ""})\n    ${summary}`,
			);
	if (json !== true)
		for (const { file, problem } of invalid)
			terminal.note(`quorate: ${file} cannot be used:\n  ${problem.replaceAll("\n", "\n  ")}`);
	return exitCodes.ok;
}

function parseSeedsOption(text: string | undefined): readonly number[] {
	const count = text === undefined ? defaultSeedCount : /^\d{1,4}$/.test(text) ? Number(text) : 0;
	if (count < 1 || count > seedsMax)
		throw new QuorateError("usage", `"${text}" is not a number of seeds; write 1 to ${seedsMax}`);
	return Array.from({ length: count }, (_, index) => (index === 0 ? defaultLessonSeed : index));
}

/** @throws QuorateError `lab-invalid` listing the errors in the file */
function checkLesson(name: string, { seeds: seedCount, json, ...flags }: LessonsFlags, terminal: Terminal): ExitCode {
	const seeds = parseSeedsOption(seedCount);
	const text = readLessonArgument(name, flags, terminal);
	const parsed = parseWithLabs(text);
	const { steps } = parsed.lesson;
	const planOf = createPlanCache();
	const findings: (Finding & { readonly seed?: number })[] = [...checkExercises(engineContext, parsed)];
	for (const seed of seeds)
		findings.push(...walkLesson(engineContext, parsed, { seed, planOf }).map((finding) => ({ ...finding, seed })));
	const surveys = surveyTries(engineContext, parsed, { planOf, labOf: lessonLabOf });
	const tryWarnings = surveys.flatMap(({ line, warnings }) =>
		warnings.map((message) => ({ line, column: 1, message })),
	);
	const warnings = [...parsed.warnings.map(({ line, column, message }) => ({ line, column, message })), ...tryWarnings];
	const tries = surveys.map(({ line, summary }) => ({ line, summary }));
	if (json === true)
		terminal.line(
			JSON.stringify({ steps: steps.length, words: parsed.requiredWords, seeds, findings, warnings, tries }),
		);
	else {
		for (const warning of formatWarnings(parsed, text.fileName)) terminal.line(warning);
		for (const { line, message } of tryWarnings) terminal.line(`${text.fileName}:${line}:1: warning: ${message}`);
		const verdict = warnings.length === 0 ? "PASS" : `PASS with ${pluraliseUngrouped(warnings.length, "warning")}`;
		for (const { line, message, seed } of findings)
			terminal.line(`${text.fileName}:${line}: ${message}${seed === undefined ? "" : ` (seed ${seed})`}`);
		const size = `${pluraliseUngrouped(requiredStepCount(steps), "step")}, ${pluraliseUngrouped(parsed.requiredWords, "word")} before the optional part`;
		if (findings.length === 0)
			terminal.line(`${verdict}: ${size}; every claim is true with ${pluraliseUngrouped(seeds.length, "seed")}`);
		for (const { summary } of surveys) terminal.line(`  ${summary}`);
		for (const { id, file, levels } of findings.length === 0 ? programBlocksOf(steps).flatMap(languageBlocks) : []) {
			const solution = parsed.solutions
				.get(id)
				?.find(({ fileName }) => languageOf(fileName) === languageOf(file))?.fileName;
			const subject = isDesign({ file }) ? "the starting design" : "the starter code";
			const starter = levels === undefined ? "does not pass" : `earns no points at its ${levels.length} levels`;
			terminal.line(
				`  ${file}: ${subject} ${starter}; ${solution === undefined ? "there is no solution to test" : `${solution} passes`}`,
			);
		}
	}
	return findings.length === 0 ? exitCodes.ok : exitCodes.checkFailed;
}
