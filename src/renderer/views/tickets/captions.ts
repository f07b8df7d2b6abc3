/** Captions for tickets: each client's latest tickets, red if one is a duplicate. Pure. */
import { ticketReceived } from "../../../os/tickets/fact-names.ts";
import type { Caption, CaptionSource } from "../view.ts";
import { readClients } from "./model.ts";

const ticketsMax = 3;

export const ticketCaptions: CaptionSource = {
	factNames: [ticketReceived],
	read(props) {
		const lines = readClients(props).flatMap(({ node, tickets }): readonly [number, Caption][] => {
			const latest = tickets.slice(-ticketsMax);
			if (latest.length === 0) return [];
			return [
				[
					node,
					{
						text: latest.map(({ text }) => text).join(", "),
						tone: latest.some(({ isDuplicate }) => isDuplicate) ? "bad" : "plain",
					},
				],
			];
		});
		return { byNode: new Map(lines) };
	},
};
