/** Tables of the messages in transit and of those just lost. Collapsed by default, because they change constantly. */

import { type ReactElement, useState } from "react";
import { isLost } from "../../../../../drawing/flights.ts";
import { messageLabel } from "../../../../../shared/events/program-messages.ts";
import { countInTransit } from "../../../../../shared/events/snapshot.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import type { FlightView } from "../../../../state/contract-types.ts";
import { strings } from "../../../../strings.ts";
import { areMessagesKnown, isSameFlight } from "../../state/run-state.ts";
import { type FlightState, flightStateOf } from "../cluster-texts.ts";
import { type TableProps, TargetRow } from "./TargetRow.tsx";
import { TargetTable } from "./TargetTable.tsx";

const labels = strings.workspace;
const rowsMax = 40;
const stateSymbols: { readonly [state in FlightState]: string } = {
	lost: "✕",
	held: "…",
	receiverPaused: "‖",
	inTransit: "→",
};

export function MessageTable(props: TableProps): ReactElement {
	const count = useRunState(({ listed }) => (listed === null ? 0 : countInTransit(listed.view.messages)));
	const isKnown = useRunState(areMessagesKnown);
	const [isOpen, setOpen] = useState(false);
	if (!isKnown) return <p className="soft more-messages">{labels.messagesNotSaved}</p>;
	return (
		<details className="messages-under-way" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
			<summary className="label">{labels.messages(count)}</summary>
			{isOpen && <Lists {...props} />}
		</details>
	);
}

function Lists({ filter, onMenu }: TableProps): ReactElement {
	const { plan } = useRun();
	const flights = useRunState((state) => state.listed?.flights);
	const omittedCount = useRunState((state) => state.listed?.flightsOmitted ?? 0);
	const matches = (flights ?? []).filter(({ from, to }) =>
		[from, to].some((node) => plan.nodes[node]?.name.includes(filter)),
	);
	const inTransit = matches.filter((flight) => !isLost(flight));
	const lost = matches.filter(isLost);
	// Whether the omitted messages match a filter is unknown.
	const moreCount = Math.max(0, inTransit.length - rowsMax) + (filter === "" ? omittedCount : 0);
	return (
		<>
			<Rows title={labels.message} flights={inTransit.slice(0, rowsMax)} onMenu={onMenu} />
			{moreCount > 0 && <p className="soft more-messages">{labels.moreMessages(moreCount)}</p>}
			{lost.length > 0 && <Rows title={labels.justLost} flights={lost.slice(-rowsMax)} onMenu={onMenu} />}
		</>
	);
}

interface RowsProps extends Pick<TableProps, "onMenu"> {
	readonly title: string;
	readonly flights: readonly FlightView[];
}

function Rows({ title, flights, onMenu }: RowsProps): ReactElement {
	const { plan } = useRun();
	const selection = useRunState((state) => state.selection);
	const nameOfNode = (node: number): string => plan.nodes[node]?.name ?? "?";
	return (
		<TargetTable
			title={title}
			columns={[{ title }, { title: labels.route }, { title: labels.state }]}
			count={flights.length}
			row={(rowIndex) => {
				const flight = flights[rowIndex];
				if (flight === undefined) return null;
				const state = flightStateOf(flight);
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
							{flight.isReply && <small className="state-remark">{labels.reply}</small>}
						</td>
						<td className={state === "lost" ? "tone-bad" : ""}>
							{stateSymbols[state]} {labels.flightStates[state]}
						</td>
					</TargetRow>
				);
			}}
		/>
	);
}
