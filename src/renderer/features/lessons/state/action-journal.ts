/**
 * Write-behind buffer for a student's action log (the append-only record of their input in one lesson). Exposes the
 * stored actions followed by those not written yet, and retries failed writes.
 */

import { QuorateError } from "../../../../shared/errors.ts";
import { SerialQueue } from "../../../../shared/serial-queue.ts";
import { stampActions } from "../../../../teaching/lesson/editions/layout.ts";
import {
	type ActionLog,
	type ActionOf,
	type LessonAction,
	type LessonLogStore,
	namesLanguage,
} from "../../../../teaching/lesson/progress/action-log.ts";
import { type UnsavedItem, unsavedWriters } from "../../../state/unsaved-work.ts";
import type { LessonState } from "./lesson-state.ts";
import { describeUnsavedActions } from "./unsaved-actions.ts";

const retryDelayMs = 3_000;

/**
 * Journals with unsaved actions. They keep retrying after their lesson is closed, so that leaving a lesson loses
 * nothing.
 */
const unsavedJournals = new Set<ActionJournal>();

/** Writes the pending actions of all journals. Call before reading a log. @returns whether everything is stored */
export async function flushJournals(): Promise<boolean> {
	await Promise.all([...unsavedJournals].map((journal) => journal.sync()));
	return unsavedJournals.size === 0;
}

const isTyping = (action: LessonAction | undefined): action is ActionOf<"draft" | "code"> =>
	action?.kind === "draft" || (action?.kind === "code" && action.isKept === undefined);

type JournalCase = Pick<LessonState, "lesson" | "isAssigned" | "isPreview">;

export class ActionJournal {
	/** Why the pending actions are not stored; null if the last write succeeded. */
	error: Error | null = null;
	onChange: () => void = () => {};
	readonly #case: JournalCase;
	readonly #store: LessonLogStore;
	#stored: ActionLog;
	#inFlight: ActionLog = [];
	#pending: ActionLog = [];
	readonly #writes = new SerialQueue();
	#isWriteQueued = false;
	#retryTimer: ReturnType<typeof setTimeout> | undefined;

	constructor(lessonCase: JournalCase, store: LessonLogStore, stored: ActionLog) {
		this.#case = lessonCase;
		this.#store = store;
		this.#stored = stored;
	}

	get log(): ActionLog {
		return [...this.#stored, ...this.#inFlight, ...this.#pending];
	}

	/** The actions that are on disk. */
	get stored(): ActionLog {
		return this.#stored;
	}

	get isSaved(): boolean {
		return this.#inFlight.length + this.#pending.length === 0;
	}

	listUnsaved(): readonly UnsavedItem[] {
		return describeUnsavedActions(this.#case.lesson, [...this.#inFlight, ...this.#pending]);
	}

	/**
	 * Adds the actions to `log` immediately; a draft or code replaces a directly preceding unsent one for the same lesson
	 * block and language. Resolves when the actions are stored, or `error` is set.
	 */
	append(actions: ActionLog): Promise<void> {
		const lastPending = this.#pending.at(-1);
		const firstNew = actions[0];
		const replacesLast =
			isTyping(lastPending) &&
			isTyping(firstNew) &&
			lastPending.kind === firstNew.kind &&
			lastPending.block === firstNew.block &&
			namesLanguage(lastPending) === namesLanguage(firstNew);
		// A preview's text changes under its journal, and its log is rebuilt for each text.
		const stamped = this.#case.isPreview ? actions : stampActions(this.#case, actions);
		this.#pending = [...(replacesLast ? this.#pending.slice(0, -1) : this.#pending), ...stamped];
		unsavedJournals.add(this);
		unsavedWriters.add(this);
		this.onChange();
		return this.sync();
	}

	/** Writes the pending actions, and reads those that other writers (such as other tabs) appended. Never rejects. */
	sync(): Promise<void> {
		if (!this.#isWriteQueued) void this.#writes.add(() => this.#write());
		this.#isWriteQueued = true;
		return this.#writes.settled;
	}

	async #write(): Promise<void> {
		clearTimeout(this.#retryTimer);
		this.#isWriteQueued = false;
		this.#inFlight = this.#pending;
		this.#pending = [];
		try {
			this.#stored = await this.#store.append(this.#inFlight);
			this.error = null;
		} catch (error) {
			this.#pending = [...this.#inFlight, ...this.#pending];
			this.error = error instanceof Error ? error : new Error(String(error));
		}
		this.#inFlight = [];
		if (this.isSaved) unsavedWriters.delete(this);
		// Retrying cannot help if the learner was removed, or the log is full.
		const isPermanent = this.error instanceof QuorateError && this.error.code === "usage";
		if (this.#pending.length === 0 || isPermanent) unsavedJournals.delete(this);
		else if (this.error !== null) this.#retryTimer = setTimeout(() => void this.sync(), retryDelayMs);
		this.onChange();
	}
}
