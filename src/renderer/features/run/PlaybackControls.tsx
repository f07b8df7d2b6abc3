/** The bottom bar of the run screen: stepping and playing, clock, speed, time bar and the "Go to" menu. */

import { type LucideIcon, Pause, Play, RotateCcw, SkipForward, Square, StepBack, StepForward } from "lucide-react";
import type { ReactElement } from "react";
import { type Speed, speedText } from "../../maths/speed-scale.ts";
import { useApp, useRun, useRunState } from "../../parts/context.ts";
import { IconButton } from "../../parts/IconButton.tsx";
import { Menu, MenuEntries } from "../../parts/Menu.tsx";
import { strings } from "../../strings.ts";
import { RunMenu } from "./actions/RunMenu.tsx";
import { actionEntry, goToMenu } from "./actions/run-menus.ts";
import { runWindowAction } from "./actions/window-actions.ts";
import { RunClock } from "./frame/RunClock.tsx";
import { ThreadsLabel } from "./frame/ThreadsLabel.tsx";
import { WatchButton } from "./frame/WatchButtons.tsx";
import { canBeResumed } from "./state/commands/run-commands.ts";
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
				<RunMenu menu={goToMenu} />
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
	const app = useApp();
	const speed = useRunState((state) => state.speed);
	const choices = menuSpeeds.map((choice) => ({
		label: choice === "max" ? labels.fullSpeed : speedText(choice),
		isChosen: choice === speed,
		onSelect: () => void run.setSpeed(choice),
	}));
	return (
		<div className="speed">
			<Menu button={speedText(speed)} label={labels.speed(speedText(speed))} side="top" align="start">
				<MenuEntries entries={[choices, [...actionEntry(app, "slower"), ...actionEntry(app, "faster")]]} />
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
