/** Timers and other operations that complete in a later step, and the timer functions of Node. */
import { delayUsMax } from "../protocol.ts";
import { type Callback, requireFunction, runCallback } from "./errors.ts";
import { emit } from "./host.ts";

/** As in Node, a timer waits at least this long. A loop of timers therefore lets time pass. */
export const delayUsMin = 1_000;
/** Shorter than any timer, so that immediates run first. */
const immediateUs = 100;

let lastId = 0;
const timers = new Map<number, Timeout>();
const resolvers = new Map<number, (value: never) => void>();

/** @param begin emits the effect whose result the service will send under this id; it may throw */
export function waitFor<Value>(begin: (id: number) => void, onResult?: () => void): Promise<Value> {
	const id = ++lastId;
	begin(id);
	return new Promise((resolve) => {
		resolvers.set(id, (value) => {
			onResult?.();
			resolve(value);
		});
	});
}

export function deliverResult(id: number, value: unknown): void {
	resolvers.get(id)?.(value as never);
	resolvers.delete(id);
}

export class Timeout {
	readonly #id = ++lastId;
	readonly #kind: "after" | "every";
	readonly #delayUs: number;
	readonly #callback: Callback;
	readonly #values: readonly unknown[];
	#isClosed = false;

	constructor(kind: "after" | "every", delayUs: number, callback: Callback, values: readonly unknown[] = []) {
		this.#kind = kind;
		this.#delayUs = delayUs;
		this.#callback = callback;
		this.#values = values;
		this.refresh();
	}

	static fire(id: number): void {
		const timer = timers.get(id);
		if (timer === undefined) return;
		if (timer.#kind === "after") timers.delete(id);
		runCallback(timer.#callback, timer.#values, timer);
	}

	/** Starts the delay again, even after the timer has fired. */
	refresh(): this {
		if (this.#isClosed) return this;
		timers.set(this.#id, this);
		emit([this.#kind, this.#id, this.#delayUs]);
		return this;
	}

	close(): this {
		this.#isClosed = true;
		if (timers.delete(this.#id)) emit(["cancel", this.#id]);
		return this;
	}

	// A program never ends for lack of work, so references mean nothing.
	ref(): this {
		return this;
	}

	unref(): this {
		return this;
	}

	hasRef(): boolean {
		return true;
	}

	[Symbol.toPrimitive](): number {
		return this.#id;
	}
}

function toDelayUs(delayMs: unknown): number {
	const delayUs = Math.trunc(Number(delayMs)) * 1_000;
	return delayUs >= delayUsMin ? Math.min(delayUs, delayUsMax) : delayUsMin;
}

function clear(timer: unknown): void {
	(timer instanceof Timeout ? timer : timers.get(Number(timer)))?.close();
}

export const timerFunctions = {
	setTimeout: (action: unknown, delayMs?: unknown, ...values: unknown[]): Timeout =>
		new Timeout("after", toDelayUs(delayMs), requireFunction(action, "the first argument of setTimeout"), values),
	setInterval: (action: unknown, delayMs?: unknown, ...values: unknown[]): Timeout =>
		new Timeout("every", toDelayUs(delayMs), requireFunction(action, "the first argument of setInterval"), values),
	setImmediate: (action: unknown, ...values: unknown[]): Timeout =>
		new Timeout("after", immediateUs, requireFunction(action, "the first argument of setImmediate"), values),
	clearTimeout: clear,
	clearInterval: clear,
	clearImmediate: clear,
};
