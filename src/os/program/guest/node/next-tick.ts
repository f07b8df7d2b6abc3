/**
 * `process.nextTick`. As in Node, ticks run after the current callback, or after all promise jobs if one of those
 * queued them.
 */
import { type Callback, requireFunction, runCallback } from "../errors.ts";

let queue: (readonly [Callback, unknown[]])[] = [];

export function nextTick(action: unknown, ...values: unknown[]): void {
	queue.push([requireFunction(action, "the first argument of process.nextTick"), values]);
}

export function runTicks(): void {
	while (queue.length > 0) {
		const ticks = queue;
		queue = [];
		for (const [callback, values] of ticks) runCallback(callback, values);
	}
}
