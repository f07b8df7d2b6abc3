/** Leak detection for tests: objects that survive garbage collection, and open files. */
import { readdirSync, readlinkSync } from "node:fs";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

setFlagsFromString("--expose-gc");
const collect = runInNewContext("gc") as () => void;

/**
 * Unreachable objects are collected within a turn or two of the event loop; leaked ones survive any number of turns.
 */
const turnsMax = 30;

/** Forces garbage collection and returns how many of the objects are still reachable. */
export async function countRetained(refs: readonly WeakRef<object>[]): Promise<number> {
	let retained = refs.length;
	for (let turn = 0; turn < turnsMax && retained > 0; turn++) {
		await new Promise(setImmediate);
		collect();
		retained = refs.filter((ref) => ref.deref() !== undefined).length;
	}
	return retained;
}

/** Lets the finalizers of collected objects run. */
export async function runFinalizers(): Promise<void> {
	for (let turn = 0; turn < turnsMax; turn++) await new Promise(setImmediate);
}

/** Files under a folder that this process has open. Linux only; empty elsewhere. */
export function openFilesUnder(folder: string): readonly string[] {
	if (process.platform !== "linux") return [];
	return readdirSync("/proc/self/fd").flatMap((fd) => {
		try {
			const path = readlinkSync(`/proc/self/fd/${fd}`);
			return path.startsWith(folder) ? [path] : [];
		} catch {
			return []; // Closed since the listing, like the descriptor that `readdirSync` itself used.
		}
	});
}
