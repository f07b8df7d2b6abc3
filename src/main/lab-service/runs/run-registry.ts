/**
 * Registry of the runs that windows can refer to: assigns ids, enforces the run limit and reserves session names.
 * Starts no run and reads no file.
 */
import { QuorateError } from "../../../shared/errors.ts";
import type { Owner } from "../connection/connection.ts";
import type { Library } from "../library/library.ts";
import { newRecord } from "../library/owner-records.ts";
import { isActive, type RunEntry, type RunView, toRunView } from "./run-entry.ts";
import { RunLimit } from "./run-limit.ts";

export interface RunRegistryDependencies {
	readonly library: Pick<Library, "uniqueName">;
	isWatched(runId: string): boolean;
	/** A run was added or has changed. */
	onRun(view: RunView): void;
	/** A run was removed from the registry; it can be reopened from its file. */
	onRemoved(runId: string): void;
}

export class RunRegistry {
	readonly #dependencies: RunRegistryDependencies;
	readonly #entries = new Map<string, RunEntry>();
	/** Reserved session names, so that concurrent starts cannot pick the same one. */
	readonly #reservedNames = new Set<string>();
	/** Frees a slot before a run is started or opened. */
	readonly limit: RunLimit;
	#lastId = 0;

	constructor(dependencies: RunRegistryDependencies) {
		this.#dependencies = dependencies;
		this.limit = new RunLimit({
			all: () => this.all.filter(({ scratch }) => scratch === undefined),
			starting: () => this.#reservedNames.size,
			isWatched: dependencies.isWatched,
			end: async ({ live }) => live?.stop(),
			forget: ({ id: runId }) => this.forget(runId),
		});
	}

	get all(): readonly RunEntry[] {
		return [...this.#entries.values()];
	}

	/** Number of reserved session names. */
	get starting(): number {
		return this.#reservedNames.size;
	}

	find(runId: string): RunEntry | undefined {
		return this.#entries.get(runId);
	}

	/** @throws QuorateError `run-not-found` */
	get(runId: string): RunEntry {
		const entry = this.#entries.get(runId);
		if (entry === undefined)
			throw new QuorateError("run-not-found", `Run not found: ${runId}`, {
				advice: "It may have been closed in another window.",
			});
		return entry;
	}

	nextRunId(): string {
		return `r${++this.#lastId}`;
	}

	add(entry: RunEntry): void {
		this.#entries.set(entry.id, entry);
		this.limit.touch(entry.id);
		this.#dependencies.onRun(toRunView(entry));
	}

	forget(runId: string): void {
		if (this.#entries.delete(runId)) this.#dependencies.onRemoved(runId);
	}

	/** Updates the runs of a session that was renamed. */
	onSessionRenamed(session: string, newName: string): void {
		for (const entry of this.all) {
			if (entry.session !== session) continue;
			const renamed: RunEntry = { ...entry, session: newName };
			this.#entries.set(entry.id, renamed);
			this.#dependencies.onRun(toRunView(renamed));
		}
	}

	// --- session names

	/** The live run that is recording into a session. */
	writerOf(session: string): RunEntry | undefined {
		return this.all.find((entry) => entry.session === session && isActive(entry));
	}

	isStarting(session: string): boolean {
		return this.#reservedNames.has(session);
	}

	isRecording(session: string): boolean {
		return this.isStarting(session) || this.writerOf(session) !== undefined;
	}

	/** Reserves the session name until `work` settles. */
	async withReservedName<Result>(session: string, work: () => Promise<Result>): Promise<Result> {
		this.#reservedNames.add(session);
		try {
			return await work();
		} finally {
			this.#reservedNames.delete(session);
		}
	}

	/** Also records the owner of the session that will get this name. */
	uniqueSessionName(preferredName: string, owner: Owner): string {
		return this.#dependencies.library.uniqueName(preferredName, newRecord(owner), (name) => this.isStarting(name));
	}
}

export function sessionStartingError(): QuorateError {
	return new QuorateError("session-locked", "Another run of this session is starting", {
		advice: "Try again in a moment.",
	});
}
