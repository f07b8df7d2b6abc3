/** Top-level state of the window and its initial value. Pure. */

import type { CallReply } from "../../contract/calls.ts";
import type { Capability } from "../../contract/capabilities.ts";
import type { Reachability } from "../../contract/client.ts";
import type { OwnLabView } from "../../contract/own-lab-calls.ts";
import type { HandInView } from "../../contract/progress-calls.ts";
import type { TeachingItem } from "../../contract/teaching-calls.ts";
import type { Point } from "../../drawing/geometry/points.ts";
import type { RunOptions } from "../../shared/lab/run-flags.ts";
import type { Assignment } from "../../teaching/assignment/assignment.ts";
import type { TaskEdits } from "../../teaching/design-task/task-edits.ts";
import type { LessonPart } from "../../teaching/lesson/step-count.ts";
import type { LessonController } from "../features/lessons/state/lesson-controller.ts";
import type { RunComparison } from "../features/run/state/comparison/run-comparison.ts";
import type { RunController } from "../features/run/state/run-controller.ts";
import type { JobView, LabSummary, RunView, SessionEntry, SessionView } from "../state/contract-types.ts";
import type { Notice } from "../state/notices.ts";
import type { Theme } from "../state/theme.ts";
import type { Route } from "./route.ts";

/** The open dialog. For `newRun`, `sourceId` names the run or user lab file to take the lab from. */
/** A teacher's action that uses an assignment as it is stored, and therefore first asks about pending changes. */
export type ItemAction = "try" | "mark";

export type Dialog =
	| ({ readonly kind: "newRun"; readonly lab: string; readonly sourceId?: string } & Partial<RunOptions>)
	| { readonly kind: "palette"; readonly line: string }
	| { readonly kind: "keys" }
	| { readonly kind: "export" | "search" }
	| { readonly kind: "measure"; readonly line?: string | undefined }
	| { readonly kind: "sweep"; readonly varied?: { readonly name: string; readonly counts: readonly number[] } }
	| { readonly kind: "oldRuns" }
	| { readonly kind: "emptyTrash"; readonly sessions: readonly SessionEntry[] }
	| { readonly kind: "makeAssignment" | "platformSetup" }
	| { readonly kind: "editAssignment"; readonly assignment: string }
	| { readonly kind: "publish" | "copyCourse"; readonly item: TeachingItem }
	| { readonly kind: "takeChanges"; readonly item: TeachingItem; readonly action: ItemAction }
	| ({ readonly kind: "merge"; readonly file: File } & Pick<CallReply<"teaching.openKey">, "title" | "review">)
	| { readonly kind: "makeTask"; readonly savedEdits?: TaskEdits }
	| { readonly kind: "correctKey" }
	| { readonly kind: "markingRules" }
	| { readonly kind: "reconciliation" }
	| { readonly kind: "fillGradebook" }
	| { readonly kind: "untilTime" }
	| { readonly kind: "rename"; readonly session: string }
	| {
			readonly kind: "learner";
			readonly lesson?: string;
			readonly part?: LessonPart;
			readonly isChange?: boolean;
	  }
	| { readonly kind: "handIn"; readonly session: string; readonly handIn: HandInView }
	| ({ readonly kind: "earlierWork" } & EarlierWorkQuestion)
	| { readonly kind: "resetProgress" | "finish" };

export interface EarlierWorkQuestion extends CallReply<"files.earlierWork"> {
	/** @param earlier the session to continue; null for none */
	decide(earlier: string | null): void;
}

/** Each new object brings Help to the front. Without a target, Help chooses the page. */
export interface HelpRequest {
	readonly target: string | undefined;
	/** Help was open before a reload, so it keeps its page and leaves the focus alone. */
	readonly isRestored?: boolean;
}

export const helpStorageKeys = { isOpen: "quorate.help.open", reader: "quorate.help.reader" } as const;

export interface InlineRejection {
	readonly id: number;
	readonly text: string;
	readonly at: Point;
	readonly action: Notice["action"];
}

export interface AppState {
	readonly connection: "connecting" | "open" | "lost";
	readonly disconnectReason: string;
	/** Of an open connection. */
	readonly reachability: Reachability;
	/** How often the user has tried to open a file. */
	readonly fileAttempts: number;
	/** The host has a native file picker. */
	readonly hasOpenDialog: boolean;
	/** The teacher's tools are turned off on this computer. */
	readonly areAnswersOff: boolean;
	/** The capabilities that the host does not have. */
	readonly lacks: readonly Capability[];
	/** Labs, lessons and sessions have been listed at least once. */
	readonly hasListings: boolean;
	/** The bundled labs. */
	readonly labs: readonly LabSummary[];
	/** Lab files that failed to load, with the reason. */
	readonly invalidLabs: CallReply<"labs.list">["invalid"];
	readonly lessons: CallReply<"lessons.list">["lessons"];
	/** Includes those that the host cannot run, so that all hosts number the lessons alike. */
	readonly allLessons: CallReply<"lessons.list">["lessons"];
	/** Lesson files that failed to load, with the reason. */
	readonly invalidLessons: CallReply<"lessons.list">["invalid"];
	/** Lab files that were opened or have changed, until the user dismisses them. */
	readonly ownLabs: readonly OwnLabView[];
	readonly courses: CallReply<"courses.list">["courses"];
	readonly invalidCourses: CallReply<"courses.list">["invalid"];
	readonly sessions: readonly SessionView[];
	readonly runs: readonly RunView[];
	/** The page shown when no lesson or run is open. */
	readonly page: Route["page"];
	/** The id of the course that the teacher edits. */
	readonly course: string | null;
	readonly storedAssignments: CallReply<"progress.listAssignments">["assignments"];
	/** The assignment that the student has opened. */
	readonly assignment: Assignment | null;
	readonly lesson: LessonController | null;
	/** The run is shown in the full workspace ("Explore with all tools"). False while the lesson page is shown. */
	readonly isExploring: boolean;
	/** The open run. */
	readonly current: RunController | null;
	/** The run in the workbench, while that is shown. */
	readonly workbenchRun: RunController | null;
	/** Side-by-side comparison with a second run. */
	readonly beside: RunComparison | null;
	readonly isOpening: boolean;
	readonly dialog: Dialog | null;
	readonly help: HelpRequest | null;
	readonly notices: readonly Notice[];
	/** The list of brief notices is expanded; otherwise only the latest is shown. */
	readonly areNotesOpen: boolean;
	/** Why the user's last action was rejected, shown where they acted. */
	readonly rejection: InlineRejection | null;
	readonly jobs: readonly JobView[];
	readonly theme: Theme;
}

export function initialAppState(theme: Theme): AppState {
	return {
		connection: "connecting",
		disconnectReason: "",
		reachability: "connected",
		fileAttempts: 0,
		hasOpenDialog: false,
		areAnswersOff: false,
		lacks: [],
		hasListings: false,
		labs: [],
		invalidLabs: [],
		lessons: [],
		allLessons: [],
		invalidLessons: [],
		ownLabs: [],
		courses: [],
		invalidCourses: [],
		sessions: [],
		runs: [],
		page: "start",
		course: null,
		storedAssignments: [],
		assignment: null,
		lesson: null,
		isExploring: false,
		current: null,
		workbenchRun: null,
		beside: null,
		isOpening: false,
		dialog: null,
		help: null,
		notices: [],
		areNotesOpen: false,
		rejection: null,
		jobs: [],
		theme,
	};
}
