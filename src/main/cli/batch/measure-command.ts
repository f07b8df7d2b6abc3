/** `quorate measure`: answers one of Measure's questions for a lab, or for the run of a session. Thread: main. */

import type { LabText } from "../../../engine/run/lab-text.ts";
import { recoverOverrides } from "../../../engine/run/recover-overrides.ts";
import { serviceTables } from "../../../os/registry.ts";
import {
	type OfferedQuestion,
	parseCounts,
	parseVisitorRate,
	type Question,
	type QuestionKind,
	questionLimits,
} from "../../../shared/batch/question.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { ScenarioAttachments } from "../../../shared/lab/scenario-attachments.ts";
import { attachFiles, detachFiles } from "../../../shared/program/attached-files.ts";
import { parseDurationUs } from "../../../shared/units.ts";
import { measurementSpec, offerQuestions, prepareMeasurement, unfitError } from "../../batch/measure/measurement.ts";
import { ShellHistory } from "../../batch/measure/shell-history.ts";
import type { BaseOverrides } from "../../batch/measure/trial.ts";
import { readLab, resolveLabName } from "../../catalog/lab-catalog.ts";
import { requireFileType } from "../../files/file-type.ts";
import { type AttachFlag, attachOption, readAttachFlag, withAttachedFiles } from "../attach-flag.ts";
import type { CommandContext } from "../command-context.ts";
import type { ExitCode } from "../exit-codes.ts";
import { type LibraryFlag, libraryOf } from "../library-flag.ts";
import { addLimitOptions, type PoolFlags } from "../pool-flags.ts";
import { collect, parseSettings, parseWholeNumber, type RunFlags } from "../run-flags.ts";
import { parseBranch, withSession } from "../sessions/sessions.ts";
import type { Terminal } from "../terminal.ts";
import {
	addRunLimitOptions,
	type BatchContext,
	parseRunLimits,
	type RunLimitFlags,
	requireWritableOut,
} from "./batch-flags.ts";
import { runPreparedSweep } from "./sweep-command.ts";

interface MeasureFlags
	extends AttachFlag,
		PoolFlags,
		LibraryFlag,
		RunLimitFlags,
		Pick<RunFlags, "variant" | "seed" | "set" | "force">,
		Partial<Record<QuestionKind | "line" | "down" | "rate" | "seeds" | "out" | "branch" | "until", string>> {
	readonly before: readonly string[];
	readonly freePlay?: boolean;
}

/** The option of each question, besides that for its counts. */
const ownOptions = { machines: "line", copies: "down", servers: "rate" } as const;
const kinds = Object.keys(ownOptions) as readonly QuestionKind[];

export function addMeasureCommand({ program, finish, ...context }: CommandContext): void {
	const command = program
		.command("measure")
		.argument("<lab>", "name of a lab, a lab file, or a session whose settings and files it uses")
		.description("measure speed-up, availability or waiting as the cluster grows")
		.option("--machines <counts>", "numbers of machines that run the tasks of a line, such as 1,2,4,8")
		.option("--line <line>", "that line (default: the session’s latest line that ran tasks, or an example)")
		.option("--before <line>", 'a line to run first, such as "save rain.py"; repeatable', collect, [])
		.option(...attachOption)
		.option("--copies <counts>", "numbers of copies of each block, such as 1..5")
		.option("--down <percent>", "share of the time for which each machine is down (default: 20)")
		.option("--servers <counts>", "numbers of web servers, such as 5..12")
		.option("--rate <n>", "visitors a second (default: enough for several servers)")
		.option("--seeds <n>", "runs for each point (default: 2 to 5)")
		.option("--seed <n>", "first seed (default: 1)")
		.option("--variant <name>", "variant of the lab")
		.option("--set <name=value>", "set a parameter of the lab; repeatable", collect, [])
		.option("--free-play", "use the lab’s settings for free play")
		.option("--branch <n>", "branch (default: 0, the main branch)")
		.option("--until <time>", "use the session’s files as they were at this time")
		.option("--library <folder>", "folder with your labs and lessons (default: your library)")
		.option("--out <file>", "CSV file with one row for each run")
		.option("--force", "replace an existing file");
	addRunLimitOptions(addLimitOptions(command, "run")).action(async (lab: string, flags: MeasureFlags) =>
		finish(await measureCommand(lab, flags, context)),
	);
}

