/**
 * Handles a lesson's inputs one at a time, and keeps `LessonState.activity` up to date meanwhile. Drops an input whose
 * block or page has gone by its turn.
 */

import { SerialQueue } from "../../../../shared/serial-queue.ts";
import { type BlockProgress, findOpenBlock, type StepProgress } from "../../../../teaching/lesson/progress/progress.ts";
import type { Store } from "../../../state/store.ts";
import type { LessonState } from "./lesson-state.ts";
import { findLineTarget } from "./line-target.ts";

/** How long an operation may take before the busy indicator appears. */
const busyIndicatorDelayMs = 200;

const pageIdentity = ({ step, isOnSummary }: LessonState): string =>
	`${step.index} ${isOnSummary} ${findOpenBlock(step)?.key}`;

interface InputListeners {
	/** Called when an input has to wait for an earlier one. */
	readonly onWait: () => void;
	readonly onError: (error: unknown) => void;
}

export class InputQueue {
	readonly #store: Store<LessonState>;
	readonly #listeners: InputListeners;
	readonly #queue = new SerialQueue();
	/** For each button with an unhandled press, the step that was displayed at that press. */
	readonly #pendingPresses = new Map<string, StepProgress>();
	#length = 0;

	constructor(store: Store<LessonState>, listeners: InputListeners) {
		this.#store = store;
		this.#listeners = listeners;
	}

	/** The number of inputs that are being handled or waiting. */
	get length(): number {
		return this.#length;
	}

	/** Resolves when every input so far has been handled. */
	get settled(): Promise<void> {
		return this.#queue.settled;
	}

	/** Never rejects: an error goes to `onError`. */
	add(operation: () => Promise<void>): Promise<void> {
		const store = this.#store;
		if (this.#length++ > 0) this.#listeners.onWait();
		if (store.get().activity === "idle") store.set({ activity: "saving" });
		const busyTimer = setTimeout(
			() => store.get().activity === "saving" && store.set({ activity: "starting" }),
			busyIndicatorDelayMs,
		);
		return this.#queue.add(async () => {
			try {
				await operation();
			} catch (error) {
				this.#listeners.onError(error);
			} finally {
				clearTimeout(busyTimer);
				if (--this.#length === 0) store.set({ activity: "idle" });
			}
		});
	}

	/**
	 * Queues an operation on the currently open block. It is dropped if that block closes first, so that the input cannot
	 * reach the next block.
	 */
	addForOpenBlock(operation: (target: BlockProgress) => Promise<void>): Promise<void> {
		const key = findOpenBlock(this.#store.get().step)?.key;
		return this.add(async () => {
			const target = findOpenBlock(this.#store.get().step);
			if (target !== undefined && target.key === key) await operation(target);
		});
	}

	/**
	 * Queues lines for a terminal that waits for each answer. They are typed ahead, so they go to whatever takes lines in
	 * this step by their turn.
	 */
	addForTerminal(operation: () => Promise<void>): Promise<void> {
		const stepIndex = this.#store.get().step.index;
		return this.add(async () => {
			const state = this.#store.get();
			if (findLineTarget(state) !== undefined && state.step.index === stepIndex) await operation();
		});
	}

	/**
	 * Queues the press of a button whose meaning depends on the displayed page, so that it also works while the page is
	 * still saving or rebuilding its run. A repeated press counts once, and a press is dropped if the page has moved on
	 * before its turn. These buttons are disabled during an animation.
	 */
	addForPage(button: "main" | "back", operation: () => Promise<void>): Promise<void> {
		const state = this.#store.get();
		const { step, activity } = state;
		if (activity === "running" || this.#pendingPresses.get(button) === step) return this.settled;
		this.#pendingPresses.set(button, step);
		const page = pageIdentity(state);
		return this.add(async () => {
			try {
				if (pageIdentity(this.#store.get()) === page) await operation();
			} finally {
				if (this.#pendingPresses.get(button) === step) this.#pendingPresses.delete(button);
			}
		});
	}
}
