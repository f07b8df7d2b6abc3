/** What a student reads when a WebAssembly program reaches a limit. These texts are in the event log. */
import { type HostLimits, hostLimits } from "./host-limits.ts";
import type { System } from "./system.ts";

const mebibyte = 1_048_576;
/** Far more calls of one import than an ordinary step makes. */
const loopCallsMin = 1_000;
/** Higher, because Go's garbage collector reads the clock too. */
const loopClockReadsMin = 100_000;

/** What a real process has. No text names `--bin`, which labs and exercises lack: maelstrom/run-advice.ts adds that. */
export const restrictions = {
	threads: "A WebAssembly program has only one thread. Read stdin in one loop.",
	files: "A WebAssembly program has no files or sockets. Log to stderr, and keep data in memory or in a service.",
	environment: "A WebAssembly program has no environment variables.",
	systemCalls: "A WebAssembly program has no threads, sockets or processes.",
	signals: "In Go, signal.Notify does that in WebAssembly: remove it.",
} as const;

export const workMessage =
	"The program is busy all the time. Look for long loops, and for timers or messages that repeat without a pause.";
export const channelMessage = `The program waits on a channel. ${restrictions.threads}`;
export const stackMessage = "The program's calls are nested too deeply. Look for an endless recursion.";
export const outputMessage = "The program wrote too much to stdout without waiting. Look for a loop that sends.";
export const unreadMessage = "The program has stopped reading stdin, and too many messages are waiting there.";

export function memoryMessage({ memoryBytes, labMemoryBytes }: HostLimits): string {
	const isShare = memoryBytes < hostLimits.memoryBytes && labMemoryBytes === hostLimits.labMemoryBytes;
	const share = isShare ? `, its share of the ${labMemoryBytes / mebibyte} MiB for all nodes` : "";
	return `The program needs more than ${Math.floor(memoryBytes / mebibyte)} MiB of memory${share}. Look for data or goroutines that pile up, and for an endless recursion.`;
}

/** Go's runtime yields only while it waits for a signal. */
export const waitsForSignal = ({ yields }: System["counts"]): boolean => yields >= loopCallsMin;

export function fuelMessage(counts: System["counts"]): string {
	const { clockReads, emptyReads } = counts;
	if (waitsForSignal(counts))
		return `The program yields again and again without waiting, so no time passes and no message arrives. ${restrictions.signals}`;
	if (emptyReads >= loopCallsMin)
		return "The program tries to read stdin again and again without waiting. No message arrives until it waits for one.";
	if (clockReads >= loopClockReadsMin)
		return "The program reads the clock again and again without waiting. Time stands still until it waits: sleep, or use a timer.";
	return "The program ran too long without waiting. Look for an endless loop. A loop that checks a flag or has a select with a default never ends here, because no other goroutine runs until it waits.";
}
