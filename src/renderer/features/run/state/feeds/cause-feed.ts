/**
 * Finds the causes of what is wrong at the displayed time, in the background. One search runs at a time. A playing run
 * lets it finish, because faults can follow each other faster than answers. No rendering.
 */
import type { CausesView, FailureCauses, Symptoms } from "../../../../../contract/cause-calls.ts";
import type { LabClient } from "../../../../../contract/client.ts";
import { QuorateError } from "../../../../../shared/errors.ts";
import { LatestRequest } from "../../../../state/latest-request.ts";
import { Store } from "../../../../state/store.ts";
import { horizonUs, isPlaying, type RunState, shownUs } from "../run-state.ts";

/** Answers that are kept, for moving back and forth in a run. */
const answersMax = 32;
/** Within one such part of a run, an answer about a lasting outage is recent enough. */
const partsPerRun = 50;
/** A playing run has many short outages, such as elections, which are over before their answer could come. */
export const playingDelayMs = 1_000;

export interface CauseState {
	/** `stopped`: by the user or by an error, until `retry`. `unavailable`: see `obstacle`. `off`: by an assignment. */
	readonly status: "idle" | "running" | "done" | "stopped" | "unavailable" | "off";
	/** Only those that explain the current symptoms. While it is running, further ones can follow. */
	readonly failures: readonly FailureCauses[];
	/** Experiments so far. */
	readonly runCount: number;
	/** The search waits for another one. */
	readonly isQueued: boolean;
	readonly obstacle: CausesView["obstacle"];
	/** Set while the user visits the steps to a failure, at whose times the failure may not have happened yet. */
	readonly held: HeldAnswer | null;
}

export interface HeldAnswer extends Pick<CauseState, "status" | "failures"> {
	/** The time that it explains. */
	readonly atUs: number;
	/** Its first fault or step. */
	readonly fromUs: number;
}

export interface CauseFeedDependencies {
	readonly client: Pick<LabClient, "call" | "on">;
	readonly store: Pick<Store<RunState>, "get" | "subscribe">;
	isTurnedOff?(): Promise<boolean>;
	fail(error: unknown): void;
}

interface Question {
	readonly symptoms: Symptoms;
	/** Changes with each fault or repair during an outage, because that can change its cause. */
	readonly outageKey: string;
	readonly key: string;
}

interface Answer extends CausesView {
	readonly question: Question;
	readonly status: CauseState["status"];
}

function questionOf(symptoms: Symptoms, state: RunState): Question {
	const nowUs = shownUs(state);
	const changes = symptoms.isOutageOver === true ? [] : state.marks;
	const lastChange = changes.findLast(({ atUs, mark }) => mark !== null && atUs <= nowUs);
	const outageKey = symptoms.outageSinceUs === null ? "" : `${symptoms.outageSinceUs} ${lastChange?.index}`;
	// The counts of the steps grow with their outage, so a paused run asks again. The earlier answer stays meanwhile.
	const isGrowing = outageKey !== "" && symptoms.isOutageOver !== true && !isPlaying(state);
	const part = isGrowing ? Math.floor((nowUs * partsPerRun) / horizonUs(state)) : null;
	return { symptoms, outageKey, key: JSON.stringify([symptoms.checks.toSorted(), outageKey, part]) };
}

/** A check keeps its cause whatever happens later, so any answer about it holds. */
function failuresFor({ symptoms, outageKey, key }: Question, answers: readonly Answer[]): readonly FailureCauses[] {
	const latestFirst = answers
		.toReversed()
		.sort((a, b) => Number(b.question.key === key) - Number(a.question.key === key));
	const known = latestFirst.flatMap(({ failures }) => failures);
	const checks = symptoms.checks.flatMap((id) => known.find(({ check }) => check === id) ?? []);
	const outages = latestFirst
		.filter(({ question }) => question.outageKey === outageKey)
		.map(({ failures }) => failures.filter(({ check }) => check === null))
		.find((failures) => failures.length > 0);
	return [...checks.sort((a, b) => a.atUs - b.atUs), ...(outages ?? [])];
}

