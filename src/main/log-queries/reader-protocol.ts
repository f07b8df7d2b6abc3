/**
 * Requests and responses of a reader thread, as plain data. Reading, checking and re-running a session file is too slow
 * for the thread that serves the window.
 */

import type { Explanation } from "../../application/batch/explanation.ts";
import type { SweepSpec } from "../../application/batch/sweep-spec.ts";
import type { CallName, CallReply, CallRequest } from "../../application/contract/calls.ts";
import type { CausesView, FaultCommand } from "../../application/contract/cause-calls.ts";
import type { CouplingReport } from "../../application/contract/coupling.ts";
import type { TaskSource } from "../../application/design-task/derive-task.ts";
import type { ReopenedTask, TaskFiles } from "../../application/design-task/saved-task.ts";
import type { NoteChange, RecordedCommand, SessionBranch, SessionHeader } from "../../application/session/session.ts";
import type { Omission } from "../../engine/faults/omitted-faults.ts";
import type { LabText } from "../../engine/run/lab-text.ts";
import type { SearchSetup } from "../../engine/search/search-setup.ts";
import type { SweepSetup } from "../../engine/sweep/sweep-setup.ts";
import type { FailedRun } from "../../engine/why/design-remedies.ts";
import type { SavedRun } from "../../engine/why/saved-run.ts";
import type { SerialisedError } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { SearchSpec } from "../../shared/search/search-spec.ts";
import type { readHandInBackup } from "../assignment/hand-in-backup.ts";
import type { AssignedLesson, LessonQuestions } from "../assignment/new-assignment.ts";
import type { SavedBatch } from "../batch/saved-batch.ts";
import type { ShownQuestion } from "../batch/why/shown-failures.ts";
import type { CourseQueries } from "../course/course-queries.ts";
import type { EditorCheck } from "../run/editor-check.ts";
import type { ExecutorOverrides, LabOptions } from "../run/options.ts";
import type { BranchOptions } from "../run/session-fork.ts";
import type { Rerun } from "../run/session-rerun.ts";
import type { LogLocation } from "../session-store/log-location.ts";
import type { SessionRevision } from "../session-store/revision.ts";
import type { NodeContents, RunTask } from "../simulation/cluster-protocol.ts";
import type { ProgressListener } from "../threads/worker-protocol.ts";
import type { StoredLab, UserLabResult } from "./labs.ts";
import type { PreparedTask } from "./prepare-task.ts";

export type LogCall = Exclude<CallName & `log.${string}`, "log.compare">;
/** The contract's log calls, with the run id replaced by the `location` of its log. */
type LogQueries = {
	readonly [Call in LogCall]: {
		readonly params: { readonly location: LogLocation; readonly request: Omit<CallRequest<Call>, "runId"> };
		readonly result: CallReply<Call>;
	};
};

/** The data that the lab service holds for an open branch. */
export interface OpenedBranch {
	readonly plan: Plan;
	readonly header: SessionHeader;
	readonly branch: SessionBranch;
	readonly commands: readonly RecordedCommand[];
	readonly labText: string;
	/** The error that made part of the recording unreadable. */
	readonly problem: SerialisedError | null;
	/** Empty when the session has none. */
	readonly guide: string;
	/** A sentence for each correction since the session was saved. */
	readonly corrections: readonly string[];
}

/** A compiled lab, ready to run. */
export interface CompiledRequest {
	readonly plan: Plan;
	readonly labText: string;
	readonly guide: string;
	/** Notices to show the user before the run. */
	readonly warnings: readonly string[];
}

/** The library folder, whose labs and lessons extend the shipped ones. */
interface InLibrary {
	readonly library: string;
}

