/** The bottom bar of the run screen: stepping and playing, clock, speed, time bar and the "Go to" menu. */

import { type LucideIcon, Pause, Play, RotateCcw, SkipForward, Square, StepBack, StepForward } from "lucide-react";
import type { ReactElement } from "react";
import { roleResolver } from "../../../os/profiles.ts";
import { isEndless } from "../../../shared/plan/free-play.ts";
import { type Speed, speedText } from "../../maths/speed-scale.ts";
import { useApp, useRun, useRunState } from "../../parts/context.ts";
import { IconButton } from "../../parts/IconButton.tsx";
import { Menu, MenuHeading, MenuItem, MenuLine } from "../../parts/Menu.tsx";
import type { WaitFor } from "../../state/contract-types.ts";
import { strings } from "../../strings.ts";
import { runWindowAction } from "./actions/window-actions.ts";
import { RunClock } from "./frame/RunClock.tsx";
import { ThreadsLabel } from "./frame/ThreadsLabel.tsx";
import { WatchButton } from "./frame/WatchButtons.tsx";
import { WindowActionItem } from "./frame/WindowActionItem.tsx";
import { canAdvance, canBeResumed } from "./state/commands/run-commands.ts";
import { isPlaying, isRunningAhead, type RunState } from "./state/run-state.ts";
import { Scrubber } from "./timeline/Scrubber.tsx";

const labels = strings.transport;
const menuSpeeds: readonly Speed[] = [0.01, 0.1, 1, 10, 100, "max"];
/** Below this share of the selected speed, the actual speed is shown. */
const paceRatioMin = 0.8;

/** The end of a run that can be continued. Before that time, there is still something to replay. */
function showsEarlyEnd({ run, cursorUs, mode }: RunState): boolean {
	return mode !== "watching" && canBeResumed(run) && (cursorUs === null || cursorUs >= run.virtualUs);
}

export function PlaybackControls(): ReactElement {
	const run = useRun();
	// There is no next event then, and Continue has taken the place of Play.
	const offersReplay = useRunState(showsEarlyEnd);
	const isWatching = useRunState((state) => state.mode === "watching");
	const app = useApp();
	const renderStep = (label: string, key: string, Icon: LucideIcon, onClick: () => void): ReactElement => (
		<IconButton icon={Icon} label={label} title={`${label} (${key})`} onClick={onClick} />
	);
	return (
		<section className="transport" aria-label={labels.label}>
			{renderStep(labels.stepBack, ",", StepBack, () => void run.stepBack())}
			{isWatching ? <WatchButton /> : <PlayButton />}
			{offersReplay ? (
				<IconButton
					icon={RotateCcw}
					label={strings.watch.start}
					hasTooltip
					onClick={() => runWindowAction(app, "watch")}
				/>
			) : (
				renderStep(labels.stepEvent, ".", StepForward, () => void run.stepEvent())
			)}
			<RunClock />
			{!isWatching && <ThreadsLabel />}
			<SpeedMenu />
			<Scrubber />
			<Menu button={labels.goTo} side="top">
				<GoToItems />
			</Menu>
		</section>
	);
}

function PlayButton(): ReactElement {
	const run = useRun();
	const playing = useRunState(isPlaying);
	const isAhead = useRunState(isRunningAhead);
	const isAtEarlyEnd = useRunState(showsEarlyEnd);
	const render = (label: string, Icon: LucideIcon, onClick: () => void, title = `${label} (Space)`): ReactElement => (
		<button type="button" className="button primary play" title={title} onClick={onClick}>
			<Icon aria-hidden="true" /> {label}
		</button>
	);
	if (isAhead) return render(labels.stopRunning, Square, () => void run.pause());
	if (isAtEarlyEnd) {
		const hint = strings.run.continueHint(run.state.run.virtualUs);
		return render(strings.run.continue, SkipForward, () => void run.commands.resume(), hint);
	}
	return render(playing ? labels.pause : labels.play, playing ? Pause : Play, () => void run.togglePlay());
}

