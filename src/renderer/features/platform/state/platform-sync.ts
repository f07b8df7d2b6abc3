/**
 * Keeps a second copy of the student's work on a learning platform. The library stays the source of truth: the copy is
 * merged into it at the start, and written from it after each change.
 *
 * The platform's last writer wins, and an open page never sees another device's copy. So a page without new work writes
 * nothing, and it gives up on work that it could not send soon: only a new visit can merge that with a newer copy.
 * A commit can also succeed without storing anything, so the status is at best `sent`.
 */
import type { CallReply } from "../../../../contract/calls.ts";
import type { LabClient } from "../../../../contract/client.ts";
import { formatCopy, parseCopy, type UnreadableCopy } from "../../../../teaching/platform/copy-text.ts";
import { getValue, type PlatformLaunch, succeeded } from "../../../../teaching/platform/scorm.ts";
import { Store } from "../../../state/store.ts";
import type { Learners } from "../../learners/state/learner.ts";

/** `failed`: the library's progress could not be read, or encoded. `stopped`: the unsent work is too old to be sent. */
export type SendProblem = "offline" | "refused" | "stopped" | "tooLarge" | "failed" | UnreadableCopy;

export interface PlatformState {
	/** `noWork` and `unchanged`: this visit has had nothing to send. `sending`: committed, but perhaps not yet posted. */
	readonly status: "noWork" | "unchanged" | "pending" | "sending" | "sent" | SendProblem;
	readonly sentMs: number | null;
	readonly omitted: CallReply<"progress.encodeCopy">["omitted"];
}

export interface PlatformDependencies {
	readonly launch: PlatformLaunch;
	readonly client: LabClient;
	readonly learners: Learners;
	readonly fail: (error: unknown) => void;
	readonly isOnline: () => boolean;
	readonly nowMs: () => number;
	readonly schedule: (callback: () => void, delayMs: number) => void;
}

export const browserEnvironment: Pick<PlatformDependencies, "isOnline" | "nowMs" | "schedule"> = {
	isOnline: () => navigator.onLine,
	nowMs: () => Date.now(),
	schedule: (callback, delayMs) => void setTimeout(callback, delayMs),
};

/** A commit can block the page for a round trip, so it must not follow each keystroke. */
const sendDelayMs = 3_000;
/** Rustici's player, which Blackboard uses, accepts a commit at once, and posts the data every 10 s. */
const postDurationMs = 12_000;
/** After this long without a change or a commit, the student may have worked on another device. */
const staleAfterMs = 60_000;

export class PlatformSync {
	readonly store = new Store<PlatformState>({ status: "noWork", sentMs: null, omitted: "nothing" });
	/** `isFinished`: the student has removed their work from this browser, which ends the visit. */
	readonly visit = new Store({ isFinished: false });
	readonly launch: PlatformLaunch;
	readonly #dependencies: PlatformDependencies;
	#counter = 0;
	/** The last body that the platform returned or accepted. */
	#sentBody = "";
	/** Encoded ahead, because the workers stop when the page closes. */
	#unsentBody: string | null = null;
	/** A value other than the copy is waiting for a commit. */
	#isCommitDue: boolean;
	/** Null unless the last commit was refused. */
	#retry: { readonly delayMs: number } | null = null;
	/** The time of the launch, or of the last commit. */
	#activeMs: number;
	/** The time of the launch, or of the last change that needs a commit. */
	#changedMs: number;
	#encoding: Promise<void> | null = null;
	#isEncodingOutdated = false;
	#isSendScheduled = false;
	#isClosed = false;

	constructor(dependencies: PlatformDependencies) {
		this.#dependencies = dependencies;
		this.launch = dependencies.launch;
		this.#activeMs = dependencies.nowMs();
		this.#changedMs = this.#activeMs;
		this.#isCommitDue = !this.launch.isCommitted;
	}

	/** Resolves when all changes so far are encoded. */
	get settled(): Promise<void> {
		return this.#encoding ?? Promise.resolve();
	}

