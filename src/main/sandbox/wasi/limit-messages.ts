/** What a student reads when a WebAssembly program reaches a limit. These texts are in the event log. */
import { restrictions, workMessage } from "../../../shared/events/recorded-texts.ts";
import { type HostLimits, hostLimits } from "./host-limits.ts";
import type { System } from "./system.ts";

const mebibyte = 1_048_576;
/** Far more calls of one import than an ordinary step makes. */
const loopCallsMin = 1_000;
/** Higher, because Go's garbage collector reads the clock too. */
const loopClockReadsMin = 100_000;

export { restrictions, workMessage };
export const channelMessage = `The program waits on a channel. ${restrictions.threads}`;
export const stackMessage = "The program's calls are nested too deeply. Look for an endless recursion.";
export const outputMessage = "The program wrote too much to stdout without waiting. Look for a loop that sends.";
export const unreadMessage = "The program has stopped reading stdin, and too many messages are waiting there.";

export function memoryMessage({ memoryBytes, labMemoryBytes }: HostLimits): string {
	const isShare = memoryBytes < hostLimits.memoryBytes && labMemoryBytes === hostLimits.labMemoryBytes;
	const share = isShare ? `, its share of the ${labMemoryBytes / mebibyte} MiB for all nodes` : "";
	return `The program needs more than ${Math.floor(memoryBytes / mebibyte)} MiB of memory${share}. Look for data or goroutines that pile up, and for an endless recursion.`;
}

export function fuelMessage({ clockReads, yields, emptyReads }: System["counts"]): string {
	if (yields >= loopCallsMin)
		return `The program yields again and again without waiting, so no time passes and no message arrives. ${restrictions.signals}`;
	if (emptyReads >= loopCallsMin)
		return "The program tries to read stdin again and again without waiting. No message arrives until it waits for one.";
	if (clockReads >= loopClockReadsMin)
		return "The program reads the clock again and again without waiting. Time stands still until it waits: sleep, or use a timer.";
	return "The program ran too long without waiting. Look for an endless loop. A loop that checks a flag or has a select with a default never ends here, because no other goroutine runs until it waits.";
}
