/** Parses the optional delay before a command in a task's solution script. Pure. */
import { tryParseDurationUs } from "../units.ts";

/**
 * Splits `3s resume server-1` into a delay of three seconds and the command. Without a leading duration, the delay is
 * 0.
 */
export function parseDelayedCommand(commandLine: string): { readonly delayUs: number; readonly command: string } {
	const [, delayText = "", command = ""] = /^(\S+)\s+(.*)$/s.exec(commandLine) ?? [];
	const delayUs = tryParseDurationUs(delayText);
	return delayUs === undefined || delayUs < 0 ? { delayUs: 0, command: commandLine } : { delayUs, command };
}
