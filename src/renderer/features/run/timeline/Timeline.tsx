/**
 * The timeline view: the nodes' states or every event on a canvas, with zoom, pan, and lanes that can be hidden and
 * reordered. Fully keyboard-operable.
 */
import { type ReactElement, useEffect, useRef, useState } from "react";
import { useActiveTheme } from "../../../drawing/use-theme.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { textScale } from "../../../state/text-size.ts";
import { strings } from "../../../strings.ts";
import { TabRowMenu } from "../actions/TabRowMenu.tsx";
import { isPlaying } from "../state/run-state.ts";
import { DiagramCanvas } from "./DiagramCanvas.tsx";
import { Diagram } from "./diagram.ts";
import { EventLegend, StateLegend } from "./TimelineLegend.tsx";
import { TimelineMenu } from "./TimelineMenu.tsx";
import { EventText, StateText } from "./TimelineText.tsx";

const labels = strings.timeline;
/** A timeline of this height shows its legend, unless the user hides it. */
const legendHeightPxMin = 350;

interface TimelineProps {
	/** Lessons describe and select single events. */
	readonly isInLesson?: boolean;
}

export function Timeline({ isInLesson = false }: TimelineProps): ReactElement {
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
			const x = (event.clientX - element.getBoundingClientRect().x) / newDiagram.size.scale;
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
	const layout = diagram?.isEveryEvent === false ? diagram.states.layout : null;
	return (
		<section ref={box} className="timeline-box" aria-label={strings.tabs.names.timeline}>
			<DiagramCanvas canvas={canvas} diagram={diagram} />
			{hasLegend && diagram?.isEveryEvent && <EventLegend symbols={diagram.events.symbols} />}
			<div className="timeline-foot">
				{hasLegend && layout?.arrows.lines.length === 0 && <StateLegend layout={layout} />}
				{diagram && (diagram.isEveryEvent ? <EventText diagram={diagram} /> : <StateText diagram={diagram} />)}
				<fieldset className="segmented" aria-label={labels.range}>
					<button type="button" aria-pressed={diagram?.zoomMode === "wholeRun"} onClick={() => diagram?.showWholeRun()}>
						{labels.wholeRun}
					</button>
					<button type="button" aria-pressed={diagram?.zoomMode === "closeUp"} onClick={() => diagram?.showCloseUp()}>
						{labels.closeUp}
					</button>
				</fieldset>
				<TabRowMenu>
					<TimelineMenu diagram={diagram} hasLegend={hasLegend} onLegendChange={setLegendChoice} />
				</TabRowMenu>
			</div>
		</section>
	);
}
