/** Opens, steps through and closes the walkthroughs of a lesson. The only writer of an open `LessonState.walk`. */
import type { ActionLog } from "../../../../teaching/lesson/progress/action-log.ts";
import { type BlockProgress, findOpenBlock } from "../../../../teaching/lesson/progress/progress.ts";
import type { ResolvedWalkthrough } from "../../../../teaching/lesson/walkthrough/resolve.ts";
import type { Store } from "../../../state/store.ts";
import type { RunHost } from "../../run/state/run-host.ts";
import { walkthroughStrings } from "../strings/walkthrough.ts";
import type { LessonState } from "./lesson-state.ts";
import type { RunPlayer } from "./run-player.ts";
import { answerWalk, beginWalk, isAtLastMoment, moveWalk } from "./walk.ts";

export interface WalkthroughDependencies {
	readonly host: RunHost;
	readonly store: Store<LessonState>;
	readonly player: RunPlayer;
	/** Finds the walkthrough's moments in the student's run, or else says why it cannot. */
	resolve(target: BlockProgress): Promise<ResolvedWalkthrough | string>;
	/** Queues an operation as a press of the lesson's main button. */
	enqueuePress(operation: () => Promise<void>): Promise<void>;
	/** Logs the actions and shows the new progress, which also closes the walkthrough. */
	apply(actions: ActionLog): Promise<void>;
}

export class WalkthroughController {
	readonly #dependencies: WalkthroughDependencies;

	constructor(dependencies: WalkthroughDependencies) {
		this.#dependencies = dependencies;
	}

	/** Opens a walkthrough of the displayed step at its first moment. */
	open(target: BlockProgress): Promise<void> {
		return this.#dependencies.enqueuePress(() => this.openNow(target));
	}

	/** As `open`, for a caller whose turn in the lesson's queue has come. */
	async openNow(target: BlockProgress): Promise<void> {
		const { host, store, player, resolve } = this.#dependencies;
		const { key, block, walked } = target;
		if (block.kind !== "walkthrough") return;
		const resolved = await resolve(target);
		if (typeof resolved === "string") {
			host.showRejection(walkthroughStrings.notInThisRun);
			return this.#closeNow(key);
		}
		await player.show(block.isOfComparedRun ? "compared" : "run", walked, { maySeek: true });
		store.set({ walk: beginWalk({ ...resolved, key, block }) });
		player.showWalk();
	}

	/** Goes to the next moment, or closes the walkthrough after its last. */
	async advance(): Promise<void> {
		const { walk } = this.#dependencies.store.get();
		if (walk === null) return;
		if (isAtLastMoment(walk)) await this.close();
		else this.goTo(walk.index + 1);
	}

	/** Stops at an unanswered question on the way. Does nothing if the open walkthrough has no such moment. */
	goTo(index: number): void {
		const { store, player } = this.#dependencies;
		const { walk } = store.get();
		if (walk?.moments[index] === undefined) return;
		store.set({ walk: moveWalk(walk, index) });
		player.showWalk();
	}

	/** Answers the open question of the walkthrough. The answer is not logged. */
	answer(option: number): void {
		const { store, player } = this.#dependencies;
		const { walk } = store.get();
		if (walk?.isAsking !== true) return;
		store.set({ walk: answerWalk(walk, option) });
		player.showWalk();
	}

	async close(): Promise<void> {
		const { store, enqueuePress } = this.#dependencies;
		const { walk } = store.get();
		if (walk !== null) await enqueuePress(() => this.#closeNow(walk.key));
	}

	#closeNow(key: string): Promise<void> {
		const { store, apply } = this.#dependencies;
		return apply(findOpenBlock(store.get().step)?.key === key ? [{ kind: "run", block: key }] : []);
	}
}
