/** `node:timers/promises`. */
import * as timers from "./globals.ts";

export const setImmediate = (): Promise<void> => new Promise(timers.setImmediate);
export const setTimeout = (delayMs: number): Promise<void> =>
	new Promise((resolve) => timers.setTimeout(resolve, delayMs));
