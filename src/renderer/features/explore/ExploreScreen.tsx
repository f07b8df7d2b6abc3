/** The "Explore with all tools" screen: tool rail, one or two views, side panel and playback controls. */
import * as Tabs from "@radix-ui/react-tabs";
import { ArrowLeft, Copy, Dices, Download, ListPlus, LoaderCircle, SquareTerminal, Undo2 } from "lucide-react";
import { type ComponentType, lazy, type ReactElement, type ReactNode, Suspense, useEffect } from "react";
import { RunContext, useApp, useRun, useRunState } from "../../parts/context.ts";
import { focusPanel, isFocusLost, refocusStageAfterClick } from "../../parts/focus.ts";
import { HeaderButtons } from "../../parts/HeaderButtons.tsx";
import { NoteLine, NoticeRows } from "../../parts/Notices.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { variantName } from "../library/state/contrasts.ts";
import { PlaybackControls } from "./PlaybackControls.tsx";
import { Checks } from "./panels/Checks.tsx";
import { ComparisonButtons } from "./panels/comparison/ComparisonButtons.tsx";
import { Events } from "./panels/Events.tsx";
import { Inspector } from "./panels/inspect/Inspector.tsx";
import { Notes } from "./panels/Notes.tsx";
import { Overview } from "./panels/overview/Overview.tsx";
import { ServicesStage } from "./panels/ServicesStage.tsx";
import { useCheckSummary } from "./panels/use-check-summary.ts";
import { NodesPanel } from "./panels/workspace/NodesPanel.tsx";
import { SideBySide } from "./SideBySide.tsx";
import { canBeResumed } from "./state/run-commands.ts";
import type { RunController } from "./state/run-controller.ts";
import { isPlaying, type SidePanelTab, type StageView, sideTabs } from "./state/run-state.ts";
import { ToolList } from "./ToolList.tsx";
import { Timeline } from "./timeline/Timeline.tsx";
import { Topology } from "./topology/Topology.tsx";

// A view with which a run can open is not lazy, because React delays the end of a suspension by up to 300 ms.
const Branches = lazy(async () => ({ default: (await import("./panels/Branches.tsx")).Branches }));
const Charts = lazy(async () => ({ default: (await import("./panels/charts/Charts.tsx")).Charts }));
const Changes = lazy(async () => ({ default: (await import("./panels/comparison/Changes.tsx")).Changes }));
const Guide = lazy(async () => ({ default: (await import("./panels/guide/Guide.tsx")).Guide }));
const ProgramStage = lazy(async () => ({ default: (await import("./panels/program/ProgramStage.tsx")).ProgramStage }));
const Requests = lazy(async () => ({ default: (await import("./panels/Requests.tsx")).Requests }));

export function ExploreScreen({ run }: { readonly run: RunController }): ReactElement {
	// Focus the panel once the run has loaded, so that the keyboard works at once.
	const hasSnapshot = useStore(run.store, (state) => state.shown !== null);
	useEffect(() => {
		if (hasSnapshot && isFocusLost()) focusPanel();
	}, [hasSnapshot]);
	return (
		<RunContext value={run}>
			<Frame>
				<Header />
				<ToolList />
				<Stage />
				<NoticeRows />
				<SidePanel />
				<PlaybackControls />
			</Frame>
		</RunContext>
	);
}

function Frame({ children }: { readonly children: ReactNode }): ReactElement {
	const run = useRun();
	const isComparing = useStore(useApp().store, (state) => state.beside !== null);
	const side = useRunState((state) => state.side);
	return (
		<Tabs.Root
			className={isComparing ? "lab has-beside" : "lab"}
			value={side}
			onValueChange={(tab) => run.panels.setSide(tab as SidePanelTab)}
			orientation="vertical"
			activationMode="manual"
			onClick={refocusStageAfterClick}
		>
			{children}
		</Tabs.Root>
	);
}

