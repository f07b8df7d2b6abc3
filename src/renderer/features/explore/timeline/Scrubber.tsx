/** The scrubber: a slider over the whole run, drawn on a canvas and backed by a native range input. */
import { type ReactElement, useEffect, useRef } from "react";
import { clockText } from "../../../../shared/drawing/time-scale.ts";
import { frameScheduler } from "../../../drawing/page-frames.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";
import { listedUs } from "../state/run-state.ts";
import { ScrubberPainter } from "./scrubber-painter.ts";

export function Scrubber(): ReactElement {
	const run = useRun();
	const canvas = useRef<HTMLCanvasElement>(null);
	// The canvas follows every snapshot; the input needs only the throttled time, for screen readers.
	const us = useRunState((state) => Math.floor(listedUs(state)));
	const untilUs = useRunState((state) => state.run.untilUs);
	const marksOmitted = useRunState((state) => state.marksOmitted);
	useEffect(() => {
		if (canvas.current === null) return;
		const painter = new ScrubberPainter(run.store, canvas.current);
		const resizeObserver = new ResizeObserver(() => painter.resize());
		resizeObserver.observe(canvas.current);
		const unregister = frameScheduler.register(painter);
		return () => {
			unregister();
			resizeObserver.disconnect();
		};
	}, [run]);
	return (
		<div className="scrubber">
			<canvas ref={canvas} />
			<input
				type="range"
				min={0}
				max={untilUs}
				step={Math.max(1, Math.round(untilUs / 2_000))}
				value={us}
				aria-label={strings.transport.scrubber}
				title={marksOmitted > 0 ? strings.transport.marksOmitted(marksOmitted) : undefined}
				aria-valuetext={clockText(us).main}
				onChange={(event) => run.seek(Math.min(run.state.run.virtualUs, Number(event.target.value)))}
			/>
		</div>
	);
}
