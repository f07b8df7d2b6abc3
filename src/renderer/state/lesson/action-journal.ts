/** The page's copy of an action log: the stored actions, followed by those not written yet. Failed writes are retried. */
import { QuorateError } from "../../../shared/errors.ts";
import type { ActionLog, LessonLogStore } from "../../../shared/lesson/action-log.ts";

const retryMs = 3_000;

/** Journals with pending actions. They outlive their lesson page, so that leaving it loses nothing. */
const unsavedJournals = new Set<ActionJournal>();

/** Call before reading a log. @returns whether everything is stored */
export async function flushJournals(): Promise<boolean> {
	await Promise.all([...unsavedJournals].map((journal) => journal.sync()));
	return unsavedJournals.size === 0;
}

/** Whether closing the page would lose actions. Writes already in flight complete without the page. */
export const hasPendingActions = (): boolean => [...unsavedJournals].some((journal) => journal.hasPending);

export class ActionJournal {
	/** Why the pending actions are not stored; null if the last write succeeded. */
	error: Error | null = null;
	onChange: () => void = () => {};
	readonly #store: LessonLogStore;
	#stored: ActionLog;
	#inFlight: ActionLog = [];
	#pending: ActionLog = [];
	#lastWrite: Promise<void> = Promise.resolve();
	#isWriteQueued = false;
	#retryTimer: ReturnType<typeof setTimeout> | undefined;

	constructor(store: LessonLogStore, stored: ActionLog) {
		this.#store = store;
		this.#stored = stored;
	}

	get log(): ActionLog {
		return [...this.#stored, ...this.#inFlight, ...this.#pending];
	}

	get hasPending(): boolean {
		return this.#pending.length > 0;
	}

	/** The actions are part of `log` at once. Resolves when they are stored, or `error` is set. */
	append(actions: ActionLog): Promise<void> {
		const [last, first] = [this.#pending.at(-1), actions[0]];
		const isSuperseded = last?.kind === "draft" && first?.kind === "draft" && last.block === first.block;
		this.#pending = [...(isSuperseded ? this.#pending.slice(0, -1) : this.#pending), ...actions];
		unsavedJournals.add(this);
		this.onChange();
		return this.sync();
	}

	/** Writes the pending actions, and reads those of other writers. Never rejects. */
	sync(): Promise<void> {
		if (!this.#isWriteQueued) this.#lastWrite = this.#lastWrite.then(() => this.#write());
		this.#isWriteQueued = true;
		return this.#lastWrite;
	}

	async #write(): Promise<void> {
		clearTimeout(this.#retryTimer);
		this.#isWriteQueued = false;
		[this.#inFlight, this.#pending] = [this.#pending, []];
		try {
			this.#stored = await this.#store.append(this.#inFlight);
			this.error = null;
		} catch (error) {
			this.#pending = [...this.#inFlight, ...this.#pending];
			this.error = error instanceof Error ? error : new Error(String(error));
		}
		this.#inFlight = [];
		// Retrying cannot help if the learner was removed, or the log is full.
		const isPermanent = this.error instanceof QuorateError && this.error.code === "usage";
		if (this.#pending.length === 0 || isPermanent) unsavedJournals.delete(this);
		else if (this.error !== null) this.#retryTimer = setTimeout(() => void this.sync(), retryMs);
		this.onChange();
	}
}
