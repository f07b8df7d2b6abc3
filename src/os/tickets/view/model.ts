/** View model for tickets: each client's tickets, with duplicates marked. Pure. */

import {
	isInMemory,
	isWipedSince,
	latestByNode,
	listMembers,
	type Member,
	selectFacts,
} from "../../../shared/view/members.ts";
import { readString } from "../../../shared/view/values.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { ticketGiven, ticketReceived } from "../fact-names.ts";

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

export const serverService = "ticket-server";

export interface Counter extends Member {
	readonly isVolatile: boolean;
	readonly count: number;
	/** Index of the event of the server's latest ticket. */
	readonly eventIndex: number | undefined;
}

export function readCounters(
	props: Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">,
): readonly Counter[] {
	const given = latestByNode(selectFacts(props, ticketGiven));
	return listMembers(props, serverService).map((server) => {
		const config = props.plan.nodes[server.node]?.services.find(({ service }) => service === serverService)?.config;
		const isVolatile = readString(config, "storage") === "memory";
		const latest = given.get(server.node);
		const isKept = latest !== undefined && (isVolatile ? isInMemory(props, latest) : !isWipedSince(props, latest));
		// A ticket is the generation of the disk and the count.
		const count = isKept ? Number(latest.value.ticket.split("-")[1]) : 0;
		return { ...server, isVolatile, count, eventIndex: latest?.index };
	});
}
