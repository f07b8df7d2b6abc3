/** A scratch run is a temporary run of a lesson or the workbench, whose file is deleted when it stops. */
import type { RunTask } from "../../simulation/cluster-protocol.ts";
import type { RunsDependencies } from "./run-dependencies.ts";
import type { RunEntry } from "./run-entry.ts";
import type { RunLauncher, RunSetup } from "./run-launcher.ts";
import { tooManyError } from "./run-limit.ts";
import type { RunRegistry } from "./run-registry.ts";

/** Limit across all windows. Each scratch run has its own threads. */
const scratchRunsMax = 48;

export class ScratchRuns {
	readonly #dependencies: RunsDependencies;
	readonly #registry: RunRegistry;
	readonly #launcher: RunLauncher;
	/** Scratch runs that are starting; shutdown waits for them. */
	readonly starting = new Set<Promise<RunEntry>>();

	constructor(dependencies: RunsDependencies, registry: RunRegistry, launcher: RunLauncher) {
		this.#dependencies = dependencies;
		this.#registry = registry;
		this.#launcher = launcher;
	}

	async start(baseTask: RunTask, setup: Omit<RunSetup, "fingerprint" | "session">): Promise<RunEntry> {
		const scratchCount = this.#registry.all.filter(({ scratch }) => scratch !== undefined).length + this.starting.size;
		if (scratchCount >= scratchRunsMax) throw tooManyError("runs of lessons", "Close a window that shows a lesson.");
		const scratchFiles = this.#dependencies.library.scratch;
		const { task, ...runSetup } = this.#launcher.withNewSessionFile(baseTask, {
			...setup,
			session: scratchFiles.reserve(),
		});
		const startPromise = this.#launcher.startRecording(task, runSetup);
		this.starting.add(startPromise);
		try {
			return await startPromise;
		} catch (error) {
			scratchFiles.remove(runSetup.session);
			throw error;
		} finally {
			this.starting.delete(startPromise);
		}
	}

	async delete({ id: runId, session }: RunEntry): Promise<void> {
		const { library, reader, errors } = this.#dependencies;
		const remove = async (): Promise<void> => {
			library.scratch.remove(session);
			this.#registry.forget(runId);
		};
		await reader.withExclusiveAccess(library.pathOf(session), remove).catch((error: unknown) => {
			errors.logUnexpected(error); // on shutdown the reader is already closed
			return remove();
		});
	}
}