function Header(): ReactElement {
	const app = useApp();
	const run = useRun();
	const seed = useRunState((state) => state.run.seed);
	const branch = useRunState((state) => state.run.branch);
	const variant = useRunState((state) => state.run.variant);
	const hasLesson = useStore(app.store, (state) => state.lesson !== null);
	const isMarking = useStore(app.store, (state) => state.page === "marking");
	const isEditing = useStore(app.store, (state) => state.page === "editor");
	const copySeed = (): void => {
		navigator.clipboard.writeText(String(seed)).then(
			() => app.notify("note", strings.run.seedCopied),
			() => app.notify("warning", `${strings.run.seed} ${seed}`),
		);
	};
	/** Opens the new-run dialog with this run's settings and the next seed. */
	const runAgain = async (): Promise<void> => {
		const setup = await app.attempt(app.client.call("runs.setup", { runId: run.id }));
		if (setup === undefined) return;
		const { untilUs, ...others } = setup;
		app.openDialog({
			kind: "newRun",
			lab: run.plan.labId,
			sourceId: run.id,
			seed: seed + 1,
			...others,
			...(untilUs === null ? {} : { untilUs }),
		});
	};
	return (
		<header className="lab-head">
			{hasLesson ? (
				<button type="button" className="button quiet to-lesson" onClick={() => app.lessons.returnToLesson()}>
					<ArrowLeft aria-hidden="true" /> {strings.explore.toLesson}
				</button>
			) : isEditing ? (
				<button type="button" className="button quiet home" onClick={() => app.editors.show()}>
					<ArrowLeft aria-hidden="true" /> {strings.editor.toEditor}
				</button>
			) : isMarking ? (
				<button type="button" className="button quiet home" onClick={() => app.goHome("marking")}>
					<ArrowLeft aria-hidden="true" /> {strings.marking.title}
				</button>
			) : (
				<button
					type="button"
					className="button quiet home"
					aria-label={strings.app.home}
					title={strings.app.home}
					onClick={() => app.goHome("labs")}
				>
					<ArrowLeft aria-hidden="true" /> {strings.explore.toLabs}
				</button>
			)}
			<h1 title={run.plan.title}>{run.plan.title}</h1>
			{variant !== "" && (
				<span className="chip warning variant" title={variant}>
					{variantName(run.plan)}
				</span>
			)}
			<span className="chip">{strings.run.branch(branch)}</span>
			<span className="chip">
				{strings.run.seed} <span className="seed">{seed}</span>
				<button
					type="button"
					className="row-more"
					aria-label={strings.run.copySeed}
					title={strings.run.copySeed}
					onClick={copySeed}
				>
					<Copy size={13} aria-hidden="true" />
				</button>
				<button
					type="button"
					className="row-more"
					aria-label={strings.run.changeSeed}
					title={strings.run.changeSeed}
					onClick={() => void runAgain()}
				>
					<Dices size={14} aria-hidden="true" />
				</button>
			</span>
			<ModeChip />
			<span className="spread" />
			<CheckPill />
			<button
				type="button"
				className="button quiet"
				title={strings.run.undoHint}
				onClick={() => void run.commands.undo()}
			>
				<Undo2 size={17} aria-hidden="true" /> {strings.run.undo} <kbd>u</kbd>
			</button>
			<button type="button" className="button" onClick={() => app.openDialog({ kind: "palette", line: "" })}>
				<SquareTerminal size={17} aria-hidden="true" /> {strings.palette.title} <kbd>/</kbd>
			</button>
			<button type="button" className="button quiet" onClick={() => app.openDialog({ kind: "export" })}>
				<Download size={17} aria-hidden="true" /> {strings.export.button}
			</button>
			<HeaderButtons />
		</header>
	);
}

function ModeChip(): ReactElement {
	const mode = useRunState((state) => state.run.mode);
	const isLive = useRunState((state) => state.run.kind === "live");
	const isViewingPast = useRunState((state) => state.cursorUs !== null);
	const playing = useRunState(isPlaying);
	const hasEndedEarly = useRunState((state) => canBeResumed(state.run));
	const errorMessage = useRunState(({ run, isDamaged }) => {
		if (isDamaged) return strings.run.damage.text;
		return run.mode === "ended" ? (run.error?.message ?? null) : null;
	});
	const executor = useRunState((state) => state.run.executor);
	const busyOperation = useRunState((state) => state.busy ?? (state.readRatio === null ? null : "reading"));
	if (busyOperation !== null) return <BusyChip operation={busyOperation} />;
	if (mode === "failed") return <span className="chip bad">{strings.run.failed}</span>;
	if (errorMessage !== null)
		return (
			<span className="chip bad" title={errorMessage}>
				{strings.run.incomplete}
			</span>
		);
	if (isViewingPast)
		return <span className="chip accent">{isLive && mode !== "ended" ? strings.run.past : strings.run.recorded}</span>;
	return (
		<span className={playing ? "chip good" : "chip"} title={isLive ? strings.run.threads[executor] : undefined}>
			{mode === "ended"
				? hasEndedEarly
					? strings.run.endedEarly
					: strings.run.endedShort
				: playing
					? strings.run.playing
					: strings.run.paused}
		</span>
	);
}

