/** Samples the states of a cluster over a range of a log. It can be continued when the log has grown. */
import { atUsOf } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";
import { type ClusterCheckpoint, type ClusterSample, ClusterSampler } from "./cluster-sampler.ts";
import { type ClusterState, readClusterState } from "./cluster-state.ts";
import { loadKnownUs, type SecondLoad, withLoadOf } from "./overloads.ts";
import { SampleSchedule, type SampleTimes } from "./sample-schedule.ts";
import { StateList } from "./state-list.ts";
import { type Sliced, scanEvents, type TimelineLog } from "./timeline-source.ts";

export interface SampledStates {
	readonly states: readonly ClusterState[];
	readonly loads: readonly SecondLoad[];
}

export class StateSampler {
	readonly schedule: SampleSchedule;
	readonly #cluster: ClusterSampler;
	readonly #states = new StateList();
	/** Without facts, a caption would say that no server is active. */
	readonly #hasFacts: boolean;
	/** Later events are not needed. */
	readonly #untilUs: number;
	#loads: readonly SecondLoad[] = [];
	#nextIndex: number;

	/** @param checkpoint not after `times.fromUs` */
	constructor(log: TimelineLog, times: SampleTimes, checkpoint?: ClusterCheckpoint) {
		const schedule = new SampleSchedule(log.source.plan, times);
		const listener = { nextUs: () => schedule.nextUs, onSample: (sample: ClusterSample) => this.#record(sample) };
		this.schedule = schedule;
		this.#cluster = new ClusterSampler(log, listener, checkpoint);
		this.#hasFacts = log.source.header.detail !== "summary";
		this.#untilUs = loadKnownUs(times.toUs);
		this.#nextIndex = checkpoint?.nextIndex ?? 0;
	}

	/** Ignores an event that it has had, because queries that share the sampler can interleave. */
	apply(event: StoredEvent): void {
		if (!this.#hasFacts || event.index < this.#nextIndex || atUsOf(event) > this.#untilUs) return;
		this.#nextIndex = event.index + 1;
		this.#cluster.apply(event);
		this.schedule.onEvent(event);
	}

	/** Applies the events that it still needs. */
	*read(log: TimelineLog): Sliced<SampledStates> {
		const headUs = log.source.head(log.branch).untilUs;
		const range = { fromIndex: this.#nextIndex, toUs: Math.min(this.#untilUs, headUs) };
		this.#cluster.adoptCommands(log);
		if (this.#hasFacts) yield* scanEvents(log, range, (event) => this.apply(event));
		return this.resultAt(headUs);
	}

	/** @param headUs the time up to which the log has been applied */
	resultAt(headUs: number): SampledStates {
		if (!this.#hasFacts) return { states: [], loads: [] };
		const endUs = Math.min(headUs, this.#untilUs);
		this.#cluster.sampleBefore(endUs);
		// A live run can add events at this time, so the sample is not kept.
		const last = this.#cluster.sampleAt(endUs);
		return { states: [...this.#states.items, readClusterState(last)], loads: withLoadOf(this.#loads, last.cluster) };
	}

	#record(sample: ClusterSample): void {
		this.#states.add(readClusterState(sample));
		if (this.schedule.isNextOnGrid) this.#loads = withLoadOf(this.#loads, sample.cluster);
		this.schedule.advance();
	}
}