/** The causes of an outage that the user has seen. */
interface ShownOutage {
	readonly sinceUs: number;
	readonly seekCount: number;
	readonly failures: readonly FailureCauses[];
}

/** After a further fault or repair, an outage's causes still explain how it began. The rest may have changed. */
function withoutClaimsOnPresent(failure: FailureCauses): FailureCauses {
	return { ...failure, notNeeded: [], worsening: [], cure: null, proof: undefined };
}

export class CauseFeed {
	readonly store = new Store<CauseState>({
		status: "idle",
		failures: [],
		runCount: 0,
		isQueued: false,
		obstacle: null,
		held: null,
	});
	readonly #dependencies: CauseFeedDependencies;
	readonly #requests = new LatestRequest({ run: (_: void, signal) => this.#find(signal) });
	readonly #unsubscribe: () => void;
	/** By the key of their question, oldest first. */
	readonly #answers = new Map<string, Answer>();
	#question: Question | null = null;
	/** Of the search that is under way. */
	#runningKey: string | null = null;
	#delay: ReturnType<typeof setTimeout> | undefined;
	/** While a story moves the clock: the run as the user left it. */
	#pinned: RunState | null = null;
	#shownOutage: ShownOutage | null = null;

	constructor(dependencies: CauseFeedDependencies) {
		const { store } = dependencies;
		this.#dependencies = dependencies;
		let seen = store.get();
		this.#unsubscribe = store.subscribe(() => {
			if (this.#pinned !== null) return;
			const state = store.get();
			this.#releaseOutside(shownUs(state));
			const isSeek = state.seekCount !== seen.seekCount;
			const isSame = state.marks === seen.marks && state.cursorUs === seen.cursorUs;
			if (isSame && !isSeek && isPlaying(state) === isPlaying(seen)) return;
			seen = state;
			this.#ask(this.#question?.symptoms ?? null);
			if (isSeek) this.#publish();
		});
	}

	get #state(): RunState {
		return this.#pinned ?? this.#dependencies.store.get();
	}

	/**
	 * Keeps the present question, and the search for its answer, wherever the clock goes until `unpin`.
	 * @param atUs the time that it is about; default: the displayed one
	 */
	pin(atUs = shownUs(this.#state)): void {
		this.#pinned = { ...this.#state, cursorUs: atUs, isReplaying: false };
		this.release();
		this.#ask(this.#question?.symptoms ?? null);
	}

	unpin(): void {
		this.#pinned = null;
	}

	/** Says what is wrong at the displayed time; null if nothing is. The same symptoms again cost nothing. */
	explain(symptoms: Symptoms | null): void {
		if (this.#pinned === null) this.#ask(symptoms);
	}

	#ask(symptoms: Symptoms | null): void {
		const state = this.#state;
		const hasSymptoms = symptoms !== null && (symptoms.checks.length > 0 || symptoms.outageSinceUs !== null);
		const question = hasSymptoms ? questionOf(symptoms, state) : null;
		const isNew = question?.key !== this.#question?.key;
		this.#question = question;
		if (question === null || (question.key !== this.#runningKey && !isPlaying(state))) this.#requests.abort();
		if (isNew || this.#delay !== undefined) this.#schedule(this.#pinned === null && isPlaying(state));
		if (isNew) this.#publish();
	}

	/**
	 * Keeps the present answer for as long as the displayed time stays within its steps.
	 * @param move changes the displayed time to that of a step
	 */
	holdDuring(move: () => void): void {
		const { status, failures, held } = this.store.get();
		const { store } = this.#dependencies;
		const timesUs = failures.flatMap(({ atUs, causes, steps }) => [
			atUs,
			...[...causes.flat().flatMap((fault) => fault.firings ?? [fault]), ...steps].map((link) => link.atUs),
		]);
		const answer = held ?? { status, failures, atUs: shownUs(this.#state), fromUs: Math.min(...timesUs) };
		move();
		this.store.set({ held: answer });
		this.#releaseOutside(shownUs(store.get()));
	}

	/** Ends the hold on an answer. */
	release(): void {
		this.store.set({ held: null });
	}

	#releaseOutside(nowUs: number): void {
		const { held } = this.store.get();
		if (held !== null && (nowUs < held.fromUs || nowUs >= held.atUs)) this.release();
	}

	#schedule(isDelayed: boolean): void {
		if (this.#question !== null && isDelayed) {
			this.#delay ??= setTimeout(() => this.#schedule(false), playingDelayMs);
			return;
		}
		clearTimeout(this.#delay);
		this.#delay = undefined;
		if (this.#question !== null) this.#requests.request();
	}

	/** Stops the search for the current symptoms, and keeps the answers so far. */
	cancel(): void {
		if (this.#question === null || this.store.get().status !== "running") return;
		this.#update(this.#question, { status: "stopped" });
		this.#requests.abort();
	}

	retry(): void {
		if (this.#question === null || this.store.get().status !== "stopped") return;
		this.#update(this.#question, { status: "running" });
		this.#requests.request();
	}

	close(): void {
		clearTimeout(this.#delay);
		this.#unsubscribe();
		this.#requests.close();
	}

	async #find(signal: AbortSignal): Promise<void> {
		const { client, store } = this.#dependencies;
		const question = this.#question;
		if (question === null || (this.#answers.get(question.key)?.status ?? "running") !== "running") return;
		const request = { runId: store.get().run.id, atUs: Math.round(shownUs(this.#state)), symptoms: question.symptoms };
		const unsubscribe = client.on("causes", ({ runId, atUs, found }) => {
			if (runId === request.runId && atUs === request.atUs) this.#update(question, { isQueued: false, ...found });
		});
		this.#runningKey = question.key;
		try {
			if (await this.#dependencies.isTurnedOff?.()) return this.#update(question, { status: "off" });
			if (signal.aborted) return;
			const found = await client.call("causes.find", request, { signal });
			const isUnavailable = found.obstacle !== null && found.failures.length === 0;
			this.#update(question, { ...found, status: isUnavailable ? "unavailable" : "done" });
		} catch (error) {
			if (signal.aborted) return;
			// The user was warned when the run was opened that this host cannot repeat it.
			if (error instanceof QuorateError && error.code === "not-here")
				return this.#update(question, { status: "unavailable" });
			this.#update(question, { status: "stopped" });
			this.#dependencies.fail(error);
		} finally {
			this.#runningKey = null;
			unsubscribe();
		}
	}

	#update(question: Question, changes: Partial<Answer>): void {
		const previous = this.#answers.get(question.key);
		this.#answers.delete(question.key);
		const empty = { question, status: "running", failures: [], runCount: 0, obstacle: null } as const;
		this.#answers.set(question.key, { ...empty, ...previous, ...changes });
		for (const key of [...this.#answers.keys()].slice(0, -answersMax)) this.#answers.delete(key);
		this.#publish();
	}

	/** The causes of an outage stay while newer ones are searched for, but not across a seek. */
	#withShownOutage(failures: readonly FailureCauses[], isDone: boolean): readonly FailureCauses[] {
		const sinceUs = this.#question?.symptoms.outageSinceUs ?? null;
		const { seekCount } = this.#state;
		const shown = this.#shownOutage;
		const outages = failures.filter(({ check }) => check === null);
		const isSameOutage = shown !== null && sinceUs !== null && sinceUs <= shown.sinceUs;
		if (outages.length === 0 && !isDone && isSameOutage && shown.seekCount === seekCount)
			return [...failures, ...shown.failures.map(withoutClaimsOnPresent)];
		this.#shownOutage = sinceUs === null ? null : { sinceUs, seekCount, failures: outages };
		return failures;
	}

	#publish(): void {
		const question = this.#question;
		const answer = question === null ? undefined : this.#answers.get(question.key);
		const known = question === null ? [] : failuresFor(question, [...this.#answers.values()]);
		const failures = this.#withShownOutage(known, answer?.status === "done");
		const previous = this.store.get().failures;
		this.store.set({
			status: question === null ? "idle" : (answer?.status ?? "running"),
			failures: JSON.stringify(failures) === JSON.stringify(previous) ? previous : failures,
			runCount: answer?.runCount ?? 0,
			isQueued: answer?.isQueued === true && answer.status === "running",
			obstacle: answer?.obstacle ?? null,
		});
	}
}
