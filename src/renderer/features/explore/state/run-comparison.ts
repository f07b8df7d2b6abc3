/**
 * Compares two runs side by side: keeps the second at the time of the current one and finds the first differing event.
 * The second run is read-only. No rendering.
 */
import type { CompareView } from "../../../state/contract-types.ts";
import { Store } from "../../../state/store.ts";
import type { RunController } from "./run-controller.ts";
import { shownUs } from "./run-state.ts";

const compareIntervalMs = 1_500;

export interface ComparisonState {
	/**
	 * Null until the first comparison. `event` and `otherEvent` are the first differing events of the current and the
	 * other run.
	 */
	readonly result: CompareView | null;
}

export class RunComparison {
	readonly store = new Store<ComparisonState>({ result: null });
	readonly current: RunController;
	readonly other: RunController;
	readonly #unsubscribe: () => void;
	#atUs = -1;
	#comparedVersion = "";
	#isComparing = false;
	#timer: ReturnType<typeof setTimeout> | undefined;
	#isClosed = false;

	constructor(current: RunController, other: RunController) {
		this.current = current;
		this.other = other;
		this.#unsubscribe = current.store.subscribe(() => this.#syncTime());
		this.#syncTime();
		void this.#compare();
	}

	close(): void {
		this.#isClosed = true;
		this.#unsubscribe();
		clearTimeout(this.#timer);
		this.current.setDivergence(null);
		this.other.close();
	}

	/** Selects the first differing event in both runs. */
	goToDivergence(): void {
		const { result } = this.store.get();
		const first = result?.event ?? result?.otherEvent;
		if (!first) return;
		this.current.seek(first.atUs);
		if (result?.event) void this.current.select({ kind: "event", index: result.event.index });
		if (result?.otherEvent) void this.other.select({ kind: "event", index: result.otherEvent.index });
	}

	#syncTime(): void {
		const atUs = Math.floor(shownUs(this.current.state));
		if (atUs === this.#atUs) return;
		this.#atUs = atUs;
		this.other.seek(atUs);
		this.#scheduleCompare();
	}

	#scheduleCompare(): void {
		if (this.#isComparing || this.#timer !== undefined || this.#isClosed) return;
		this.#timer = setTimeout(() => {
			this.#timer = undefined;
			void this.#compare();
		}, compareIntervalMs);
	}

	/** A divergence is final once found; until then, compare again whenever either run has new events. */
	async #compare(): Promise<void> {
		const version = `${this.current.state.run.committedEvents} ${this.other.state.run.committedEvents}`;
		const previous = this.store.get().result;
		if (
			version === this.#comparedVersion ||
			(previous !== null && previous.event !== null && previous.otherEvent !== null)
		)
			return;
		this.#comparedVersion = version;
		this.#isComparing = true;
		const result = await this.current.queryLog("log.compare", { otherRunId: this.other.id });
		this.#isComparing = false;
		if (result === undefined || this.#isClosed) return;
		this.store.set({ result });
		this.current.setDivergence(result.event);
		this.other.setDivergence(result.otherEvent);
	}
}
