/** The workbench's right half: the task, the API, or the run with its topology, time bar and panels. */
import * as Tabs from "@radix-ui/react-tabs";
import { LoaderCircle, Wrench } from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import { RunContext, useApp } from "../../parts/context.ts";
import { Scroll } from "../../parts/Scroll.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { summariseChecks } from "../run/panels/check-summary.ts";
import type { RunController } from "../run/state/run-controller.ts";
import { Topology } from "../run/topology/Topology.tsx";
import { ApiReference } from "./ApiReference.tsx";
import { useHasCode, useIsOutdated, useWorkbench, useWorkbenchState } from "./context.ts";
import { RunPanels } from "./RunPanels.tsx";
import type { WorkbenchState } from "./state/workbench-controller.ts";
import { TimeRow } from "./TimeRow.tsx";

const labels = strings.workbench;

export function SidePane({ description }: { readonly description: ReactNode }): ReactElement {
	const workbench = useWorkbench();
	const side = useWorkbenchState((state) => (description === undefined && state.side === "task" ? "run" : state.side));
	const run = useStore(workbench.runs.store, (state) => state.run?.controller ?? null);
	const hasCode = useHasCode();
	const isStarting = useStore(workbench.runs.store, (state) => state.isStarting);
	return (
		<Tabs.Root
			className="workbench-side"
			value={side}
			onValueChange={(value) => workbench.store.set({ side: value as WorkbenchState["side"] })}
		>
			<div className="workbench-head">
				<Tabs.List className="tabs" aria-label={labels.sides}>
					{description !== undefined && (
						<Tabs.Trigger value="task" className="tab">
							{labels.task}
						</Tabs.Trigger>
					)}
					<Tabs.Trigger value="run" className="tab">
						{labels.run}
					</Tabs.Trigger>
					{hasCode && (
						<Tabs.Trigger value="api" className="tab">
							{labels.api}
						</Tabs.Trigger>
					)}
				</Tabs.List>
				<div className="workbench-status" role="status">
					<RunStatus />
				</div>
				<ExploreButton />
			</div>
			{/* Stays mounted, so that it keeps its scroll position. */}
			{description !== undefined && (
				<Tabs.Content value="task" className="workbench-task" tabIndex={-1} forceMount inert={side !== "task"}>
					<Scroll label={labels.task}>{description}</Scroll>
				</Tabs.Content>
			)}
			<Tabs.Content value="run" className="workbench-run" tabIndex={-1}>
				<RunContext value={run}>
					{run === null ? <p className="empty">{isStarting ? labels.starting : labels.noRun}</p> : <Topology />}
					{run === null ? <div /> : <TimeRow />}
					<RunPanels />
				</RunContext>
			</Tabs.Content>
			<Tabs.Content value="api" className="workbench-task" tabIndex={-1}>
				<ApiReference />
			</Tabs.Content>
		</Tabs.Root>
	);
}

/** The result of the whole run, whatever time is displayed. */
function RunStatus(): ReactElement | null {
	const workbench = useWorkbench();
	const { run, outcome, isStarting, runError } = useStore(workbench.runs.store, (state) => state);
	const isOutdated = useIsOutdated(run?.inputs);
	if (isStarting) return <RunningChip />;
	if (isOutdated)
		return (
			<span className="chip warning" title={labels.earlierRunHint}>
				{labels.earlierCode}
			</span>
		);
	if (runError !== "") return <span className="chip bad">{labels.runFailed}</span>;
	if (outcome === null) return run === null ? null : <UnfinishedChip run={run.controller} />;
	const summary = summariseChecks(outcome.checks, true);
	if (summary === null) return null;
	const showChecks = (): void => {
		workbench.store.set({ side: "run", panel: "checks" });
		if (outcome.violation === null) void run?.controller.toEnd();
		else workbench.runs.showViolation();
	};
	return (
		<button
			type="button"
			className={`button quiet tone-${summary.tone}`}
			title={summary.status === "failed" ? labels.violationHint : undefined}
			onClick={showChecks}
		>
			<summary.Icon size={18} aria-hidden="true" />
			<span className="workbench-summary">
				<span className="soft">{labels.wholeRun}</span> <span>{summary.text}</span>
			</span>
		</button>
	);
}

function RunningChip(): ReactElement {
	return (
		<span className="chip">
			<LoaderCircle size={14} className="turning" aria-hidden="true" /> {labels.starting}
		</span>
	);
}

function UnfinishedChip({ run }: { readonly run: RunController }): ReactElement {
	const isPaused = useStore(run.store, (state) => state.run.mode === "paused" && state.run.virtualUs > 0);
	return isPaused ? <span className="chip warning">{labels.unfinished}</span> : <RunningChip />;
}

function ExploreButton(): ReactElement | null {
	const app = useApp();
	const workbench = useWorkbench();
	const hasRun = useStore(workbench.runs.store, (state) => state.run !== null);
	if (!hasRun) return null;
	const explore = async (): Promise<void> => {
		if (app.state.isOpening) return;
		app.store.set({ isOpening: true });
		const copy = await app.attempt(workbench.copyRun());
		if (copy !== undefined && !workbench.source.closed.aborted) await app.openRun(copy);
		app.store.set({ isOpening: false });
	};
	return (
		<button
			type="button"
			className="button quiet"
			aria-label={labels.explore}
			title={labels.explore}
			onClick={() => void explore()}
		>
			<Wrench aria-hidden="true" /> <span className="workbench-wide">{labels.explore}</span>
			<span className="workbench-narrow">{labels.exploreShort}</span>
		</button>
	);
}
