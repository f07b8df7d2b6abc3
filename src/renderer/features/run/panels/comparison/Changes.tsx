/** The view "Differences": the set-up, commands and checks of two compared runs in a table, above their charts. */

import { FastForward, Locate } from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import { checkStatusLabels } from "../../../../../shared/check/result.ts";
import { isEndless } from "../../../../../shared/plan/free-play.ts";
import { formatAccountTime, formatShortDuration } from "../../../../../shared/time-text.ts";
import { useApp } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { canAdvance, canBeResumed } from "../../state/commands/run-commands.ts";
import { describeEvents, describeOutageTime, divergenceUs } from "../../state/comparison/comparison-text.ts";
import type { RunComparison } from "../../state/comparison/run-comparison.ts";
import type { CheckOutcome, ComparedRun, RunDifferences } from "../../state/comparison/run-differences.ts";
import { accountFeedOf } from "../../state/feeds/turning-point-feed.ts";
import type { RunController } from "../../state/run-controller.ts";
import { listedUs } from "../../state/run-state.ts";
import { Charts } from "../charts/Charts.tsx";
import { badgeStyles } from "../check-badge.ts";

const labels = strings.comparison;
const sides = [0, 1] as const;

interface SectionProps {
	readonly comparison: RunComparison;
	readonly differences: RunDifferences;
}

export function Changes(): ReactElement | null {
	const comparison = useStore(useApp().store, (state) => state.beside);
	return comparison === null ? null : <ChangeTable comparison={comparison} />;
}

function ChangeTable({ comparison }: Pick<SectionProps, "comparison">): ReactElement | null {
	const differences = useStore(comparison.store, (state) => state.differences);
	if (differences === null) return null;
	return (
		<Scroll label={strings.tabs.names.differences} className="scroll changes">
			<table>
				<thead>
					<tr>
						<td />
						{sides.map((side) => (
							<th key={side} scope="col">
								{comparison.names[side]} <small>{progressText(differences.runs[side])}</small>
							</th>
						))}
					</tr>
				</thead>
				<Settings differences={differences} />
				<Outages comparison={comparison} />
				<Commands differences={differences} />
				<Events comparison={comparison} />
				<Checks comparison={comparison} />
			</table>
			<Charts />
		</Scroll>
	);
}

function progressText({ run, plan }: ComparedRun): string {
	if (run.finished) return labels.finished(formatShortDuration(run.virtualUs));
	// The `untilUs` of a saved run is the end of its recording.
	const endUs = Math.max(run.untilUs, plan.untilUs);
	const reached = formatAccountTime(run.virtualUs);
	if (isEndless(plan)) return labels.reached(reached);
	return endUs > run.virtualUs ? labels.unfinished(reached, formatShortDuration(endUs)) : labels.ended(reached);
}

/** @param children remarks and buttons, shown beside the title */
function SectionHead({ title, children }: { readonly title: string; readonly children?: ReactNode }): ReactElement {
	return (
		<tr className="changes-head">
			<th scope="rowgroup">{title}</th>
			<td colSpan={2}>
				<div>{children}</div>
			</td>
		</tr>
	);
}

function Settings({ differences: { settings, runs } }: Pick<SectionProps, "differences">): ReactElement {
	return (
		<tbody>
			<SectionHead title={labels.setUp}>{settings.length === 0 && labels.sameSetUp(runs[0].run.seed)}</SectionHead>
			{settings.map(({ kind, title, values }) => (
				<tr key={`${kind} ${title}`}>
					<th scope="row">{title}</th>
					<td>{values[0]}</td>
					<td>{values[1]}</td>
				</tr>
			))}
		</tbody>
	);
}

/** The headings of the columns say how far each run has got, which can be further. */
function ShownTime({ comparison }: Pick<SectionProps, "comparison">): string {
	return labels.upTo(formatAccountTime(useStore(comparison.current.store, listedUs)));
}

function Outages({ comparison }: Pick<SectionProps, "comparison">): ReactElement {
	return (
		<tbody>
			<SectionHead title={labels.outages}>
				<ShownTime comparison={comparison} />
			</SectionHead>
			<tr>
				<th scope="row">{labels.outageTime}</th>
				{sides.map((side) => (
					<OutageCell key={side} run={comparison.runs[side]} />
				))}
			</tr>
		</tbody>
	);
}

