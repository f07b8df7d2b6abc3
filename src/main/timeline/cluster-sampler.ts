/** Folds a log, and stops at chosen times to show the cluster as captions read it. For snapshots and timelines. */

import { ClockHistory } from "../../core/clock-history.ts";
import { type CaptionedState, captionFactNames } from "../../drawing/run-captions.ts";
import { captionsByName } from "../../os/profiles.ts";
import { roleResolver, serviceProfiles } from "../../os/registry.ts";
import { offsetOf } from "../../shared/events/event-record.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { type FactEntry, LatestFacts, queryEntriesMax } from "../../shared/projection/latest-facts.ts";
import { Projection } from "../../shared/projection/projection.ts";
import { atUsOf, idOf, kindOf } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import type { TimelineLog } from "./timeline-source.ts";

export interface ClusterSample extends CaptionedState {
	readonly skewsUs: readonly number[];
	readonly isLoadKnown: boolean;
	/** For `roleResolver`. */
	readonly roleFacts: readonly FactEntry[];
}

export interface SampleListener {
	/** The time of the next sample; infinite if there is none. It must increase with each sample. */
	nextUs(): number;
	/** The sample includes all events at its time. */
	onSample(sample: ClusterSample): void;
}

/** Folds that have applied the events before `nextIndex`. */
export interface ClusterCheckpoint {
	readonly view: Projection;
	readonly facts: LatestFacts;
	readonly nextIndex: number;
}

const factNameOffset = offsetOf("factStated", "name");

/** An index into the plan's names; -1 if the event is no fact. */
export function factNameOf(event: StoredEvent): number {
	return kindOf(event) === idOf.factStated ? (event.words[event.start + factNameOffset] as number) : -1;
}

const readClocks = ({ source, branch }: TimelineLog): ClockHistory =>
	new ClockHistory(source.plan, source.header.seed, source.commands(branch));

export class ClusterSampler {
	readonly projection: Projection;
	readonly #plan: Plan;
	readonly #isLoadKnown: boolean;
	readonly #listener: SampleListener;
	readonly #facts: LatestFacts;
	readonly #captionNames: ReadonlySet<number>;
	readonly #roleNames: ReadonlySet<number>;
	#clocks: ClockHistory;

	/** @param checkpoint the sampler advances its folds */
	constructor(log: TimelineLog, listener: SampleListener, checkpoint?: ClusterCheckpoint) {
		const { plan, header } = log.source;
		this.projection = checkpoint?.view ?? new Projection(plan, serviceProfiles);
		this.#plan = plan;
		this.#isLoadKnown = header.detail === "full";
		this.#listener = listener;
		this.#facts = checkpoint?.facts ?? new LatestFacts();
		this.#captionNames = new Set(captionFactNames(plan, captionsByName, { withTimeline: true }));
		this.#roleNames = new Set(roleResolver.factNameIndexes(plan));
		this.#clocks = readClocks(log);
	}

	/** A log that has grown may have new clock commands. */
	adoptCommands(log: TimelineLog): void {
		this.#clocks = readClocks(log);
	}

	/** Takes the samples that precede the event, and then applies it. */
	apply(event: StoredEvent): void {
		const { words, start, index } = event;
		this.sampleBefore(atUsOf(event));
		this.projection.apply(words, start, index);
		const name = factNameOf(event);
		if (name >= 0 && (this.#captionNames.has(name) || this.#roleNames.has(name)))
			this.#facts.onEvent(words, start, index);
	}

	/** All events before `untilUs` must have been applied. */
	sampleBefore(untilUs: number): void {
		const listener = this.#listener;
		while (listener.nextUs() < untilUs) listener.onSample(this.sampleAt(listener.nextUs()));
	}

	/** @param atUs not before the latest event or sample */
	sampleAt(atUs: number): ClusterSample {
		this.projection.advanceTo(atUs);
		return {
			plan: this.#plan,
			cluster: this.projection.snapshot(),
			facts: this.#facts.entries(this.#captionNames, queryEntriesMax),
			roleFacts: this.#facts.entries(this.#roleNames, queryEntriesMax),
			skewsUs: this.#clocks.at(atUs).map(({ skewUs }) => skewUs),
			isLoadKnown: this.#isLoadKnown,
		};
	}
}
