/** A small uPlot line chart with a text summary for screen readers. */
import { type ReactElement, useEffect, useRef, useSyncExternalStore } from "react";
import { useApp } from "../../parts/context.ts";
import { type Curve, drawLineChart, type LineChart } from "../../parts/line-chart.ts";
import { useStore } from "../../state/store.ts";

export interface MiniChartProps extends Omit<LineChart, "heightPx" | "xText"> {
	readonly label: string;
	/** One sentence for screen readers. */
	readonly summary: string;
	readonly heightPx?: number;
	/** Whether to show a legend; a single curve needs none. */
	readonly hasLegend?: boolean;
	/** Formats x values. Defaults to seconds. */
	readonly xText?: (x: number) => string;
}

/** The system colour scheme can change while the page is open, and a canvas must then be redrawn. */
const darkSchemeQuery = (): MediaQueryList => matchMedia("(prefers-color-scheme: dark)");
function subscribeToColourScheme(listener: () => void): () => void {
	const query = darkSchemeQuery();
	query.addEventListener("change", listener);
	return () => query.removeEventListener("change", listener);
}

const seconds = (x: number): string => `${x} s`;

export function MiniChart({ label, summary, heightPx = 150, hasLegend = true, xText = seconds, ...chart }: MiniChartProps): ReactElement {
	const app = useApp();
	const theme = useStore(app.store, (state) => state.theme);
	const isDark = useSyncExternalStore(
		subscribeToColourScheme,
		() => darkSchemeQuery().matches,
		() => false,
	);
	const containerRef = useRef<HTMLDivElement>(null);
	const { xs, curves } = chart;
	// Redraw only when the content changes, not the object identities.
	const contentKey = JSON.stringify([xs, curves, chart.limit, chart.markX, chart.yMax, chart.xRange, heightPx, theme, isDark]);
	const latestChart = useRef<LineChart | null>(null);
	latestChart.current = { ...chart, heightPx, xText };
	useEffect(() => {
		const container = containerRef.current;
		if (container === null || latestChart.current === null || contentKey === "") return;
		return drawLineChart(container, latestChart.current);
	}, [contentKey]);
	return (
		<figure className="view-chart" aria-label={`${label}: ${summary}`}>
			<figcaption>
				{label}
				{hasLegend && <CurveLegend curves={curves} />}
			</figcaption>
			<div ref={containerRef} aria-hidden="true" />
		</figure>
	);
}

/** Legend: a line sample and name for each curve. */
export function CurveLegend({ curves }: { readonly curves: readonly Curve[] }): ReactElement {
	return (
		<>
			{curves.map(({ name, colour, dash }) => (
				<span key={name} className="key">
					<svg width="26" height="8" aria-hidden="true">
						<path d="M0 4h26" stroke={`var(--${colour})`} strokeWidth="3" strokeDasharray={dash?.join(" ")} />
					</svg>
					{name}
				</span>
			))}
		</>
	);
}