interface OtherQueries {
	readonly labs: { readonly params: InLibrary; readonly result: CallReply<"labs.list"> };
	readonly lab: {
		readonly params: InLibrary & { readonly lab: string; readonly stored?: StoredLab | undefined };
		readonly result: CallReply<"labs.describe">;
	};
	/** Reads and compiles a user's own lab file. */
	readonly ownLab: {
		readonly params: { readonly path: string; readonly fileName: string };
		readonly result: UserLabResult;
	};
	readonly checkLab: { readonly params: EditorCheck; readonly result: CallReply<"editor.check"> };
	readonly scenario: {
		readonly params: { readonly location: LogLocation; readonly plan: Plan; readonly labText: string };
		readonly result: CallReply<"editor.scenario">;
	};
	readonly lessons: {
		readonly params: InLibrary & CallRequest<"lessons.list">;
		readonly result: CallReply<"lessons.list">;
	};
	readonly lesson: {
		readonly params: InLibrary & CallRequest<"lessons.read">;
		readonly result: CallReply<"lessons.read">;
	};
	readonly lessonExport: {
		readonly params: InLibrary & CallRequest<"lessons.export">;
		readonly result: { readonly bytes: Uint8Array };
	};
	readonly compile: { readonly params: InLibrary & LabOptions; readonly result: CompiledRequest };
	/** Recovers the overrides with which a plan was compiled from its lab. */
	readonly setup: {
		readonly params: { readonly plan: Plan; readonly labText: string };
		readonly result: CallReply<"runs.setup">;
	};
	readonly prepareSweep: {
		readonly params: { readonly lab: LabText; readonly spec: SweepSpec };
		readonly result: SweepSetup;
	};
	readonly reopenTask: { readonly params: TaskFiles; readonly result: ReopenedTask };
	readonly prepareTask: { readonly params: TaskSource; readonly result: PreparedTask };
	readonly prepareSearch: {
		readonly params: { readonly lab: LabText; readonly spec: SearchSpec };
		readonly result: SearchSetup;
	};
	readonly designRemedies: {
		readonly params: { readonly lab: LabText; readonly failedRun: FailedRun };
		readonly result: readonly string[];
	};
	readonly designLab: {
		readonly params: { readonly task: LabText; readonly design: string };
		readonly result: LabText;
	};
	readonly savedBatch: { readonly params: { readonly path: string }; readonly result: SavedBatch | null };
	readonly "log.compare": {
		readonly params: { readonly location: LogLocation; readonly other: LogLocation };
		readonly result: CallReply<"log.compare">;
	};
	/** A node at a past time; null if the rerun cannot show it. */
	readonly "log.node": {
		readonly params: { readonly location: LogLocation; readonly request: { node: number; atUs: number } };
		readonly result: NodeContents | null;
	};
	readonly open: { readonly params: { readonly location: LogLocation }; readonly result: OpenedBranch };
	/** Summary of a file for the session library. */
	readonly summary: {
		readonly params: { readonly path: string };
		readonly result: Pick<CallReply<"sessions.list">["sessions"][number], "content" | "problem">;
	};
	readonly describe: {
		readonly params: { readonly path: string };
		readonly result: Omit<CallReply<"sessions.describe">, "session">;
	};
	readonly notes: { readonly params: { readonly path: string }; readonly result: CallReply<"notes.list"> };
	readonly addNote: {
		readonly params: {
			readonly path: string;
			readonly note: {
				readonly branch: number;
				readonly eventIndex: number;
				readonly wallMs: number;
				readonly text: string;
			};
		};
		readonly result: CallReply<"notes.add">;
	};
	readonly changeNote: { readonly params: { readonly path: string; readonly note: NoteChange }; readonly result: null };
	readonly prepareFork: { readonly params: { readonly options: BranchOptions }; readonly result: RunTask };
	readonly omitFault: {
		readonly params: { readonly path: string; readonly branch: number; readonly fault: FaultCommand };
		readonly result: Omission | null;
	};
	readonly prepareRerun: {
		readonly params: { readonly path: string; readonly branch: number };
		readonly result: Rerun;
	};
	/** Builds the task that resumes an interrupted recording. */
	readonly prepareContinue: {
		readonly params: {
			readonly path: string;
			readonly branch: number;
			readonly executor: ExecutorOverrides;
			readonly speed: RunTask["speed"];
		};
		readonly result: RunTask;
	};
	/** Does nothing: the reply shows that the thread has loaded its code. */
	readonly ready: { readonly params: null; readonly result: null };
	/** Closes the file, so that it can be moved. */
	readonly forget: { readonly params: { readonly path: string }; readonly result: null };
	/** Merges the journal files left by a killed process into the session file. */
	readonly settle: { readonly params: { readonly path: string }; readonly result: null };
	/** Copies a session to a single file, even while it is being read. */
	readonly copy: { readonly params: { readonly path: string; readonly target: string }; readonly result: null };
	/** Lists the graded questions of lessons. */
	readonly questions: {
		readonly params: { readonly lessons: readonly AssignedLesson[] };
		readonly result: readonly LessonQuestions[];
	};
	/** Extracts one run of a session into its own file. */
	readonly takeRun: {
		readonly params: { readonly path: string; readonly run: number; readonly target: string };
		readonly result: null;
	};
	/** Runs the full integrity check on a file. Errors use `name` instead of the path, which may be a temporary one. */
	readonly check: {
		readonly params: { readonly path: string; readonly name?: string };
		readonly result: SessionRevision;
	};
	/** Like `check`, but does not read the events. */
	readonly revision: { readonly params: { readonly path: string }; readonly result: SessionRevision };
	readonly handIn: {
		readonly params: { readonly path: string; readonly name: string };
		readonly result: ReturnType<typeof readHandInBackup>;
	};
	readonly verify: {
		readonly params: { readonly path: string; readonly branch: number | null };
		readonly result: VerifyReport;
	};
	/** The input of `causes`, or why there is none. */
	readonly shownRun: {
		readonly params: { readonly location: LogLocation; readonly question: ShownQuestion };
		readonly result: SavedRun | NonNullable<CausesView["obstacle"]>;
	};
	/** Needs a thread of its own. Its progress has the answers so far. */
	readonly causes: { readonly params: SavedRun; readonly result: CausesView };
	/** Runs the coupling benchmark on this computer, on its own threads. */
	readonly coupling: { readonly params: null; readonly result: CouplingReport };
	/** Needs a thread of its own. */
	readonly reportCauses: { readonly params: { readonly location: LogLocation }; readonly result: Explanation | null };
	readonly "log.exportPreview": {
		readonly params: {
			readonly location: LogLocation;
			readonly request: Omit<CallRequest<"exports.preview">, "runId">;
			readonly explanation: Explanation | null;
		};
		readonly result: CallReply<"exports.preview">;
	};
	readonly export: {
		readonly params: {
			readonly location: LogLocation;
			readonly request: Omit<CallRequest<"jobs.export">, "runId">;
			readonly target: string;
		};
		readonly result: { readonly bytes: number };
	};
}

export type VerifyReport = NonNullable<CallReply<"jobs.verify">["job"]["verdict"]>;
export type ReaderQueries = LogQueries & CourseQueries & OtherQueries;
export type QueryName = keyof ReaderQueries;
export type QueryParams<Name extends QueryName> = ReaderQueries[Name]["params"];
export type QueryResult<Name extends QueryName> = ReaderQueries[Name]["result"];

/** Hooks through which a long query cooperates with the scheduler. */
export interface QueryHooks {
	readonly onProgress: ProgressListener;
	/** Called between slices to let other queries run. @throws QuorateError `cancelled` if the query was cancelled */
	yieldControl(): Promise<void>;
}
