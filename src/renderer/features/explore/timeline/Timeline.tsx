/**
 * The timeline view: a space-time diagram on a canvas with zoom, pan, four time bases, and lanes that can be hidden and
 * reordered. Fully keyboard-operable.
 */
import { Maximize, ZoomIn, ZoomOut } from "lucide-react";
import { memo, type ReactElement, useEffect, useRef, useState } from "react";
import type { Band } from "../../../../application/drawing/bands.ts";
import { bandSentence } from "../../../../application/drawing/timeline/band-labels.ts";
import { nameColumnPx } from "../../../../application/drawing/timeline/timeline-scene.ts";
import { useActiveTheme } from "../../../drawing/use-theme.ts";
import { useRun, useRunState } from "../../../parts/context.ts";
import { textScale } from "../../../state/text-size.ts";
import { strings } from "../../../strings.ts";
import { isPlaying, type TimeBase, timeBases } from "../state/run-state.ts";
import { DiagramCanvas } from "./DiagramCanvas.tsx";
import { Diagram } from "./diagram.ts";
import { LaneList } from "./LaneList.tsx";
import { TimelineLegend, TimelineLegendButton } from "./TimelineLegend.tsx";
import type { EventSubset, VisibleData } from "./timeline-loader.ts";

const labels = strings.timeline;
const listedBandsMax = 60;

export function Timeline(): ReactElement {
	const run = useRun();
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
		const resizeObserver = new ResizeObserver(() => newDiagram.resize());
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
	return (
		<section className="timeline-box" aria-label={strings.stage.names.timeline}>
			<div className="timeline-bar">
				<select
					className="select time-base"
					aria-label={labels.base}
					value={timeBase}
					onChange={(event) => run.panels.setTimeBase(event.target.value as TimeBase)}
				>
					{timeBases.map((base) => (
						<option key={base} value={base}>
							{labels.bases[base]}
						</option>
					))}
				</select>
				<span className="soft number" role="status">
					{visible && diagram.model.isCountCurrent && formatEventCount(visible, diagram.part, playing)}
				</span>
				{visible && visible.bandsOmitted > 0 && (
					<span className="chip warning" title={labels.bandsOmittedHint}>
						{labels.bandsOmitted(visible.bandsOmitted)}
					</span>
				)}
				<span style={{ marginInlineStart: "auto" }} />
				<Controls diagram={diagram} symbols={diagram?.symbols} />
			</div>
			<DiagramCanvas canvas={canvas} diagram={diagram} />
			<p className="hidden-visually">{diagram?.cutDescription}</p>
			<FaultList bands={visible?.bands ?? []} omitted={visible?.bandsOmitted ?? 0} />
			{diagram && <TimelineLegend symbols={diagram.symbols} />}
		</section>
	);
}

interface ControlsProps {
	readonly diagram: Diagram | null;
	readonly symbols: Diagram["symbols"] | undefined;
}

/** Memoised, because the timeline renders for each response during play. */
const Controls = memo(function Controls({ diagram, symbols }: ControlsProps): ReactElement {
	const zoom = (factor: number): void => diagram?.zoomAtCursor(factor);
	return (
		<>
			{symbols && <TimelineLegendButton symbols={symbols} />}
			<LaneList />
			<button
				type="button"
				className="button icon quiet"
				aria-label={labels.zoomOut}
				title={labels.zoomOut}
				onClick={() => zoom(0.5)}
			>
				<ZoomOut size={17} aria-hidden="true" />
			</button>
			<button
				type="button"
				className="button icon quiet"
				aria-label={labels.zoomIn}
				title={labels.zoomIn}
				onClick={() => zoom(2)}
			>
				<ZoomIn size={17} aria-hidden="true" />
			</button>
			<button
				type="button"
				className="button icon quiet"
				aria-label={labels.fit}
				title={labels.fit}
				onClick={() => diagram?.showAll()}
			>
				<Maximize size={17} aria-hidden="true" />
			</button>
		</>
	);
});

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
