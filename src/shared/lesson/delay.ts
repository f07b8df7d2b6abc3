/** Parses the optional delay before a command in a solution. Pure. */
import { tryParseDurationUs } from "../units.ts";

/** `3s resume server-1` takes effect three seconds after it is issued. */
export function parseDelayedCommand(line: string): { readonly delayUs: number; readonly command: string } {
	const [, delay = "", command = ""] = /^(\S+)\s+(.*)$/s.exec(line) ?? [];
	const delayUs = tryParseDurationUs(delay);
	return delayUs === undefined || delayUs < 0 ? { delayUs: 0, command: line } : { delayUs, command };
}
