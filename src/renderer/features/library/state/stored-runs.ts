/**
 * Opens runs from saved sessions. A run with a hidden fault stays closed while a lesson still asks the student to find
 * that fault; only the lesson page shows it. Teachers can open any run. No rendering.
 */

import type { RunView } from "../../../state/contract-types.ts";
import { reportUnless } from "../../../state/ignore-rejection.ts";
import { userLanguage } from "../../../state/user-language.ts";
import { strings } from "../../../strings.ts";
import type { RunHost } from "../../explore/state/run-host.ts";
import type { Learners } from "../../learners/state/learner.ts";
import { findBlockingLesson } from "./blocking-lesson.ts";

export interface StoredRunsDependencies {
	readonly host: Pick<RunHost, "client" | "attempt" | "notify">;
	readonly learners: Learners;
	/** The runs that the lab service has open. */
	runs(): readonly RunView[];
	/** The window shows a page for teachers. */
	isTeaching(): boolean;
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
		const { host, learners, isTeaching } = this.#dependencies;
		if (!run.hasHiddenFault || isTeaching()) return false;
		// A file can be opened at startup, before the learners are loaded.
		await host.attempt(learners.load());
		const { current, all } = learners.store.get();
		const blockingLesson = await findBlockingLesson(run, current === null ? all : [current], {
			readLesson: (lesson) =>
				host.client.call("lessons.read", { lesson, language: userLanguage() }).then(
					(reply) => reply.lesson,
					reportUnless("lab-not-found"), // the lesson is not installed
				),
			readLog: async (key) => (await host.attempt(learners.readLog(key))) ?? [],
		});
		if (blockingLesson !== null)
			host.notify("warning", strings.lesson.runLockedByTask(blockingLesson.title), { runId: run.id });
		return blockingLesson !== null;
	}
}
