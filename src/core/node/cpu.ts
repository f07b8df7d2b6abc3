/**
 * A node's CPU: several cores and one FIFO queue. Durations are given at normal speed; slowing a node scales them, including the
 * remainder of running work.
 */
import { assert } from "../../shared/errors.ts";
import type { Due, LocalEvent } from "./local-events.ts";
import { Suspension } from "./tasks.ts";
import type { TraceContext } from "./trace.ts";

/** One computation, and the suspension that its task waits on. */
export class CpuWork extends Suspension<void> implements Due {
	readonly askedUs: number;
	/** At normal speed. */
	readonly durationUs: number;
	/** The trace of the request that it belongs to. */
	readonly request: TraceContext;
	startedUs: number;
	/** Simulation time of completion at the current speed; -1 while queued. */
	finishUs = -1;
	/** The completion event, once started. */
	event: LocalEvent | null = null;
	readonly #finish: (work: CpuWork) => void;

	constructor(askedUs: number, durationUs: number, request: TraceContext, finish: (work: CpuWork) => void) {
		super("compute");
		this.askedUs = askedUs;
		this.durationUs = durationUs;
		this.request = request;
		this.startedUs = askedUs;
		this.#finish = finish;
	}

	due(): void {
		this.#finish(this);
	}
}

/** Applies the slowdown factor, rounding up. */
function scaled(durationUs: number, factorMilli: number): number {
	return factorMilli === 1_000 ? durationUs : Math.ceil((durationUs * factorMilli) / 1_000);
}

/** The queue is compacted after this many dequeues. */
const compactAfter = 1_024;

export class Cpu {
	readonly cores: number;
	readonly #schedule: (work: CpuWork) => void;
	readonly #running: CpuWork[] = [];
	#waiting: CpuWork[] = [];
	#waitingHead = 0;
	#factorMilli: number;

	/** @param options.schedule must arrange a call of `finished(work)` at `work.finishUs` */
	constructor(options: { readonly cores: number; readonly factorMilli: number; readonly schedule: (work: CpuWork) => void }) {
		this.cores = options.cores;
		this.#factorMilli = options.factorMilli;
		this.#schedule = options.schedule;
	}

	get busy(): number {
		return this.#running.length;
	}

	get waiting(): number {
		return this.#waiting.length - this.#waitingHead;
	}

	submit(work: CpuWork, nowUs: number): void {
		if (this.#running.length < this.cores) this.#start(work, nowUs);
		else this.#waiting.push(work);
	}

	/** Frees the core and starts the next queued work. Call at `work.finishUs`. */
	finished(work: CpuWork, nowUs: number): void {
		const last = this.#running.pop();
		if (last !== work) {
			const index = this.#running.indexOf(work);
			assert(last !== undefined && index >= 0, "only work that runs is finished");
			this.#running[index] = last;
		}
		const next = this.#waiting[this.#waitingHead];
		if (next === undefined) return;
		this.#waitingHead++;
		if (this.#waitingHead >= compactAfter) {
			this.#waiting = this.#waiting.slice(this.#waitingHead);
			this.#waitingHead = 0;
		}
		this.#start(next, nowUs);
	}

	/** Changes the speed and updates `finishUs` of running work; the caller must reschedule the events. */
	setFactor(factorMilli: number, nowUs: number): void {
		for (const work of this.#running) work.finishUs = nowUs + Math.ceil(((work.finishUs - nowUs) * factorMilli) / this.#factorMilli);
		this.#factorMilli = factorMilli;
	}

	/** Delays running work by the length of a pause; the caller must reschedule the events. */
	shift(byUs: number): void {
		for (const work of this.#running) work.finishUs += byUs;
	}

	#start(work: CpuWork, nowUs: number): void {
		work.startedUs = nowUs;
		work.finishUs = nowUs + scaled(work.durationUs, this.#factorMilli);
		this.#running.push(work);
		this.#schedule(work);
	}
}