function OutageCell({ run }: { readonly run: RunController }): ReactElement {
	const atUs = useStore(run.store, listedUs);
	const { status, health, readUs } = useStore(accountFeedOf(run), (account) => account);
	return <td>{status === "ready" && describeOutageTime(health.outages, Math.min(atUs, readUs))}</td>;
}

function Commands({ differences }: Pick<SectionProps, "differences">): ReactElement {
	const { commands, commandTimesOmitted, runs } = differences;
	return (
		<tbody>
			<SectionHead title={labels.commands}>
				{commands.length === 0 ? labels.sameCommands : labels.onlyDifferentCommands}
			</SectionHead>
			{commands.map(({ atUs, texts }) => (
				<tr key={atUs}>
					<th scope="row" className="number">
						{formatAccountTime(atUs)}
					</th>
					{sides.map((side) => (
						<CommandCell key={side} texts={texts[side]} isReached={atUs <= runs[side].run.virtualUs} />
					))}
				</tr>
			))}
			{commandTimesOmitted > 0 && (
				<tr>
					<td colSpan={3} className="soft">
						{labels.moreCommands(commandTimesOmitted)}
					</td>
				</tr>
			)}
		</tbody>
	);
}

function CommandCell({
	texts,
	isReached,
}: {
	readonly texts: readonly string[];
	readonly isReached: boolean;
}): ReactElement {
	if (texts.length === 0) return <td className="soft">{labels.noCommand}</td>;
	return (
		<td className="changes-commands">
			{texts.join("\n")} {!isReached && <span className="soft">{labels.notReached}</span>}
		</td>
	);
}

function Events({ comparison }: Pick<SectionProps, "comparison">): ReactElement | null {
	const events = useStore(comparison.store, (state) => state.events);
	if (events === null) return null;
	const goToDivergence = (): void => {
		comparison.goToDivergence();
		comparison.current.panels.showTab("timeline");
	};
	return (
		<tbody>
			<SectionHead title={labels.events}>
				{describeEvents(events)}
				{divergenceUs(events) !== null && (
					<button type="button" className="button" onClick={goToDivergence}>
						<Locate size={16} aria-hidden="true" /> {labels.goToDifference}
					</button>
				)}
			</SectionHead>
		</tbody>
	);
}

function Checks({ comparison }: Pick<SectionProps, "comparison">): ReactElement {
	const app = useApp();
	const checks = useStore(comparison.store, (state) => state.shownChecks.checks);
	const isFinishing = useStore(comparison.store, (state) => state.isFinishing);
	const hasEnds = !comparison.runs.some(({ plan }) => isEndless(plan));
	const canFinish = hasEnds && comparison.runs.some(({ state: { run } }) => canAdvance(run) || canBeResumed(run));
	return (
		<tbody>
			<SectionHead title={labels.checks}>
				{checks.length === 0 ? (
					<span>{labels.noChecks}</span>
				) : (
					<span>
						<ShownTime comparison={comparison} /> {canFinish && labels.finishHint}
					</span>
				)}
				{canFinish && (
					<button
						type="button"
						className="button"
						aria-disabled={isFinishing}
						onClick={() => void app.beside.finishBoth()}
					>
						<FastForward size={16} aria-hidden="true" /> {isFinishing ? labels.finishing : labels.finish}
					</button>
				)}
			</SectionHead>
			{checks.map(({ key, description, outcomes, failsOnlyIn }) => (
				<tr key={key}>
					<th scope="row">
						{description} {failsOnlyIn !== null && <span className="chip warning">{labels.differs}</span>}
					</th>
					<CheckCell outcome={outcomes[0]} />
					<CheckCell outcome={outcomes[1]} />
				</tr>
			))}
		</tbody>
	);
}

function CheckCell({ outcome }: { readonly outcome: CheckOutcome | null }): ReactElement {
	if (outcome === null) return <td className="soft">{labels.notChecked}</td>;
	const { status, check, finding } = outcome;
	const { tone, Icon } = badgeStyles[status];
	const failedUs = status === "failed" ? check.evidence[0]?.atUs : undefined;
	return (
		<td>
			<span className={`state tone-${tone}`}>
				<Icon size={16} aria-hidden="true" /> {checkStatusLabels[status]}
				{failedUs !== undefined && ` (${formatAccountTime(failedUs)})`}
			</span>{" "}
			<small>{finding}</small>
		</td>
	);
}
