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
	const members = electorsOf(props);
	const rounds = roundsOf(props);
	const [latest] = rounds;
	if (latest === undefined && members.every(({ index }) => index < 0)) return <EmptyView />;
	return (
		<div className="view">
			<StatusSummary electors={members} latest={latest} />
			<Section title={labels.opinions}>
				<MemberTable electors={members} />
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
	const liveMembers = electors.filter(({ isAlive }) => isAlive);
	const electingCount = liveMembers.filter(({ isElecting }) => isElecting).length;
	const leaderNames = liveMembers.filter(({ isLeader }) => isLeader).map(({ name }) => name);
	const [topLeader] = leadersOf(electors);
	const isLeaderDown = topLeader !== undefined && electors.some(({ name, status }) => name === topLeader.name && status === "down");
	return (
		<StatusLine>
			{latest !== undefined && latest.winners.length > 1 && <Badge tone="bad" icon="warning" text={labels.bothWon(latest.winners, latest.round)} />}
			{leaderNames.length > 1 && <Badge tone="bad" icon="warning" text={labels.multipleLeaders(leaderNames)} />}
			{leaderNames.length <= 1 && topLeader !== undefined && !isLeaderDown && (
				<Badge tone="accent" icon="crown" text={labels.leads(topLeader.name, topLeader.followers, liveMembers.length)} />
			)}
			{isLeaderDown && <Badge tone="warning" icon="warning" text={labels.deadLeader(topLeader.name)} />}
			{topLeader === undefined && <Badge tone="warning" icon="question" text={labels.noLeader} />}
			{electingCount > 0 && <Badge tone="warning" icon="vote" text={labels.electing(electingCount)} />}
		</StatusLine>
	);
}

function MemberTable({ electors }: { readonly electors: readonly Elector[] }): ReactElement {
	return (
		<Grid
			label={labels.opinions}
			head={labels.node}
			columns={[
				{ id: "state", title: labels.columns.state },
				{ id: "leader", title: labels.columns.leader },
				{ id: "round", title: labels.columns.round, isNumber: true },
			]}
			rows={electors.map((member) => ({
				id: member.name,
				title: member.name,
				cells: {
					state: <StateBadge elector={member} />,
					leader: member.leader === "" ? labels.noOne : member.leader,
					round: member.index < 0 ? "" : member.round,
				},
				...(member.isLeader ? { look: "lit" as const } : member.isAlive ? {} : { look: "dim" as const }),
				by: member.index,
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
				{ id: "expected", title: labels.roundColumns.expected, isNumber: true },
				{ id: "most", title: labels.roundColumns.worstCase, isNumber: true },
			]}
			rows={rounds.map(({ round, winners, messages, expected, most, indexes }) => ({
				id: String(round),
				title: round,
				cells: {
					winner: winners.length > 1 ? <Badge tone="bad" icon="warning" text={labels.twoWinners(winners)} /> : (winners[0] ?? labels.noWinner),
					messages,
					expected: Math.round(expected * 10) / 10,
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
