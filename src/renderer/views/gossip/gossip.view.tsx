/** Gossip view: the round in which each member learned the rumour, and the actual and expected spread. */

import { type ReactElement, useState } from "react";
import { gossipStrings as labels } from "../../../os/gossip/view/strings.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { Grid } from "../parts/Grid.tsx";
import "./gossip.css";
import {
	type GossipMember,
	gossipFacts,
	type NamedRumour,
	type Rumour,
	readRumour,
	readRumours,
} from "../../../os/gossip/view/model.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { FormulaComparison } from "../parts/FormulaComparison.tsx";
import { Legend, type LegendItem } from "../parts/Legend.tsx";
import { MiniChart } from "../parts/MiniChart.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView } from "../service-view.ts";

const membersMax = 128;
const hueCount = 6;

function GossipView(props: ViewProps): ReactElement {
	const [selectedKey, setSelectedKey] = useState("");
	const rumours = readRumours(props);
	const shown = rumours.find(({ key }) => key === selectedKey) ?? rumours[0];
	const rumour = shown ?? readRumour(props);
	if (rumour === null) return <EmptyView />;
	const { members, allInformedRound, mode, round, pushRounds, expectedCounts } = rumour;
	return (
		<div className="view">
			<StatusLine>
				{allInformedRound === null ? (
					<Badge tone="accent" icon="working" text={labels.someInformed(countInformed(rumour), members.length)} />
				) : (
					<Badge tone="good" icon="check" text={labels.allInformed(members.length, allInformedRound)} />
				)}
				<span className="soft">
					{labels.modes[mode] ?? ""} · {labels.round(round)}
				</span>
			</StatusLine>
			<Curve rumour={rumour} />
			<Section title={labels.membersTitle}>
				<ul className="gossip-members">
					{members.slice(0, membersMax).map((member) => (
						<li key={member.node}>
							<Cell member={member} />
						</li>
					))}
				</ul>
				<Legend items={legend} />
			</Section>
			{shown !== undefined && <Rumours rumours={rumours} shownKey={shown.key} onSelect={setSelectedKey} />}
			<FormulaComparison
				title={labels.rounds}
				sourceEvents={rumour.eventIndex}
				measured={allInformedRound}
				formula={mode === "push" ? labels.formula : labels.noFormula}
				expected={mode === "push" ? pushRounds : Math.max(0, expectedCounts.length - 1)}
				worstCase={null}
				isUpperBound={false}
			/>
		</div>
	);
}

const countInformed = ({ members }: Rumour): number => members.filter(({ round }) => round !== null).length;

interface RumoursProps {
	readonly rumours: readonly NamedRumour[];
	readonly shownKey: string;
	/** With an empty key, the view follows the latest rumour. */
	onSelect(key: string): void;
}

function Rumours({ rumours, shownKey, onSelect }: RumoursProps): ReactElement {
	const rows = rumours.map((rumour, position) => ({
		id: rumour.key,
		title: (
			<label>
				<input
					type="radio"
					checked={rumour.key === shownKey}
					onChange={() => onSelect(position === 0 ? "" : rumour.key)}
				/>{" "}
				{labels.rumourName(rumour.origin, formatAccountTime(Math.max(0, rumour.startedUs)))}
			</label>
		),
		cells: { informed: labels.share(countInformed(rumour), rumour.members.length) },
	}));
	return (
		<Section title={labels.rumoursTitle}>
			<Grid
				label={labels.rumoursTitle}
				rowHeaderTitle={labels.startedBy}
				columns={[{ id: "informed", title: labels.knownTo, isNumber: true }]}
				rows={rows}
			/>
		</Section>
	);
}

function Curve({ rumour: { informedCounts, expectedCounts, members } }: { readonly rumour: Rumour }): ReactElement {
	const roundCount = Math.max(informedCounts.length, expectedCounts.length);
	const xs = Array.from({ length: roundCount }, (_, round) => round);
	const lastRound = informedCounts.length - 1;
	return (
		<MiniChart
			label={labels.chart}
			summary={labels.summary(
				informedCounts[lastRound] ?? 0,
				Math.round(expectedCounts[Math.min(lastRound, expectedCounts.length - 1)] ?? 0),
				lastRound,
			)}
			xs={xs}
			curves={[
				{
					name: labels.measured,
					values: xs.map((round) => informedCounts[round] ?? null),
					colour: "accent",
					isFilled: true,
				},
				{
					name: labels.expected,
					values: xs.map((round) => expectedCounts[round] ?? members.length),
					colour: "soft",
					dash: [6, 4],
				},
			]}
			text={(value) => String(value)}
			xText={(x) => String(x)}
			yMax={members.length}
			heightPx={130}
		/>
	);
}

const Cell = memoRow(function Cell({
	member: { name, status, round, eventIndex },
}: {
	readonly member: GossipMember;
}): ReactElement {
	const isDown = status === "down";
	const knowledge = round === null ? labels.uninformed(name) : labels.informed(name, round);
	const text = isDown ? labels.down(name) : knowledge;
	const modifiers = `${isDown ? "is-down" : ""} ${round === null ? "is-none" : `hue-${round % hueCount}`}`;
	return (
		<FactLink sourceEvents={eventIndex} className={`gossip-cell ${modifiers}`} label={text} title={text}>
			{isDown ? "✕" : round}
		</FactLink>
	);
});

const legend: readonly LegendItem[] = [
	{ id: "knows", symbol: <span className="gossip-cell hue-3">3</span>, text: labels.legend.informed },
	{ id: "not", symbol: <span className="gossip-cell is-none" />, text: labels.legend.uninformed },
	{ id: "down", symbol: <span className="gossip-cell is-none is-down">✕</span>, text: labels.legend.down },
];

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	factNames: gossipFacts,
	Component: GossipView,
};
