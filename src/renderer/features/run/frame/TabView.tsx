/** The view of one tab, for a single run or for one pane of a comparison. */
import { type ComponentType, lazy, type ReactElement, useEffect } from "react";
import { useRun, useRunState } from "../../../parts/context.ts";
import { Terminal } from "../../../views/shell/Terminal.tsx";
import { EventsTab } from "../panels/events/EventsTab.tsx";
import { ServicesTab } from "../panels/ServicesTab.tsx";
import { NodesPanel } from "../panels/workspace/NodesPanel.tsx";
import { type FileTab, isFileTab, pathOfTab, type RunTab } from "../state/run-state.ts";
import { Timeline } from "../timeline/Timeline.tsx";
import { Announcement } from "../tools/ToolBar.tsx";
import { Topology } from "../topology/Topology.tsx";
import { TableViewMenu } from "../topology/ViewMenu.tsx";
import { useKeptDraft } from "./use-kept-draft.ts";

// A view with which a run can open is not lazy, because React delays the end of a suspension by up to 300 ms.
const Branches = lazy(async () => ({ default: (await import("../panels/Branches.tsx")).Branches }));
const Charts = lazy(async () => ({ default: (await import("../panels/charts/Charts.tsx")).Charts }));
const Changes = lazy(async () => ({ default: (await import("../panels/comparison/Changes.tsx")).Changes }));
const FileView = lazy(async () => ({ default: (await import("../editor/FileView.tsx")).FileView }));

const views: { readonly [tab in Exclude<RunTab, FileTab>]: ComponentType } = {
	cluster: Cluster,
	timeline: Timeline,
	charts: Charts,
	events: EventsTab,
	services: ServicesTab,
	branches: Branches,
	terminal: ComparedTerminal,
	differences: Changes,
};

export function TabView({ tab }: { readonly tab: RunTab }): ReactElement {
	const View = isFileTab(tab) ? null : views[tab];
	// The drawing announces the user's commands itself.
	const isDrawing = useRunState(({ isTableShown }) => tab === "cluster" && !isTableShown);
	return (
		<>
			{View !== null && <View />}
			{isFileTab(tab) && <FileView path={pathOfTab(tab)} />}
			{!isDrawing && <Announcement />}
		</>
	);
}

function Cluster(): ReactElement {
	const isTableShown = useRunState((state) => state.isTableShown);
	if (!isTableShown) return <Topology />;
	return (
		<>
			<TableViewMenu />
			<NodesPanel />
		</>
	);
}

/** Rendered once for each of the two runs. The user's actions apply to the leading one. */
function ComparedTerminal(): ReactElement {
	const run = useRun();
	useEffect(() => run.terminal.showInComparison(), [run]);
	useKeptDraft(run);
	const send = run.sharedRange?.isLeading === true ? (lines: readonly string[]) => run.commands.enter(lines) : null;
	return <Terminal run={run} input={run.terminal.input} send={send} />;
}
