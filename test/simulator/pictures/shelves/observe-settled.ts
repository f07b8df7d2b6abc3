/** Adds the raw events to the observed shelves, and skips the moments at which a fact may still wait for a disk. */
import { required } from "../../../../src/shared/errors.ts";
import { EventList } from "../../../support/kernel/event-list.ts";
import { observeShelves, type ShelfMoment } from "./observe-shelves.ts";

export interface SettledMoment extends ShelfMoment {
	readonly events: EventList;
}

export async function* observeSettled(labCase: Parameters<typeof observeShelves>[0]): AsyncGenerator<SettledMoment> {
	let list: EventList | undefined;
	const moments = observeShelves(labCase, (kernel) => {
		list = new EventList(kernel.plan);
		kernel.log.observe(list);
	});
	for await (const moment of moments) {
		const events = required(list, "the events");
		const unsynced = new Set<string>();
		for (const { kind, node } of events.events) {
			if (kind === "diskWritten") unsynced.add(node);
			else if (kind === "diskSynced" || kind === "nodeCrashed") unsynced.delete(node);
		}
		if (unsynced.size === 0) yield { ...moment, events };
	}
}
