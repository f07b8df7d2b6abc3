/** The Events tab: one of the run's lists. */
import type { ComponentType, ReactElement } from "react";
import { useRun, useRunState } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import type { EventsView } from "../../state/run-state.ts";
import { Checks } from "../Checks.tsx";
import { Events } from "../Events.tsx";
import { Overview } from "../overview/Overview.tsx";
import { ProgramStage } from "../program/ProgramStage.tsx";
import { Requests } from "../Requests.tsx";

const lists: { readonly [view in EventsView]: readonly [string, ComponentType] } = {
	turningPoints: ["Turning points", Overview],
	requests: ["Requests", Requests],
	steps: ["Steps", ProgramStage],
	checks: ["Checks", Checks],
	all: ["All events", Events],
};

export function EventsTab(): ReactElement {
	const { panels } = useRun();
	const view = useRunState((state) => state.eventsView);
	const [, List] = lists[view];
	return (
		<div className="switched-view">
			<fieldset className="segmented" aria-label={strings.tabs.names.events}>
				{(Object.keys(lists) as EventsView[]).map((each) => (
					<button key={each} type="button" aria-pressed={each === view} onClick={() => panels.showEvents(each)}>
						{lists[each][0]}
					</button>
				))}
			</fieldset>
			<List />
		</div>
	);
}
