/** The side column's summary: the active faults, the work so far, what has gone wrong, and what is planned. */
import { History } from "lucide-react";
import type { ReactElement } from "react";
import { formatAccountTime } from "../../../../../shared/time-text.ts";
import { runsAny } from "../../../../../shared/view/plan-nodes.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { Film } from "../../../../views/streaming/Film.tsx";
import { accountFeedOf } from "../../state/feeds/turning-point-feed.ts";
import { isAtEnd, listedUs } from "../../state/run-state.ts";
import { describePastFaults } from "../../status/fault-rows.ts";
import { ClockPanel } from "../clock/ClockPanel.tsx";
import { isClockFault } from "../clock/clock-commands.ts";
import { LabLinks } from "../LabLinks.tsx";
import { FaultRows } from "../overview/FaultCardView.tsx";
import { PlannedFaults } from "../overview/PlannedFaults.tsx";
import { Sentence } from "../overview/Sentence.tsx";
import { useActiveFaults } from "../overview/use-active-faults.ts";
import { useCheckSummary } from "../use-check-summary.ts";
import { WorkSummary } from "./WorkSummary.tsx";
import "./summary.css";

const labels = strings.overview;

export function Summary(): ReactElement {
	const run = useRun();
	const { plan, causes } = run;
	const areCausesOff = useStore(causes.store, ({ status }) => status === "off");
	const hasFilm = runsAny(plan, "player");
	return (
		<div className="run-summary" tabIndex={-1}>
			<Scroll label={labels.summary.label}>
				{hasFilm && <Film run={run} hasBuffer />}
				<div className="run-summary-part free-play-buttons">{plan.freePlay === undefined && <LabLinks />}</div>
				<div className="run-summary-part run-summary-faults">
					<ActiveFaults />
				</div>
				<div className="run-summary-rest">
					{!hasFilm && <WorkSummary />}
					{areCausesOff && <p className="run-summary-part soft">{strings.solvers.noCauses}</p>}
					<PlannedFaults />
				</div>
			</Scroll>
			<SummaryFoot />
		</div>
	);
}

/** The summary while the Clock tool has a node: its panel takes the place of the chart and of that clock's faults. */
export function ClockSummary({ node }: { readonly node: number }): ReactElement {
	return (
		<div className="run-summary" tabIndex={-1}>
			<Scroll label={labels.summary.label}>
				<ClockPanel key={node} node={node} />
				<div className="run-summary-part run-summary-faults">
					<ActiveFaults clockNode={node} />
				</div>
			</Scroll>
			<SummaryFoot />
		</div>
	);
}

/** What has gone wrong. It stays in view when the terminal takes the summary's place. */
export function SummaryFoot(): ReactElement {
	return (
		<div className="overview-foot">
			<PastOutages />
			<CheckResults />
		</div>
	);
}

/** @param clockNode leaves out the faults of its clock */
function ActiveFaults({ clockNode }: { readonly clockNode?: number }): ReactElement | null {
	const run = useRun();
	const { plan } = run;
	const hasSecrets = plan.hiddenFaults !== undefined;
	const periods = useStore(accountFeedOf(run), ({ health }) => health.faults);
	const { faults: allFaults, startsBranch } = useActiveFaults();
	const faults = allFaults.filter((fault) => clockNode === undefined || !isClockFault(fault, clockNode));
	const past = useRunState((state) => describePastFaults(periods, listedUs(state)));
	if (faults.length > 0)
		return (
			<>
				{clockNode === undefined && <h2>{labels.faults.broken}</h2>}
				<FaultRows faults={faults} />
				{startsBranch && clockNode === undefined && <p className="soft">{labels.faults.startsBranch}</p>}
			</>
		);
	if (past === null || hasSecrets || clockNode !== undefined) return null;
	return <Sentence text={past} />;
}

/** The status is only about the displayed time. This leads back to a time at which it offers the story. */
function PastOutages(): ReactElement | null {
	const run = useRun();
	const outages = useStore(accountFeedOf(run), ({ health }) => health.outages);
	const count = useRunState(
		(state) => outages.filter(({ endUs }) => endUs !== null && endUs <= listedUs(state)).length,
	);
	const last = outages[count - 1];
	if (last?.endUs == null) return null;
	const period = labels.work.between(formatAccountTime(last.fromUs), formatAccountTime(last.endUs));
	const atUs = Math.min(last.lastBadUs, last.endUs - 1);
	return (
		<button type="button" title={labels.account.goTo} onClick={() => run.seek(atUs)}>
			<History className="tone-warning" aria-hidden="true" />{" "}
			<Sentence text={labels.summary.pastOutages(count, period)} />
		</button>
	);
}

/** While the run lasts, only a failure is news. */
function CheckResults(): ReactElement | null {
	const { panels } = useRun();
	const summary = useCheckSummary();
	const hasEnded = useRunState(isAtEnd);
	if (summary === null || (summary.status !== "failed" && !hasEnded)) return null;
	const { Icon, tone, text } = summary;
	return (
		<button type="button" onClick={() => panels.showEvents("checks")}>
			<Icon className={`tone-${tone}`} aria-hidden="true" /> <strong className={`tone-${tone}`}>{text}</strong>
		</button>
	);
}
