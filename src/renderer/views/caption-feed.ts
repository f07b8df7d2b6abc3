/** Keeps the captions of a run up to date with its displayed time. One feed serves all readers of a run. No rendering. */

import { type CaptionedState, captionFactNames, type RunCaptions, readCaptions } from "../../drawing/run-captions.ts";
import { captionsByName } from "../../os/profiles.ts";
import { reportingNodes } from "../../os/program/view/model.ts";
import type { ProjectionSnapshot } from "../../shared/events/snapshot.ts";
import type { ServiceConclusion } from "../../shared/view/view.ts";
import { ChangeDetector } from "../drawing/change-detector.ts";
import { LatestFactsFeed } from "../features/run/state/feeds/latest-facts-feed.ts";
import { Throttle } from "../features/run/state/feeds/throttle.ts";
import type { RunController } from "../features/run/state/run-controller.ts";
import { isLoadKnown, isPlaying } from "../features/run/state/run-state.ts";
import { Store, useStore } from "../state/store.ts";
import { shelvesToShow } from "./program-shelves.ts";

/** While the run plays. Words that change faster cannot be read, and each change repaints the topology. */
const intervalMs = 250;
/** A model that grows with the run may take at most the inverse share of the time. */
const restFactor = 20;

const noCaptions: RunCaptions = { byNode: new Map(), conclusion: undefined };

const versionOf = ({ virtualUs, events }: ProjectionSnapshot): number => virtualUs + events;

class CaptionFeed {
	readonly #run: RunController;
	readonly #store = new Store({ captions: noCaptions });
	#readerCount = 0;
	#restUntilMs = 0;
	#stop: (() => void) | null = null;
	/** The inputs of the current captions; null while they are outdated. */
	#published: Omit<CaptionedState, "plan"> | null = null;

	constructor(run: RunController) {
		this.#run = run;
	}

	get(): RunCaptions {
		return this.#store.get().captions;
	}

	/** Facts are fetched only while there is a subscriber. */
	subscribe = (listener: () => void): (() => void) => {
		const unsubscribe = this.#store.subscribe(listener);
		if (this.#readerCount++ === 0) this.#stop = this.#start();
		return () => {
			unsubscribe();
			if (--this.#readerCount === 0) this.#stop?.();
		};
	};

	#start(): () => void {
		const run = this.#run;
		const names = captionFactNames(run.plan, captionsByName);
		let factsSeekCount = -1;
		const feed = new LatestFactsFeed({
			client: run.client,
			runId: run.id,
			names,
			withTraffic: true,
			fail: (error) => run.fail(error),
			onFacts: (facts, { seekCount }, _readUs, traffic) => {
				const { shown, shownSeekCount } = run.state;
				// After a seek, the answer to an earlier request does not belong to the cluster that is shown.
				if (shown === null || seekCount !== shownSeekCount) return;
				factsSeekCount = seekCount;
				this.#publish({ facts, cluster: shown.view, traffic });
			},
			onOutdated: () => {
				this.#published = null;
				this.#store.set({ captions: noCaptions });
			},
		});
		const refresh = (): void => {
			const { shown, cursorUs, shownSeekCount: seekCount } = run.state;
			if (shown === null || (isPlaying(run.state) && performance.now() < this.#restUntilMs)) return;
			const atUs = cursorUs === null ? null : shown.view.virtualUs;
			feed.request({ atUs, version: versionOf(shown.view), seekCount });
		};
		const throttle = new Throttle({ action: refresh, intervalMs });
		const inputs = new ChangeDetector();
		const unsubscribe = run.store.subscribe(() => {
			const { shown, shownSeekCount } = run.state;
			if (inputs.hasChanged(shown, shownSeekCount, isPlaying(run.state))) throttle.trigger(!isPlaying(run.state));
		});
		const steps = new ChangeDetector();
		const unsubscribeSteps = run.programSteps.store.subscribe(() => {
			const { reply, isStale, isLoading } = run.programSteps.store.get();
			// During play and after a seek, the next facts come soon enough.
			const awaitsFacts = isPlaying(run.state) || factsSeekCount !== run.state.shownSeekCount;
			if (steps.hasChanged(reply, isStale, isLoading) && this.#published !== null && !awaitsFacts)
				this.#publish(this.#published);
		});
		refresh();
		return () => {
			this.#published = null;
			unsubscribeSteps();
			unsubscribe();
			throttle.close();
			feed.close();
		};
	}

	#publish(state: Omit<CaptionedState, "plan">): void {
		const startMs = performance.now();
		const run = this.#run;
		const skewsUs = run.state.shown?.clocks.map(({ skewUs }) => skewUs);
		const steps = run.programSteps.store.get();
		const { reply, isStale } = steps;
		const programStates = new Map(isStale ? [] : reply?.states.map(({ node, state: json }) => [node, json]));
		this.#published = state;
		const captions = readCaptions(
			{ plan: run.plan, skewsUs, programStates, isLoadKnown: isLoadKnown(run.state), ...state },
			captionsByName,
		);
		this.#restUntilMs = startMs + (performance.now() - startMs) * restFactor;
		const previous = this.get();
		// An unchanged conclusion keeps its identity, so that the status sentence does not render again.
		const isSame = JSON.stringify(captions.conclusion) === JSON.stringify(previous.conclusion);
		const { conclusion } = isSame ? previous : captions;
		const needsStates = !isPlaying(run.state) && reportingNodes(run.plan).length > 0;
		const latest = captions.shelves ?? [];
		const shelves = needsStates ? shelvesToShow({ latest, previous: previous.shelves ?? [] }, steps) : latest;
		this.#store.set({ captions: { ...captions, conclusion, shelves } });
	}
}

const feeds = new WeakMap<RunController, CaptionFeed>();

export function captionFeedOf(run: RunController): CaptionFeed {
	const feed = feeds.get(run) ?? new CaptionFeed(run);
	feeds.set(run, feed);
	return feed;
}

/** Undefined if no service of the lab has anything to conclude at the displayed time. */
export function useServiceConclusion(run: RunController): ServiceConclusion | undefined {
	return useStore(captionFeedOf(run), ({ conclusion }) => conclusion);
}
