/** The displayed time, and below it the state of the run. */

import { LoaderCircle } from "lucide-react";
import type { ReactElement } from "react";
import { isEndless } from "../../../../shared/plan/free-play.ts";
import { formatRunClock, formatShortDuration, formatStopwatch } from "../../../../shared/time-text.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { canAdvance, canBeResumed } from "../state/commands/run-commands.ts";
import { horizonUs, isPlaying, isRunningAhead, type RunState, shownUs } from "../state/run-state.ts";

const labels = strings.run;
/** From this multiple of the selected speed on, a quiet stretch is visibly hurried. */
const skippingRatioMin = 1.5;
const tenthsSpeedMin = 0.1;
const hourUs = 3_600_000_000;

export function RunClock(): ReactElement {
	const isLong = useRunState((state) => horizonUs(state) >= hourUs);
	return (
		<div className={isLong ? "run-clock is-long" : "run-clock"}>
			<Time />
			<Mode />
		</div>
	);
}

/** Where the user looks at single events. While the run plays, the microseconds would only flicker. */
function showsMicroseconds(state: RunState): boolean {
	const isInAllEvents = state.tab === "events" && state.eventsView === "all";
	return !isPlaying(state) && (state.isStepping || state.isCloseUp || isInAllEvents);
}

/** In slow motion, tenths would seem to stand still. */
const isTooSlowForTenths = ({ speed }: RunState): boolean => speed !== "max" && speed < tenthsSpeedMin;

function Time(): ReactElement {
	const atUs = useRunState((state) => Math.floor(shownUs(state)));
	const isExact = useRunState(showsMicroseconds);
	const isSlow = useRunState(isTooSlowForTenths);
	const { main, fine } = formatStopwatch(atUs);
	return (
		<span className="clock" role="timer" aria-live="off" title={`${main}${fine}`}>
			{formatRunClock(atUs, isExact || isSlow ? 3 : 1)}
			{isExact && <small>{fine}</small>}
		</span>
	);
}

function modeText(state: RunState): string {
	const { run, cursorUs } = state;
	if (
		state.mode === "watching" &&
		isPlaying(state) &&
		state.speed !== "max" &&
		state.paceRatio > state.speed * skippingRatioMin
	)
		return strings.watch.skipping;
	if (cursorUs !== null) return canAdvance(run) ? labels.past : labels.recorded;
	if (canBeResumed(run) && isEndless(state.plan)) return strings.freePlay.stopped;
	if (run.mode === "ended") return canBeResumed(run) ? labels.endedEarly : labels.endedShort;
	return isPlaying(state) ? labels.playing : labels.paused;
}

function Mode(): ReactElement {
	const stop = useStore(useRun().watch.store, ({ current }) => current);
	const text = useRunState((state) => (stop === null ? modeText(state) : strings.watch.pausedAt(stop)));
	const hasFailed = useRunState((state) => state.run.mode === "failed");
	const errorMessage = useRunState(({ run, isDamaged }) => {
		if (isDamaged) return labels.damage.text;
		return run.mode === "ended" ? (run.error?.message ?? null) : null;
	});
	const busyOperation = useRunState((state) => state.busy ?? (state.readRatio === null ? null : "reading"));
	const isAhead = useRunState(isRunningAhead);
	if (busyOperation !== null) return <Busy operation={busyOperation} />;
	if (isAhead) return <RunAheadProgress />;
	if (hasFailed || errorMessage !== null)
		return (
			<strong className="run-mode tone-bad" title={errorMessage ?? undefined}>
				{hasFailed ? labels.failed : labels.incomplete}
			</strong>
		);
	return (
		<span className="run-mode">
			<span>{text}</span>
		</span>
	);
}

function Busy({ operation }: { readonly operation: NonNullable<RunState["busy"]> }): ReactElement {
	const run = useRun();
	const ratio = useRunState((state) => (operation === "reading" ? state.readRatio : state.replayRatio));
	const isSeeking = useRunState(
		({ shown, shownSeekCount, seekCount }) => shown !== null && shownSeekCount !== seekCount,
	);
	const canCancel = operation === "reading" ? isSeeking : ratio !== null;
	const cancel = (): void => void (operation === "reading" ? run.cancelSeek() : run.commands.cancelReplay());
	return (
		<span className="run-mode tone-warning">
			<LoaderCircle className="turning" aria-hidden="true" />
			<span role="status">{labels[operation]}</span>
			{ratio !== null && <span className="number">{`${Math.floor(ratio * 100)} %`}</span>}
			{canCancel && (
				<button type="button" className="overview-link" onClick={cancel}>
					{labels.cancel}
				</button>
			)}
		</span>
	);
}

function RunAheadProgress(): ReactElement {
	const { fromUs = 0, toUs = 0 } = useRunState((state) => state.runAhead) ?? {};
	const reachedUs = useRunState((state) => state.run.virtualUs);
	const text = strings.transport.runningTo(formatShortDuration(toUs));
	return (
		<span className="run-mode run-ahead">
			<span role="status">{text}</span>
			<progress aria-label={text} max={Math.max(1, toUs - fromUs)} value={reachedUs - fromUs} />
		</span>
	);
}
