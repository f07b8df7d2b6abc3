/** Playback controls: scrubber, buttons, clock, speed and the "run until" menu. */
import * as Menu from "@radix-ui/react-dropdown-menu";
import {
	ChevronFirst,
	ChevronLast,
	Flag,
	GitFork,
	MailCheck,
	Pause,
	Play,
	SkipForward,
	Square,
	StepBack,
	StepForward,
} from "lucide-react";
import { type ReactElement, useMemo } from "react";
import { clockEndText, clockText, shortDuration } from "../../../application/drawing/time-scale.ts";
import { roleResolver } from "../../../os/role-facts.ts";
import { positionMax, positionToSpeed, speedText, speedToPosition } from "../../maths/speed-scale.ts";
import { useApp, useRun, useRunState } from "../../parts/context.ts";
import type { WaitFor } from "../../state/contract-types.ts";
import { strings } from "../../strings.ts";
import { canBeResumed } from "./state/run-commands.ts";
import { isPlaying, shownUs } from "./state/run-state.ts";
import { Scrubber } from "./timeline/Scrubber.tsx";

const labels = strings.transport;
const dayUs = 86_400_000_000;

export function PlaybackControls(): ReactElement {
	const run = useRun();
	const playing = useRunState(isPlaying);
	const isViewingPast = useRunState((state) => state.cursorUs !== null);
	const isLive = useRunState(({ run: { kind, mode } }) => kind === "live" && (mode === "running" || mode === "paused"));
	const hasEndedEarly = useRunState((state) => canBeResumed(state.run));
	const isRunningAhead = useRunState((state) => state.runAhead !== null && state.run.mode === "running");
	const toEndLabel = isViewingPast ? labels.toPresent : labels.toEnd;
	const renderButton = (
		label: string,
		key: string,
		icon: ReactElement,
		onClick: () => void,
		className = "button icon quiet",
	): ReactElement => (
		<button type="button" className={className} aria-label={label} title={`${label} (${key})`} onClick={onClick}>
			{icon}
		</button>
	);
	return (
		<section className="transport" aria-label={labels.label}>
			<Scrubber />
			<div className="transport-row">
				{renderButton(labels.toStart, "Home", <ChevronFirst size={21} aria-hidden="true" />, () => run.toStart())}
				{renderButton(labels.stepBack, ",", <StepBack size={19} aria-hidden="true" />, () => void run.stepBack())}
				{renderButton(
					playing ? labels.pause : labels.play,
					"Space",
					playing ? (
						<Pause size={21} fill="currentColor" aria-hidden="true" />
					) : (
						<Play size={21} fill="currentColor" aria-hidden="true" />
					),
					() => void run.togglePlay(),
					"button icon play",
				)}
				{renderButton(labels.stepEvent, ".", <StepForward size={19} aria-hidden="true" />, () => void run.stepEvent())}
				{renderButton(
					labels.stepMessage,
					"m",
					<MailCheck size={19} aria-hidden="true" />,
					() => void run.stepMessage(),
				)}
				{renderButton(toEndLabel, "End", <ChevronLast size={21} aria-hidden="true" />, () => void run.toEnd())}
				{isLive &&
					renderButton(
						strings.run.end,
						"Q",
						<Square size={16} fill="currentColor" aria-hidden="true" />,
						() => void run.commands.end(),
					)}
				<Clock />
				{isRunningAhead ? <RunAheadProgress /> : <SpeedSlider />}
				<span style={{ marginInlineStart: "auto" }} />
				<button type="button" className="button" onClick={() => void run.fork(shownUs(run.state))}>
					<GitFork size={17} aria-hidden="true" /> {labels.forkHere} <kbd>f</kbd>
				</button>
				{hasEndedEarly && (
					<button
						type="button"
						className="button"
						title={strings.run.continueHint(run.state.run.virtualUs)}
						onClick={() => void run.commands.resume()}
					>
						<SkipForward size={17} aria-hidden="true" /> {strings.run.continue}
					</button>
				)}
				{isLive && <RunUntilMenu />}
			</div>
		</section>
	);
}

function Clock(): ReactElement {
	const us = useRunState((state) => Math.floor(shownUs(state)));
	const untilUs = useRunState((state) => state.run.untilUs);
	const { main, fine } = clockText(us);
	return (
		<>
			<span className={untilUs >= dayUs ? "clock has-days" : "clock"} role="timer" aria-live="off">
				{main}
				<small>{fine}</small>
			</span>
			<span className="clock-end">/ {clockEndText(untilUs)}</span>
		</>
	);
}

/** Takes the place of the speed, which does not apply meanwhile. */
function RunAheadProgress(): ReactElement {
	const run = useRun();
	const { fromUs = 0, toUs = 0 } = useRunState((state) => state.runAhead) ?? {};
	const reachedUs = useRunState((state) => state.run.virtualUs);
	const text = labels.runningTo(shortDuration(toUs));
	return (
		<div className="run-ahead">
			<div>
				<span role="status">{text}</span>
				<progress aria-label={text} max={Math.max(1, toUs - fromUs)} value={reachedUs - fromUs} />
			</div>
			<button type="button" className="button" onClick={() => void run.pause()}>
				{labels.stopRunning}
			</button>
		</div>
	);
}

function SpeedSlider(): ReactElement {
	const run = useRun();
	const speed = useRunState((state) => state.speed);
	const actualSpeed = useRunState((state) =>
		isPlaying(state) && state.paceRatio > 0 ? Number(state.paceRatio.toPrecision(2)) : 0,
	);
	const showsPace = actualSpeed > 0 && (speed === "max" || actualSpeed < speed * 0.8);
	const isExecutorFallback = useRunState(({ run }) => run.kind === "live" && run.isExecutorFallback === true);
	return (
		<label className="speed">
			<span className="label">{labels.speed}</span>
			<input
				type="range"
				min={0}
				max={positionMax}
				value={speedToPosition(speed)}
				aria-label={labels.speed}
				aria-valuetext={labels.speedValue(speedText(speed))}
				onChange={(event) => void run.setSpeed(positionToSpeed(Number(event.target.value)))}
			/>
			<span className="speed-value">
				<output>{speedText(speed)}</output>
				{showsPace && <small className="soft number">{labels.pace(speedText(actualSpeed))}</small>}
				{!showsPace && isExecutorFallback && (
					<small className="soft executor-fallback" title={strings.run.oneThreadReason}>
						{strings.run.oneThread}
					</small>
				)}
			</span>
		</label>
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

function RunUntilMenu(): ReactElement {
	const app = useApp();
	const run = useRun();
	const hasLeaders = useMemo(() => roleResolver.publishesLeadership(run.plan), [run]);
	return (
		<Menu.Root modal={false}>
			<Menu.Trigger className="button">
				<Flag size={17} aria-hidden="true" /> {labels.runUntil}
			</Menu.Trigger>
			<Menu.Portal>
				<Menu.Content className="menu" align="end" side="top">
					<Menu.Item className="menu-item" onSelect={() => app.openDialog({ kind: "untilTime" })}>
						{labels.until.time}
					</Menu.Item>
					{[...eventConditions, ...(hasLeaders ? leaderConditions : [])].map(([label, waitFor]) => (
						<Menu.Item
							key={label}
							className="menu-item"
							onSelect={() => void run.runUntil({ untilUs: null, waitFor }, label)}
						>
							{label}
						</Menu.Item>
					))}
				</Menu.Content>
			</Menu.Portal>
		</Menu.Root>
	);
}
