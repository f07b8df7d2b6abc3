/** The measurement behind the status sentence: the work that was served, failed or waits, up to the displayed time. */
import type { ReactElement } from "react";
import { stepsMax, type WorkRow } from "../../../../../shared/health/health.ts";
import { formatShortDuration } from "../../../../../shared/time-text.ts";
import { formatThousands } from "../../../../../shared/units.ts";
import { useRun } from "../../../../parts/context.ts";
import { Scroll } from "../../../../parts/Scroll.tsx";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import { accountFeedOf } from "../../state/feeds/turning-point-feed.ts";
import { chartPaths, chartReach, describeWork, type WorkSeries, workSeries } from "./work-chart.ts";
import "./work.css";

const labels = strings.overview.work;
/** Leaves room for the outline of the highest bar. */
const viewReach = chartReach + 1;

export function Work(): ReactElement | null {
	const { rows, stepUs } = useStore(accountFeedOf(useRun()), ({ health }) => health.work);
	if (rows.length === 0) return null;
	return (
		<Scroll label={labels.heading} className="overview-work scroll">
			<header>
				<h2>{labels.heading}</h2>
				<span className="work-range" aria-hidden="true">
					<span>0</span> <span>{formatShortDuration(stepsMax * stepUs)}</span>
				</span>
				{workSeries.map((series) => (
					<Key key={series} series={series} />
				))}
			</header>
			<ul>
				{rows.map((row) => (
					<Row key={row.label} row={row} stepUs={stepUs} />
				))}
			</ul>
		</Scroll>
	);
}

/** The heading of a column, with a sample of its shape in the charts. */
function Key({ series }: { readonly series: WorkSeries }): ReactElement {
	return (
		<span className="work-key" aria-hidden="true">
			<svg viewBox="0 0 10 12" aria-hidden="true">
				<rect className={`work-${series}`} x={2.5} y={series === "served" ? 0.5 : 6} width={5} height={5.5} />
				<path className="work-axis" d="M0 6h10" />
			</svg>
			{labels.series[series]}
		</span>
	);
}

interface RowProps {
	readonly row: WorkRow;
	readonly stepUs: number;
}

/** The chart always has room for all steps, so that its bars stay in place while the run plays. */
function Row({ row, stepUs }: RowProps): ReactElement {
	const description = describeWork(row, stepUs);
	const paths = chartPaths(row);
	return (
		<li className={row.key === null ? undefined : "is-key"} title={description}>
			<span className="work-label" aria-hidden="true">
				{row.key ?? row.label}
			</span>
			<svg
				className="work-chart"
				role="img"
				aria-label={description}
				viewBox={`0 ${-viewReach} ${stepsMax} ${2 * viewReach}`}
				preserveAspectRatio="none"
			>
				<path className="work-waiting" d={paths.waiting} />
				<path className="work-served" d={paths.served} />
				<path className="work-failed" d={paths.failed} />
				<path className="work-axis" d={`M0 0H${stepsMax}`} />
			</svg>
			<Count count={row.servedCount} />
			<Count count={row.failedCount} tone={row.failedCount > 0 ? "bad" : undefined} />
			<Count count={row.waitingCount} tone={row.overdueCount > 0 ? "warning" : undefined} />
		</li>
	);
}

function Count({
	count,
	tone,
}: {
	readonly count: number;
	readonly tone?: "bad" | "warning" | undefined;
}): ReactElement {
	return (
		<span className={tone === undefined ? "work-count" : `work-count is-marked tone-${tone}`} aria-hidden="true">
			{formatThousands(count)}
		</span>
	);
}