function SpeedMenu(): ReactElement {
	const run = useRun();
	const speed = useRunState((state) => state.speed);
	return (
		<div className="speed">
			<Menu button={speedText(speed)} label={labels.speed(speedText(speed))} side="top" align="start">
				{menuSpeeds.map((choice) => (
					<MenuItem
						key={choice}
						label={choice === "max" ? labels.fullSpeed : speedText(choice)}
						isChosen={choice === speed}
						onSelect={() => void run.setSpeed(choice)}
					/>
				))}
				<MenuLine />
				<WindowActionItem id="slower" />
				<WindowActionItem id="faster" />
			</Menu>
			<ActualSpeed />
		</div>
	);
}

function ActualSpeed(): ReactElement | null {
	const actualSpeed = useRunState((state) => {
		const { speed, paceRatio } = state;
		const isBehind = speed === "max" || paceRatio < speed * paceRatioMin;
		return isPlaying(state) && isBehind ? Number(paceRatio.toPrecision(2)) : 0;
	});
	return actualSpeed > 0 ? <small className="soft number">{labels.pace(speedText(actualSpeed))}</small> : null;
}

function GoToItems(): ReactElement {
	const run = useRun();
	const isWatching = useRunState((state) => state.mode === "watching");
	const hasNoteStops = useRunState((state) => state.pinnedNotes.length > 0) && isWatching;
	const isLive = useRunState((state) => canAdvance(state.run)) && !isWatching;
	const isBeforeLive = useRunState((state) => state.cursorUs !== null) && isLive;
	const hasEnd = !isLive || !isEndless(run.state.run);
	const hasEndedEarly = useRunState((state) => canBeResumed(state.run));
	return (
		<>
			<WindowActionItem id="toStart" />
			{(isBeforeLive || hasEnd) && (
				<WindowActionItem id="toEnd" label={isBeforeLive ? labels.toPresent : labels.toEnd} />
			)}
			{isBeforeLive && hasEnd && (
				<MenuItem label={labels.toEnd} onSelect={() => void run.goTo(run.state.run.untilUs)} />
			)}
			<WindowActionItem id="stepMessage" />
			<WindowActionItem id="nextTurningPoint" label={hasNoteStops ? strings.watch.nextNote : undefined} />
			<WindowActionItem id="previousTurningPoint" label={hasNoteStops ? strings.watch.previousNote : undefined} />
			<WindowActionItem id="watch" />
			<WindowActionItem id="stopWatching" />
			{hasEndedEarly && <MenuItem label={strings.run.continue} onSelect={() => void run.commands.resume()} />}
			{isLive && <RunUntilItems />}
		</>
	);
}

const leaderConditions: readonly (readonly [label: string, waitFor: WaitFor])[] = [
	[labels.until.leader, { kind: "leader" }],
];
const eventConditions: readonly (readonly [label: string, waitFor: WaitFor])[] = [
	[labels.until.checkFails, { kind: "checkFails" }],
	[labels.until.crash, { kind: "event", event: "nodeCrashed", node: null }],
	[labels.until.drop, { kind: "event", event: "messageDropped", node: null }],
];

function RunUntilItems(): ReactElement {
	const app = useApp();
	const run = useRun();
	const hasLeaders = roleResolver.publishesLeadership(run.plan);
	return (
		<>
			<MenuLine />
			<MenuHeading>{labels.runUntil}</MenuHeading>
			<MenuItem label={labels.until.time} onSelect={() => app.openDialog({ kind: "untilTime" })} />
			{[...eventConditions, ...(hasLeaders ? leaderConditions : [])].map(([label, waitFor]) => (
				<MenuItem key={label} label={label} onSelect={() => void run.runUntil({ untilUs: null, waitFor }, label)} />
			))}
		</>
	);
}
