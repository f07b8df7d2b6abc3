/** Tells where the server continues after a restart. Pure. */
import type { Narrator } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { ticketGiven } from "./fact-names.ts";

export const ticketsNarrator: Narrator = {
	start(run) {
		const lastTickets = new Map<number, string>();
		const crashed = new Set<number>();
		run.onEvent("nodeCrashed", (_event, { node }) => crashed.add(node));
		run.onFact(ticketGiven, ({ ticket }, { node }) => {
			const last = lastTickets.get(node);
			lastTickets.set(node, ticket);
			const hasRestarted = crashed.delete(node);
			if (last === undefined || !hasRestarted) return;
			run.tell({
				topic: "first tickets after a restart",
				tone: "progress",
				text: `${who} gave its first ticket after the restart`,
				detail: `: ${ticket}; the last one before was ${last}`,
				label: `continues with ${ticket}`,
			});
		});
	},
};
