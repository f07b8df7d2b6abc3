/**
 * The timeline view: the nodes' states or every event on a canvas, with zoom, pan, and lanes that can be hidden and
 * reordered. Fully keyboard-operable.
 */
import { type ReactElement, type ReactNode, useEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import { useActiveTheme } from "../../../drawing/use-theme.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { textScale } from "../../../state/text-size.ts";
import { strings } from "../../../strings.ts";
import { isPlaying } from "../state/run-state.ts";
import { DiagramCanvas } from "./DiagramCanvas.tsx";
import { Diagram } from "./diagram.ts";
import { TimelineLegend } from "./TimelineLegend.tsx";
import { TimelineOptions } from "./TimelineOptions.tsx";
import { EventText, StateText } from "./TimelineText.tsx";

const labels = strings.timeline;
/** A timeline of this height shows its legend, unless the user hides it. */
const legendHeightPxMin = 350;

interface TimelineProps {
	/** An element outside the timeline that shows its bar, to leave the height to the lanes. */
	readonly barPlace?: HTMLElement | null;
	/** Further items of the Options menu. */
	readonly layoutItems?: ReactNode;
	/** Lessons describe and select single events. */
	readonly isInLesson?: boolean;
}

export function Timeline({ barPlace, layoutItems, isInLesson = false }: TimelineProps): ReactElement {
	const run = useRun();
	const box = useRef<HTMLElement>(null);
	const [isTall, setTall] = useState(false);
	const [legendChoice, setLegendChoice] = useState<boolean | null>(null);
	const canvas = useRef<HTMLCanvasElement>(null);
	const [diagram, setDiagram] = useState<Diagram | null>(null);
	const [, setVersion] = useState(0);
	const timeBase = useRunState((state) => state.timeBase);
	const lanes = useRunState((state) => state.lanes);
	const theme = useActiveTheme();
	const committedCount = useRunState((state) => (isPlaying(state) ? -1 : state.run.committedEvents));
	// For the clock, which then shows microseconds.
	const isCloseUp = diagram?.zoomMode === "closeUp";
	useEffect(() => {
		run.store.set({ isCloseUp });
		return () => run.store.set({ isCloseUp: false });
	}, [run, isCloseUp]);

	useEffect(() => {
		const element = canvas.current;
		if (element === null) return;
		const newDiagram = new Diagram(run, element, { isInLesson });
		newDiagram.onChange = () => setVersion((version) => version + 1);
		const unsubscribe = run.store.subscribe(newDiagram.onState);
		const resizeObserver = new ResizeObserver(() => {
			newDiagram.resize();
			setTall((box.current?.clientHeight ?? 0) >= legendHeightPxMin * textScale());
		});
		resizeObserver.observe(element);
		const onWheel = (event: WheelEvent): void => {
			event.preventDefault();
			const x = (event.clientX - element.getBoundingClientRect().x) / textScale();
			const { picture } = newDiagram;
			if (x < picture.edges.leftPx) picture.lanes.scrollBy(event.deltaY);
			else if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY))
				newDiagram.pan(event.deltaX + event.deltaY);
			else newDiagram.zoom(Math.exp(-event.deltaY / 300), x);
		};
		element.addEventListener("wheel", onWheel, { passive: false });
		setDiagram(newDiagram);
		return () => {
			newDiagram.dispose();
			unsubscribe();
			resizeObserver.disconnect();
			element.removeEventListener("wheel", onWheel);
		};
	}, [run, isInLesson]);

	useEffect(() => {
		if (timeBase && lanes && theme) diagram?.picture.requestData();
		diagram?.invalidate();
	}, [diagram, timeBase, lanes, theme]);

	// Refetch on commit: a paused run's last events reach the file later, much later on a slow disk.
	useEffect(() => {
		if (committedCount >= 0) diagram?.onCommit();
	}, [diagram, committedCount]);

	const hasLegend = legendChoice ?? isTall;
	const bar = (
		<div className="timeline-bar">
			<fieldset className="segmented" aria-label={labels.range}>
				<button type="button" aria-pressed={diagram?.zoomMode === "wholeRun"} onClick={() => diagram?.showWholeRun()}>
					{labels.wholeRun}
				</button>
				<button type="button" aria-pressed={diagram?.zoomMode === "closeUp"} onClick={() => diagram?.showCloseUp()}>
					{labels.closeUp}
				</button>
			</fieldset>
			<TimelineOptions
				diagram={diagram}
				hasLegend={hasLegend}
				onLegendChange={setLegendChoice}
				layoutItems={layoutItems}
			/>
		</div>
	);
	return (
		<section ref={box} className="timeline-box" aria-label={strings.tabs.names.timeline}>
			{barPlace ? createPortal(bar, barPlace) : bar}
			<DiagramCanvas canvas={canvas} diagram={diagram} />
			{diagram && (diagram.isEveryEvent ? <EventText diagram={diagram} /> : <StateText diagram={diagram} />)}
			{diagram?.isEveryEvent && hasLegend && <TimelineLegend symbols={diagram.events.symbols} />}
		</section>
	);
}
