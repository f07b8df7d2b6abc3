/** `node:os`. */

/** Each worker loads its own simulator, and all share the memory of one tab. */
const workersMax = 4;

export const availableParallelism = (): number => Math.min(workersMax, navigator.hardwareConcurrency);
export const homedir = (): string => "/home";
export const tmpdir = (): string => "/tmp";

export { leftOut as getPriority, leftOut as setPriority } from "./left-out.ts";
