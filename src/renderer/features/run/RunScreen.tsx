/** The run screen: top bar, status, the topology with its drawer, side column and playback controls. */
import { type ReactElement, useEffect } from "react";
import { RunContext, useApp } from "../../parts/context.ts";
import { focusPanel, isFocusLost, refocusStageAfterClick } from "../../parts/focus.ts";
import { NoteLine, NoticeRows } from "../../parts/Notices.tsx";
import { useStore } from "../../state/store.ts";
import { ComparisonStage } from "./frame/ComparisonStage.tsx";
import { RunHeader } from "./frame/RunHeader.tsx";
import { RunStage } from "./frame/RunStage.tsx";
import { SideFoot } from "./frame/SideFoot.tsx";
import { SidePanel } from "./frame/SidePanel.tsx";
import { SideTerminal } from "./frame/SideTerminal.tsx";
import { TryThis } from "./frame/TryThis.tsx";
import { PlaybackControls } from "./PlaybackControls.tsx";
import { ClockStrip } from "./panels/clock/ClockStrip.tsx";
import type { RunController } from "./state/run-controller.ts";
import { type RunState, shownUs, showsDetails } from "./state/run-state.ts";
import { StatusLine } from "./status/StatusLine.tsx";

function layoutClassOf(state: RunState): string {
	const base = state.mode === "watching" ? "lab is-watching" : "lab";
	if (!showsDetails(state)) return `${base} is-calm`;
	return state.isSideWide ? `${base} has-wide-side` : base;
}

export function RunScreen({ run }: { readonly run: RunController }): ReactElement {
	const comparison = useStore(useApp().store, (state) => state.beside);
	const singleRunClass = useStore(run.store, layoutClassOf);
	const hasTerminal = useStore(run.terminal.store, ({ isOpen }) => isOpen) && comparison === null;
	// Focus the panel once the run has loaded, so that the keyboard works at once. Watching needs no focus.
	const wantsFocus = useStore(run.store, (state) => state.shown !== null && state.mode !== "watching");
	useEffect(() => {
		if (wantsFocus && isFocusLost()) focusPanel();
	}, [wantsFocus]);
	const isWatching = useStore(run.store, (state) => state.mode === "watching");
	const layoutClass = comparison === null ? singleRunClass : "lab has-beside";
	return (
		<RunContext value={run}>
			{/* biome-ignore lint/a11y: not a control; it only moves the focus after a mouse click on one */}
			<div className={hasTerminal ? `${layoutClass} has-terminal` : layoutClass} onClick={refocusStageAfterClick}>
				<RunHeader />
				{comparison === null && <StatusLine />}
				<main className="stage" tabIndex={-1}>
					{comparison === null ? <RunStage /> : <ComparisonStage comparison={comparison} />}
					{comparison !== null && <ClockStrip comparison={comparison} />}
				</main>
				{comparison === null && run.plan.freePlay !== undefined && !isWatching && (
					<TryThis freePlay={run.plan.freePlay} />
				)}
				{hasTerminal && <SideTerminal />}
				{comparison === null && <SidePanel />}
				<div className="lab-notices">
					<TurningPointCaption run={run} />
					<NoticeRows />
					{comparison === null && <NoteLine />}
				</div>
				{comparison === null && <SideFoot />}
				<PlaybackControls />
			</div>
		</RunContext>
	);
}

/** Says what the user has stepped to, because the Overview may be closed or folded. */
function TurningPointCaption({ run }: { readonly run: RunController }): ReactElement {
	const { atUs, text } = useStore(run.turningPoints.caption, (caption) => caption);
	const isCurrent = useStore(run.store, (state) => shownUs(state) === atUs);
	return (
		<p className="turning-point-caption" aria-live="polite">
			{isCurrent && text}
		</p>
	);
}
