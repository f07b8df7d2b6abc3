/** The tab Events: one switch among the lists of what happened, and the search. */
import { type ComponentType, lazy, type ReactElement, Suspense } from "react";
import { isSearchError } from "../../../../../shared/events/search-query.ts";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import type { EventsView } from "../../state/run-state.ts";
import { Checks } from "../Checks.tsx";
import { BrokenNow } from "../overview/BrokenNow.tsx";
import { useCheckSummary } from "../use-check-summary.ts";
import { useLeadingRun } from "../use-leading-run.ts";
import { EventList } from "./EventList.tsx";
import { EventSearch, useSearchQuery } from "./EventSearch.tsx";
import { TurningPoints, useTurningPointRows } from "./TurningPoints.tsx";

const ProgramStage = lazy(async () => ({ default: (await import("../program/ProgramStage.tsx")).ProgramStage }));
const Requests = lazy(async () => ({ default: (await import("../Requests.tsx")).Requests }));

const labels = strings.events;

const components: { readonly [view in EventsView]: ComponentType } = {
	turningPoints: TurningPointsView,
	requests: Requests,
	steps: ProgramStage,
	checks: Checks,
	all: AllEvents,
};

export function EventsTab(): ReactElement {
	const run = useRun();
	const { panels } = useLeadingRun();
	const views = (Object.keys(components) as EventsView[]).filter(
		(view) => view !== "steps" || run.programNodes.length > 0,
	);
	const shown = useRunState(({ eventsView }) => (views.includes(eventsView) ? eventsView : "turningPoints"));
	const View = components[shown];
	const onType = (): void => {
		// A search that the user has taken to the turning points can be refined there.
		if (shown !== "turningPoints" || run.state.search === "") panels.showEvents("all");
	};
	return (
		<div className="tab-sheet events-tab">
			<div className="tab-sheet-bar">
				<fieldset className="segmented" aria-label={labels.label}>
					{views.map((view) => (
						<button key={view} type="button" aria-pressed={view === shown} onClick={() => panels.showEvents(view)}>
							{view === "checks" && <ChecksIcon />}
							{labels.views[view]}
						</button>
					))}
				</fieldset>
				<EventSearch onType={onType} />
			</div>
			<Suspense fallback={null}>
				<View />
			</Suspense>
		</div>
	);
}

function ChecksIcon(): ReactElement | null {
	const summary = useCheckSummary();
	if (summary === null) return null;
	const { Icon, tone, text } = summary;
	return (
		<span className={`tone-${tone}`} title={text} aria-hidden="true">
			<Icon />
		</span>
	);
}

function TurningPointsView(): ReactElement {
	const isWorking = useRunState((state) => state.mode === "working");
	return (
		<div className="turning-points-view">
			<TurningPoints />
			{isWorking && <BrokenNow />}
		</div>
	);
}

function AllEvents(): ReactElement {
	const { selection } = useRun();
	return <EventList onSelect={(index) => selection.inspect({ kind: "event", index })} note={<TurningPointMatches />} />;
}

/** Events have their own words, so a search for those of a turning point finds few of them or none. */
function TurningPointMatches(): ReactElement | null {
	const { panels } = useLeadingRun();
	const count = useTurningPointRows().length;
	const query = useSearchQuery();
	if (count === 0 || isSearchError(query) || query.kinds.length > 0) return null;
	return (
		<button type="button" className="overview-link" onClick={() => panels.showEvents("turningPoints")}>
			{labels.matchingPoints(count)}
		</button>
	);
}
