/** Each client's latest tickets, and the server's count. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeId } from "../../../shared/view/gauges.ts";
import { selectMemoryFacts } from "../../../shared/view/members.ts";
import { placeOnEach } from "../../../shared/view/node-shelves.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, Token } from "../../../shared/view/shelves.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { ticketReceived } from "../fact-names.ts";
import { readClients, readCounters, serverService } from "./model.ts";
import { ticketShelfStrings as labels } from "./strings.ts";

const ticketShelf = "tickets";
const countShelf = "ticket-count";
const ticketsMax = 8;

export function outline(plan: Plan): ServiceOutline {
	return {
		shelves: [
			...placeOnEach(ticketShelf, nodesWith(plan, "ticket-client"), {
				slots: ticketsMax,
				sample: "#999",
				noun: labels.noun,
			}),
			...placeOnEach(countShelf, nodesWith(plan, serverService), {
				slots: 1,
				sample: labels.count(999, true),
				noun: labels.countNoun,
			}),
		],
	};
}

type Label = (ticket: string) => string;

function readTickets(props: CaptionProps, label: Label): readonly Shelf[] {
	const inMemory = new Set(selectMemoryFacts(props, ticketReceived).map(({ index }) => index));
	return readClients(props).map(({ node, tickets }) => ({
		place: placeId(ticketShelf, node),
		tokens: tickets
			.slice(-ticketsMax)
			.filter(({ eventIndex }) => inMemory.has(eventIndex))
			.map(({ text, isDuplicate, eventIndex }, slot): Token => {
				const state = isDuplicate ? "bad" : "held";
				return {
					slot,
					text: label(text),
					state,
					legend: labels.legend[state],
					description: labels.describe(text, isDuplicate),
					event: eventIndex,
				};
			}),
	}));
}

export function readShelves(props: CaptionProps, label: Label = labels.number): readonly Shelf[] {
	const counters = readCounters(props).map(({ node, isAlive, isVolatile, count, eventIndex }): Shelf => {
		const isLost = isVolatile && !isAlive;
		const text = isLost ? labels.noCount : labels.count(count, isVolatile);
		const look = isLost
			? ({ state: "missing", legend: labels.legend.lost } as const)
			: ({ state: "held", hue: 1, legend: labels.legend.count } as const);
		return {
			place: placeId(countShelf, node),
			tokens:
				isLost && eventIndex === undefined ? [] : [{ slot: 0, text, ...look, description: text, event: eventIndex }],
		};
	});
	return [...readTickets(props, label), ...counters];
}
