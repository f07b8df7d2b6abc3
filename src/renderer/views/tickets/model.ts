/** View model for tickets: each client's tickets, with duplicates marked. Pure. */
import { ticketReceived } from "../../../os/tickets/fact-names.ts";
import { entriesOf, type Member, membersOf } from "../parts/members.ts";
import { textIn } from "../parts/values.ts";
import type { ViewProps } from "../view.ts";

export interface Ticket {
	readonly text: string;
	/** Whether it was received more than once. */
	readonly isRepeated: boolean;
	/** Index of the source event. */
	readonly index: number;
}

export interface Client extends Member {
	/** Oldest first. */
	readonly tickets: readonly Ticket[];
}

export function clientsOf(props: Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf">): readonly Client[] {
	const received = entriesOf(props, ticketReceived).map(({ node, index, value }) => ({ node, index, text: textIn(value, "ticket") }));
	const counts = new Map<string, number>();
	for (const { text } of received) counts.set(text, (counts.get(text) ?? 0) + 1);
	return membersOf(props, "ticket-client").map((member) => ({
		...member,
		tickets: received.filter(({ node }) => node === member.node).map(({ text, index }): Ticket => ({ text, index, isRepeated: (counts.get(text) ?? 0) > 1 })),
	}));
}
