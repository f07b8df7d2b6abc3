/** Moves between program steps by setting the displayed time and the selection, so every view follows. No rendering. */
import type { EventPlace } from "../../../../shared/contract/step-views.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import type { ProgramStepFeed, ProgramStepSource } from "./program-step-feed.ts";
import { isPlaying, type Selection } from "./run-state.ts";

/** A live run advances by at most this many events in search of the next step. */
const liveEventsMax = 200;

/** The part of a run controller that the stepper needs. */
export interface SteppedRun extends ProgramStepSource {
	readonly programSteps: ProgramStepFeed;
	readonly canAdvance: boolean;
	pause(): Promise<void>;
	seek(atUs: number): void;
	select(selection: Selection): Promise<void>;
	fail(error: unknown): void;
}

export class ProgramStepper {
	readonly #run: SteppedRun;
	/** Moves run in order, so that no key press is lost. */
	#lastMove = Promise.resolve();

	constructor(run: SteppedRun) {
		this.#run = run;
	}

	/** Goes to the previous or next step. At the end of a live run, the run advances. */
	move(direction: "previous" | "next"): Promise<void> {
		this.#lastMove = this.#lastMove
			.then(() => this.#move(direction))
			.catch((error: unknown) => {
				// The run can end before this window has heard of it.
				if (!(error instanceof QuorateError && error.code === "run-not-live")) this.#run.fail(error);
			});
		return this.#lastMove;
	}

	/**
	 * Goes to an event, and so to the step that contains it.
	 * @param node the event's node, which replaces a chosen node
	 */
	goTo({ index, atUs }: EventPlace, node?: number): void {
		const feed = this.#run.programSteps;
		feed.batch(() => {
			if (node !== undefined && feed.store.get().node !== null) feed.showNode(node);
			this.#run.seek(atUs);
			void this.#run.select({ kind: "event", index });
		});
	}

	async #move(direction: "previous" | "next"): Promise<void> {
		const feed = this.#run.programSteps;
		if (isPlaying(this.#run.state)) await this.#run.pause();
		await feed.whenIdle();
		const { reply } = feed.store.get();
		if (reply === null) return;
		const target = direction === "previous" ? reply.previous : (reply.next ?? (await this.#runToNextStep()));
		if (target !== null) this.goTo(target);
	}

	async #runToNextStep(): Promise<EventPlace | null> {
		const { client, id: runId, programSteps } = this.#run;
		const { reply, node } = programSteps.store.get();
		// Before the first step, the query starts at the beginning of the run.
		const { atUs, index } = reply?.step ?? { atUs: 0, index: null };
		for (let count = 0; count < liveEventsMax && this.#run.canAdvance; count++) {
			await client.call("runs.stepEvent", { runId });
			const { step, next } = await client.call("log.step", { runId, atUs, index, node });
			const found = index === null ? (step ?? next) : next;
			if (found === null) continue;
			await this.#whenReached(found.atUs);
			return found;
		}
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
