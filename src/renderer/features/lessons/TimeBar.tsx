/** A lesson's time bar: play button, slider with labelled faults, and speed selector. */
import { Gauge, Pause, Play, RotateCcw } from "lucide-react";
import {
	type CSSProperties,
	Fragment,
	type ReactElement,
	type RefObject,
	useEffect,
	useMemo,
	useRef,
	useState,
} from "react";
import { formatAxisTime, formatRunningTime } from "../../../shared/time-text.ts";
import { measureTextWidth, sansFont } from "../../drawing/canvas.ts";
import { centredLayout, labelMarks, tickTimes } from "../../parts/fault-marks.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import type { RunController } from "../run/state/run-controller.ts";
import { isPlaying, shownUs } from "../run/state/run-state.ts";
import { useLesson, useLessonState } from "./context.ts";
import { isPlaybackLocked, paces, playingComparison } from "./state/lesson-state.ts";
import { useDrawnRun } from "./use-drawn-run.ts";

const labels = strings.lesson.time;
/** Minimum gap between two fault labels. */
const gapPx = 10;
const sliderStepUs = 100_000;

const percentStyle = (property: string, ratio: number): CSSProperties =>
	({ [property]: `${Math.min(1, Math.max(0, ratio)) * 100}%` }) as CSSProperties;

/** Further rows of fault labels are above the first. */
const rowOffset = (rows: number): string => `${rows * 1.1}em`;

export function TimeBar(): ReactElement | null {
	const run = useDrawnRun();
	const second = useLessonState(playingComparison);
	return run === null ? null : <Bar run={second?.controller ?? run} />;
}

function Bar({ run }: { readonly run: RunController }): ReactElement {
	const lesson = useLesson();
	const horizonUs = useLessonState((state) => (playingComparison(state) ?? state.run)?.point.atUs ?? 0);
	const isNotStarted = useStore(run.store, (state) => state.run.virtualUs === 0);
	const locked = useLessonState((state) => isPlaybackLocked(state) && state.activity !== "running") || isNotStarted;
	const isRunning = useLessonState((state) => state.activity === "running");
	const pace = useLessonState((state) => state.pace);
	const atUs = useStore(run.store, shownUs);
	const reachedUs = useStore(run.store, (state) => state.run.virtualUs);
	const marks = useStore(run.store, (state) => state.marks);
	const lengthUs = Math.max(horizonUs, reachedUs, 1);
	// The run can end between two steps, and the slider must reach its end.
	const sliderEndUs = Math.ceil(lengthUs / sliderStepUs) * sliderStepUs;
	const sliderRef = useRef<HTMLDivElement>(null);
	const metrics = useBarMetrics(sliderRef);
	const labelled = useMemo(
		() =>
			labelMarks(
				marks,
				run.plan,
				centredLayout(
					lengthUs,
					(text) => ((measureTextWidth(text, metrics.font) + gapPx) / metrics.widthPx) * lengthUs,
				),
			),
		[marks, run, lengthUs, metrics],
	);
	const ticks = useMemo(() => tickTimes(lengthUs), [lengthUs]);
	const nextPace = paces[(paces.indexOf(pace) + 1) % paces.length] ?? "normal";
	return (
		<section className="lesson-time" aria-label={labels.label}>
			<PlayButton run={run} locked={locked} lockedReason={isNotStarted ? labels.notStarted : labels.locked} />
			<div
				ref={sliderRef}
				className={locked || isRunning ? "lesson-slider is-locked" : "lesson-slider"}
				style={{
					...percentStyle("--now", atUs / lengthUs),
					...percentStyle("--reached", reachedUs / lengthUs),
					marginBlockStart: rowOffset(labelled.at(-1)?.row ?? 0),
				}}
			>
				<input
					type="range"
					min={0}
					max={sliderEndUs}
					step={sliderStepUs}
					value={atUs < lengthUs ? atUs : sliderEndUs}
					disabled={locked || isRunning}
					aria-label={labels.slider}
					aria-valuetext={formatRunningTime(atUs)}
					onChange={({ currentTarget }) => void lesson.player.seek(Number(currentTarget.value))}
				/>
				<span className="lesson-thumb" />
				{labelled.map(({ text, fromUs, toUs, markers, row }) => (
					<Fragment key={`${row} ${fromUs}`}>
						<span
							className={
								markers.every(({ isHealed }) => isHealed) ? "lesson-mark-words is-healed" : "lesson-mark-words"
							}
							style={{ ...percentStyle("--at", (fromUs + toUs) / 2 / lengthUs), marginBlockStart: rowOffset(-row) }}
						>
							{text}
						</span>
						{markers.map(({ atUs: markUs, isHealed }, index) => (
							<i
								// biome-ignore lint/suspicious/noArrayIndexKey: marks are never reordered
								key={index}
								className={isHealed ? "lesson-mark is-healed" : "lesson-mark"}
								style={percentStyle("--at", markUs / lengthUs)}
							/>
						))}
					</Fragment>
				))}
				{ticks.map((tickUs) => (
					<span key={tickUs} className="lesson-tick number" style={percentStyle("--at", tickUs / lengthUs)}>
						{formatAxisTime(tickUs, lengthUs)}
					</span>
				))}
			</div>
			<span className="lesson-clock number">{formatRunningTime(atUs)}</span>
			<button
				type="button"
				className="button"
				aria-label={labels.pace(labels.paces[pace])}
				title={labels.pace(labels.paces[pace])}
				onClick={() => lesson.player.setPace(nextPace)}
			>
				<Gauge aria-hidden="true" /> {labels.paces[pace]}
			</button>
		</section>
	);
}

interface BarMetrics {
	/** Font of the fault labels. */
	readonly font: string;
	readonly widthPx: number;
}

function useBarMetrics(elementRef: RefObject<Element | null>): BarMetrics {
	const [metrics, setMetrics] = useState<BarMetrics>({ font: "", widthPx: 600 });
	useEffect(() => {
		const element = elementRef.current;
		if (element === null) return;
		const observer = new ResizeObserver(() =>
			setMetrics({
				font: `650 ${getComputedStyle(element).fontSize} ${sansFont}`,
				widthPx: Math.max(1, element.clientWidth),
			}),
		);
		observer.observe(element);
		return () => observer.disconnect();
	}, [elementRef]);
	return metrics;
}

function PlayButton({
	run,
	locked,
	lockedReason,
}: {
	readonly run: RunController;
	readonly locked: boolean;
	readonly lockedReason: string;
}): ReactElement {
	const lesson = useLesson();
	const playing = useStore(run.store, isPlaying);
	const isPast = useStore(run.store, ({ cursorUs }) => cursorUs !== null);
	const isLive = useLessonState((state) => state.activity === "running");
	const [Icon, text] = playing
		? [Pause, labels.pause]
		: isPast || isLive || locked
			? [Play, labels.play]
			: [RotateCcw, labels.again];
	return (
		<button
			type="button"
			className="button lesson-play"
			aria-disabled={locked}
			title={locked ? lockedReason : undefined}
			onClick={() => (locked ? undefined : void lesson.player.togglePlay())}
		>
			<Icon aria-hidden="true" /> {text}
		</button>
	);
}
