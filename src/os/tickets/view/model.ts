/** View model for tickets: each client's tickets, with duplicates marked. Pure. */

import { listMembers, type Member, selectFacts } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { ticketReceived } from "../fact-names.ts";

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
	const received = selectFacts(props, ticketReceived);
	const byTicket = Map.groupBy(received, ({ value }) => value.ticket);
	return listMembers(props, "ticket-client").map((member) => ({
		...member,
		tickets: received
			.filter(({ node }) => node === member.node)
			.map(
				({ value: { ticket }, index }): Ticket => ({
					text: ticket,
					eventIndex: index,
					isDuplicate: byTicket.get(ticket)?.length !== 1,
				}),
			),
	}));
}
