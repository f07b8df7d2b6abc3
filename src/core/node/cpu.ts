/**
 * A node's CPU: several cores and one FIFO queue. Durations are given at normal speed; slowing a node scales them,
 * including the remainder of running work.
 */
import { assert } from "../../shared/errors.ts";
import type { LocalEvent, LocalEventTarget } from "./local-events.ts";
import { Suspension } from "./tasks.ts";
import type { TraceContext } from "./trace.ts";

/** One computation. Also the suspension that its task waits on, and the target of its completion event. */
export class CpuWork extends Suspension<void> implements LocalEventTarget {
	readonly submittedUs: number;
	/** Duration at normal speed. */
	readonly durationUs: number;
	/** The trace of the request that it belongs to. */
	readonly requestTrace: TraceContext;
	startedUs: number;
	/** Simulation time of completion at the current speed; -1 while queued. */
	finishUs = -1;
	/** The completion event, once started. */
	event: LocalEvent | null = null;
	readonly #onFinished: (work: CpuWork) => void;

	constructor(
		submittedUs: number,
		durationUs: number,
		requestTrace: TraceContext,
		onFinished: (work: CpuWork) => void,
	) {
		super("compute");
		this.submittedUs = submittedUs;
		this.durationUs = durationUs;
		this.requestTrace = requestTrace;
		this.startedUs = submittedUs;
		this.#onFinished = onFinished;
	}

	onDue(): void {
		this.#onFinished(this);
	}
}

/** Applies the slowdown factor, rounding up. */
function scaleDurationUs(durationUs: number, factorMilli: number): number {
	return factorMilli === 1_000 ? durationUs : Math.ceil((durationUs * factorMilli) / 1_000);
}

/** Up to this slowdown, in thousandths, the time for handling a message or timer is negligible. */
const overloadFactorMilli = 100_000;
/** CPU time of one handler at normal speed. */
const handlerCostUs = 50;

/**
 * The time that an overloaded node needs for each handler; 0 if it is not overloaded. Grows from 0, so there is no jump
 * at the limit.
 */
export function handlerDurationUs(factorMilli: number): number {
	return factorMilli <= overloadFactorMilli ? 0 : scaleDurationUs(handlerCostUs, factorMilli - overloadFactorMilli);
}

/** The queue is compacted after this many dequeues. */
const compactionThreshold = 1_024;

export class Cpu {
	readonly cores: number;
	readonly #schedule: (work: CpuWork) => void;
	readonly #running: CpuWork[] = [];
	#queue: CpuWork[] = [];
	#queueHead = 0;
	#factorMilli: number;

	/**
	 * @param options.factorMilli slowdown factor in thousandths; 1,000 is normal speed
	 * @param options.schedule must arrange a call of `completeWork(work)` at `work.finishUs`
	 */
	constructor(options: {
		readonly cores: number;
		readonly factorMilli: number;
		readonly schedule: (work: CpuWork) => void;
	}) {
		this.cores = options.cores;
		this.#factorMilli = options.factorMilli;
		this.#schedule = options.schedule;
	}

	get busyCoreCount(): number {
		return this.#running.length;
	}

	get queueLength(): number {
		return this.#queue.length - this.#queueHead;
	}

	submit(work: CpuWork, nowUs: number): void {
		if (this.#running.length < this.cores) this.#start(work, nowUs);
		else this.#queue.push(work);
	}

	/** Frees the core and starts the next queued work. Call at `work.finishUs`. */
	completeWork(work: CpuWork, nowUs: number): void {
		const last = this.#running.pop();
		if (last !== work) {
			const index = this.#running.indexOf(work);
			assert(last !== undefined && index >= 0, "only work that runs is finished");
			this.#running[index] = last;
		}
		const next = this.#queue[this.#queueHead];
		if (next === undefined) return;
		this.#queueHead++;
		if (this.#queueHead >= compactionThreshold) {
			this.#queue = this.#queue.slice(this.#queueHead);
			this.#queueHead = 0;
		}
		this.#start(next, nowUs);
	}

	/** Changes the speed and updates `finishUs` of running work; the caller must reschedule the events. */
	setSlowdown(factorMilli: number, nowUs: number): void {
		for (const work of this.#running)
			work.finishUs = nowUs + Math.ceil(((work.finishUs - nowUs) * factorMilli) / this.#factorMilli);
		this.#factorMilli = factorMilli;
	}

	/** Delays running work by the length of a pause; the caller must reschedule the events. */
	delayRunningWork(delayUs: number): void {
		for (const work of this.#running) work.finishUs += delayUs;
	}

	#start(work: CpuWork, nowUs: number): void {
		work.startedUs = nowUs;
		work.finishUs = nowUs + scaleDurationUs(work.durationUs, this.#factorMilli);
		this.#running.push(work);
		this.#schedule(work);
	}
}
