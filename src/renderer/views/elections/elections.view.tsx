/** Elections view: each round's message count compared with the textbook formula. */

import type { ReactElement } from "react";
import {
	countCutOffFollowers,
	countFollowers,
	type ElectionMember,
	electionFacts,
	findLeaderAbsence,
	type Round,
	readElectionMembers,
	readRounds,
} from "../../../os/elections/view/model.ts";
import { electionStrings as labels } from "../../../os/elections/view/strings.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FormulaComparison } from "../parts/FormulaComparison.tsx";
import { Grid } from "../parts/Grid.tsx";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

const roundsMax = 5;

function ElectionsView(props: ViewProps): ReactElement {
	const members = readElectionMembers(props);
	const rounds = readRounds(props);
	const [latest] = rounds;
	if (latest === undefined && members.every(({ eventIndex }) => eventIndex < 0)) return <EmptyView />;
	return (
		<div className="view">
			<StatusSummary props={props} members={members} latest={latest} />
			{latest !== undefined && (
				<Section title={labels.rounds}>
					<FormulaComparison
						title={labels.messages(latest.round)}
						sourceEvents={latest.eventIndexes}
						measured={latest.messageCount}
						formula={labels.formulas[latest.algorithm] ?? ""}
						expected={latest.expectedMessages}
						worstCase={latest.worstCaseMessages}
					/>
					<Rounds rounds={rounds.slice(0, roundsMax)} />
				</Section>
			)}
		</div>
	);
}

function StatusSummary({
	props,
	members,
	latest,
}: {
	readonly members: readonly ElectionMember[];
	readonly props: ViewProps;
	readonly latest: Round | undefined;
}): ReactElement {
	const liveMembers = members.filter(({ isAlive }) => isAlive);
	const electingCount = liveMembers.filter(({ isElecting }) => isElecting).length;
	const leaderNames = liveMembers.filter(({ isLeader }) => isLeader).map(({ name }) => name);
	const [topLeader] = countFollowers(members);
	const absence = topLeader === undefined ? null : findLeaderAbsence(members, topLeader.name);
	const cutOffCount =
		topLeader === undefined || absence !== null ? 0 : countCutOffFollowers(props, members, topLeader.name);
	const upCount = members.filter(({ status }) => status === "up").length;
	return (
		<StatusLine>
			{latest !== undefined && latest.winners.length > 1 && (
				<Badge tone="bad" icon="warning" text={labels.bothWon(latest.winners, latest.round)} />
			)}
			{leaderNames.length > 1 && <Badge tone="bad" icon="warning" text={labels.multipleLeaders(leaderNames)} />}
			{leaderNames.length <= 1 && topLeader !== undefined && absence === null && (
				<Badge tone="accent" icon="crown" text={labels.leaderSummary(topLeader.name, topLeader.followers, upCount)} />
			)}
			{cutOffCount > 0 && <Badge tone="warning" icon="ban" text={labels.cutOff(cutOffCount, topLeader?.name ?? "")} />}
			{absence !== null && (
				<Badge tone="warning" icon="warning" text={labels.leaderAbsent[absence](topLeader?.name ?? "")} />
			)}
			{topLeader === undefined && <Badge tone="warning" icon="question" text={labels.noLeader} />}
			{electingCount > 0 && <Badge tone="warning" icon="vote" text={labels.electing(electingCount)} />}
		</StatusLine>
	);
}

function Rounds({ rounds }: { readonly rounds: readonly Round[] }): ReactElement {
	return (
		<Grid
			label={labels.rounds}
			rowHeaderTitle={labels.round}
			columns={[
				{ id: "winner", title: labels.roundColumns.winner, isWide: true },
				{ id: "messages", title: labels.roundColumns.messages, isNumber: true },
				{ id: "expected", title: labels.roundColumns.expected, isNumber: true },
				{ id: "most", title: labels.roundColumns.worstCase, isNumber: true },
			]}
			rows={rounds.map(({ round, winners, messageCount, expectedMessages, worstCaseMessages, eventIndexes }) => ({
				id: String(round),
				title: labels.roundTitle(round),
				cells: {
					winner:
						winners.length > 1 ? (
							<Badge tone="bad" icon="warning" text={labels.twoWinners(winners)} />
						) : (
							(winners[0] ?? labels.noWinner)
						),
					messages: messageCount,
					expected: Math.round(expectedMessages * 10) / 10,
					most: worstCaseMessages,
				},
				...(winners.length > 1 ? { variant: "bad" as const } : {}),
				sourceEvents: eventIndexes,
			}))}
		/>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: electionFacts,
	Component: ElectionsView,
};
