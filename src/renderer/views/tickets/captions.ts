/** What the lesson drawing shows: each client's latest ticket, the server's count, and the tickets handed out. Pure. */
import { ticketGiven } from "../../../os/tickets/fact-names.ts";
import { captionEach } from "../parts/captions.ts";
import { isInMemory, listMembers, selectFacts } from "../parts/members.ts";
import { readString } from "../parts/values.ts";
import type { Captions, ViewProps } from "../view.ts";
import { lessonTicketsStrings as labels } from "./lesson-strings.ts";
import { readClients, type Ticket } from "./model.ts";

/** `facts` is the whole history, not only the latest facts. */
type History = Pick<ViewProps, "plan" | "facts" | "statusOf" | "nameOf" | "cluster">;

const serverService = "ticket-server";
const rowTicketsMax = 15;

export function captionClients(props: History): Captions["byNode"] {
	return captionEach(readClients(props), ({ tickets }) => {
		const latest = tickets.at(-1);
		return latest === undefined
			? null
			: { text: labels.latest(latest.text), tone: latest.isDuplicate ? "bad" : "plain" };
	});
}

export function captionTickets(props: History): Captions {
	const byNode = new Map(captionClients(props));
	for (const { node } of listMembers(props, serverService)) {
		const config = props.plan.nodes[node]?.services.find(({ service }) => service === serverService)?.config;
		const given = selectFacts(props, ticketGiven).filter((entry) => entry.node === node);
		const text =
			readString(config, "storage") === "memory"
				? labels.countInMemory(given.filter((entry) => isInMemory(props, entry)).length)
				: labels.countOnDisk(given.length);
		byNode.set(node, { text, tone: "plain" });
	}
	return { byNode };
}

export interface TicketRow {
	readonly title: string;
	readonly tickets: readonly Ticket[];
}

/** The latest tickets that the server handed out, split at its latest restart. */
export function readTicketRows(props: History): readonly TicketRow[] {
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
