/**
 * Writes a hand-in, the session file that a student submits: each lesson's log of student actions, and recordings of
 * the simulation runs rebuilt from those logs. A `RunPoint` describes a run up to a time. Also extracts a single run
 * from a hand-in.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LessonRun } from "../../../engine/lesson/lesson-run.ts";
import type { LessonSimulator } from "../../../engine/lesson/lesson-simulator.ts";
import { registry } from "../../../os/registry.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { personField, sessionLimits } from "../../../shared/session/session.ts";
import { formatThousands } from "../../../shared/units.ts";
import {
	deriveAnswers,
	findCoveringRuns,
	type LoggedLesson,
	renderQuestionAndAnswer,
} from "../../../teaching/assignment/answers.ts";
import { type HandIn, type HandInHeader, handInField, handInVersion } from "../../../teaching/assignment/hand-in.ts";
import { compactLog } from "../../../teaching/lesson/progress/lesson-work.ts";
import { canContinueTo, type RunPoint } from "../../../teaching/lesson/progress/simulation.ts";
import { expressionsInLesson } from "../../../teaching/lesson/text/expressions.ts";
import { TemporaryFolder } from "../../database/temporary-folder.ts";
import { engineContext } from "../../run/engine-context.ts";
import { newSession } from "../../run/options.ts";
import { raisedVersions } from "../../run/parts.ts";
import { DirectRecorder } from "../../session-store/direct-recorder.ts";
import { openSession } from "../../session-store/reader.ts";
import { SessionWriter } from "../../session-store/writer.ts";
import { CommandRecorder } from "../../simulation/command-recorder.ts";
import { prepareLessonLab } from "../lesson-catalog/lesson-catalog.ts";

export interface HandInWork {
	readonly header: HandInHeader;
	readonly lessons: readonly LoggedLesson[];
	/** Wall time, milliseconds since 1970. */
	readonly nowMs: number;
}

/** Paths of session files with the student's notes. Their runs are appended after the rebuilt runs. */
type Attachments = readonly string[];

/** The parts of a hand-in that are written after its last run. */
interface HandInAnnotations {
	readonly handIn: HandIn;
	readonly answers: readonly { readonly question: string; readonly answer: string }[];
	readonly rebuiltRunCount: number;
	readonly nowMs: number;
}

/** A hand-in in memory, before its attachments are added. */
export interface RecordedHandIn {
	/** A session file with the rebuilt runs. */
	readonly session: Uint8Array;
	readonly annotations: HandInAnnotations;
}

export interface HandInCounts {
	readonly answers: number;
	readonly runs: number;
}

/** A session file needs a run, even if no answer refers to one. */
const emptyRun: RunPoint = {
	setup: { lab: "ping", variant: null, parameters: {}, commands: [] },
	seed: 0,
	commands: [],
	atUs: 0,
};
/** Size limit of a session field in characters; one character takes up to three bytes of UTF-8. */
const fieldCharsMax = Math.floor(sessionLimits.fieldBytes / 3);

const annotationCharsMax = Math.floor(sessionLimits.noteBytes / 3);

/** The readable copy of a long program is cut off. The log has all of it. */
const shorten = (answer: string): string =>
	answer.length <= annotationCharsMax ? answer : `${answer.slice(0, annotationCharsMax - 1).toWellFormed()}…`;

function recordRun(path: string, point: RunPoint, createdMs: number): void {
	const { lab, plan } = prepareLessonLab(point.setup);
	const session = newSession({
		plan,
		seed: point.seed,
		labText: lab.text,
		guide: lab.guide,
		detail: "full",
		executor: "inline",
		createdMs,
	});
	const recorder = new DirectRecorder({ kind: "create", path, session });
	const run = new LessonRun(engineContext, plan, point);
	try {
		run.kernel.log.observe(new CommandRecorder(run.kernel, (command) => recorder.onCommand(command)));
		run.kernel.log.addSink(recorder);
		run.advanceTo(point);
		run.kernel.flush();
	} finally {
		recorder.close({ untilUs: point.atUs, finished: point.atUs >= plan.untilUs, verdicts: [] });
	}
	if (recorder.failure !== null) throw recorder.failure;
}

function appendRun(target: string, { path }: { readonly path: string }): void {
	const session = openSession(path);
	try {
		SessionWriter.copyRun(target, session);
	} finally {
		session.close();
	}
}

