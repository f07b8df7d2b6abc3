/**
 * Tool rail of the run screen: selects one or two main views and the side panel, shows their shortcuts, and opens
 * sweeps and searches.
 */
import * as Tabs from "@radix-ui/react-tabs";
import {
	BookOpen,
	Bug,
	ChartGantt,
	ChartLine,
	ChartScatter,
	Footprints,
	Gauge,
	GitCompare,
	GitFork,
	List,
	type LucideIcon,
	NotebookPen,
	Plus,
	Route,
	Rows2,
	Search,
	Server,
	ShieldCheck,
	Table2,
	Waypoints,
	X,
} from "lucide-react";
import { type ReactElement, useMemo } from "react";
import { type WindowActionEntry, windowActions } from "../../../application/contract/window-actions.ts";
import { useApp, useRun, useRunState } from "../../parts/context.ts";
import { comparisonStages } from "../../shell/app-state.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { viewsForPlan } from "../../views/registry.ts";
import type { BatchKind } from "../batches/state/batches.ts";
import { useCheckSummary } from "./panels/use-check-summary.ts";
import { type SidePanelTab, type StageView, sideTabs, stageViews } from "./state/run-state.ts";

const labels = strings.explore;
const viewIcons: { readonly [view in StageView]: LucideIcon } = {
	split: Rows2,
	topology: Waypoints,
	timeline: ChartGantt,
	services: Server,
	branches: GitFork,
	charts: ChartLine,
	requests: Route,
	steps: Footprints,
	changes: GitCompare,
};
const panelIcons: { readonly [tab in SidePanelTab]: LucideIcon } = {
	overview: Gauge,
	nodes: Table2,
	events: List,
	inspect: Search,
	checks: ShieldCheck,
	notes: NotebookPen,
	guide: BookOpen,
};

/** Shortcuts of the actions in one row of the shortcut list, in the order of `stageViews` or `sideTabs`. */
const findShortcuts = (line: WindowActionEntry["line"]): readonly string[] =>
	windowActions.flatMap((action: WindowActionEntry) => (action.line === line ? [action.keys?.[0] ?? ""] : []));
const viewKeys = findShortcuts("stage");
const panelKeys = findShortcuts("side");

export function ToolList(): ReactElement {
	const run = useRun();
	const beside = useStore(useApp().store, (state) => state.beside);
	const hasServices = useMemo(() => viewsForPlan(run.plan).length > 0, [run]);
	const isOffered = (view: StageView): boolean =>
		view === "services" ? hasServices : view !== "steps" || run.programNodes.length > 0;
	const views = stageViews.filter(
		(view) => (beside === null ? view !== "changes" : comparisonStages.includes(view)) && isOffered(view),
	);
	return (
		<nav className="rail" aria-label={labels.tools}>
			<h2 id="rail-views">{labels.mainViewsHeading}</h2>
			<ul aria-labelledby="rail-views">
				{views.map((view) => (
					<ViewButton key={view} view={view} isComparing={beside !== null} />
				))}
			</ul>
			{beside === null && (
				<>
					<h2>{labels.sidePanelsHeading}</h2>
					<Tabs.List className="side-tabs" aria-label={strings.side.label}>
						{sideTabs.map((tab) => (
							<PanelTab key={tab} tab={tab} />
						))}
					</Tabs.List>
					<ul aria-label={strings.batch.heading}>
						<BatchButton kind="sweep" Icon={ChartScatter} />
						<BatchButton kind="search" Icon={Bug} />
					</ul>
				</>
			)}
		</nav>
	);
}

function ViewButton({ view, isComparing }: { readonly view: StageView; readonly isComparing: boolean }): ReactElement {
	const run = useRun();
	const isAbove = useRunState((state) => state.stage === view);
	const isBelow = useRunState((state) => state.below === view);
	const name = strings.stage.names[view];
	const key = viewKeys[stageViews.indexOf(view)];
	const Icon = viewIcons[view];
	const belowLabel = isBelow ? labels.closeBelow(name) : labels.addBelow(name);
	return (
		<li className="tool-row">
			<button
				type="button"
				className="tool"
				aria-pressed={isAbove || isBelow}
				aria-keyshortcuts={key}
				title={key === undefined ? name : `${name} (${key})`}
				onClick={() => run.panels.setStage(view)}
			>
				<Icon aria-hidden="true" /> <span>{name}</span>
				{key !== undefined && (
					<span className="tool-key" aria-hidden="true">
						<kbd>{key}</kbd>
					</span>
				)}
			</button>
			{!isComparing && view !== "split" && !isAbove && (
				<button
					type="button"
					className="tool-below"
					aria-label={belowLabel}
					title={belowLabel}
					onClick={() => run.panels.showBelow(isBelow ? null : view)}
				>
					{isBelow ? <X aria-hidden="true" /> : <Plus aria-hidden="true" />}
				</button>
			)}
		</li>
	);
}

function BatchButton({ kind, Icon }: { readonly kind: BatchKind; readonly Icon: LucideIcon }): ReactElement {
	const app = useApp();
	return (
		<li className="tool-row">
			<button type="button" className="tool" aria-haspopup="dialog" onClick={() => app.openDialog({ kind })}>
				<Icon aria-hidden="true" /> <span>{strings[kind].title}</span>
			</button>
		</li>
	);
}

function PanelTab({ tab }: { readonly tab: SidePanelTab }): ReactElement {
	const key = panelKeys[sideTabs.indexOf(tab)] ?? "";
	const Icon = panelIcons[tab];
	return (
		<Tabs.Trigger value={tab} className="tool" aria-keyshortcuts={key}>
			<Icon aria-hidden="true" /> <span>{strings.side[tab]}</span>
			{tab === "checks" && <CheckCount />}
			<span className="tool-key" aria-hidden="true">
				<kbd>{key}</kbd>
			</span>
		</Tabs.Trigger>
	);
}

function CheckCount(): ReactElement | null {
	const summary = useCheckSummary();
	return summary === null ? null : (
		<span
			className={`tool-count number tone-${summary.tone}`}
			role="img"
			aria-label={summary.text}
			title={summary.text}
		>
			<summary.Icon aria-hidden="true" />
			{summary.count}
		</span>
	);
}
