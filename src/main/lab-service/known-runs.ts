/**
 * Registry of the runs that windows can refer to: assigns ids, enforces the run limit and reserves session names. Starts no run and
 * reads no file.
 */
import { QuorateError } from "../../shared/errors.ts";
import type { Library } from "./library.ts";
import { goesOn, type RunEntry, type RunView, viewOfRun } from "./run-entry.ts";
import { RunLimit } from "./run-limit.ts";

export interface KnownRunsDependencies {
	readonly library: Pick<Library, "freeName">;
	isWatched(run: string): boolean;
	/** A run was added or has changed. */
	onRun(view: RunView): void;
	/** A run was removed from the registry; it can be reopened from its file. */
	onForgotten(run: string): void;
	/** A run was stopped to make room for another. */
	onEnded(entry: RunEntry): void;
}

export class KnownRuns {
	readonly #dependencies: KnownRunsDependencies;
	readonly #entries = new Map<string, RunEntry>();
	/** Reserved session names, so that concurrent starts cannot pick the same one. */
	readonly #starting = new Set<string>();
	/** Frees a slot before a run is started or opened. */
	readonly room: RunLimit;
	#count = 0;

	constructor(dependencies: KnownRunsDependencies) {
		this.#dependencies = dependencies;
		this.room = new RunLimit({
			all: () => this.all.filter(({ scratch }) => scratch === undefined),
			starting: () => this.#starting.size,
			isWatched: dependencies.isWatched,
			end: async ({ live }) => live?.stop(),
			forget: ({ run }) => this.forget(run),
			onEnded: dependencies.onEnded,
		});
	}

	get all(): readonly RunEntry[] {
		return [...this.#entries.values()];
	}

	/** Number of reserved session names. */
	get starting(): number {
		return this.#starting.size;
	}

	find(run: string): RunEntry | undefined {
		return this.#entries.get(run);
	}

	/** @throws QuorateError `run-not-found` */
	get(run: string): RunEntry {
		const entry = this.#entries.get(run);
		if (entry === undefined) throw new QuorateError("run-not-found", `Run not found: ${run}`, { advice: "It may have been closed in another window." });
		return entry;
	}

	nextName(): string {
		return `r${++this.#count}`;
	}

	add(entry: RunEntry): void {
		this.#entries.set(entry.run, entry);
		this.room.touch(entry.run);
		this.#dependencies.onRun(viewOfRun(entry));
	}

	forget(run: string): void {
		if (this.#entries.delete(run)) this.#dependencies.onForgotten(run);
	}

	/** Updates the runs of a session that was renamed. */
	renamed(session: string, newName: string): void {
		for (const entry of this.all) {
			if (entry.session !== session) continue;
			const renamed: RunEntry = { ...entry, session: newName };
			this.#entries.set(entry.run, renamed);
			this.#dependencies.onRun(viewOfRun(renamed));
		}
	}

	// --- session names

	/** The live run that is recording into a session. */
	writerOf(session: string): RunEntry | undefined {
		return this.all.find((entry) => entry.session === session && goesOn(entry));
	}

	isStarting(session: string): boolean {
		return this.#starting.has(session);
	}

	/** Reserves the session name until `work` settles. */
	async whileStarting<Result>(session: string, work: () => Promise<Result>): Promise<Result> {
		this.#starting.add(session);
		try {
			return await work();
		} finally {
			this.#starting.delete(session);
		}
	}

	freeSessionName(preferredName: string): string {
		const { library } = this.#dependencies;
		const name = library.freeName(preferredName);
		return this.#starting.has(name) ? library.freeName(`${preferredName} ${this.#count + 1}`) : name;
	}
}
