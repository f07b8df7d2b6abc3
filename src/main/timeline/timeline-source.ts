/** The input of a timeline, and a scan that can pause without keeping the file open. */
import { blockEvents } from "../../core/log-sink.ts";
import type { LogSource } from "../session-store/log-location.ts";
import type { StoredEvent } from "../session-store/reader.ts";

export interface TimelineLog {
	readonly source: LogSource;
	readonly branch: number;
}

/** Yields between slices of work, so that the caller can cancel it or do something else. */
export type Sliced<Result> = Generator<"", Result>;

/** A whole block, so that none is read twice. */
const sliceEvents = blockEvents;

/** Visits the events in slices. @param range `toUs` is inclusive */
export function* scanEvents(
	{ source, branch }: TimelineLog,
	range: { readonly fromIndex: number; readonly toUs?: number },
	visit: (event: StoredEvent) => void,
): Sliced<void> {
	let fromIndex: number | null = range.fromIndex;
	while (fromIndex !== null) {
		fromIndex = visitSlice(source.events({ ...range, branch, fromIndex }), visit);
		if (fromIndex !== null) yield "";
	}
}

/** @returns the first index of the next slice; null if the events ended before it */
function visitSlice(events: Iterable<StoredEvent>, visit: (event: StoredEvent) => void): number | null {
	for (const event of events) {
		visit(event);
		if ((event.index + 1) % sliceEvents === 0) return event.index + 1;
	}
	return null;
}