function withTemporaryFolder<Result>(use: (folder: string) => Result): Result {
	const folder = new TemporaryFolder();
	try {
		return use(folder.path);
	} finally {
		folder.remove();
	}
}

function recordRuns(target: string, [first = emptyRun, ...others]: readonly RunPoint[], nowMs: number): void {
	recordRun(target, first, nowMs);
	withTemporaryFolder((folder) => {
		for (const [index, point] of others.entries()) {
			const path = join(folder, `${index}.quorate`);
			recordRun(path, point, nowMs);
			appendRun(target, { path });
		}
	});
}

/** Replays the logs, and records the runs that the answers refer to. */
function recordWork(
	target: string,
	{ header, lessons, nowMs }: HandInWork,
	simulator: LessonSimulator,
): HandInAnnotations {
	const answeredLessons = lessons.map((logged) => {
		const watch = expressionsInLesson(logged.lesson);
		const answers = simulator.run(deriveAnswers(logged), watch).filter(({ input }) => input !== null);
		return {
			...logged,
			answers,
			readable: answers.map((answer) => simulator.run(renderQuestionAndAnswer(answer), watch)),
		};
	});
	const runs = findCoveringRuns(answeredLessons.flatMap(({ answers }) => answers));
	const handIn: HandIn = {
		...header,
		version: handInVersion,
		versions: raisedVersions(registry),
		lessons: answeredLessons.map(({ lesson, seed, log, answers }) => ({
			lesson: lesson.id,
			seed,
			log: compactLog(log),
			runs: answers.flatMap(({ question, point }) =>
				point === null ? [] : [{ question: question.id, run: runs.findIndex((run) => canContinueTo(point, run)) }],
			),
		})),
	};
	if (canonicalJson(handIn).length > fieldCharsMax)
		throw new QuorateError(
			"usage",
			`The work is too long for a hand-in: the limit is ${formatThousands(fieldCharsMax)} characters`,
			{
				advice: "Shorten your longest answers.",
			},
		);
	recordRuns(target, runs, nowMs);
	const answers = answeredLessons.flatMap(({ readable }) => readable);
	return { handIn, answers, rebuiltRunCount: runs.length, nowMs };
}

function attachAndAnnotate(
	target: string,
	{ handIn, answers, rebuiltRunCount, nowMs }: HandInAnnotations,
	attachments: Attachments,
): HandInCounts {
	for (const path of attachments) appendRun(target, { path });
	const writer = SessionWriter.open(target);
	try {
		writer.annotations.setField(handInField, handIn);
		writer.annotations.setField(personField, handIn.student.name);
		for (const { question, answer } of answers)
			writer.annotations.addAnswer({ branch: 0, eventIndex: -1, wallMs: nowMs, question, answer: shorten(answer) });
	} finally {
		writer.close();
	}
	return { answers: answers.length, runs: rebuiltRunCount + attachments.length };
}

/**
 * @param target must not exist
 * @throws QuorateError as SessionWriter.create does, and `usage` if the logs are too long
 */
export function saveHandIn(
	target: string,
	{ attachments, ...work }: HandInWork & { readonly attachments: Attachments },
	simulator: LessonSimulator,
): HandInCounts {
	return attachAndAnnotate(target, recordWork(target, work, simulator), attachments);
}

/**
 * The first part of `saveHandIn`, with all its simulations. Uses only temporary files of its own.
 * @throws QuorateError as `saveHandIn` does
 */
export function recordHandIn(work: HandInWork, simulator: LessonSimulator): RecordedHandIn {
	return withTemporaryFolder((folder) => {
		const path = join(folder, "hand-in.quorate");
		const annotations = recordWork(path, work, simulator);
		return { session: readFileSync(path), annotations };
	});
}

/** The rest of `saveHandIn`, which only copies data. `target` must not exist. */
export function writeHandIn({
	target,
	recorded,
	attachments,
}: {
	readonly target: string;
	readonly recorded: RecordedHandIn;
	readonly attachments: Attachments;
}): HandInCounts {
	writeFileSync(target, recorded.session, { flag: "wx" });
	return attachAndAnnotate(target, recorded.annotations, attachments);
}

/**
 * Copies one run into a new session file.
 * @param target must not exist
 * @throws QuorateError as `openSession` and `SessionWriter.create` do
 */
export function extractRun(target: string, { path, run }: { readonly path: string; readonly run: number }): void {
	const session = openSession(path, { run, damaged: "prefix" });
	try {
		SessionWriter.createFrom(target, session).close();
	} finally {
		session.close();
	}
}
