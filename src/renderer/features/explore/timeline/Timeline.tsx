/**
 * The timeline view: a space-time diagram on a canvas with zoom, pan, four time bases, and lanes that can be hidden and
 * reordered. Fully keyboard-operable.
 */
import { type ReactElement, type ReactNode, useEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import type { Band } from "../../../../application/drawing/bands.ts";
import { bandSentence } from "../../../../application/drawing/timeline/band-labels.ts";
import { nameColumnPx } from "../../../../application/drawing/timeline/timeline-scene.ts";
import { useActiveTheme } from "../../../drawing/use-theme.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { textScale } from "../../../state/text-size.ts";
import { strings } from "../../../strings.ts";
import { isPlaying } from "../state/run-state.ts";
import { DiagramCanvas } from "./DiagramCanvas.tsx";
import { Diagram } from "./diagram.ts";
import { TimelineLegend } from "./TimelineLegend.tsx";
import { TimelineOptions } from "./TimelineOptions.tsx";
import type { EventSubset, VisibleData } from "./timeline-loader.ts";

const labels = strings.timeline;
const listedBandsMax = 60;
/** A timeline of this height shows its legend, unless the user hides it. */
const legendHeightPxMin = 350;

interface TimelineProps {
	/** An element outside the timeline that shows its bar, to leave the height to the lanes. */
	readonly barPlace?: HTMLElement | null;
	/** Further items of the Options menu. */
	readonly layoutItems?: ReactNode;
}

export function Timeline({ barPlace, layoutItems }: TimelineProps): ReactElement {
	const run = useRun();
	const box = useRef<HTMLElement>(null);
	const [isTall, setTall] = useState(false);
	const [legendChoice, setLegendChoice] = useState<boolean | null>(null);
	const canvas = useRef<HTMLCanvasElement>(null);
	const [diagram, setDiagram] = useState<Diagram | null>(null);
	const [, setVersion] = useState(0);
	const timeBase = useRunState((state) => state.timeBase);
	const lanes = useRunState((state) => state.lanes);
	const playing = useRunState(isPlaying);
	const theme = useActiveTheme();
	const committedCount = useRunState((state) => (isPlaying(state) ? -1 : state.run.committedEvents));

	useEffect(() => {
		const element = canvas.current;
		if (element === null) return;
		const newDiagram = new Diagram(run, element);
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
			if (x < nameColumnPx) newDiagram.lanes.scrollBy(event.deltaY);
			else if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY))
				newDiagram.pan(event.deltaX + event.deltaY);
			else newDiagram.zoom(Math.exp(-event.deltaY / 300), x - nameColumnPx);
		};
		element.addEventListener("wheel", onWheel, { passive: false });
		setDiagram(newDiagram);
		return () => {
			newDiagram.dispose();
			unsubscribe();
			resizeObserver.disconnect();
			element.removeEventListener("wheel", onWheel);
		};
	}, [run]);

	useEffect(() => {
		if (timeBase && lanes && theme) diagram?.requestData();
		diagram?.invalidate();
	}, [diagram, timeBase, lanes, theme]);

	// Refetch on commit: a paused run's last events reach the file later, much later on a slow disk.
	useEffect(() => {
		if (committedCount >= 0) diagram?.onCommit();
	}, [diagram, committedCount]);

	const visible = diagram?.model.visible;
	const hasLegend = legendChoice ?? isTall;
	const bar = (
		<div className="timeline-bar">
			<span className="soft number" role="status">
				{visible && diagram.model.isCountCurrent && formatEventCount(visible, diagram.part, playing)}
			</span>
			{visible && visible.bandsOmitted > 0 && (
				<span className="chip warning" title={labels.bandsOmittedHint}>
					{labels.bandsOmitted(visible.bandsOmitted)}
				</span>
			)}
			<TimelineOptions
				diagram={diagram}
				hasLegend={hasLegend}
				onLegendChange={setLegendChoice}
				layoutItems={layoutItems}
			/>
		</div>
	);
	return (
		<section ref={box} className="timeline-box" aria-label={strings.stage.names.timeline}>
			{barPlace ? createPortal(bar, barPlace) : bar}
			<DiagramCanvas canvas={canvas} diagram={diagram} />
			<p className="hidden-visually">{diagram?.cutDescription}</p>
			<FaultList bands={visible?.bands ?? []} omitted={visible?.bandsOmitted ?? 0} />
			{diagram && hasLegend && <TimelineLegend symbols={diagram.symbols} />}
		</section>
	);
}

/** Status text: how many events are in range and how they are drawn. */
function formatEventCount({ level, eventCount }: VisibleData, part: EventSubset | null, playing: boolean): string {
	if (part !== null)
		return labels.part({
			side: part.side,
			count: part.eventCount,
			total: Math.max(part.eventCount, eventCount),
			isPlaying: playing,
		});
	return level === "density" ? labels.density(eventCount, playing) : labels.exact(eventCount);
}

/** The fault bands as text for screen readers. */
function FaultList({
	bands,
	omitted,
}: {
	readonly bands: readonly Band[];
	readonly omitted: number;
}): ReactElement | null {
	const run = useRun();
	const headUs = useRunState((state) => state.listed?.view.virtualUs ?? state.run.virtualUs);
	if (bands.length === 0) return null;
	const unlistedCount = omitted + Math.max(0, bands.length - listedBandsMax);
	return (
		<ul className="hidden-visually" aria-label={labels.lastingFaults}>
			{bands.slice(0, listedBandsMax).map((band) => (
				<li key={`${band.index} ${band.kind} ${band.direction}`}>{bandSentence(band, run.plan, headUs)}</li>
			))}
			{unlistedCount > 0 && <li>{labels.moreFaults(unlistedCount)}</li>}
		</ul>
	);
}
