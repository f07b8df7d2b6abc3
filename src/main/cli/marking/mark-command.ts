/** `quorate mark`: replays every hand-in in a folder and writes the marks. */

import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { type Part, parsePart } from "../../../shared/batch/part.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";
import { formatDeadline } from "../../../teaching/assignment/deadline.ts";
import { readClassList } from "../../../teaching/marking/class-list.ts";
import {
	type ClassResults,
	describeOpenAnswers,
	fileStatuses,
	formatStatusCounts,
	knownStudents,
	studentLabel,
	studentStatuses,
} from "../../../teaching/marking/class-results.ts";
import { notMarkedText } from "../../../teaching/marking/feedback-text.ts";
import { chooseRoster } from "../../../teaching/marking/former-list.ts";
import { type Gradebook, gradebookNames, withheldParts } from "../../../teaching/marking/gradebooks.ts";
import { formatGradescopeJson } from "../../../teaching/marking/gradescope.ts";
import { describeLateness } from "../../../teaching/marking/lateness.ts";
import { needsReview } from "../../../teaching/marking/overrides.ts";
import { readPlatformTable } from "../../../teaching/marking/platform-tables.ts";
import { platforms } from "../../../teaching/marking/records.ts";
import { describeRules } from "../../../teaching/marking/rules.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { fileTypeOf, requireFileType } from "../../files/file-type.ts";
import { WorkPool } from "../../teaching/assignment/work-pool.ts";
import type { AnswerRelease } from "../../teaching/marking/answer-release.ts";
import { readClassListFile } from "../../teaching/marking/class-list-file.ts";
import { ClassMarking, type MarkOptions } from "../../teaching/marking/class-marking.ts";
import { exportGradebook, marksWorkbook } from "../../teaching/marking/gradebook-export.ts";
import { readBackupFile } from "../../teaching/marking/key-file.ts";
import { writeOutputs } from "../../teaching/marking/output-files.ts";
import { locateMarking, recordInput, requireNoForeignFiles } from "../../teaching/marking/output-folder.ts";
import { type CsvTable, readTable } from "../../teaching/marking/tables.ts";
import type { WorkLimits } from "../../threads/task-pool.ts";
import { withBatchControls } from "../batch/batch-flags.ts";
import { reportCrash } from "../crash-report.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import { printable } from "../format.ts";
import { requireNoSavedWork } from "../output-file.ts";
import { type PoolFlags, parseWorkLimits } from "../pool-flags.ts";
import { parseChoice } from "../run-flags.ts";
import type { Terminal } from "../terminal.ts";
import { adoptMarks } from "./join-command.ts";
import { applyDecisions, type DecisionFlags, hasDecisions } from "./mark-decisions.ts";
import { parseReleaseFlags, parseRuleFlags, type RuleFlags } from "./mark-rules.ts";
import { reportSimilarAnswers } from "./mark-similarity.ts";

export interface MarkFlags extends PoolFlags, DecisionFlags, RuleFlags {
	readonly key: string;
	readonly out: string;
	readonly for: string;
	readonly fill?: string;
	readonly column?: string;
	readonly overwrite?: boolean;
	readonly roster?: string;
}

export type PoolFactory = (limits: WorkLimits) => MarkOptions["pool"] & Pick<WorkPool, "close">;

/** The platforms import no workbooks. A filled-in gradebook keeps its separator. */
function outputTypes(gradebook: Gradebook, fill: CsvTable | null): readonly string[] {
	if (gradebook === "gradescope") return ["json"];
	if (gradebook === "table") return ["csv", "xlsx"];
	return fill?.separator === "\t" ? ["csv", "tsv"] : ["csv"];
}

