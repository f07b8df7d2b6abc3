/** What the lesson drawing shows: each client's latest ticket, the server's count, and the tickets handed out. Pure. */

import { captionEach, plain } from "../../../shared/view/captions.ts";
import { isInMemory, isWipedSince, listMembers, selectFacts } from "../../../shared/view/members.ts";
import { readString } from "../../../shared/view/values.ts";
import type { Captions, ViewProps } from "../../../shared/view/view.ts";
import { ticketGiven } from "../fact-names.ts";
import { lessonTicketsStrings as labels } from "./lesson-strings.ts";
import { readClients, type Ticket } from "./model.ts";

type ModelInput = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;

const serverService = "ticket-server";
const rowTicketsMax = 15;

export function captionClients(props: ModelInput): Captions["byNode"] {
	return captionEach(readClients(props), ({ tickets }) => {
		const latest = tickets.at(-1);
		return latest === undefined
			? null
			: { text: labels.latest(latest.text), tone: latest.isDuplicate ? "bad" : "plain" };
	});
}

export function captionTickets(props: ModelInput): Captions {
	const byNode = new Map(captionClients(props));
	for (const { node } of listMembers(props, serverService)) {
		const config = props.plan.nodes[node]?.services.find(({ service }) => service === serverService)?.config;
		const isVolatile = readString(config, "storage") === "memory";
		const latest = selectFacts(props, ticketGiven).findLast((entry) => entry.node === node);
		const isKept = latest !== undefined && (isVolatile ? isInMemory(props, latest) : !isWipedSince(props, latest));
		// A ticket is the generation of the disk and the count.
		const count = isKept ? Number(latest.value.ticket.split("-")[1]) : 0;
		byNode.set(node, plain(isVolatile ? labels.countInMemory(count) : labels.countOnDisk(count)));
	}
	return { byNode };
}

export interface TicketRow {
	readonly title: string;
	readonly tickets: readonly Ticket[];
}

/** The latest tickets that the server handed out, split at its latest restart. Needs all facts, not only the latest. */
export function readTicketRows(props: ModelInput): readonly TicketRow[] {
	const given = selectFacts(props, ticketGiven);
	const byTicket = Map.groupBy(given, ({ value }) => value.ticket);
	const toRow = (title: string, entries: typeof given): TicketRow => ({
		title,
		tickets: entries.slice(-rowTicketsMax).map(({ value: { ticket }, index }) => ({
			text: ticket,
			eventIndex: index,
			isDuplicate: byTicket.get(ticket)?.length !== 1,
		})),
	});
	const [server] = listMembers(props, serverService);
	const restartedUs = server && props.cluster?.nodes[server.node]?.restartedUs;
	if (restartedUs === undefined) return [toRow(labels.rows.all, given)];
	const before = given.filter(({ atUs }) => atUs < restartedUs);
	return [toRow(labels.rows.before, before), toRow(labels.rows.after, given.slice(before.length))];
}