function BusyChip({ operation }: { readonly operation: "forking" | "reading" }): ReactElement {
	const percent = useRunState(({ readRatio }) => (readRatio === null ? null : Math.floor(readRatio * 100)));
	return (
		<span className="chip warning">
			<LoaderCircle size={14} className="turning" aria-hidden="true" />{" "}
			<span role="status">{strings.run[operation]}</span>
			{operation === "reading" && percent !== null && <span className="number">{`${percent} %`}</span>}
		</span>
	);
}

function CheckPill(): ReactElement | null {
	const app = useApp();
	const run = useRun();
	const summary = useCheckSummary();
	if (summary === null) return null;
	return (
		<button
			type="button"
			className={`button quiet check-pill tone-${summary.tone}`}
			onClick={() => (app.state.beside === null ? run.panels.setSide("checks") : run.panels.setStage("changes"))}
		>
			<summary.Icon size={18} aria-hidden="true" /> {summary.text}
		</button>
	);
}

/** Hidden in lessons and while marking, which the editor would close. */
function KeepScenarioButton(): ReactElement | null {
	const app = useApp();
	const run = useRun();
	const isHidden = useStore(app.store, ({ lesson, page }) => lesson !== null || page === "marking");
	if (isHidden) return null;
	return (
		<button
			type="button"
			className="button quiet"
			title={strings.editor.keepScenarioHint}
			onClick={() => void app.editors.keepScenario(run.state.run)}
		>
			<ListPlus aria-hidden="true" /> <span>{strings.editor.keepScenario}</span>
		</button>
	);
}

function Stage(): ReactElement {
	const app = useApp();
	const stage = useRunState((state) => state.stage);
	const below = useRunState((state) => state.below);
	const beside = useStore(app.store, (state) => state.beside);
	const visibleViews =
		stage === "split"
			? (["topology", "timeline"] as const)
			: [stage, ...(below === null || beside !== null ? [] : [below])];
	return (
		<main className="stage" tabIndex={-1}>
			<div className="stage-bar">
				<h2>{visibleViews.map((view) => strings.stage.names[view]).join(" · ")}</h2>
				<NoteLine />
				<ComparisonButtons />
				<KeepScenarioButton />
			</div>
			{beside === null ? (
				<div className={visibleViews.length > 1 ? "stage-body has-two" : "stage-body"}>
					{visibleViews.map((view) => (
						<View key={view} view={view} />
					))}
				</div>
			) : (
				<SideBySide comparison={beside}>
					<div className={visibleViews.length > 1 ? "stage-body has-two" : "stage-body"}>
						{visibleViews.map((view) => (
							<View key={view} view={view} />
						))}
					</div>
				</SideBySide>
			)}
		</main>
	);
}

const viewComponents: { readonly [view in Exclude<StageView, "split">]: ComponentType } = {
	topology: Topology,
	timeline: Timeline,
	services: ServicesStage,
	branches: Branches,
	charts: Charts,
	requests: Requests,
	steps: ProgramStage,
	changes: Changes,
};

function View({ view }: { readonly view: Exclude<StageView, "split"> }): ReactElement {
	const Component = viewComponents[view];
	return (
		<Suspense fallback={<div />}>
			<Component />
		</Suspense>
	);
}

const panelComponents: { readonly [tab in SidePanelTab]: ComponentType } = {
	overview: Overview,
	nodes: NodesPanel,
	events: Events,
	inspect: Inspector,
	checks: Checks,
	notes: Notes,
	guide: Guide,
};

function SidePanel(): ReactElement {
	return (
		<div className="side">
			{sideTabs.map((tab) => {
				const Panel = panelComponents[tab];
				return (
					<Tabs.Content key={tab} value={tab} className="panel" tabIndex={-1}>
						<Suspense fallback={null}>
							<Panel />
						</Suspense>
					</Tabs.Content>
				);
			})}
		</div>
	);
}
