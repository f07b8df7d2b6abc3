/**
 * Opens runs from saved sessions. A run with a hidden fault stays closed while a lesson still asks the student to find
 * that fault; only the lesson page shows it. Teachers can open any run. No rendering.
 */

import type { RunView } from "../../../state/contract-types.ts";
import type { RunHost } from "../../run/state/run-host.ts";

export interface StoredRunsDependencies {
	readonly host: Pick<RunHost, "client" | "attempt" | "notify">;
	/** The runs that the lab service has open. */
	runs(): readonly RunView[];
	/** Why a run of this lab with a hidden fault must stay closed; null if it may be opened. */
	findFaultLock(labId: string): Promise<string | null>;
}

export class StoredRuns {
	readonly #dependencies: StoredRunsDependencies;

	constructor(dependencies: StoredRunsDependencies) {
		this.#dependencies = dependencies;
	}

	/** @returns undefined if the run was not opened; the user has been notified */
	async open(session: string, branch = 0): Promise<RunView | undefined> {
		const { host, runs } = this.#dependencies;
		const live = runs().find((run) => run.session === session && run.branch === branch && run.kind === "live");
		const run = live ?? (await host.attempt(host.client.call("runs.open", { session, branch, salvage: true })))?.run;
		return run === undefined || (await this.isBlockedByLesson(run)) ? undefined : run;
	}

	/** Notifies the user if it is. */
	async isBlockedByLesson(run: RunView): Promise<boolean> {
		if (!run.hasHiddenFault) return false;
		const { host, findFaultLock } = this.#dependencies;
		const reason = await host.attempt(findFaultLock(run.labId));
		if (typeof reason === "string") host.notify("warning", reason, { runId: run.id });
		return reason !== null;
	}
}
