/** Steps through the faults and other turning points of a run, and says what happened at each. No rendering. */

import type { CallReply } from "../../../../contract/calls.ts";
import type { TurningPoint } from "../../../../shared/narration/turning-point.ts";
import { formatAccountTime } from "../../../../shared/time-text.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { ActionQueue } from "./commands/action-queue.ts";
import { isPlaying, type RunState, shownUs } from "./run-state.ts";

const labels = strings.overview.account;

/**
 * Turning points are known only from the log, so a live run advances in strides until it has one. One step covers at
 * most the length of the lab's scenario, because free play has no end.
 */
const stridesMax = 25;

/** The part of `RunController` that the steps use. */
interface SteppedRun {
	readonly store: Store<RunState>;
	readonly state: RunState;
	readonly canRunAhead: boolean;
	pause(): Promise<void>;
	seek(atUs: number): void;
	goTo(atUs: number): Promise<void>;
	queryLog(
		name: "log.turningPoints",
		range: { readonly fromUs: number; readonly toUs: number },
	): Promise<CallReply<"log.turningPoints"> | undefined>;
}

export class TurningPointStepper {
	/** The time that the latest step led to, and what happened then. */
	readonly caption: Store<{ readonly atUs: number; readonly text: string }> = new Store({ atUs: 0, text: "" });
	readonly #run: SteppedRun;
	/** Separate from the window's queue, so that Stop and Pause can interrupt a step. */
	readonly #steps = new ActionQueue(() => null);

	constructor(run: SteppedRun) {
		this.#run = run;
	}

	/** After the last turning point, goes to the end. */
	async next(): Promise<void> {
		await this.#steps.add(() => this.#next());
	}

	/** Before the first turning point, goes to the start. */
	async previous(): Promise<void> {
		await this.#steps.add(() => this.#previous());
	}

	async #next(): Promise<void> {
		const run = this.#run;
		const { state } = run;
		const fromUs = Math.floor(shownUs(state));
		// A live run can be paused before the events of its present time.
		const isAhead = ({ atUs, index }: TurningPoint): boolean =>
			atUs > fromUs || (state.cursorUs === null && index >= state.run.events);
		const strideUs = Math.ceil((state.plan.freePlay?.scenarioUs ?? state.run.untilUs) / stridesMax);
		if (isPlaying(state)) await run.pause();
		for (let stride = 0; stride <= stridesMax; stride++) {
			const account = await run.queryLog("log.turningPoints", { fromUs, toUs: fromUs });
			if (account === undefined) return;
			const point = [...account.points, ...account.later].find(isAhead);
			if (point !== undefined) return this.#show(point.atUs);
			if (!run.canRunAhead || stride === stridesMax) break;
			if (!(await this.#advance(strideUs))) return this.#steps.clear();
		}
		const { virtualUs } = run.state.run;
		run.seek(virtualUs);
		this.caption.set({ atUs: virtualUs, text: labels.noMoreUntil(formatAccountTime(virtualUs)) });
	}

	async #previous(): Promise<void> {
		const run = this.#run;
		const toUs = Math.max(0, Math.floor(shownUs(run.state)) - 1);
		if (isPlaying(run.state)) await run.pause();
		const account = await run.queryLog("log.turningPoints", { fromUs: 0, toUs });
		if (account !== undefined) await this.#show(Math.max(0, ...account.points.map(({ lastUs }) => lastUs)));
	}

	/** @returns false if the user has stopped the run, or given it another goal */
	async #advance(durationUs: number): Promise<boolean> {
		const run = this.#run;
		const toUs = Math.min(run.state.run.virtualUs + durationUs, run.state.run.untilUs);
		await run.goTo(toUs);
		if (run.state.runAhead?.toUs === toUs) {
			const { promise, resolve } = Promise.withResolvers<void>();
			const unsubscribe = run.store.subscribe(() => run.state.runAhead?.toUs !== toUs && resolve());
			await promise;
			unsubscribe();
		}
		return run.state.run.virtualUs >= toUs || !run.canRunAhead;
	}

	async #show(atUs: number): Promise<void> {
		const run = this.#run;
		run.seek(atUs);
		const account = await run.queryLog("log.turningPoints", { fromUs: atUs, toUs: atUs });
		const texts = account?.points.map(({ text }) => text) ?? [];
		if (texts.length > 0) this.caption.set({ atUs, text: labels.at(formatAccountTime(atUs), texts) });
	}
}
