/** Adds the raw event log to the moments of `observeShelves`. */
import { required } from "../../../../src/shared/errors.ts";
import type { Token } from "../../../../src/shared/view/shelves.ts";
import { EventList, type ListedEvent } from "../../../support/kernel/event-list.ts";
import { observeShelves, type ShelfMoment } from "./observe-shelves.ts";

export interface LoggedMoment extends ShelfMoment {
	readonly log: EventList;
	tokensOf(place: string): readonly Token[];
	/** Whether the event's node has not crashed since. */
	isRemembered(event: Pick<ListedEvent, "node" | "atUs">): boolean;
}

/** @returns the states of all tokens and tiles that occurred, sorted */
export async function checkMoments(
	labCase: Parameters<typeof observeShelves>[0],
	check: (moment: LoggedMoment) => void,
): Promise<readonly string[]> {
	let list: EventList | undefined;
	const states = new Set<string>();
	const moments = observeShelves(labCase, (kernel) => {
		list = new EventList(kernel.plan);
		kernel.log.observe(list);
	});
	for await (const moment of moments) {
		const log = required(list, "the log");
		const crashes = log.of("nodeCrashed");
		check({
			...moment,
			log,
			tokensOf: (place) => moment.shelves.find(({ id }) => id === place)?.tokens ?? [],
			isRemembered: ({ node, atUs }) => !crashes.some((crash) => crash.node === node && crash.atUs >= atUs),
		});
		const tokens = moment.shelves.flatMap((shelf) => shelf.tokens);
		for (const { state } of [...tokens, ...(moment.captions.tiles?.values() ?? [])]) states.add(state);
	}
	return [...states].sort();
}
