/** The tabs below the workbench's topology. */
import * as Tabs from "@radix-ui/react-tabs";
import { type ReactElement, useContext, useEffect } from "react";
import { RunContext, useRun, useRunState } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { Checks } from "../run/panels/Checks.tsx";
import { ClockPanel } from "../run/panels/clock/ClockPanel.tsx";
import { SearchableEvents } from "../run/panels/events/EventList.tsx";
import { Inspector } from "../run/panels/inspect/Inspector.tsx";
import type { OpenSource } from "../run/panels/program/CrashError.tsx";
import { ProgramLog } from "../run/panels/program/ProgramLog.tsx";
import { ProgramStates } from "../run/panels/program/ProgramStates.tsx";
import { ProgramSteps } from "../run/panels/program/ProgramSteps.tsx";
import { useClockNode } from "../run/tools/use-tool.ts";
import { useHasCode, useWorkbench, useWorkbenchState } from "./context.ts";
import { ScenarioRow } from "./ScenarioRow.tsx";
import { type WorkbenchPanel, workbenchPanels } from "./state/workbench-controller.ts";
import { unattendedEventsMax } from "./state/workbench-run.ts";
import { TestPanel } from "./TestPanel.tsx";

const labels = strings.workbench;
/** The workbench never asks for it, so any other value is a new request. */
const noSide = "guide";

export function RunPanels(): ReactElement {
	const workbench = useWorkbench();
	const run = useContext(RunContext);
	const panel = useWorkbenchState((state) => state.panel);
	const hasCode = useHasCode();
	const tabs = workbenchPanels.filter((tab) => hasCode || tab !== "states");
	// Selecting a node and other actions ask for the run screen's side column and tabs, which these tabs stand in for.
	useEffect(() => {
		if (run === null) return;
		if (panel !== "inspect") {
			run.panels.setSide(noSide);
			run.panels.showCluster();
		}
		let previous = run.state;
		return run.store.subscribe(() => {
			const { tab, eventsView, side } = run.state;
			const asksForEvents = tab === "events" && previous.tab !== "events";
			previous = run.state;
			if (asksForEvents) {
				workbench.store.set({ panel: eventsView === "steps" ? "steps" : "inspect" });
				run.panels.setSide(noSide);
				if (eventsView === "steps") run.panels.showCluster();
			} else if (side === "selection" || (side === "home" && run.selection.tool.kind === "clock")) {
				workbench.store.set({ panel: "inspect" });
				run.panels.showCluster();
			}
		});
	}, [workbench, run, panel]);
	return (
		<Tabs.Root
			className="workbench-panels"
			value={panel}
			onValueChange={(value) => workbench.store.set({ panel: value as WorkbenchPanel })}
		>
			<Tabs.List className="tabs" aria-label={labels.panelList}>
				{tabs.map((tab) => (
					<Tabs.Trigger key={tab} value={tab} className="tab">
						{labels.panels[tab]}
					</Tabs.Trigger>
				))}
			</Tabs.List>
			{tabs.map((tab) => (
				<Tabs.Content key={tab} value={tab} className="workbench-panel" tabIndex={-1}>
					{run !== null && <LimitNotice />}
					{tab === "test" ? <TestPanel /> : run !== null && <RunPanel panel={tab} />}
				</Tabs.Content>
			))}
		</Tabs.Root>
	);
}

/** Shown in every tab, because the user did not ask for this pause. */
function LimitNotice(): ReactElement | null {
	const isOverLimit = useRunState(({ run }) => run.mode === "paused" && run.events > unattendedEventsMax);
	return isOverLimit ? <p className="workbench-limit tone-warning">{labels.overLimit(unattendedEventsMax)}</p> : null;
}

/** The panels whose buttons start a new run are not remounted for it, so that they keep the focus. */
function RunPanel({ panel }: { readonly panel: Exclude<WorkbenchPanel, "test"> }): ReactElement {
	const workbench = useWorkbench();
	const showsEvents = useRunState(({ tab }) => tab === "events");
	const runError = useStore(workbench.runs.store, (state) => state.runError);
	const failedCheck = useStore(workbench.runs.store, (state) => state.outcome?.violation?.check);
	const { id } = useRun();
	const clockNode = useClockNode();
	const openSource: OpenSource = ({ file, line }) => workbench.goTo(file, line);
	switch (panel) {
		case "checks":
			return (
				<>
					<ScenarioRow />
					{runError === "" ? <Checks focus={failedCheck} /> : <p className="empty tone-bad">{runError}</p>}
				</>
			);
		case "states":
			return <ProgramStates key={id} />;
		case "steps":
			return <ProgramSteps key={id} onOpenSource={openSource} />;
		case "log":
			return <ProgramLog key={id} onOpenSource={openSource} />;
		case "inspect":
			if (showsEvents) return <SearchableEvents key={id} />;
			return clockNode === null ? <Inspector /> : <ClockPanel key={clockNode} node={clockNode} />;
	}
}
