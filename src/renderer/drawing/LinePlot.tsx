/** The canvas of a line chart. It is hidden from screen readers, so the caller supplies a summary or a table. */
import { type ReactElement, useEffect, useRef } from "react";
import { type LineChart, LineChartPainter } from "./line-chart.ts";
import { frameScheduler } from "./page-frames.ts";
import { useTextScale } from "./use-text-scale.ts";

export function LinePlot(chart: LineChart): ReactElement {
	const containerRef = useRef<HTMLDivElement>(null);
	const scale = useTextScale();
	const painterRef = useRef<LineChartPainter | null>(null);
	useEffect(() => {
		if (containerRef.current === null) return;
		const painter = new LineChartPainter(containerRef.current, frameScheduler.wake);
		painterRef.current = painter;
		const unregister = frameScheduler.register(painter);
		return () => {
			unregister();
			painter.destroy();
		};
	}, []);
	useEffect(() => {
		painterRef.current?.setChart({ ...chart, scale });
		frameScheduler.wake();
	}, [chart, scale]);
	// The height is reserved before the first paint, so that the content below does not move.
	const height = chart.heightPx === undefined ? "100%" : Math.round(chart.heightPx * scale);
	return <div ref={containerRef} style={{ height }} aria-hidden="true" />;
}