interface Subject {
	readonly lab: LabText;
	readonly overrides: BaseOverrides;
	/** Null for a lab without a session. */
	readonly history: ShellHistory | null;
}

function readSessionSubject(path: string, flags: MeasureFlags, terminal: Terminal): Promise<Subject> {
	if (flags.set.length > 0 || (flags.variant ?? flags.freePlay) !== undefined)
		throw new QuorateError("usage", "A session has its own settings", {
			advice: "Leave out --variant, --set and --free-play, or give the name of the lab.",
		});
	return withSession(path, flags, terminal, (session) => {
		const { plan, labText } = session;
		const branch = parseBranch(session, flags.branch);
		const range = flags.until === undefined ? {} : { toUs: parseDurationUs(flags.until) };
		const history = new ShellHistory(plan);
		for (const event of session.events({ branch, ...range })) history.apply(event);
		const files = new ScenarioAttachments(detachFiles(labText).files, plan).adopt([...session.commands(branch)]);
		const lab = { text: attachFiles(labText, files), guide: "", fileName: plan.labId, isSaved: true };
		return { lab, overrides: recoverOverrides(serviceTables, plan, labText), history };
	});
}

function readLabSubject(name: string, flags: MeasureFlags): Subject {
	if ((flags.branch ?? flags.until) !== undefined)
		throw new QuorateError("usage", "--branch and --until need a session file");
	const overrides = { variant: flags.variant, parameters: parseSettings(flags.set), freePlay: flags.freePlay };
	return { lab: readLab(resolveLabName(name, libraryOf(flags))), overrides, history: null };
}

function chooseOffer(offers: readonly OfferedQuestion[], flags: MeasureFlags): OfferedQuestion {
	const asked = kinds.filter((kind) => (flags[kind] ?? flags[ownOptions[kind]]) !== undefined);
	const [kind = offers[0]?.question.kind, other] = asked;
	if (other !== undefined)
		throw new QuorateError("usage", `A measurement varies either the ${kind} or the ${other}, but not both`);
	if (kind === undefined)
		throw new QuorateError("usage", "None of Measure’s questions fits this lab", { advice: "Use quorate sweep." });
	const offer = offers.find(({ question }) => question.kind === kind);
	if (offer === undefined) throw unfitError(kind);
	return offer;
}

function readQuestion({ question, countMax }: OfferedQuestion, flags: MeasureFlags, { history }: Subject): Question {
	const { kind } = question;
	const counts = flags[kind] === undefined ? question.counts : parseCounts(flags[kind], { kind, countMax });
	switch (question.kind) {
		case "machines": {
			const typed = flags.line ?? history?.lines[0] ?? question.line;
			const { line, earlier } = history?.measurable(typed) ?? { line: typed, earlier: [] };
			return { ...question, counts, line, earlier: [...earlier, ...flags.before.map((text) => ({ line: text }))] };
		}
		case "copies": {
			const down = flags.down?.replace(/%$/, "") ?? String(question.downPercent);
			const downPercent = parseWholeNumber("--down", down, { min: 1, max: questionLimits.downPercent });
			return { ...question, counts, downPercent };
		}
		case "servers":
			return { ...question, counts, ratePerSecond: parseVisitorRate(flags.rate ?? String(question.ratePerSecond)) };
	}
}

async function measureCommand(name: string, flags: MeasureFlags, context: BatchContext): Promise<ExitCode> {
	requireFileType(flags.out, "csv");
	if (flags.out !== undefined) requireWritableOut(flags.out, { force: true, example: "runs.csv" });
	const isSession = /\.quorate$/i.test(name);
	const subject = isSession ? await readSessionSubject(name, flags, context.terminal) : readLabSubject(name, flags);
	const lab = withAttachedFiles(subject.lab, readAttachFlag(flags));
	const offer = chooseOffer(offerQuestions(lab, subject.overrides), flags);
	const spec = measurementSpec(subject.overrides, {
		question: readQuestion(offer, flags, subject),
		seeds: flags.seeds === undefined ? offer.seeds : parseWholeNumber("--seeds", flags.seeds, { min: 1, max: 1_000 }),
		firstSeed: flags.seed === undefined ? undefined : parseWholeNumber("--seed", flags.seed, { min: 0 }),
	});
	return runPreparedSweep(prepareMeasurement(lab, spec, parseRunLimits(flags)), { labName: name, flags }, context);
}
