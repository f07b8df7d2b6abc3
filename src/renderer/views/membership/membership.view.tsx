/**
 * Membership view: a matrix of the state that each member records for the others, below a row of actual statuses.
 * Suspected members are dashed, dead ones boxed, and false positives filled.
 */

import type { ReactElement } from "react";
import {
	type Member,
	membershipFacts,
	type PeerState,
	readMembers,
	summariseMembership,
} from "../../../os/membership/view/model.ts";
import { membershipStrings as labels } from "../../../os/membership/view/strings.ts";
import { viewStrings } from "../parts/strings.ts";
import "./membership.css";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { Legend, type LegendItem } from "../parts/Legend.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

/** A larger matrix is unreadable. */
const membersMax = 24;
const stateSymbols: { readonly [state: string]: string } = { alive: "✓", suspected: "?", dead: "✕" };
const statusSymbols = { up: "✓", booting: "…", paused: "Ⅱ", down: "✕" } as const;

function MembershipView(props: ViewProps): ReactElement {
	const allMembers = readMembers(props);
	const members = allMembers.slice(0, membersMax);
	if (members.every(({ peerStates }) => peerStates.size === 0)) return <EmptyView />;
	return (
		<div className="view">
			<StatusSummary members={allMembers} />
			<Section title={labels.matrix}>
				<div className="view-matrix">
					<table className="members-matrix" aria-label={labels.matrix}>
						<thead>
							<tr>
								<th scope="col">{labels.observerColumn}</th>
								{members.map(({ node, name }) => (
									<th key={node} scope="col">
										<span>{name}</span>
									</th>
								))}
							</tr>
						</thead>
						<tbody>
							<tr className="members-truth">
								<th scope="row">{labels.actualStatus}</th>
								{members.map(({ node, status }) => (
									<td key={node} title={viewStrings.status[status]}>
										<span aria-hidden="true">{statusSymbols[status]}</span>
										<span className="hidden-visually">{viewStrings.status[status]}</span>
									</td>
								))}
							</tr>
							{members.map((observer) => (
								<tr key={observer.node} className={observer.status === "up" ? "" : "is-out"}>
									<th scope="row">{observer.name}</th>
									{members.map((subject) => (
										<td key={subject.node}>
											<Cell
												observer={observer.name}
												subject={subject.name}
												isUp={subject.status === "up"}
												isSelf={observer.node === subject.node}
												peerState={observer.peerStates.get(subject.node)}
											/>
										</td>
									))}
								</tr>
							))}
						</tbody>
					</table>
				</div>
				<Legend items={legend} />
			</Section>
		</div>
	);
}

function StatusSummary({ members }: { readonly members: readonly Member[] }): ReactElement {
	const { suspicions, falselyDead, undetected } = summariseMembership(members);
	const hasPeers = members.filter(({ status }) => status === "up").length > 1;
	const isAccurate = suspicions === 0 && falselyDead.length === 0 && undetected.length === 0;
	return (
		<StatusLine>
			{isAccurate && !hasPeers && <Badge tone="warning" icon="warning" text={labels.tooFew} />}
			{isAccurate && hasPeers && <Badge tone="good" icon="check" text={labels.allAlive} />}
			{falselyDead.length > 0 && <Badge tone="bad" icon="cross" text={labels.falselyDead(falselyDead)} />}
			{undetected.map(({ name, observerCount }) => (
				<Badge key={name} tone="warning" icon="clock" text={labels.undetected(name, observerCount)} />
			))}
			{suspicions > 0 && <Badge tone="warning" icon="question" text={labels.suspected(suspicions)} />}
		</StatusLine>
	);
}

interface CellProps {
	readonly observer: string;
	readonly subject: string;
	/** Whether the subject is actually up. */
	readonly isUp: boolean;
	readonly isSelf: boolean;
	readonly peerState: PeerState | undefined;
}

const Cell = memoRow(function Cell({ observer, subject, isUp, isSelf, peerState }: CellProps): ReactElement {
	if (isSelf) return <Blank className="is-self" text={labels.self} sign="·" />;
	if (peerState === undefined) return <Blank className="is-none" text="" sign="" />;
	const { state, startCount, incarnation, eventIndex } = peerState;
	const isFalsePositive = state === "dead" && isUp;
	const text = labels.cellLabel(observer, subject, labels.states[state] ?? state, startCount, incarnation);
	const label = isFalsePositive ? labels.falsePositive(text) : text;
	return (
		<FactLink
			sourceEvents={eventIndex}
			className={`members-cell is-${state} ${isFalsePositive ? "is-wrong" : ""}`}
			label={label}
			title={label}
		>
			{stateSymbols[state] ?? "?"}
		</FactLink>
	);
});

function Blank({
	className,
	text,
	sign,
}: {
	readonly className: string;
	readonly text: string;
	readonly sign: string;
}): ReactElement {
	return (
		<span className={`members-cell ${className}`}>
			<span aria-hidden="true">{sign}</span>
			<span className="hidden-visually">{text}</span>
		</span>
	);
}

const legend: readonly LegendItem[] = [
	{
		id: "alive",
		symbol: <span className="members-cell is-alive">{stateSymbols.alive}</span>,
		text: labels.legend.alive,
	},
	{
		id: "suspected",
		symbol: <span className="members-cell is-suspected">{stateSymbols.suspected}</span>,
		text: labels.legend.suspected,
	},
	{ id: "dead", symbol: <span className="members-cell is-dead">{stateSymbols.dead}</span>, text: labels.legend.dead },
	{
		id: "wrong",
		symbol: <span className="members-cell is-dead is-wrong">{stateSymbols.dead}</span>,
		text: labels.legend.falsePositive,
	},
];

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: membershipFacts,
	Component: MembershipView,
};
