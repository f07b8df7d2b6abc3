/**
 * The scrubber: a slider over the whole run, drawn on a canvas and backed by a native range input. Moving it back shows
 * the past; moving it ahead runs to that time.
 */

import { type KeyboardEvent, type PointerEvent, type ReactElement, useEffect, useRef, useState } from "react";
import { formatStopwatch } from "../../../../shared/time-text.ts";
import { frameScheduler } from "../../../drawing/page-frames.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { accountFeedOf } from "../state/feeds/turning-point-feed.ts";
import { horizonUs, listedUs } from "../state/run-state.ts";
import { NotePins } from "./NotePins.tsx";
import { describeMarks, describePeriods, snapSliderMove } from "./scrubber-model.ts";
import { ScrubberPainter } from "./scrubber-painter.ts";
import "./scrubber-bar.css";

const labels = strings.transport;
const stepCount = 2_000;
const snapPx = 5;
const wholeRun = { fromUs: 0, toUs: Infinity };

export function Scrubber(): ReactElement {
	const run = useRun();
	const canvas = useRef<HTMLCanvasElement>(null);
	const painter = useRef<ScrubberPainter | null>(null);
	// The planned faults would give away a lesson's predictions.
	const showsPlanned = useStore(useApp().store, (state) => state.lesson === null);
	// The canvas follows every snapshot; the input needs only the throttled time. Keys add to the goal of a run ahead.
	const us = useRunState((state) => state.runAhead?.toUs ?? Math.floor(listedUs(state)));
	const untilUs = useRunState(horizonUs);
	const marksOmitted = useRunState((state) => state.marksOmitted);
	const nextFault = useRunState(({ plannedFaults }) => {
		const next = showsPlanned ? plannedFaults.filter(({ atUs }) => atUs === plannedFaults[0]?.atUs) : [];
		return describeMarks(next).join(", ");
	});
	const periods = useStore(accountFeedOf(run), ({ health }) => describePeriods(health, wholeRun).join("; "));
	const description = [nextFault === "" ? "" : labels.nextFault(nextFault), periods].filter((text) => text !== "");
	const [hoverText, setHoverText] = useState("");
	/** Set while a pointer holds the thumb. A run cannot be taken back, so it goes to `aheadUs` only on release. */
	const drag = useRef<{ aheadUs: number | null } | null>(null);
	const [aheadUs, setAheadUs] = useState<number | null>(null);
	const [bandWidthPx, setBandWidthPx] = useState(0);
	const stepUs = Math.max(1, Math.round(untilUs / stepCount));
	useEffect(() => {
		if (canvas.current === null) return;
		const account = accountFeedOf(run);
		const created = new ScrubberPainter(run.store, account.store, canvas.current, { showsPlanned });
		painter.current = created;
		setBandWidthPx(created.bandWidthPx);
		const resizeObserver = new ResizeObserver(() => {
			created.resize();
			setBandWidthPx(created.bandWidthPx);
			frameScheduler.wake();
		});
		resizeObserver.observe(canvas.current);
		const unregister = frameScheduler.register(created);
		const unsubscribe = run.store.subscribe(frameScheduler.wake);
		const unsubscribeAccount = account.subscribe(frameScheduler.wake);
		return () => {
			unsubscribe();
			unsubscribeAccount();
			unregister();
			resizeObserver.disconnect();
		};
	}, [run, showsPlanned]);
	useEffect(() => {
		painter.current?.preview(aheadUs);
		frameScheduler.wake();
	}, [aheadUs]);

	const onChange = (valueUs: number): void => {
		const pointerUs = drag.current === null ? null : (painter.current?.usPerPx ?? 0) * snapPx;
		const atUs = snapSliderMove({ valueUs, stepUs, fromUs: us, pointerUs }, { ...run.state.run, untilUs });
		if (drag.current === null) {
			void run.goTo(atUs);
			return;
		}
		drag.current.aheadUs = atUs > run.state.run.virtualUs && run.canRunAhead ? atUs : null;
		setAheadUs(drag.current.aheadUs);
		run.seek(atUs);
	};
	const endDrag = ({ type }: PointerEvent): void => {
		const goalUs = drag.current?.aheadUs ?? null;
		drag.current = null;
		setAheadUs(null);
		if (goalUs !== null && type === "pointerup") void run.goTo(goalUs);
	};
	const onKeyDown = (event: KeyboardEvent): void => {
		if (event.key !== "End" || !run.canRunAhead) return;
		// As elsewhere in the window, End returns from the past to the present before it ends the run.
		event.preventDefault();
		void run.toEnd();
	};
	const omittedText = marksOmitted > 0 ? labels.marksOmitted(marksOmitted) : undefined;
	return (
		<div className="scrubber">
			<canvas ref={canvas} />
			<input
				type="range"
				min={0}
				max={untilUs}
				step={stepUs}
				value={aheadUs ?? us}
				aria-label={labels.scrubber}
				aria-description={description.length === 0 ? undefined : description.join("; ")}
				title={hoverText === "" ? omittedText : hoverText}
				aria-valuetext={formatStopwatch(aheadUs ?? us).main}
				onChange={(event) => onChange(Number(event.target.value))}
				onKeyDown={onKeyDown}
				onPointerDown={({ button }) => {
					if (button === 0) drag.current = { aheadUs: null };
				}}
				onPointerUp={endDrag}
				onPointerCancel={endDrag}
				onPointerMove={({ nativeEvent }) => setHoverText(painter.current?.describeAt(nativeEvent).join("\n") ?? "")}
			/>
			<NotePins widthPx={bandWidthPx} />
		</div>
	);
}
