/** Shows the note or turning point at which a watched session has stopped. Screen readers hear its text. */
import { type ReactElement, useEffect, useRef } from "react";
import { measureTextWidth, prepareCanvas, scaledCanvasSize } from "../../../drawing/canvas.ts";
import { CanvasSurface } from "../../../drawing/canvas-surface.ts";
import { ChangeDetector } from "../../../drawing/change-detector.ts";
import { frameScheduler } from "../../../drawing/page-frames.ts";
import { useStore } from "../../../state/store.ts";
import { readPalette } from "../../../state/theme.ts";
import { strings } from "../../../strings.ts";
import type { Stop } from "../state/notes/stops.ts";
import { paintStopBubble } from "./stop-bubble.ts";
import type { TopologyView } from "./topology-view.ts";

export function StopBubble({ view }: { readonly view: TopologyView }): ReactElement {
	const { watch, story } = view.run;
	const stop = useStore(watch.store, ({ current }) => current);
	const stopCount = useStore(watch.store, ({ stops }) => stops?.length ?? 0);
	// A story has bubbles of its own.
	const hasStory = useStore(story.store, ({ open }) => open !== null);
	return (
		<>
			{stop !== null && !hasStory && <BubbleCanvas view={view} stop={stop} stopCount={stopCount} />}
			<p className="hidden-visually stop-text" aria-live="polite">
				{stop !== null && `${strings.watch.heading(stop, stopCount)}: ${stop.text}`}
			</p>
		</>
	);
}

interface BubbleCanvasProps {
	readonly view: TopologyView;
	readonly stop: Stop;
	readonly stopCount: number;
}

function BubbleCanvas({ view: { graph }, stop, stopCount }: BubbleCanvasProps): ReactElement {
	const canvasRef = useRef<HTMLCanvasElement>(null);
	useEffect(() => {
		const canvas = canvasRef.current;
		if (canvas === null) return;
		const inputs = new ChangeDetector();
		let isOutdated = true;
		const unregister = frameScheduler.register({
			update: () => false,
			repaintUrgency() {
				if (inputs.hasChanged(graph.version, readPalette())) isOutdated = true;
				return isOutdated && "now";
			},
			paint() {
				isOutdated = false;
				const size = scaledCanvasSize(canvas);
				const context = prepareCanvas(canvas, size);
				if (context === null) return;
				const surface = new CanvasSurface(context, measureTextWidth);
				paintStopBubble(surface, { stop, stopCount, graph, size, palette: readPalette() });
			},
		});
		frameScheduler.wake();
		return unregister;
	}, [graph, stop, stopCount]);
	return <canvas ref={canvasRef} className="topology-overlay stop-bubble" />;
}
