/**
 * Reads a lesson's action log (the student's answers and commands, in order) from a hand-in, the file that a student
 * submits. The legacy format 1 has no log, only answers with a time in a recorded run; these are migrated to a log
 * here.
 */

import { QuorateError } from "../../../shared/errors.ts";
import type { LoggedLesson } from "../../../teaching/assignment/answers.ts";
import { readFormat1Number } from "../../../teaching/assignment/format-1-marks.ts";
import type { HandIn } from "../../../teaching/assignment/hand-in.ts";
import type { AssignedCase } from "../../../teaching/assignment/student.ts";
import { type LessonBlock, lessonLimits } from "../../../teaching/lesson/lesson.ts";
import type { ActionOf, RecoveredRun } from "../../../teaching/lesson/progress/action-log.ts";
import { recoverRun } from "../../run/recovered-run.ts";
import { atUsOf } from "../../session-store/log-location.ts";
import { openSession, type Session } from "../../session-store/reader.ts";
import type { HandInBackup } from "../progress/restore-hand-in.ts";
import type { Recordings } from "./recordings.ts";

/** Locates a recording in the hand-in: the index of the run, and a branch of that run. */
export interface RunReference {
	readonly run: number;
	readonly branch: number;
}

export interface HandInLog extends LoggedLesson {
	/** Times of format 1 answers and of the ends of their recordings. */
	readonly timesUs: readonly number[];
	/** The recorded run of each answer, by question id. */
	readonly runs: ReadonlyMap<string, RunReference>;
}

export interface HandInSource {
	readonly recordings: Recordings;
	readonly handIn: HandIn;
}

type StoredFormat1Answer = Extract<HandIn, { version: 1 }>["answers"][number];

export function readHandInLog({ recordings, handIn }: HandInSource, assigned: AssignedCase): HandInLog {
	const { lesson } = assigned;
	if (handIn.version !== 1) {
		const { seed, log, runs } = handIn.lessons.find((entry) => entry.lesson === lesson.id) ?? {
			seed: assigned.seed,
			log: [],
			runs: [],
		};
		return {
			lesson,
			seed,
			log,
			timesUs: [],
			runs: new Map(
				runs.filter(({ run }) => run < recordings.count).map(({ question, run }) => [question, { run, branch: 0 }]),
			),
		};
	}
	const storedAnswers = handIn.answers.filter((answer) => answer.lesson === lesson.id);
	return migrateFormat1Answers(assigned, storedAnswers, recoverAnswerRuns(recordings, storedAnswers));
}

/** The logs of all lessons, for a student who continues. Needs no assignment, which the library may lack. */
export function readHandInLogs({ recordings, handIn }: HandInSource): HandInBackup["lessons"] {
	if (handIn.version !== 1) return handIn.lessons.map(({ lesson, log }) => ({ lesson, log }));
	const recovered = recoverAnswerRuns(recordings, handIn.answers);
	return [...Map.groupBy(handIn.answers, ({ lesson }) => lesson)].map(([lesson, stored]) => {
		const answers = stored.map((answer) => {
			const { question, chosen, text } = answer;
			return [question, { chosen, text, isGiven: true, wasShown: false, run: recovered.get(answer)?.run ?? null }];
		});
		const position = { step: 0, reached: lessonLimits.steps, isDone: true };
		return { lesson, log: [{ kind: "restore", ...position, answers: Object.fromEntries(answers), hands: {} }] };
	});
}

function recoverAnswerRuns(
	recordings: Recordings,
	storedAnswers: readonly StoredFormat1Answer[],
): ReadonlyMap<StoredFormat1Answer, RecoveredAnswerRun | null> {
	const recovered = new Map<StoredFormat1Answer, RecoveredAnswerRun | null>();
	for (const [run, answers] of Map.groupBy(storedAnswers, (answer) => answer.run)) {
		if (run === null || run >= recordings.count) continue;
		withAllCommands(recordings, run, (session) => {
			for (const group of Map.groupBy(
				answers,
				({ branch, atUs, text }) => `${branch} ${atUs} ${selectedEventPattern.exec(text)?.[1]}`,
			).values()) {
				const recovery = recoverAnswerRun(session, group[0] as StoredFormat1Answer);
				for (const answer of group) recovered.set(answer, recovery);
			}
		});
	}
	return recovered;
}