	/** Merges the platform's copy into the library, and makes the student the only learner. Never rejects. */
	async start(): Promise<void> {
		const { client, learners, fail } = this.#dependencies;
		const { course, account, name, storedText } = this.launch;
		if (this.#isCommitDue) this.sendSoon();
		const copy = parseCopy(storedText);
		const { body, counter } = typeof copy === "string" ? { body: "", counter: 0 } : copy;
		try {
			const joined = await client.call("progress.joinPlatform", { course, account, name, body });
			await learners.restrictTo(joined.learner);
			const problem = typeof copy === "string" ? copy : joined.problem;
			this.store.set({ status: problem ?? (body === "" ? "noWork" : "unchanged") });
			if (problem !== null) return;
			this.#counter = counter;
			this.#sentBody = body;
			learners.onWrite(() => this.#encodeLatest(joined.learner));
			this.#encodeLatest(joined.learner);
		} catch (error) {
			this.store.set({ status: "failed" });
			fail(error);
		}
	}

	/** Does nothing unless the teacher chose it. A completed course stays completed. */
	reportCompletion(isCompleted: boolean): void {
		const { api, reportsCompletion } = this.launch;
		if (!reportsCompletion || this.#isClosed) return;
		const status = isCompleted ? "completed" : "incomplete";
		const reported = getValue(api, "cmi.completion_status");
		if (reported === "completed" || reported === status) return;
		api.SetValue("cmi.completion_status", status);
		this.#isCommitDue = true;
		this.#changedMs = this.#dependencies.nowMs();
		this.sendSoon();
	}

	/** Schedules a commit of whatever is unsent. Also call it when the connection returns. */
	sendSoon(): void {
		if (this.#isSendScheduled) return;
		this.#isSendScheduled = true;
		this.#dependencies.schedule(() => {
			this.#isSendScheduled = false;
			this.#send();
		}, sendDelayMs);
	}

	/** Call it when the page closes. */
	close(): void {
		if (this.#isClosed) return;
		this.#send();
		// Terminating commits again what this page holds, which may by now be older than the platform's copy.
		const isRefused = this.#retry !== null;
		if (!this.#isStale(isRefused ? this.#changedMs : this.#activeMs)) this.launch.api.Terminate("");
		this.#isClosed = true;
	}

	/** Call it when the student's work has been removed from the library. The platform keeps its copy. */
	finish(): void {
		this.close();
		this.visit.set({ isFinished: true });
	}

	#isStale(sinceMs: number): boolean {
		return this.#dependencies.nowMs() - sinceMs >= staleAfterMs;
	}

	#encodeLatest(learner: string): void {
		this.#isEncodingOutdated = true;
		this.#encoding ??= this.#encodeUntilCurrent(learner);
	}

	async #encodeUntilCurrent(learner: string): Promise<void> {
		const { client, fail } = this.#dependencies;
		while (this.#isEncodingOutdated) {
			this.#isEncodingOutdated = false;
			try {
				this.#onEncoded(await client.call("progress.encodeCopy", { learner }));
			} catch (error) {
				if (this.store.get().status !== "failed") fail(error);
				this.#unsentBody = null;
				this.store.set({ status: "failed" });
			}
		}
		this.#encoding = null;
	}

	#onEncoded({ body, omitted }: CallReply<"progress.encodeCopy">): void {
		const { status } = this.store.get();
		this.store.set({ omitted });
		if (body === this.#sentBody && ["noWork", "unchanged", "sending", "sent"].includes(status)) return;
		this.#unsentBody = body;
		this.#changedMs = this.#dependencies.nowMs();
		// A warning stays until a commit has succeeded.
		const isWarning = ["offline", "refused", "stopped", "tooLarge"].includes(status);
		if (body === null) this.store.set({ status: "tooLarge" });
		else if (!isWarning) this.store.set({ status: "pending" });
		this.sendSoon();
	}

	#send(): void {
		const { isOnline } = this.#dependencies;
		if (this.#isClosed) return;
		if (this.#isStale(this.#changedMs)) {
			if (this.#unsentBody !== null && this.store.get().status !== "tooLarge") this.store.set({ status: "stopped" });
			return;
		}
		// Offline, Moodle reports success.
		if (this.#unsentBody !== null)
			this.store.set({ status: isOnline() ? this.#sendCopy(this.#unsentBody) : "offline" });
		else if (this.#isCommitDue && isOnline()) this.#commit();
	}

	#sendCopy(body: string): PlatformState["status"] {
		const text = formatCopy({ counter: ++this.#counter, body });
		// The commit after a refused value succeeds, so both results count.
		const isAccepted = succeeded(this.launch.api.SetValue("cmi.suspend_data", text));
		if (!this.#commit()) return "refused";
		if (!isAccepted) return "tooLarge";
		this.#sentBody = body;
		this.#unsentBody = null;
		const counter = this.#counter;
		this.#dependencies.schedule(() => counter === this.#counter && this.#onPostDue(), postDurationMs);
		return "sending";
	}

	#onPostDue(): void {
		if (this.store.get().status !== "sending") return;
		if (this.#dependencies.isOnline()) {
			this.store.set({ status: "sent", sentMs: this.#activeMs });
			return;
		}
		this.#unsentBody = this.#sentBody;
		this.store.set({ status: "offline" });
	}

	#commit(): boolean {
		this.#activeMs = this.#dependencies.nowMs();
		if (!succeeded(this.launch.api.Commit(""))) {
			this.#scheduleRetry();
			return false;
		}
		this.#isCommitDue = false;
		this.#retry = null;
		return true;
	}

	/** Doubles the delay, and replaces any retry that is already scheduled. */
	#scheduleRetry(): void {
		const retry = { delayMs: Math.min(2 * (this.#retry?.delayMs ?? sendDelayMs), staleAfterMs) };
		this.#retry = retry;
		this.#dependencies.schedule(() => retry === this.#retry && this.#send(), retry.delayMs);
	}
}
