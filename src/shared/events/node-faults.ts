/** Degradations of a node that outlast a restart, and the events that change them. Pure. */
import type { DecodedEvent } from "./event-record.ts";

export type NodeFaults = {
	/** Disk operations take this many times as long; a whole number. */
	readonly diskFactor: number;
	/** Writes that need more space fail. */
	readonly isDiskFull: boolean;
	/** The share of requests, in millionths, that get an immediate error. */
	readonly errorPpm: number;
};

export const noNodeFaults: NodeFaults = { diskFactor: 1, isDiskFull: false, errorPpm: 0 };

export const hasSlowDisk = (faults: NodeFaults = noNodeFaults): boolean => faults.diskFactor > 1;

/** The change that an event makes, or null. */
export function faultChangeOf({ kind, fields }: Pick<DecodedEvent, "kind" | "fields">): Partial<NodeFaults> | null {
	if (kind === "diskSlowed") return { diskFactor: Number(fields.factor) };
	if (kind === "diskFilled" || kind === "diskFreed") return { isDiskFull: kind === "diskFilled" };
	return kind === "errorRateChanged" ? { errorPpm: Number(fields.errorPpm) } : null;
}
