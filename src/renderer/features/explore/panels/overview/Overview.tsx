/** The Overview panel: the faults with their effects, the events so far, the planned faults and the work served. */
import { BookOpen, ChevronDown, ChevronRight, CircleDashed, List } from "lucide-react";
import { type ReactElement, useState } from "react";
import { isActiveAt } from "../../../../../shared/overview/health.ts";
import { useRun } from "../../../../parts/context.ts";
import { useDerived, useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { accountFeedOf } from "../../state/turning-point-feed.ts";
import { activeFaultsOf } from "../../status/fault-groups.ts";
import { useCheckSummary } from "../use-check-summary.ts";
import { BackToFailure, CauseSearch, Faults } from "./Faults.tsx";
import { listFaultSections } from "./fault-sections.ts";
import { PlannedFaults } from "./PlannedFaults.tsx";
import { TurningPoints } from "./TurningPoints.tsx";
import { Work } from "./Work.tsx";
import "./overview.css";

const labels = strings.overview;
const cardsBesideEventsMax = 2;

export function Overview(): ReactElement {
	const run = useRun();
	const { plan } = run;
	const periods = useStore(accountFeedOf(run), ({ health }) => health.faults);
	const outages = useStore(accountFeedOf(run), ({ health }) => health.outages);
	const reasons = useStore(accountFeedOf(run), ({ health }) => health.reasons);
	const hasOnlyReason = (atUs: number): boolean =>
		reasons.some((reason) => isActiveAt(reason, atUs)) && !outages.some((outage) => isActiveAt(outage, atUs));
	const unhandled = useStore(accountFeedOf(run), ({ health }) => health.unhandled);
	const points = useStore(accountFeedOf(run), (account) => account.points);
	const failures = useStore(run.causes.store, (state) => (state.held ?? state).failures);
	const isSearching = useStore(run.causes.store, (state) => (state.held ?? state).status !== "done");
	const heldUs = useStore(run.causes.store, ({ held }) => held?.atUs);
	const sections = useDerived(
		run.store,
		(state) => state.listed?.view,
		(view) =>
			view === undefined
				? []
				: listFaultSections({
						plan,
						atUs: view.virtualUs,
						explainedUs: heldUs ?? view.virtualUs,
						faults: activeFaultsOf(view, plan),
						periods,
						unhandled,
						points,
						failures,
						isSearching,
						isWithoutOutage: hasOnlyReason(heldUs ?? view.virtualUs),
					}),
	);
	// A chain needs the room, but must not take away a list that the user is reading.
	const [keepsEvents, setKeepsEvents] = useState(false);
	const hasCauses = sections.some(({ kind, cards, chain }) => kind === "needed" && cards.length + chain.length > 0);
	const foldsEvents = hasCauses || sections.flatMap(({ cards }) => cards).length > cardsBesideEventsMax;
	const showsEvents = keepsEvents || !foldsEvents;
	const Chevron = showsEvents ? ChevronDown : ChevronRight;
	return (
		<div className={showsEvents ? "overview has-events" : "overview"} tabIndex={-1}>
			{sections.length > 0 && (
				<Faults key={String(hasCauses)} sections={sections}>
					{!showsEvents && <PlannedFaults />}
				</Faults>
			)}
			{heldUs === undefined ? <CauseSearch /> : <BackToFailure atUs={heldUs} />}
			{showsEvents && <TurningPoints onVisit={() => setKeepsEvents(true)} />}
			{showsEvents && <PlannedFaults />}
			<Work />
			<div className="overview-foot">
				{foldsEvents ? (
					<button type="button" aria-expanded={showsEvents} onClick={() => setKeepsEvents(!keepsEvents)}>
						<List aria-hidden="true" /> <strong>{labels.account.earlier}</strong>
						<Chevron aria-hidden="true" />
					</button>
				) : (
					sections.length === 0 && (
						<button type="button" onClick={() => run.panels.setSide("guide")}>
							<BookOpen aria-hidden="true" />
							<span>
								<strong>{labels.links.guide}</strong> {labels.links.guideContents}
							</span>
							<ChevronRight aria-hidden="true" />
						</button>
					)
				)}
				<ChecksLink />
			</div>
		</div>
	);
}

function ChecksLink(): ReactElement {
	const run = useRun();
	const fallbackText = run.plan.checks.length === 0 ? labels.links.noChecks : "";
	const { Icon = CircleDashed, tone = "quiet", text = fallbackText } = useCheckSummary() ?? {};
	return (
		<button type="button" onClick={() => run.panels.setSide("checks")}>
			<Icon className={`tone-${tone}`} aria-hidden="true" />
			<span>
				<strong>{labels.links.checks}</strong> <span className={tone === "bad" ? "tone-bad" : undefined}>{text}</span>
			</span>
			<ChevronRight aria-hidden="true" />
		</button>
	);
}
