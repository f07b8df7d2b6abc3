/** Shows two runs side by side in the selected view, at the same time and on the same scale. */

import type { ReactElement, ReactNode } from "react";
import { abridgedCommand } from "../../../shared/command/command-notices.ts";
import { formatAccountTime, formatStopwatch } from "../../../shared/time-text.ts";
import { RunContext, useRun, useRunState } from "../../parts/context.ts";
import { NoWrapUnits } from "../../parts/NoWrapUnits.tsx";
import { Scroll } from "../../parts/Scroll.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { TabRowEnd } from "./actions/TabRowMenu.tsx";
import { summariseChecks } from "./panels/check-summary.ts";
import { ComparedWork } from "./panels/summary/WorkSummary.tsx";
import { canAdvance } from "./state/commands/run-commands.ts";
import { comparisonHeadline, whatIfHeadline } from "./state/comparison/comparison-text.ts";
import type { RunComparison } from "./state/comparison/run-comparison.ts";
import type { WhatIf } from "./state/comparison/what-if.ts";
import { isAtEnd, isPlaying, listedUs, type RunTab } from "./state/run-state.ts";
import { StatusLine } from "./status/StatusLine.tsx";
import { useIsInOutage } from "./status/use-is-in-outage.ts";
import "./comparison.css";

const labels = strings.comparison;
/** These views show both runs themselves. */
const jointTabs: readonly RunTab[] = ["differences", "charts"];

interface ComparisonProps {
	readonly comparison: RunComparison;
}

export function SideBySide({ comparison, children }: ComparisonProps & { readonly children: ReactNode }): ReactElement {
	const isJoint = useRunState((state) => jointTabs.includes(state.tab));
	const showsWork = useRunState(({ tab }) => tab === "charts");
	return (
		<div className="side-by-side">
			<div>
				{isJoint && <Headline comparison={comparison} />}
				{comparison.whatIf !== null && <Remarks whatIf={comparison.whatIf} />}
				{showsWork && <Work comparison={comparison} />}
			</div>
			{isJoint ? (
				children
			) : (
				<div className="beside-panes">
					<Pane comparison={comparison} isCurrent>
						{children}
					</Pane>
					<RunContext value={comparison.other} key={comparison.other.id}>
						<Pane comparison={comparison} isCurrent={false}>
							{/* The left run's menu serves both. */}
							<TabRowEnd value={null}>{children}</TabRowEnd>
						</Pane>
					</RunContext>
				</div>
			)}
		</div>
	);
}

function Headline({ comparison }: ComparisonProps): ReactElement {
	const differences = useStore(comparison.store, (state) => state.differences);
	const shownChecks = useStore(comparison.store, (state) => state.shownChecks);
	const events = useStore(comparison.store, (state) => state.events);
	const input = differences === null ? null : { differences, shownChecks, names: comparison.names };
	return (
		<p className="beside-verdict" role="status">
			{input === null ? (
				labels.headline.comparing
			) : (
				<NoWrapUnits text={comparison.whatIf === null ? comparisonHeadline(input, events) : whatIfHeadline(input)} />
			)}
		</p>
	);
}

function Work({ comparison: { runs, names } }: ComparisonProps): ReactElement {
	return (
		<div className="beside-works">
			{runs.map((run, side) => (
				<RunContext value={run} key={run.id}>
					<ComparedWork runs={runs} name={names[side] ?? ""} />
				</RunContext>
			))}
		</div>
	);
}

function Remarks({ whatIf }: { readonly whatIf: WhatIf }): ReactElement | null {
	const plan = useRunState((state) => state.plan);
	const remarks = useStore(whatIf.store, (state) => state.remarks);
	if (remarks.length === 0) return null;
	return (
		<Scroll label={strings.whatIf.remarksLabel} className="what-if-remarks scroll">
			<ul>
				{remarks.map(({ atUs, line, text }) => (
					<li key={`${atUs} ${line} ${text}`}>
						<strong>{strings.whatIf.command(abridgedCommand(line, plan), formatAccountTime(atUs))}</strong> {text}
					</li>
				))}
			</ul>
		</Scroll>
	);
}

/** Warns if the other run does not reach the displayed time and thus shows an earlier state. */
function BehindWarning({ comparison }: ComparisonProps): ReactElement {
	const currentUs = useStore(comparison.current.store, (state) => Math.floor(listedUs(state)));
	const run = useRunState((state) => state.run);
	const { main } = formatStopwatch(run.virtualUs);
	// A run that follows the current one is always a moment behind while that plays.
	const isFollowing = useStore(comparison.current.store, isPlaying) && comparison.whatIf !== null && canAdvance(run);
	const isBehind = currentUs > run.virtualUs && !isFollowing;
	return (
		<span role="status">
			{isBehind && (
				<span className="chip warning">{canAdvance(run) ? labels.recordedUntil(main) : labels.ended(main)}</span>
			)}
		</span>
	);
}

/** The state of a run's checks at the displayed time. */
function PaneChecks(): ReactElement | null {
	const checks = useRunState((state) => state.listed?.checks);
	const summary = summariseChecks(checks ?? [], useRunState(isAtEnd));
	const isInOutage = useIsInOutage(useRun());
	// A tick would contradict the sentence below it.
	if (summary === null || (isInOutage && summary.tone === "good")) return null;
	return <span className={`beside-checks tone-${summary.tone}`}>{summary.text}</span>;
}

function Pane({
	comparison,
	isCurrent,
	children,
}: ComparisonProps & { readonly isCurrent: boolean; readonly children: ReactNode }): ReactElement {
	const session = useRunState((state) => state.run.session);
	const name = comparison.names[isCurrent ? 0 : 1];
	const fix = comparison.whatIf?.settings.fix;
	return (
		<section
			className={`beside-pane ${isCurrent ? "is-here" : ""}`}
			aria-label={isCurrent ? labels.thisRun(name) : labels.otherRun(name)}
		>
			<header>
				<strong title={session}>{name}</strong>
				<span className="beside-settings" title={isCurrent ? undefined : fix?.after}>
					{isCurrent ? fix?.before : fix?.name}
				</span>
				{!isCurrent && <BehindWarning comparison={comparison} />}
				<PaneChecks />
			</header>
			<StatusLine />
			{children}
		</section>
	);
}
