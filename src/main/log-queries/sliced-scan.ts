/**
 * Scans a range of a log in slices, so that a long scan does not block other queries. These may reopen the file, so
 * each slice fetches the log again and continues at the next index. No event is visited twice, and events appended
 * after the start are ignored. Runs on the reader thread.
 */

import { iterateBackwards, type OpenLog } from "../session-store/log-location.ts";
import type { EventQuery, StoredEvent } from "../session-store/reader.ts";

/** The log and the slicing of a scan. */
export interface ScanContext {
	/** The current log. Invalid after `yieldControl`. */
	log(): OpenLog;
	readonly sliceEvents: number;
	/** @throws QuorateError `cancelled` */
	yieldControl(): Promise<void>;
}

export interface ScanRange extends Omit<EventQuery, "branch"> {
	/** Scans from the last event to the first. The visitor must then apply the time range itself. */
	readonly isBackwards?: boolean;
	/** For a forward scan that shares its progress with interleaved ones: the first event that none has visited. */
	readonly firstUnvisited?: () => number;
}

/** @param visit called with each event; returns true to stop the scan */
export async function scanInSlices(
	{ log, sliceEvents, yieldControl }: ScanContext,
	{ firstUnvisited, ...scanRange }: ScanRange,
	visit: (event: StoredEvent, log: OpenLog) => boolean,
): Promise<void> {
	const lastIndex = log().eventCount - 1;
	const range = {
		...scanRange,
		fromIndex: scanRange.fromIndex ?? 0,
		toIndex: Math.min(scanRange.toIndex ?? lastIndex, lastIndex),
	};
	for (;;) {
		const current = log();
		if (firstUnvisited !== undefined) range.fromIndex = Math.max(range.fromIndex, firstUnvisited());
		let budget = sliceEvents;
		let next: StoredEvent | undefined;
		for (const event of readEvents(current, range)) {
			if (budget-- === 0) {
				next = event;
				break;
			}
			if (visit(event, current)) return;
		}
		if (next === undefined) return;
		if (scanRange.isBackwards === true) range.toIndex = next.index;
		else range.fromIndex = next.index;
		await yieldControl();
	}
}

function readEvents(
	log: OpenLog,
	{ isBackwards, ...range }: ScanRange & { readonly fromIndex: number; readonly toIndex: number },
): Iterable<StoredEvent> {
	if (range.toIndex < range.fromIndex) return [];
	return isBackwards === true
		? iterateBackwards(log, range.toIndex, range.fromIndex)
		: log.session.events({ ...range, branch: log.branch });
}