/** @throws QuorateError `usage`, `session-not-found` */
export async function markCommand(
	path: string | undefined,
	flags: MarkFlags,
	terminal: Terminal,
	createPool: PoolFactory = (limits) => new WorkPool(limits),
): Promise<ExitCode> {
	const file = readBackupFile(flags.key);
	const { key } = file;
	const gradebook = parseChoice("for", flags.for, gradebookNames);
	const part = flags.part === undefined ? null : parsePart(flags.part);
	if (flags.merge !== true && path === undefined) throw new QuorateError("usage", "Expected a folder with hand-ins");
	const rules = parseRuleFlags(flags);
	const releaseChoice = parseReleaseFlags(flags);
	if (part !== null && (hasDecisions(flags) || rules.length > 0))
		throw new QuorateError(
			"usage",
			"Give rules and decisions, such as --assign and --set, with --merge, not with --part",
		);
	if ([flags.key, path].some((input) => input !== undefined && resolve(input) === resolve(flags.out)))
		throw new QuorateError("usage", `--out ${flags.out} would replace the key or the hand-ins`, {
			advice: "Name a new table, such as marks.csv.",
		});
	const warn = (warnings: readonly string[]): void => {
		for (const warning of warnings) terminal.note(`quorate: ${printable(warning)}`);
	};
	// Tables are checked first, because marking can take long.
	const gradebookFile = flags.fill === undefined ? null : readTable(flags.fill);
	requireFileType(flags.out, ...outputTypes(gradebook, gradebookFile));
	requireNoSavedWork(flags.out);
	const platform = platforms.find((candidate) => candidate === gradebook);
	if (gradebookFile !== null && platform !== undefined) readPlatformTable(gradebookFile.table, platform);
	else if (gradebookFile !== null) warn(["--fill has no effect without --for moodle or --for canvas."]);
	const classList = flags.roster === undefined ? null : await readClassListFile(flags.roster);
	if (classList !== null) terminal.line(printable(`${flags.roster}: ${classList.notes.join(" ")}`));
	const paths = { keyPath: flags.key, out: flags.out, input: path, isPart: part !== null };
	const { folder, database, warnings } = locateMarking(key.assignment.id, paths);
	requireNoForeignFiles(folder);
	const marking = new ClassMarking(key, { folder, database });
	if (part === null) warn(await adoptMarks({ path: flags.key, file }, marking));
	if (flags.merge !== true) {
		const options = { path: path ?? "", part, flags, createPool };
		const count = await markInput(marking, options, terminal).catch((error: unknown) => {
			// Without a result, Gradescope tells the student only that the autograder failed.
			if (gradebook === "gradescope" && !existsSync(flags.out))
				replaceFileSync(flags.out, formatGradescopeJson(notMarkedText));
			throw error;
		});
		if (count === null) return exitCodes.interrupted;
		if (part !== null) {
			terminal.line(
				`Part ${part.part} of ${part.parts}: ${pluraliseUngrouped(count, "hand-in")} marked. When all parts are done: quorate mark --merge`,
			);
			return exitCodes.ok;
		}
	} else if (marking.records().results.length === 0)
		throw new QuorateError("usage", `Nothing in ${folder} was marked with this key`, {
			advice: "Mark all parts with the same --key and --out first.",
		});
	const imported = marking.importSheets();
	warn([...warnings, ...imported.warnings]);
	if (classList !== null) {
		const { roster, notes } = chooseRoster(marking.records(), classList);
		for (const note of [...notes, ...marking.setRoster(roster)]) terminal.line(printable(`${flags.roster}: ${note}`));
	}
	const previousRoster = marking.records().roster;
	if (classList === null && gradebookFile !== null && platform !== undefined && hasDecisions(flags))
		marking.setRoster(readClassList(gradebookFile.table).roster);
	const choices = [...rules, ...releaseChoice];
	if (choices.length > 0) marking.store.write((tables) => choices.map((choice) => tables.apply(choice)));
	warn(applyDecisions(marking, flags));
	marking.rememberBases();
	const exported = exportGradebook(marking, {
		gradebook,
		fill: gradebookFile,
		previousRoster,
		column: flags.column ?? null,
		overwrite: flags.overwrite === true,
	});
	const table = fileTypeOf(flags.out) === "xlsx" ? await marksWorkbook(exported.results) : exported.text;
	const outputWarnings = writeOutputs(marking, { ...exported, table, out: flags.out, imported });
	printSummary(marking, exported.results, flags.out, terminal);
	printRelease(join(folder, "feedback"), exported.release, terminal);
	if (exported.results.isAnonymous) terminal.line("The marking is anonymous, so names and student numbers are hidden.");
	if (flags.anonymous === "off" && exported.results.isAnonymousOnPlatform)
		warn(["The platform marks anonymously. Reveal the names there, and download the hand-ins again."]);
	reportSimilarAnswers(marking, exported.results, terminal);
	warn([...(classList?.warnings ?? []), ...exported.results.warnings, ...exported.warnings, ...outputWarnings]);
	return exitCodes.ok;
}

interface MarkInputOptions {
	readonly path: string;
	readonly part: Part | null;
	readonly flags: MarkFlags;
	readonly createPool: PoolFactory;
}

