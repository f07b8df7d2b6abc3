/** The space-time diagram of lessons, fitted to its box, and the query for its messages. */
import { type ReactElement, type ReactNode, useRef } from "react";
import { arrowSentence } from "../../../drawing/event-timeline/arrow-labels.ts";
import {
	createEventLocator,
	drawLessonTimeline,
	type EventLocator,
	type LessonTimeline,
} from "../../../drawing/event-timeline/lesson-timeline.ts";
import { nameColumnPx } from "../../../drawing/event-timeline/timeline-scene.ts";
import type { DiagramArrow } from "../../../drawing/event-timeline/timeline-types.ts";
import { pagePalette as palette } from "../../../drawing/palette.ts";
import { estimateWidth } from "../../../drawing/text/fonts.ts";
import type { FactHistory } from "../../../shared/view/view.ts";
import { Painted } from "../../drawing/Painted.tsx";
import { strings } from "../../strings.ts";
import { readFactHistory } from "./fact-history.ts";
import { useDrawingSize } from "./use-drawing-size.ts";
import type { LogQuery } from "./use-log-query.ts";
import "./space-time-diagram.css";

const queriedMessagesMax = 5_000;
/** The texts of the run screen's timeline are too small for a lesson. */
const defaultZoom = 1.2;
const nameFontPx = 14;
const namePaddingPx = 20;

type Logged<Note> = Pick<LessonTimeline, "arrows" | "shownUs"> & { readonly notes: readonly Note[] };

/** With `endUs`, the whole period is read once. Otherwise it ends at the displayed time. */
export function timelineQuery<Note>(
	listNotes: (history: FactHistory, messages: readonly DiagramArrow[]) => readonly Note[],
	{ fromUs, endUs }: { readonly fromUs: number; readonly endUs?: number | undefined },
): LogQuery<Logged<Note>> {
	return {
		refreshIntervalMs: 250,
		...(endUs !== undefined && { timeOf: () => endUs }),
		async read(run, toUs, signal) {
			const { plan } = run;
			const sent = await run.queryLog("log.messages", { fromUs, toUs, nodes: null, limit: queriedMessagesMax }, signal);
			const facts = await readFactHistory((request) => run.queryLog("log.events", request, signal), toUs);
			if (sent === undefined || facts === undefined) return undefined;
			const history = { plan, facts, nameOf: ({ name }: { readonly name: number }) => plan.names[name] ?? "" };
			return { arrows: sent.messages, notes: listNotes(history, sent.messages), shownUs: toUs };
		},
	};
}

interface SpaceTimeDiagramProps {
	readonly timeline: LessonTimeline;
	readonly zoom?: number;
	/** Renders elements over the diagram. `locate` gives positions in percent of its box. */
	readonly renderOverlay?: (locate: EventLocator) => ReactNode;
}

export function SpaceTimeDiagram({ timeline, zoom = defaultZoom, renderOverlay }: SpaceTimeDiagramProps): ReactElement {
	const containerRef = useRef<HTMLDivElement>(null);
	const outerSize = useDrawingSize(containerRef);
	if (outerSize === null) return <div ref={containerRef} className="space-time" />;
	const { plan, nodes, arrows, shownUs } = timeline;
	// Short names need only a part of their column.
	const namesPx = Math.max(0, ...nodes.map((node) => estimateWidth(plan.nodes[node]?.name ?? "", nameFontPx)));
	const leftPx = Math.max(0, nameColumnPx - namesPx - namePaddingPx);
	const visiblePx = outerSize.width / zoom;
	const size = { width: visiblePx + leftPx, height: outerSize.height / zoom };
	const arrived = arrows.filter(({ endUs }) => endUs <= shownUs);
	const locate = createEventLocator(timeline, size, palette);
	return (
		<div ref={containerRef} className="space-time">
			<svg viewBox={`${leftPx} 0 ${visiblePx} ${size.height}`} role="img" aria-label={strings.lesson.timeline.label}>
				<desc>{arrived.map((arrow) => arrowSentence(arrow, plan)).join(". ")}</desc>
				<Painted paint={(surface) => drawLessonTimeline({ surface, palette }, size, timeline)} />
			</svg>
			{renderOverlay?.((event) => {
				const { x, y } = locate(event);
				return { x: (100 * (x - leftPx)) / visiblePx, y: (100 * y) / size.height };
			})}
		</div>
	);
}
