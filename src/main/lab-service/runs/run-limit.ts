/**
 * Limits the number of live and registered runs. When full, evicts the least recently used run that is neither
 * executing nor watched; its session file remains.
 */
import { QuorateError } from "../../../shared/errors.ts";
import { isActive, type RunEntry } from "./run-entry.ts";

export const liveRunsMax = 8;
export const runsMax = 64;

export interface RunLimitDependencies {
	all(): readonly RunEntry[];
	/** Number of runs that are starting. */
	starting(): number;
	isWatched(runId: string): boolean;
	/** Stops a live run and closes its recording. */
	end(entry: RunEntry): Promise<void>;
	/** Removes a finished run from the registry. */
	forget(entry: RunEntry): void;
}

export class RunLimit {
	readonly #dependencies: RunLimitDependencies;
	/** Run ids, least recently used first. */
	readonly #lru = new Set<string>();

	constructor(dependencies: RunLimitDependencies) {
		this.#dependencies = dependencies;
	}

	/** Length of the LRU list. */
	get lruSize(): number {
		return this.#lru.size;
	}

	/** Marks a run as recently used. Unknown ids are ignored. */
	touch(runId: string): void {
		this.#lru.delete(runId);
		if (this.#dependencies.all().some((entry) => entry.id === runId)) this.#lru.add(runId);
	}

	/**
	 * Makes room for one more live run.
	 * @param replacedSession a session whose live runs the caller will stop anyway
	 * @param isStarting the new run is already counted by `starting`
	 * @throws QuorateError `too-busy` if every live run is executing or watched
	 */
	async ensureLiveSlot({
		replacedSession = null,
		isStarting = false,
	}: {
		readonly replacedSession?: string | null;
		readonly isStarting?: boolean;
	} = {}): Promise<void> {
		this.ensureEntrySlot();
		while (this.#liveCount(replacedSession) - (isStarting ? 1 : 0) >= liveRunsMax) {
			const entry = this.#leastRecentlyUsed(
				(candidate) =>
					isActive(candidate) && candidate.session !== replacedSession && candidate.live?.mode === "paused",
			);
			if (entry === undefined) throw tooManyError("live runs", "End one of them. The start screen lists them.");
			await this.#dependencies.end(entry);
		}
	}

	/** Makes room for one more registry entry. @throws QuorateError `too-busy` */
	ensureEntrySlot(): void {
		while (this.#dependencies.all().length >= runsMax) {
			const entry = this.#leastRecentlyUsed((candidate) => !isActive(candidate));
			if (entry === undefined) throw tooManyError("open runs", "Close a window that shows a run.");
			this.#dependencies.forget(entry);
			this.#lru.delete(entry.id);
		}
	}

	#liveCount(replacedSession: string | null): number {
		return (
			this.#dependencies.all().filter((entry) => isActive(entry) && entry.session !== replacedSession).length +
			this.#dependencies.starting()
		);
	}

	#leastRecentlyUsed(isEvictable: (entry: RunEntry) => boolean): RunEntry | undefined {
		const entries = this.#dependencies
			.all()
			.filter((entry) => isEvictable(entry) && !this.#dependencies.isWatched(entry.id));
		const order = [...this.#lru];
		return entries.sort((a, b) => order.indexOf(a.id) - order.indexOf(b.id))[0];
	}
}

export function tooManyError(subject: string, advice: string): QuorateError {
	return new QuorateError("too-busy", `Too many ${subject}`, { kept: "All of them continue.", advice });
}
