/** Moves between program steps by setting the displayed time and the selection, so every view follows. No rendering. */

import type { CallRequest } from "../../../../../contract/calls.ts";
import type { EventPlace, StepReply } from "../../../../../contract/step-views.ts";
import { QuorateError } from "../../../../../shared/errors.ts";
import type { FollowedRequest } from "../../../../../shared/failure-text/followed-request.ts";
import { SerialQueue } from "../../../../../shared/serial-queue.ts";
import { strings } from "../../../../strings.ts";
import type { RunSelection } from "../run-selection.ts";
import { isPlaying } from "../run-state.ts";
import type { ProgramStepFeed, ProgramStepSource } from "./program-step-feed.ts";

type ChangeSearch = Omit<CallRequest<"log.stepChange">, "runId">;
type Direction = ChangeSearch["direction"];

const labels = strings.programSteps;
const placeOf = ({ index, atUs }: EventPlace): EventPlace => ({ index, atUs });

/** A live run advances by at most this many events in search of the next step. */
const liveEventsMax = 200;

/** The part of a run controller that the stepper needs. */
export interface SteppedRun extends ProgramStepSource {
	readonly programSteps: ProgramStepFeed;
	readonly selection: Pick<RunSelection, "select">;
	readonly canAdvance: boolean;
	pause(): Promise<void>;
	seek(atUs: number): void;
	fail(error: unknown): void;
}

export class ProgramStepper {
	readonly #run: SteppedRun;
	/** Moves run in order, so that no key press is lost. */
	readonly #moves = new SerialQueue();

	constructor(run: SteppedRun) {
		this.#run = run;
	}

	/** Goes to the previous or next step that the filters allow. At the end of a live run, the run advances. */
	move(direction: Direction): Promise<void> {
		return this.#enqueue((reply) => this.#move(reply, direction));
	}

	/**
	 * Shows only the steps with a message of this type. A playing run goes on; a paused one goes to the latest such step,
	 * or else to the first.
	 */
	showType(messageType: string | null): Promise<void> {
		this.#run.programSteps.filter({ messageType });
		if (isPlaying(this.#run.state)) return Promise.resolve();
		return this.#enqueue(async ({ step, next }) => {
			const target = step ?? next;
			if (messageType !== null && target !== null) this.goTo(target);
		});
	}

	/** Shows only the steps of one request, and goes to the first. */
	async showRequest({ events }: FollowedRequest): Promise<void> {
		const { client, id: runId, programSteps: feed } = this.#run;
		const filter = { node: null, messageType: null, events: [...events] };
		feed.filter(filter);
		const reply = await client
			.call("log.step", { runId, atUs: 0, index: null, ...filter })
			.catch((error: unknown) => this.#run.fail(error));
		const first = reply?.step ?? reply?.next;
		if (first != null) this.goTo(first);
	}

	/** Goes to the latest earlier step in which the displayed step's node changed this field of its state. */
	goToChange(field: string): Promise<void> {
		return this.#enqueue(async ({ step }) => {
			if (step === null) return;
			const search = { from: placeOf(step), direction: "previous", node: step.node, messageType: null, field } as const;
			const target = await this.#findChange(search, labels.noEarlierChange(field));
			if (target !== null) this.goTo(target, { node: step.node });
		});
	}

	/**
	 * Goes to an event, and so to the step that contains it.
	 * @param owner what is known of that step. Its node replaces a chosen node, and other filters that may hide it are
	 * cleared
	 */
	goTo({ index, atUs }: EventPlace, owner?: { readonly node: number; readonly messageType?: string }): void {
		const feed = this.#run.programSteps;
		const { node, messageType, events } = feed.store.get();
		feed.batch(() => {
			if (owner !== undefined && node !== null) feed.filter({ node: owner.node });
			if (owner !== undefined && owner.messageType !== messageType) feed.filter({ messageType: null });
			if (owner !== undefined && events?.includes(index) === false) feed.filter({ events: null });
			this.#run.seek(atUs);
			void this.#run.selection.select({ kind: "event", index });
		});
	}

	#enqueue(move: (reply: StepReply) => Promise<void>): Promise<void> {
		const feed = this.#run.programSteps;
		return this.#moves.add(async () => {
			try {
				if (isPlaying(this.#run.state)) await this.#run.pause();
				await feed.whenIdle();
				const { reply } = feed.store.get();
				if (reply !== null) await move(reply);
			} catch (error) {
				// The run can end before this window has heard of it, and the user can leave during a search.
				const isExpected = error instanceof QuorateError && ["run-not-live", "cancelled"].includes(error.code);
				if (!isExpected) this.#run.fail(error);
			}
		});
	}

	async #move(reply: StepReply, direction: Direction): Promise<void> {
		const { node, messageType, events, skipsUnchanged } = this.#run.programSteps.store.get();
		const skips = skipsUnchanged && reply.stateProblem === null;
		const from = reply.step === null ? null : placeOf(reply.step);
		const search = { from, direction, node, messageType, events, field: null };
		let target = skips ? await this.#findChange(search, labels.noChangeFound[direction]) : reply[direction];
		if (target === null && direction === "next") target = await this.#runToNextStep(search, skips);
		if (target !== null) this.goTo(target);
	}

	/** @param notFound is shown if there is no such step */
	async #findChange(search: ChangeSearch, notFound: string): Promise<EventPlace | null> {
		const { client, id: runId, programSteps: feed } = this.#run;
		const signal = feed.positionSignal;
		feed.store.set({ isSearching: true, searchResult: "" });
		const { step, stateProblem } = await client
			.call("log.stepChange", { runId, ...search }, { signal })
			.finally(() => feed.store.set({ isSearching: false }));
		if (step === null)
			feed.store.set({ searchResult: stateProblem === null ? notFound : labels.stateProblems[stateProblem] });
		return step;
	}

	async #runToNextStep(search: ChangeSearch, skipsUnchanged: boolean): Promise<EventPlace | null> {
		const { client, id: runId, programSteps: feed } = this.#run;
		const { from, node, messageType, events } = search;
		const findNext = async (): Promise<EventPlace | null> => {
			if (skipsUnchanged) return (await client.call("log.stepChange", { runId, ...search })).step;
			// Before the first step, the query starts at the beginning of the run.
			const start = from ?? { atUs: 0, index: null };
			const { step, next } = await client.call("log.step", { runId, ...start, node, messageType, events });
			return from === null ? (step ?? next) : next;
		};
		for (let count = 0; count < liveEventsMax && this.#run.canAdvance; count++) {
			await client.call("runs.stepEvent", { runId });
			const found = await findNext();
			if (found === null) continue;
			await this.#whenReached(found.atUs);
			return found;
		}
		if (this.#run.canAdvance) feed.store.set({ searchResult: labels.notReached });
		return null;
	}

	/** A seek cannot pass the time of the run's last status, which can arrive after the log has the step. */
	#whenReached(atUs: number): Promise<void> {
		const run = this.#run;
		return new Promise((resolve) => {
			const check = (): void => {
				if (run.state.run.virtualUs < atUs && run.canAdvance) return;
				unsubscribe();
				resolve();
			};
			const unsubscribe = run.store.subscribe(check);
			check();
		});
	}
}