/**
 * Calls `read` with a session that has all commands of the run. The intact prefix of a damaged run can lack some, so
 * such a run is read without checking its events.
 */
function withAllCommands(recordings: Recordings, run: number, read: (session: Session) => void): void {
	if (recordings.use(run, ({ damage }) => damage === null)) {
		recordings.use(run, read);
		return;
	}
	const session = openSession(recordings.path, { run, damaged: "prefix", depth: "structure" });
	try {
		read(session);
	} finally {
		session.close();
	}
}

const selectedEventPattern = /^event (\d{1,15})$/;

/** The run in which a format 1 answer was given, reconstructed from its recording. */
interface RecoveredAnswerRun {
	readonly reference: RunReference;
	readonly run: RecoveredRun;
	/** End time of the recording. */
	readonly endUs: number;
}

function recoverAnswerRun(session: Session, answer: StoredFormat1Answer): RecoveredAnswerRun | null {
	const { branch } = answer;
	if (!session.branches.some((candidate) => candidate.branch === branch)) return null;
	const run = recoverRun(session, { branch, atUs: Math.max(answer.atUs, findSelectedEventUs(session, answer)) });
	return run === null ? null : { reference: { run: session.run, branch }, run, endUs: session.head(branch).untilUs };
}

/** Format 1 accepted any event of the recording, also one after the time of the answer. */
function findSelectedEventUs(session: Session, { branch, text }: StoredFormat1Answer): number {
	const index = selectedEventPattern.exec(text)?.[1];
	if (index === undefined) return 0;
	try {
		const [event] = session.events({ branch, fromIndex: Number(index), toIndex: Number(index) });
		return event === undefined ? 0 : atUsOf(event);
	} catch (error) {
		if (error instanceof QuorateError && error.code === "session-damaged") return 0; // verification flags it
		throw error;
	}
}

function migrateFormat1Answers(
	{ lesson, seed }: AssignedCase,
	storedAnswers: readonly StoredFormat1Answer[],
	recovered: ReadonlyMap<StoredFormat1Answer, RecoveredAnswerRun | null>,
): HandInLog {
	const answers = new Map<string, ActionOf<"restore">["answers"][string]>();
	const runs = new Map<string, RunReference>();
	const timesUs: number[] = [];
	// A `try` block reruns the lab with a value that the student enters. If none was entered, later answers refer to an
	// earlier run, not to the run that their questions are about.
	let hasRun = false;
	const migrateBlock = (block: LessonBlock): LessonBlock => {
		const answer = "id" in block ? storedAnswers.find(({ question }) => question === block.id) : undefined;
		const triedValue = block.kind === "try" ? readFormat1Number(answer?.text ?? "") : null;
		if (block.kind === "run" || block.kind === "try") hasRun = block.kind === "run" || triedValue !== null;
		if (answer === undefined) return block;
		const recovery = hasRun ? (recovered.get(answer) ?? null) : null;
		answers.set(answer.question, {
			chosen: answer.chosen,
			text: String(triedValue ?? answer.text),
			isGiven: true,
			wasShown: false,
			run: recovery?.run ?? null,
		});
		if (recovery === null) return block;
		runs.set(answer.question, recovery.reference);
		timesUs.push(recovery.run.atUs, recovery.endUs);
		// Format 1 evaluated a `try` block at the time stored with its answer.
		return block.kind === "try" ? { ...block, untilUs: recovery.run.atUs, waitFor: null } : block;
	};
	const steps = lesson.steps.map((step) => ({ ...step, blocks: step.blocks.map(migrateBlock) }));
	const restore: ActionOf<"restore"> = {
		kind: "restore",
		step: steps.length,
		reached: steps.length,
		isDone: true,
		answers: Object.fromEntries(answers),
		hands: {},
	};
	return { lesson: { ...lesson, steps }, seed, log: [restore], runs, timesUs };
}
