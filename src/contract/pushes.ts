/** Notifications that the lab service pushes to the window. Pure. */

import { count, emptyObject, type Infer, list, runId, sessionId, text, timeUs, z } from "../shared/encoding/schema.ts";
import { causesView } from "./cause-calls.ts";
import { jobView } from "./library-views.ts";
import { openedFile } from "./opened-file.ts";
import { ownLabView } from "./own-lab-calls.ts";
import { windowTestSteps } from "./self-test.ts";
import { errorView, lineView, runView, speed, stateView } from "./views.ts";
import { menuActions } from "./window-actions.ts";

/** Minimum interval between two status pushes of a run. */
export const statusIntervalMs = 50;

export const pushes = {
	/** State of a watched live run, at most every `statusIntervalMs`. Late updates are dropped. */
	status: z.strictObject({
		run: runView,
		speed,
		wallMs: z.number(),
		/** Recent simulated seconds per wall second. */
		paceRatio: z.number(),
		now: stateView,
	}),
	/** Descriptions of notable events of a watched run. */
	lines: z.strictObject({ runId, lines: list(lineView, 1_000), omitted: count }),
	/**
	 * The run has paused: on request (`asked`), at the target time (`until`), on a stop condition (`predicate`), or after
	 * a step.
	 */
	paused: z.strictObject({
		runId,
		virtualUs: timeUs,
		reason: z.enum(["asked", "until", "predicate", "step", "unattended"]),
	}),
	/** A run was created, ended, failed or committed more events. Sent to every window. */
	run: z.strictObject({ run: runView }),
	runClosed: z.strictObject({ runId }),
	/**
	 * Progress, in events, of the first scan of a log for a query from this window. In the last push, `done` equals
	 * `total`.
	 */
	scanProgress: z.strictObject({ runId, done: count, total: count }),
	/** Progress (0 to 1) of a new run that replays the past: a continuation of `session`, or a run made from `parent`. */
	replayProgress: z.strictObject({ session: sessionId, parent: runId.nullable(), ratio: z.number().min(0).max(1) }),
	job: z.strictObject({ job: jobView }),
	/** The answers so far to this window's `causes.find`. */
	causes: z.strictObject({ runId, atUs: timeUs, found: causesView }),
	/** Progress of `assignments.make` (seeds tested) or `marking.run` (hand-ins marked). */
	assignmentProgress: z.strictObject({ done: count, total: count }),
	/** Progress of this window's test of a task: in runs of the model or the start, or in neighbours, faults or tests. */
	taskProgress: z.strictObject({
		stage: z.enum(["model", "start", "neighbours", "faults", "confirming"]),
		done: count,
		total: count,
	}),
	/** The library changed and should be listed again. */
	library: emptyObject,
	/** An unsolicited message for the user, such as a watchdog intervention or a full disk. */
	notice: z.strictObject({
		runId: runId.nullable(),
		tone: z.enum(["note", "warning", "fault"]),
		text: text(4_096),
		error: errorView.nullable(),
	}),
	/** The library's disk is nearly full. */
	lowSpace: z.strictObject({ freeBytes: count }),
	/** The host opened a file, which the window should show. */
	openFile: openedFile,
	/** An opened lab file has changed on disk. */
	ownLab: z.strictObject({ lab: ownLabView }),
	/** A lab or lesson in the library, or an opened lab file, may have changed. */
	ownFiles: emptyObject,
	menu: z.strictObject({ action: z.enum(menuActions) }),
	/** Asks the window to perform a step of the self-test, and to answer with `selfTest.report`. */
	selfTest: z.strictObject({ step: z.enum(windowTestSteps) }),
} as const satisfies { readonly [push: string]: z.ZodType };

export type PushName = keyof typeof pushes;
export type Push<Name extends PushName> = Infer<(typeof pushes)[Name]>;
