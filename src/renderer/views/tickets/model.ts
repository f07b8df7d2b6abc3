/** View model for tickets: each client's tickets, with duplicates marked. Pure. */
import { ticketReceived } from "../../../os/tickets/fact-names.ts";
import { listMembers, type Member, selectFacts } from "../parts/members.ts";
import { readString } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export interface Ticket {
	readonly text: string;
	/** Whether it was received more than once. */
	readonly isDuplicate: boolean;
	/** Index of the source event. */
	readonly eventIndex: number;
}

export interface Client extends Member {
	/** Oldest first. */
	readonly tickets: readonly Ticket[];
}

export function readClients(props: Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">): readonly Client[] {
	const received = selectFacts(props, ticketReceived).map(({ node, index, value }) => ({
		node,
		index,
		text: readString(value, "ticket"),
	}));
	const counts = new Map<string, number>();
	for (const { text } of received) counts.set(text, (counts.get(text) ?? 0) + 1);
	return listMembers(props, "ticket-client").map((member) => ({
		...member,
		tickets: received
			.filter(({ node }) => node === member.node)
			.map(({ text, index: eventIndex }): Ticket => ({ text, eventIndex, isDuplicate: (counts.get(text) ?? 0) > 1 })),
	}));
}
