/** The queries about a session file as a whole. They run on a reader thread, so they may block. */

import type { CallReply } from "../../contract/calls.ts";
import type { FaultCommand } from "../../contract/cause-calls.ts";
import type { ServiceRegistry } from "../../core/node-api.ts";
import { omitFault } from "../../engine/faults/omitted-faults.ts";
import { QuorateError, type SerialisedError, serialiseError } from "../../shared/errors.ts";
import { runsProcess } from "../../shared/projection/program-nodes.ts";
import { toBranchOrigin } from "../../shared/session/note-pins.ts";
import type { NoteChange, SessionNote } from "../../shared/session/session.ts";
import { handInField } from "../../teaching/assignment/hand-in.ts";
import { readSavedBatch } from "../batch/saved-batch.ts";
import type { FileSummaries } from "../catalog/file-summaries.ts";
import { placedNotes } from "../export/note-pins.ts";
import { withFileName } from "../files/file-error.ts";
import { readAttachmentNames } from "../run/attachment-names.ts";
import { completePlan } from "../run/complete-plan.ts";
import { externalCommands } from "../run/external-commands.ts";
import { defaultTask, type ExecutorOverrides } from "../run/options.ts";
import { correctionNotes } from "../run/parts.ts";
import { type BranchOptions, prepareFork, requireReproducible } from "../run/session-fork.ts";
import { prepareRerun } from "../run/session-rerun.ts";
import { copySession } from "../session-store/copy.ts";
import type { LogLocation } from "../session-store/log-location.ts";
import { openSession, type Session } from "../session-store/reader.ts";
import { recoverSession } from "../session-store/recover-session.ts";
import { readRevision } from "../session-store/revision.ts";
import { SessionWriter } from "../session-store/writer.ts";
import type { RunTask } from "../simulation/cluster-protocol.ts";
import { readHandInBackup } from "../teaching/assignment/hand-in-backup.ts";
import { extractRun } from "../teaching/assignment/save-hand-in.ts";
import type { OpenLogs } from "./open-logs.ts";
import type { QueryHandlers } from "./query-hooks.ts";
import { describeSession, readSearchedNotes, summariseSession } from "./summaries.ts";
import { verifySession } from "./verify-job.ts";

const notesReturnedMax = 100_000;

interface InFile {
	readonly path: string;
}

interface InBranch extends InFile {
	readonly branch: number;
}

export interface SessionQueryDependencies {
	readonly logs: OpenLogs;
	readonly registry: ServiceRegistry;
	readonly summaries: FileSummaries;
}

