/**
 * One-shot, repeating and resettable timers on the node's monotonic clock. A one-shot timer inherits the current trace;
 * the others run outside any trace.
 */
import { assert } from "../../shared/errors.ts";
import type { Alarm, Handled, Timer } from "../node-api.ts";
import type { LocalEvent, LocalEventTarget } from "./local-events.ts";
import type { Machine } from "./machine.ts";
import { noTrace } from "./trace.ts";

/** Runs `schedule` with an empty trace context. */
function withoutTrace<Result>({ tasks }: Machine, schedule: () => Result): Result {
	const { trace } = tasks;
	tasks.trace = noTrace;
	const result = schedule();
	tasks.trace = trace;
	return result;
}

/** Implements `ctx.after`. */
export class OneShotTimer implements Timer, LocalEventTarget {
	readonly #machine: Machine;
	readonly #action: () => Handled;
	readonly #event: LocalEvent;

	constructor(machine: Machine, delayUs: number, nameIndex: number, action: () => Handled) {
		this.#machine = machine;
		this.#action = action;
		this.#event = machine.scheduleTimer(delayUs, nameIndex, this);
	}

	onDue(): void {
		this.#machine.tasks.start(this.#action());
	}

	cancel(): void {
		this.#machine.events.cancel(this.#event);
	}

	get active(): boolean {
		return !this.#event.isCancelled && !this.#event.hasFired;
	}
}

/** Implements `ctx.every`. */
export class RepeatingTimer implements Timer, LocalEventTarget {
	readonly #machine: Machine;
	readonly #periodUs: number;
	readonly #nameIndex: number;
	readonly #action: () => Handled;
	/** On the monotonic clock. */
	#deadlineUs: number;
	#event: LocalEvent;
	#isStopped = false;

	constructor(machine: Machine, periodUs: number, nameIndex: number, action: () => Handled) {
		assert(periodUs >= 1, "a period is at least one microsecond");
		this.#machine = machine;
		this.#periodUs = periodUs;
		this.#nameIndex = nameIndex;
		this.#action = action;
		this.#deadlineUs = this.#monoUs() + periodUs;
		this.#event = withoutTrace(machine, () => this.#schedule());
	}

	onDue(): void {
		// Skip the periods missed during a pause.
		const missedPeriods = Math.ceil((this.#monoUs() - this.#deadlineUs + 1) / this.#periodUs);
		this.#deadlineUs += this.#periodUs * Math.max(1, missedPeriods);
		this.#event = this.#schedule();
		this.#machine.tasks.start(this.#action());
	}

	cancel(): void {
		this.#isStopped = true;
		this.#machine.events.cancel(this.#event);
	}

	get active(): boolean {
		return !this.#isStopped;
	}

	#monoUs(): number {
		return this.#machine.clock.monoUs(this.#machine.nowUs());
	}

	#schedule(): LocalEvent {
		return this.#machine.scheduleDeadline(this.#deadlineUs, this.#nameIndex, this);
	}
}

/** Implements `ctx.alarm`. */
export class ResettableAlarm implements Alarm, LocalEventTarget {
	readonly #machine: Machine;
	readonly #nameIndex: number;
	readonly #action: () => Handled;
	#event: LocalEvent | null = null;

	constructor(machine: Machine, nameIndex: number, action: () => Handled) {
		this.#machine = machine;
		this.#nameIndex = nameIndex;
		this.#action = action;
	}

	set(delayUs: number): void {
		const previous = this.#event;
		this.stop();
		this.#event = withoutTrace(this.#machine, () => this.#machine.scheduleTimer(delayUs, this.#nameIndex, this));
		// A service that keeps its own deadline, as Raft does, sets the alarm again without starting a new wait.
		if (previous?.deadlineMonoUs === this.#event.deadlineMonoUs) this.#event.startUs = previous.startUs;
	}

	stop(): void {
		if (this.#event === null) return;
		this.#machine.events.cancel(this.#event);
		this.#event = null;
	}

	get isSet(): boolean {
		return this.#event !== null;
	}

	onDue(): void {
		this.#event = null;
		this.#machine.tasks.start(this.#action());
	}
}
