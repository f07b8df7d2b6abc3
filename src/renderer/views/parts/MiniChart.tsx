/** A small uPlot line chart with a text summary for screen readers. */
import type { ReactElement } from "react";
import { LinePlot } from "../../drawing/LinePlot.tsx";
import type { Curve, LineChart } from "../../drawing/line-chart.ts";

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

const seconds = (x: number): string => `${x} s`;

export function MiniChart({
	label,
	summary,
	heightPx = 150,
	hasLegend = true,
	xText = seconds,
	...chart
}: MiniChartProps): ReactElement {
	return (
		<figure className="view-chart" aria-label={`${label}: ${summary}`}>
			<figcaption>
				{label}
				{hasLegend && <CurveLegend curves={chart.curves} />}
			</figcaption>
			<LinePlot {...chart} heightPx={heightPx} xText={xText} />
		</figure>
	);
}

/** Legend: a line sample and name for each curve. */
export function CurveLegend({ curves }: { readonly curves: readonly Curve[] }): ReactElement {
	return (
		<>
			{curves.map(({ name, colour, dash }) => (
				<span key={name} className="key">
					<svg width="1.75em" height="0.5em" viewBox="0 0 26 8" aria-hidden="true">
						<path d="M0 4h26" stroke={`var(--${colour})`} strokeWidth="3" strokeDasharray={dash?.join(" ")} />
					</svg>
					{name}
				</span>
			))}
		</>
	);
}
