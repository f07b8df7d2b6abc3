/** Where the workbench's code is stored: a lesson's action log, or the files of a library lab. Types only. */

import type { SourceFiles } from "../../../../shared/program/attached-files.ts";
import type { Level } from "../../../../teaching/lesson/level.ts";
import type { SessionLink } from "../../../../teaching/lesson/progress/action-log.ts";
import type { Store } from "../../../state/store.ts";

export interface CodeState {
	/**
	 * The lab with all its program files attached. The workbench replaces the editable ones. A change starts a new run.
	 */
	readonly labText: string;
	/**
	 * The editable files, in the order of their tabs. After `change` or `save`, a file may keep its text or take the one
	 * passed. Any other text is a change from outside, such as another editor or tab. The workbench loads it, or asks the
	 * user if that would replace edits that were typed since the last `save`.
	 */
	readonly files: SourceFiles;
	/**
	 * A text that the user has chosen in this window, such as an earlier version. A file that changes to it is loaded
	 * without asking.
	 */
	readonly chosenText?: string;
	/**
	 * `saved`: everything passed to `change` and `save` survives a crash. `draft`: it does, but is not yet in the files.
	 * `preview`: nothing is ever stored.
	 */
	readonly saveState: "saved" | "draft" | "saving" | "failed" | "preview";
	/** Why `saveState` is `failed`; otherwise empty. */
	readonly saveError: string;
	/** Why the latest build of a WebAssembly module cannot run. Absent or empty if it can. */
	readonly moduleProblem?: string;
}

export interface CodeTestResult {
	/** The editable files as they were tested. */
	readonly files: SourceFiles;
	readonly isPassed: boolean;
	/** The number of seeds that were tried. */
	readonly seeds: number;
	/** Why the test did not pass; otherwise empty. */
	readonly explanation: string;
}

/** The workbench keeps its undo history, run and test result for as long as it is given the same object. */
export interface CodeSource {
	readonly store: Pick<Store<CodeState>, "get" | "subscribe">;
	/** Names the sessions that "Explore with all tools" creates. */
	readonly title: string;
	/** The settings of the first run. Tests use the variant, the parameters and the added scenario (`story`) too. */
	readonly setup: {
		readonly variant: string | null;
		readonly parameters: { readonly [name: string]: string };
		readonly story: readonly string[];
		readonly seed: number | null;
	};
	/**
	 * Abort it when the user leaves the lesson or lab, but not for "Explore with all tools". The workbench then ends its
	 * run and test.
	 */
	readonly closed: AbortSignal;
	/** The files to which "Reset to starter code" returns. Without them, the action is not offered. */
	readonly starter?: SourceFiles;
	/** The levels of an exercise, which a test tries after a failure. */
	readonly levels?: readonly Level[] | undefined;
	/** The longest file that can be stored. The editor refuses an edit that exceeds it. */
	readonly fileCharsMax?: number;
	/** The source asks the user about conflicts itself, so the workbench loads every change of `files`. */
	readonly resolvesConflicts?: boolean;

	/** "Explore with all tools" has copied the run into this session. */
	onExplored?(link: SessionLink): Promise<void>;
	/** Called after every edit, with the file's whole text. The source must keep it, and may delay the write briefly. */
	change(path: string, text: string): void;
	/**
	 * Stores all editable files. Called for Save and before a test. Reports a failure through `saveState`, and never
	 * rejects.
	 */
	save(files: SourceFiles): Promise<void>;
	/** Makes the saved file available to other programs. The workbench shows the returned path. @throws QuorateError */
	editElsewhere?(path: string): Promise<string>;
	/** Called for each test that was not cancelled. */
	onTested?(result: CodeTestResult): void;
}
