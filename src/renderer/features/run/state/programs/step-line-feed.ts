/** Fetches the lines of the displayed program step, and holds the stop at which the user stands. No rendering. */
import type { StepLinesReply, StepPlace, StepStopPlace } from "../../../../../contract/line-views.ts";
import type { StepView } from "../../../../../contract/step-views.ts";
import { ignoreRejection } from "../../../../state/ignore-rejection.ts";
import { LatestRequest } from "../../../../state/latest-request.ts";
import { Store } from "../../../../state/store.ts";
import { isPlaying } from "../run-state.ts";
import type { ProgramStepFeed, ProgramStepSource } from "./program-step-feed.ts";
import type { ProgramStepper } from "./program-stepper.ts";

interface TracedRun extends ProgramStepSource {
	readonly programSteps: ProgramStepFeed;
	readonly stepper: Pick<ProgramStepper, "goTo">;
}

export interface StepLineState {
	/** Null while the run plays, or no step is displayed. */
	readonly step: StepPlace | null;
	/** Of that step; null until they have arrived. */
	readonly lines: StepLinesReply | null;
	/** Among the stops of `lines`. */
	readonly position: number;
	/** Why the last request failed; empty if it did not. */
	readonly failure: string;
}

const noStep: StepLineState = { step: null, lines: null, position: 0, failure: "" };

export class StepLineFeed {
	readonly store = new Store<StepLineState>(noStep);
	readonly #run: TracedRun;
	readonly #requests = new LatestRequest<StepView>({ run: (step, signal) => this.#fetch(step, signal) });
	/** The stop at which the next step opens, if it is that step. */
	#target: StepStopPlace | null = null;
	#watcherCount = 0;

	constructor(run: TracedRun) {
		this.#run = run;
	}

	/** Keeps the store current until the returned function is called. */
	watch(): () => void {
		const { programSteps, store } = this.#run;
		const refresh = (): void => this.#refresh();
		const ends = [programSteps.watch(), programSteps.store.subscribe(refresh), store.subscribe(refresh)];
		this.#watcherCount++;
		refresh();
		return () => {
			for (const end of ends) end();
			if (--this.#watcherCount > 0) return;
			this.#requests.abort();
			this.store.set(noStep);
		};
	}

	/** Stays within the step. */
	select(position: number): void {
		const count = this.store.get().lines?.stops.length ?? 0;
		if (count > 0) this.store.set({ position: Math.max(0, Math.min(position, count - 1)) });
	}

	/** Goes to a stop of any step. */
	goTo(place: StepStopPlace): void {
		const { step, lines } = this.store.get();
		const isDisplayed = step?.index === place.step.index && lines !== null;
		this.#target = isDisplayed ? null : place;
		if (isDisplayed) this.select(place.position);
		this.#run.stepper.goTo(place.step, { node: place.step.node });
	}

	#refresh(): void {
		const { reply, isStale } = this.#run.programSteps.store.get();
		const step = isStale || isPlaying(this.#run.state) ? null : (reply?.step ?? null);
		if (step?.index === this.store.get().step?.index) return;
		this.#requests.abort();
		this.store.set({ ...noStep, step: step && { node: step.node, atUs: step.atUs, index: step.index } });
		if (step !== null) this.#requests.request(step);
	}

	async #fetch({ node, atUs, index, error }: StepView, signal: AbortSignal): Promise<void> {
		const { client, id: runId } = this.#run;
		const isCurrent = (): boolean => !signal.aborted && this.store.get().step?.index === index;
		try {
			const lines = await client.call("log.stepLines", { runId, step: { node, atUs, index } }, { signal });
			if (!isCurrent()) return;
			const last = Math.max(0, lines.stops.length - 1);
			const wanted = this.#target?.step.index === index ? this.#target.position : null;
			if (wanted !== null) this.#target = null;
			// A step that has failed opens where it ended.
			this.store.set({ lines, position: Math.min(last, wanted ?? (error === null ? 0 : last)) });
		} catch (failure) {
			if (!isCurrent()) return;
			ignoreRejection(failure);
			this.store.set({ failure: failure instanceof Error ? failure.message : String(failure) });
		}
	}
}
