/** The workbench's time bar: play, scrubber, clock and speed. */
import { LoaderCircle, Pause, Play } from "lucide-react";
import type { ReactElement } from "react";
import { formatRunningTime } from "../../../shared/time-text.ts";
import { speedText } from "../../maths/speed-scale.ts";
import { useRun, useRunState } from "../../parts/context.ts";
import { strings } from "../../strings.ts";
import { isPlaying, shownUs } from "../run/state/run-state.ts";
import { Scrubber } from "../run/timeline/Scrubber.tsx";

const labels = strings.transport;
/** Slow enough to follow a message with a latency of some milliseconds. */
const speeds = [0.01, 0.1, 1, 10];

export function TimeRow(): ReactElement {
	const run = useRun();
	const playing = useRunState(isPlaying);
	const speed = useRunState((state) => state.speed);
	const clock = useRunState((state) => formatRunningTime(shownUs(state)));
	// Meanwhile the drawing still shows an earlier or later time.
	const isReading = useRunState((state) => state.busy === "reading");
	const playLabel = playing ? labels.pause : labels.play;
	const Icon = playing ? Pause : Play;
	const speedLabel = strings.workbench.speed(speedText(speed));
	const slower = speeds.findLast((candidate) => speed === "max" || candidate < speed) ?? Math.max(...speeds);
	return (
		<section className="workbench-time" aria-label={labels.label}>
			<button
				type="button"
				className="button icon"
				aria-label={playLabel}
				title={`${playLabel} (Space)`}
				onClick={() => void run.togglePlay()}
			>
				<Icon size={18} fill="currentColor" aria-hidden="true" />
			</button>
			<Scrubber />
			<span className="number" role="timer" aria-live="off">
				{isReading ? <LoaderCircle size={16} className="turning" aria-label={strings.run.reading} /> : clock}
			</span>
			<button
				type="button"
				className="button quiet number"
				aria-label={speedLabel}
				title={speedLabel}
				onClick={() => void run.setSpeed(slower)}
			>
				{speedText(speed)}
			</button>
		</section>
	);
}
