/** Tickets: a row for each client with its latest tickets. */

import type { ReactElement } from "react";
import { ticketReceived } from "../../../os/tickets/fact-names.ts";
import { type Client, readClients, type Ticket } from "../../../os/tickets/view/model.ts";
import { ticketsStrings as labels } from "../../../os/tickets/view/strings.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { Grid, type GridColumn, type GridRow } from "../parts/Grid.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";
import { TicketsDrawing } from "./TicketsDrawing.tsx";
import "./tickets.css";

const ticketsMax = 8;

const columns: readonly GridColumn[] = [
	{ id: "count", title: labels.count, isNumber: true },
	{ id: "latest", title: labels.latest, isWide: true },
];

function TicketsView(props: ViewProps): ReactElement {
	const clients = readClients(props);
	const tickets = clients.flatMap((client) => client.tickets);
	if (tickets.length === 0) return <EmptyView />;
	const duplicates = new Set(tickets.filter(({ isDuplicate }) => isDuplicate).map(({ text }) => text));
	return (
		<div className="view">
			<StatusLine>
				{duplicates.size === 0 ? (
					<Badge tone="good" icon="check" text={labels.allUnique(tickets.length)} />
				) : (
					<Badge tone="bad" icon="cross" text={labels.duplicates(duplicates.size)} />
				)}
			</StatusLine>
			<Grid label={labels.title} rowHeaderTitle={labels.client} columns={columns} rows={clients.map(toRow)} />
		</div>
	);
}

const toRow = ({ name, isAlive, tickets }: Client): GridRow => ({
	id: name,
	title: name,
	...(!isAlive && { variant: "dim" }),
	cells: { count: tickets.length, latest: <Tickets tickets={tickets.slice(-ticketsMax)} /> },
});

function Tickets({ tickets }: { readonly tickets: readonly Ticket[] }): ReactElement {
	return (
		<ul className="tickets">
			{tickets.map(({ text, eventIndex, isDuplicate }) => (
				<li key={eventIndex}>
					<FactLink sourceEvents={eventIndex} className={`ticket ${isDuplicate ? "is-repeated" : ""}`}>
						{text}
					</FactLink>
				</li>
			))}
		</ul>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: [ticketReceived],
	Component: TicketsView,
	LessonDrawing: TicketsDrawing,
};
