/** Gossip view: the round in which each member learned the rumour, and the actual and expected spread. */

import type { ReactElement } from "react";
import { gossipStrings as labels } from "../../strings/views/gossip.ts";
import { gossipCaptions } from "./captions.ts";
import "./gossip.css";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { FactLink } from "../parts/FactLink.tsx";
import { FormulaComparison } from "../parts/FormulaComparison.tsx";
import { Legend, type LegendItem } from "../parts/Legend.tsx";
import { MiniChart } from "../parts/MiniChart.tsx";
import { memoRow } from "../parts/memo-row.ts";
import { Section } from "../parts/Section.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import type { ServiceView, ViewProps } from "../view.ts";
import { gossipFacts, type Listener, type Rumour, rumourOf } from "./model.ts";

const membersMax = 128;
const hueCount = 6;

function GossipView(props: ViewProps): ReactElement {
	const rumour = rumourOf(props);
	if (rumour === null) return <EmptyView />;
	const { listeners, allInformedRound, mode, round, pushRounds, expected } = rumour;
	const informedCount = listeners.filter((member) => member.round !== null).length;
	return (
		<div className="view">
			<StatusLine>
				{allInformedRound === null ? (
					<Badge tone="accent" icon="working" text={labels.someKnow(informedCount, listeners.length)} />
				) : (
					<Badge tone="good" icon="check" text={labels.allKnow(listeners.length, allInformedRound)} />
				)}
				<span className="soft">
					{labels.modes[mode] ?? ""} · {labels.round(round)}
				</span>
			</StatusLine>
			<Curve rumour={rumour} />
			<Section title={labels.who}>
				<ul className="gossip-members">
					{listeners.slice(0, membersMax).map((member) => (
						<li key={member.node}>
							<Cell listener={member} />
						</li>
					))}
				</ul>
				<Legend items={legend} />
			</Section>
			<FormulaComparison
				title={labels.rounds}
				by={rumour.index}
				measured={allInformedRound}
				formula={mode === "push" ? labels.formula : labels.formulaOther}
				expected={mode === "push" ? pushRounds : Math.max(0, expected.length - 1)}
				worstCase={null}
				isBound={false}
			/>
		</div>
	);
}

function Curve({ rumour: { informed, expected, listeners } }: { readonly rumour: Rumour }): ReactElement {
	const roundCount = Math.max(informed.length, expected.length);
	const xs = Array.from({ length: roundCount }, (_, round) => round);
	const lastRound = informed.length - 1;
	return (
		<MiniChart
			label={labels.chart}
			summary={labels.summary(informed[lastRound] ?? 0, Math.round(expected[Math.min(lastRound, expected.length - 1)] ?? 0), lastRound)}
			xs={xs}
			curves={[
				{ name: labels.counted, values: xs.map((round) => informed[round] ?? null), colour: "accent", isFilled: true },
				{ name: labels.expected, values: xs.map((round) => expected[round] ?? listeners.length), colour: "soft", dash: [6, 4] },
			]}
			text={(value) => String(value)}
			xText={(x) => String(x)}
			yMax={listeners.length}
			heightPx={130}
		/>
	);
}

const Cell = memoRow(function Cell({ listener: { name, status, round, index } }: { readonly listener: Listener }): ReactElement {
	const isDown = status === "down";
	const text = `${round === null ? labels.uninformed(name) : labels.knows(name, round)}${isDown ? `; ${labels.down(name)}` : ""}`;
	const modifiers = `${isDown ? "is-down" : ""} ${round === null ? "is-none" : `hue-${round % hueCount}`}`;
	return (
		<FactLink by={index} className={`gossip-cell ${modifiers}`} label={text} title={text}>
			{isDown ? "✕" : round}
		</FactLink>
	);
});

const legend: readonly LegendItem[] = [
	{ id: "knows", sign: <span className="gossip-cell hue-3">3</span>, text: labels.legend.knows },
	{ id: "not", sign: <span className="gossip-cell is-none" />, text: labels.legend.not },
	{ id: "down", sign: <span className="gossip-cell is-none is-down">✕</span>, text: labels.legend.down },
];

export const view: ServiceView = {
	services: ["gossip"],
	title: labels.title,
	description: labels.description,
	factNames: gossipFacts,
	Component: GossipView,
	lessonCaptions: gossipCaptions,
};
