/** Table of messages in flight. Collapsed by default, because it changes constantly. */

import { type ReactElement, useState } from "react";
import { messageLabel } from "../../../../../shared/events/program-messages.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import type { FlightView } from "../../../../state/contract-types.ts";
import { strings } from "../../../../strings.ts";
import { isSameFlight } from "../../state/run-state.ts";
import { type TableProps, TargetRow } from "./TargetRow.tsx";
import { TargetTable } from "./TargetTable.tsx";

const labels = strings.workspace;
const rowsMax = 40;

export function MessageTable(props: TableProps): ReactElement | null {
	const count = useRunState((state) => (state.listed?.flights.length ?? 0) + (state.listed?.flightsOmitted ?? 0));
	const [isOpen, setOpen] = useState(false);
	return (
		<details className="messages-under-way" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
			<summary className="label">{labels.messages(count)}</summary>
			{isOpen && <Rows {...props} />}
		</details>
	);
}

function Rows({ filter, onMenu }: TableProps): ReactElement {
	const { plan } = useRun();
	const flights = useRunState((state) => state.listed?.flights);
	const selection = useRunState((state) => state.selection);
	const nameOfNode = (node: number): string => plan.nodes[node]?.name ?? "?";
	const matches = (flights ?? []).filter(
		({ from, to }) => nameOfNode(from).includes(filter) || nameOfNode(to).includes(filter),
	);
	return (
		<>
			<TargetTable
				title={labels.message}
				columns={[{ title: labels.message }, { title: labels.route }, { title: labels.state }]}
				count={Math.min(rowsMax, matches.length)}
				row={(rowIndex) => {
					const flight = matches[rowIndex];
					if (flight === undefined) return null;
					return (
						<TargetRow
							key={`${flight.from} ${flight.to} ${flight.sequence} ${flight.copy} ${flight.link}`}
							rowIndex={rowIndex}
							target={{ kind: "message", flight }}
							name={strings.topology.messageNumber(messageLabel(flight, plan) ?? "?", flight.sequence, flight.copy)}
							isSelected={selection?.kind === "message" && isSameFlight(selection.flight, flight)}
							onMenu={onMenu}
						>
							<td className="message-way">
								{nameOfNode(flight.from)} → {nameOfNode(flight.to)}
							</td>
							<td className={flight.fate === "lost" ? "tone-bad" : ""}>{formatFlightState(flight)}</td>
						</TargetRow>
					);
				}}
			/>
			{matches.length > rowsMax && (
				<p className="soft more-messages">{labels.moreMessages(matches.length - rowsMax)}</p>
			)}
		</>
	);
}

function formatFlightState({ fate, arrivesUs, link }: FlightView): string {
	if (fate === "lost") return `✕ ${strings.topology.lost}`;
	return arrivesUs < 0 && link >= 0 ? `‖ ${strings.topology.held}` : `→ ${strings.topology.inTransit}`;
}