export function createSessionQueries({ logs, registry, summaries }: SessionQueryDependencies) {
	return {
		savedBatch: ({ path }: InFile) => readSavedBatch(path),
		open: ({ location }: { readonly location: LogLocation }) => {
			const { session } = logs.open(location);
			const branch = session.branches.find((candidate) => candidate.branch === location.branch);
			if (branch === undefined) throw new QuorateError("usage", `Branch ${location.branch} cannot be read`);
			return {
				plan: session.plan,
				header: session.header,
				branch,
				commands: [...session.commands(location.branch)],
				labText: session.labText,
				problem: serialiseProblem(session),
				guide: session.guide() ?? "",
				corrections: correctionNotes(session, registry),
			};
		},
		/** For the session library. */
		summary: ({ path }: InFile) =>
			withSession(path, "structure", (session) => ({
				content: summariseSession(session, summaries),
				problem: serialiseProblem(session),
				notes: readSearchedNotes(session),
			})),
		describe: ({ path }: InFile) => withSession(path, "structure", describeSession),
		attachmentNames: ({ path }: InFile) => readAttachmentNames(path),
		notes: ({ path }: InFile) =>
			withSession(path, "structure", (session) => ({
				notes: [...placedNotes(session)].slice(0, notesReturnedMax),
				branches: session.branches.map(toBranchOrigin),
			})),
		notedRuns: ({ path }: InFile) => listNotedRuns(path),
		/** Whether the file is known to hold one run and nothing that its user wrote. */
		isPlainRun: ({ path }: InFile) =>
			withSession(path, "structure", (session) => {
				const hasTexts = [...session.notes(), ...session.answers()].length > 0;
				const isHandIn = session.field(handInField) !== undefined;
				return session.runCount === 1 && !hasTexts && !isHandIn && session.problem === null;
			}),
		addNote: ({ path, note }: InFile & { readonly note: Omit<SessionNote, "id"> }) => {
			logs.forget(path);
			const writer = SessionWriter.open(path);
			try {
				return { note: { id: writer.annotations.addNote(note), ...note } };
			} finally {
				writer.close();
			}
		},
		changeNote: ({ path, note }: InFile & { readonly note: NoteChange }) => {
			logs.forget(path);
			const writer = SessionWriter.open(path);
			try {
				writer.annotations.changeNote(note);
				return null;
			} finally {
				writer.close();
			}
		},
		prepareFork: ({ options }: { readonly options: BranchOptions }) => prepareFork(options),
		omitFault: ({ path, branch, fault }: InBranch & { readonly fault: FaultCommand }) =>
			withSession(path, "structure", (session) =>
				session.plan.nodes.some(runsProcess)
					? null
					: omitFault({ plan: session.plan, commands: externalCommands(session, branch) }, fault, registry),
			),
		prepareRerun: ({ path, branch }: InBranch) => prepareRerun(path, branch),
		prepareContinue,
		/** Extracts one run of a session into its own file. */
		takeRun: ({ path, run, target }: InFile & { readonly run: number; readonly target: string }) => {
			extractRun(target, { path, run });
			return null;
		},
		/** Closes the file, so that it can be moved. */
		forget: ({ path }: InFile) => {
			logs.forget(path);
			return null;
		},
		/** Merges the journal files left by a killed process into the session file. */
		settle: ({ path }: InFile) => {
			logs.forget(path);
			recoverSession(path);
			return null;
		},
		/** Copies a session to a single file, even while it is being read. */
		copy: async ({ path, target }: InFile & { readonly target: string }) => {
			await copySession(path, target);
			return null;
		},
		/** Runs the full integrity check. Errors use `name` instead of the path, which may be a temporary one. */
		check: ({ path, name = path }: InFile & { readonly name?: string }) =>
			withFileName(name, () => withSession(path, "full", readRevision)),
		/** Like `check`, but does not read the events. */
		revision: ({ path }: InFile) => withSession(path, "structure", readRevision),
		handIn: ({ path, name }: InFile & { readonly name: string }) => withFileName(name, () => readHandInBackup(path)),
		verify: ({ path, branch }: InFile & { readonly branch: number | null }, { onProgress }) =>
			verifySession(path, { branch, registry, onProgress }),
	} satisfies QueryHandlers;
}

function withSession<Result>(path: string, depth: "structure" | "full", read: (session: Session) => Result): Result {
	const session = openSession(path, { damaged: "prefix", depth });
	try {
		return read(session);
	} finally {
		session.close();
	}
}

function listNotedRuns(path: string): CallReply<"marking.notedRuns">["runs"] {
	const runCount = withSession(path, "structure", (session) => session.runCount);
	return Array.from({ length: runCount }, (_, run) => run).flatMap((run) => {
		const session = openSession(path, { run, damaged: "prefix", depth: "structure" });
		try {
			const notes = [...session.notes()];
			return notes[0] === undefined ? [] : { run, branch: notes[0].branch, noteCount: notes.length };
		} finally {
			session.close();
		}
	});
}

function serialiseProblem({ problem }: Session): SerialisedError | null {
	return problem === null ? null : serialiseError(problem);
}

interface Continuation extends InBranch {
	readonly executor: ExecutorOverrides;
	readonly speed: RunTask["speed"];
}

/** Builds the task that resumes an interrupted recording. */
async function prepareContinue({ path, branch, executor, speed }: Continuation): Promise<RunTask> {
	const session = openSession(path, { damaged: "prefix", completePlan });
	try {
		if (session.damage !== null)
			throw new QuorateError("session-damaged", "A damaged session can be viewed, but not continued", {
				kept: "The file was not changed.",
			});
		const { finished, untilUs, eventCount } = session.head(branch);
		if (finished)
			throw new QuorateError("usage", "This run has ended", { advice: "To try something else, create a branch." });
		await requireReproducible(session, branch);
		const { plan, header } = session;
		return {
			...defaultTask({ plan, seed: header.seed, executor, speed }),
			commands: externalCommands(session, branch),
			untilUs: Math.max(plan.untilUs, untilUs),
			catchUpUs: untilUs,
			stored: { eventCount, lastBranch: session.branches.length - 1 },
			recording: { kind: "at-once", target: { kind: "continue", path, branch } },
		};
	} finally {
		session.close();
	}
}