/** @returns the number of hand-ins; null if interrupted */
function markInput(
	marking: ClassMarking,
	{ path, part, flags, createPool }: MarkInputOptions,
	terminal: Terminal,
): Promise<number | null> {
	const pool = createPool(parseWorkLimits(flags));
	return withBatchControls({ terminal, label: "marked", pool }, async ({ signal, progress }) => {
		const { done, total } = await marking.mark(path, {
			pool,
			part,
			ownPaths: [flags.key, flags.out, flags.fill, flags.roster].filter((ownPath) => ownPath !== undefined),
			signal,
			onProgress: (done, total) => progress.show(done, total),
			onBug: (error) => terminal.note(`quorate: ${reportCrash(error)}`),
		});
		progress.end();
		recordInput(marking.folder, path);
		if (signal.aborted) {
			terminal.note(`Stopped: ${done} of ${total} are marked. To continue, give the same command again.`);
			return null;
		}
		const hasUploads = marking
			.scannedFiles()
			?.some(
				({ content, uploader }) =>
					content.kind !== "skipped" || content.otherWork?.form === "progress" || uploader !== null,
			);
		if (hasUploads === true || flags.for === "gradescope") return total;
		throw new QuorateError("session-not-found", `No hand-ins in ${path}`, {
			advice: "Their names usually end in .quorate.",
		});
	});
}

function printRelease(feedbackFolder: string, { isReleased, reason }: AnswerRelease, terminal: Terminal): void {
	terminal.line(`${feedbackFolder}: a page for each student, ${isReleased ? "with" : "without"} the answers`);
	terminal.line(`  ${reason}`);
	if (!isReleased) terminal.line(`  ${withheldParts} To release them now, use --with-answers.`);
}

function printSummary(marking: ClassMarking, results: ClassResults, out: string, terminal: Terminal): void {
	const { students, files, toMark } = results;
	const printNotice = (tag: string, text: string): void =>
		void terminal.line(`${terminal.style(tag, "yellow")} ${printable(text)}`);
	for (const result of students) {
		if (result.status === "no submission")
			printNotice("NO SUBMISSION", `${studentLabel(result)}${result.points === 0 ? ": 0 points" : ""}`);
		if (result.notes.length > 0)
			printNotice(
				result.status === "waiting" ? "WAITING" : "LOOK",
				`${studentLabel(result)} (${result.attempts[0]?.files[0] ?? "no file"}): ${result.notes.join(" ")}`,
			);
	}
	for (const result of students)
		if (result.lateness !== null) printNotice("LATE", `${studentLabel(result)}: ${describeLateness(result.lateness)}`);
	for (const { student, before, after } of marking.trackTotals(results))
		printNotice("CHANGED", `${student}: ${before} -> ${after} points with this version of the key`);
	if (results.questions.length > 0) terminal.line("Right answers, of the students who handed in:");
	for (const question of results.questions) {
		const share = `${question.rightCount} of ${question.studentCount}`;
		terminal.line(`  ${question.name}: ${[share, ...describeOpenAnswers(question)].join(", ")}`);
	}
	const known = knownStudents(results);
	const statusCounts = known.length === 0 ? "" : ` (${formatStatusCounts(known, studentStatuses)})`;
	terminal.line(`${out}: ${pluraliseUngrouped(known.length, "student")}${statusCounts}`);
	terminal.line(
		`${join(marking.folder, "reconciliation.csv")}: ${pluraliseUngrouped(files.length, "file")} (${formatStatusCounts(files, fileStatuses)})`,
	);
	const { deadline } = marking.key.assignment;
	if (deadline !== undefined) terminal.line(`Deadline: ${formatDeadline(deadline)}. The platform says who is late.`);
	const rules = describeRules(results.rules);
	if (rules.length > 0) terminal.line(`Your rules: ${rules.join(" ")}`);
	if (results.rules.latePenalty === null && students.some(({ lateness }) => lateness?.excuse === null))
		terminal.line("Late hand-ins keep all their points. To change that, use --late-penalty.");
	const reviewCount = students.filter(needsReview).length;
	if (reviewCount > 0)
		terminal.line(
			`Review your decisions about ${pluraliseUngrouped(reviewCount, "student")} (see LOOK). They still count. Keep them with --keep STUDENT or --keep all, or give them again with a new value, or with none after the =.`,
		);
	if (results.partnerWarnings.length > 0)
		terminal.line(
			"Some partners are not confirmed (see LOOK). Use --accept STUDENT, --reject STUDENT or --accept all, or give a class list with a group column.",
		);
	if (students.some(({ status }) => status === "unmatched"))
		terminal.line(
			marking.records().roster === null
				? "To match students, give the class list with --roster, or use --assign FILE=STUDENT."
				: "To say whose an unmatched file is, use --assign FILE=STUDENT.",
		);
	if (files.some(({ status, attempt }) => status === "waiting" && attempt.result === null))
		terminal.line("Marking was stopped, or a part is missing. Mark the remaining hand-ins, then merge again.");
	if (toMark > 0)
		terminal.line(
			`${join(marking.folder, "texts.csv")}: ${pluraliseUngrouped(toMark, "text")} to mark. Fill in the points, then give the same command again.`,
		);
}
