/** The run screen: top bar, status, one view under a row of tabs, side column and playback controls. */
import { type ReactElement, useEffect } from "react";
import { runsAny } from "../../../shared/view/plan-nodes.ts";
import { RunContext, useApp } from "../../parts/context.ts";
import { focusPanel, isFocusLost, refocusStageAfterClick } from "../../parts/focus.ts";
import { NoteLine, NoticeRows } from "../../parts/Notices.tsx";
import { useStore } from "../../state/store.ts";
import { Film } from "../../views/streaming/Film.tsx";
import { OpenFiles } from "./editor/OpenFiles.tsx";
import { ComparisonStage } from "./frame/ComparisonStage.tsx";
import { RunHeader } from "./frame/RunHeader.tsx";
import { SidePanel } from "./frame/SidePanel.tsx";
import { TabRow } from "./frame/TabRow.tsx";
import { TabView } from "./frame/TabView.tsx";
import { TryThis } from "./frame/TryThis.tsx";
import { PlaybackControls } from "./PlaybackControls.tsx";
import { ClockStrip } from "./panels/clock/ClockStrip.tsx";
import { SmallCluster } from "./small-cluster/SmallCluster.tsx";
import type { RunController } from "./state/run-controller.ts";
import { shownUs } from "./state/run-state.ts";
import { StatusLine } from "./status/StatusLine.tsx";

export function RunScreen({ run }: { readonly run: RunController }): ReactElement {
	const comparison = useStore(useApp().store, (state) => state.beside);
	const tab = useStore(run.store, (state) => state.tab);
	const isWatching = useStore(run.store, (state) => state.mode === "watching");
	const hasTerminal = useStore(run.terminal.store, ({ isOpen }) => isOpen);
	// Focus the panel once the run has loaded, so that the keyboard works at once. Watching needs no focus.
	const wantsFocus = useStore(run.store, (state) => state.shown !== null) && !isWatching;
	useEffect(() => {
		if (wantsFocus && isFocusLost()) focusPanel();
	}, [wantsFocus]);
	const isOutdated = useStore(run.store, (state) => state.isOutdated);
	const isOtherOutdated = useStore((comparison?.other ?? run).store, (state) => state.isOutdated);
	const { freePlay } = run.plan;
	const hasFilm = runsAny(run.plan, "player");
	const sideClass = hasTerminal ? " has-terminal" : hasFilm ? " has-film" : "";
	const singleRunClass = `lab${isWatching ? " is-watching" : ""}${sideClass}`;
	return (
		<RunContext value={run}>
			{/* biome-ignore lint/a11y: not a control; it only moves the focus after a mouse click on one */}
			<div
				className={comparison === null ? singleRunClass : "lab has-beside"}
				data-outdated={isOutdated || isOtherOutdated ? "" : undefined}
				onClick={refocusStageAfterClick}
			>
				<RunHeader />
				<OpenFiles />
				{comparison === null && <StatusLine />}
				<main className="stage" tabIndex={-1}>
					{comparison === null ? (
						<TabRow>
							<TabView tab={tab} />
						</TabRow>
					) : (
						<ComparisonStage comparison={comparison} />
					)}
					{comparison !== null && <ClockStrip comparison={comparison} />}
				</main>
				{comparison === null && (
					<>
						{tab !== "cluster" && (
							<div className="side-top">
								<SmallCluster />
							</div>
						)}
						{tab === "cluster" && freePlay !== undefined && !isWatching && <TryThis freePlay={freePlay} />}
						{tab === "cluster" && hasFilm && isWatching && (
							<div className="side-top">
								<Film run={run} hasBuffer={false} />
							</div>
						)}
						<SidePanel />
					</>
				)}
				<div className="lab-notices">
					<TurningPointCaption run={run} />
					<NoticeRows />
					{comparison === null && <NoteLine />}
				</div>
				<PlaybackControls />
			</div>
		</RunContext>
	);
}

/** Says what the user has stepped to, because the list of turning points may not be in view. */
function TurningPointCaption({ run }: { readonly run: RunController }): ReactElement {
	const { atUs, text } = useStore(run.turningPoints.caption, (caption) => caption);
	const isCurrent = useStore(run.store, (state) => shownUs(state) === atUs);
	return (
		<p className="turning-point-caption" aria-live="polite">
			{isCurrent && text}
		</p>
	);
}
