/** The Overview panel: an open story, the faults, the events so far, the planned faults and the work served. */
import { BookOpen, ChevronDown, ChevronRight, CircleDashed, List } from "lucide-react";
import { type ReactElement, useEffect, useState } from "react";
import { useRun } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { useCheckSummary } from "../use-check-summary.ts";
import { BackToFailure, CauseSearch, Faults } from "./Faults.tsx";
import { PlannedFaults } from "./PlannedFaults.tsx";
import { OtherFailures, StoryPanel } from "./StoryPanel.tsx";
import { TurningPoints } from "./TurningPoints.tsx";
import { useFaultSections } from "./use-fault-sections.ts";
import { Work } from "./Work.tsx";
import "./overview.css";

const labels = strings.overview;
const cardsBesideEventsMax = 2;

/** @param isCausesOnly for the narrow column, which has room only for a story and its faults */
export function Overview({ isCausesOnly = false }: { readonly isCausesOnly?: boolean }): ReactElement {
	const run = useRun();
	const open = useStore(run.story.store, (state) => state.open);
	const heldUs = useStore(run.causes.store, ({ held }) => held?.atUs);
	const sections = useFaultSections(open);
	// It outlasts a story, which a visit to a step ends.
	const [showsSteps, setShowsSteps] = useState(false);
	// No service has a reason for such a story, so only the chain can tell the mechanism.
	const generalSubject = open?.story.reasons.every(({ isGeneral }) => isGeneral) ? open.subject : null;
	useEffect(() => void (generalSubject !== null && setShowsSteps(true)), [generalSubject]);
	const faults = { sections, fold: { isOpen: showsSteps, toggle: () => setShowsSteps(!showsSteps) } };
	// A chain needs the room, but must not take away a list that the user is reading.
	const [keepsEvents, setKeepsEvents] = useState(false);
	const hasCauses = sections.some(
		({ kind, cards, measurements }) => kind === "needed" && cards.length + measurements.length > 0,
	);
	const foldsEvents =
		open !== null || hasCauses || sections.flatMap(({ cards }) => cards).length > cardsBesideEventsMax;
	const showsEvents = !isCausesOnly && (keepsEvents || !foldsEvents);
	const Chevron = showsEvents ? ChevronDown : ChevronRight;
	return (
		<div className={`overview ${showsEvents ? "has-events" : ""} ${open === null ? "" : "has-story"}`} tabIndex={-1}>
			{open !== null && (
				<Faults {...faults} story={<StoryPanel open={open} />}>
					<OtherFailures open={open} />
				</Faults>
			)}
			{open === null && sections.length > 0 && (
				<Faults key={String(hasCauses)} {...faults}>
					{!showsEvents && <PlannedFaults />}
				</Faults>
			)}
			{heldUs === undefined ? <CauseSearch /> : <BackToFailure atUs={heldUs} />}
			{showsEvents && <TurningPoints onVisit={() => setKeepsEvents(true)} />}
			{showsEvents && <PlannedFaults />}
			{open === null && !isCausesOnly && <Work />}
			<div className="overview-foot" hidden={isCausesOnly}>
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
		<button type="button" onClick={() => run.panels.showEvents("checks")}>
			<Icon className={`tone-${tone}`} aria-hidden="true" />
			<span>
				<strong>{labels.links.checks}</strong> <span className={tone === "bad" ? "tone-bad" : undefined}>{text}</span>
			</span>
			<ChevronRight aria-hidden="true" />
		</button>
	);
}
