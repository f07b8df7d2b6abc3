/** Elections view: each member's leader, and each round's message count compared with the textbook formula. */

import type { ReactElement } from "react";
import { electionStrings as labels } from "../../strings/views/elections.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FormulaComparison } from "../parts/FormulaComparison.tsx";
import { Grid } from "../parts/Grid.tsx";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView, ViewProps } from "../view.ts";
import { electionCaptions } from "./captions.ts";
import { type Elector, electionFacts, electorsOf, leadersOf, type Round, roundsOf } from "./model.ts";

const roundsMax = 5;

function ElectionsView(props: ViewProps): ReactElement {
	const electors = electorsOf(props);
	const rounds = roundsOf(props);
	const [latest] = rounds;
	if (latest === undefined && electors.every(({ index }) => index < 0)) return <EmptyView />;
	return (
		<div className="view">
			<StatusSummary electors={electors} latest={latest} />
			<Section title={labels.opinions}>
				<Opinions electors={electors} />
			</Section>
			{latest !== undefined && (
				<Section title={labels.rounds}>
					<FormulaComparison
						title={labels.messages(latest.round)}
						by={latest.indexes}
						measured={latest.messages}
						formula={labels.formulas[latest.algorithm] ?? ""}
						expected={latest.expected}
						worstCase={latest.most}
					/>
					<Rounds rounds={rounds.slice(0, roundsMax)} />
				</Section>
			)}
		</div>
	);
}

function StatusSummary({ electors, latest }: { readonly electors: readonly Elector[]; readonly latest: Round | undefined }): ReactElement {
	const up = electors.filter(({ isAlive }) => isAlive);
	const electing = up.filter(({ isElecting }) => isElecting).length;
	const leaderNames = up.filter(({ isLeader }) => isLeader).map(({ name }) => name);
	const [followed] = leadersOf(electors);
	const isLeaderDown = followed !== undefined && electors.some(({ name, status }) => name === followed.name && status === "down");
	return (
		<StatusLine>
			{latest !== undefined && latest.winners.length > 1 && <Badge tone="bad" icon="warning" text={labels.bothWon(latest.winners, latest.round)} />}
			{leaderNames.length > 1 && <Badge tone="bad" icon="warning" text={labels.multipleLeaders(leaderNames)} />}
			{leaderNames.length <= 1 && followed !== undefined && !isLeaderDown && (
				<Badge tone="accent" icon="crown" text={labels.leads(followed.name, followed.followers, up.length)} />
			)}
			{isLeaderDown && <Badge tone="warning" icon="warning" text={labels.deadLeader(followed.name)} />}
			{followed === undefined && <Badge tone="warning" icon="question" text={labels.noLeader} />}
			{electing > 0 && <Badge tone="warning" icon="vote" text={labels.electing(electing)} />}
		</StatusLine>
	);
}

function Opinions({ electors }: { readonly electors: readonly Elector[] }): ReactElement {
	return (
		<Grid
			label={labels.opinions}
			head={labels.node}
			columns={[
				{ id: "state", title: labels.columns.state },
				{ id: "leader", title: labels.columns.leader },
				{ id: "round", title: labels.columns.round, isNumber: true },
			]}
			rows={electors.map((elector) => ({
				id: elector.name,
				title: elector.name,
				cells: {
					state: <StateBadge elector={elector} />,
					leader: elector.leader === "" ? labels.noOne : elector.leader,
					round: elector.index < 0 ? "" : elector.round,
				},
				...(elector.isLeader ? { look: "lit" as const } : elector.isAlive ? {} : { look: "dim" as const }),
				by: elector.index,
			}))}
		/>
	);
}

function StateBadge({ elector: { status, isElecting, isLeader, leader } }: { readonly elector: Elector }): ReactElement {
	if (status !== "up") return <StatusBadge status={status} />;
	if (isElecting) return <Badge tone="warning" icon="vote" text={labels.states.electing} />;
	if (isLeader) return <Badge tone="accent" icon="crown" text={labels.states.leads} />;
	if (leader !== "") return <Badge tone="good" icon="person" text={labels.states.follows} />;
	return <Badge tone="quiet" icon="question" text={labels.states.none} />;
}

function Rounds({ rounds }: { readonly rounds: readonly Round[] }): ReactElement {
	return (
		<Grid
			label={labels.rounds}
			head={labels.round}
			columns={[
				{ id: "winner", title: labels.roundColumns.winner, isWide: true },
				{ id: "messages", title: labels.roundColumns.messages, isNumber: true },
				{ id: "book", title: labels.roundColumns.expected, isNumber: true },
				{ id: "most", title: labels.roundColumns.worstCase, isNumber: true },
			]}
			rows={rounds.map(({ round, winners, messages, expected, most, indexes }) => ({
				id: String(round),
				title: round,
				cells: {
					winner: winners.length > 1 ? <Badge tone="bad" icon="warning" text={labels.twoWinners(winners)} /> : (winners[0] ?? labels.noWinner),
					messages,
					book: Math.round(expected * 10) / 10,
					most,
				},
				...(winners.length > 1 ? { look: "bad" as const } : {}),
				by: indexes,
			}))}
		/>
	);
}

export const view: ServiceView = {
	services: ["elections"],
	title: labels.title,
	description: labels.description,
	factNames: electionFacts,
	Component: ElectionsView,
	lessonCaptions: electionCaptions,
};
