/** The part of the window that a `RunController` depends on. Types only. */

import type { LabClient } from "../../../../contract/client.ts";
import type { Point } from "../../../../drawing/geometry/points.ts";
import type { ScheduledCommand } from "../../../../shared/plan/plan.ts";
import type { RunView } from "../../../state/contract-types.ts";
import type { Notice } from "../../../state/notices.ts";

export interface RunHost {
	readonly client: LabClient;
	/** Switches to another run, such as a new branch, and shows `message` as a notice. Never rejects. */
	show(run: RunView, message: string, options?: { readonly isAboutPause?: boolean | undefined }): Promise<void> | void;
	/** Shows a notice. With `details.run`, it is removed when that run is no longer shown. */
	notify(
		tone: "note" | "warning" | "fault",
		text: string,
		details?: Partial<Pick<Notice, "runId" | "kept" | "advice" | "action">>,
	): void;
	/** Shows why an action was rejected: at screen position `at`, or else as a notice. */
	showRejection(text: string, at?: Point): void;
	fail(error: unknown): void;
	/**
	 * Takes over the user's commands, for a host that repeats its run with them instead of branching.
	 * @returns why they were rejected; otherwise empty
	 */
	repeatWith?(commands: readonly ScheduledCommand[]): Promise<string>;
	/** The title of an assignment that turns off the search for causes in this lab; null if there is none. */
	findSolverLock?(labId: string): Promise<string | null>;
	/** Awaits `reply`. On failure, reports the error and returns undefined. */
	attempt<Reply>(reply: Promise<Reply>): Promise<Reply | undefined>;
}
