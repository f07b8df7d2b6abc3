/** The counts and the chart of all work up to the displayed time. */
import type { ReactElement } from "react";
import { stepsMax } from "../../../../../shared/health/health.ts";
import { formatShortDuration } from "../../../../../shared/time-text.ts";
import { formatThousands } from "../../../../../shared/units.ts";
import { useRun } from "../../../../parts/context.ts";
import { useStore } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import type { Pair } from "../../state/comparison/run-differences.ts";
import { accountFeedOf } from "../../state/feeds/turning-point-feed.ts";
import type { RunController } from "../../state/run-controller.ts";
import { type ChartedWork, describeWork, highestStack, stackedBars, totalWork } from "../overview/work-chart.ts";

const labels = strings.overview;
const stepsPerBar = 4;

export function WorkSummary(): ReactElement | null {
	const { rows, stepUs } = useStore(accountFeedOf(useRun()), ({ health }) => health.work);
	const row = totalWork(rows);
	if (row === null) return null;
	return (
		<div className="run-summary-part">
			<h2>{labels.summary.work(row.label)}</h2>
			<Counts row={row} />
			<Chart row={row} stepUs={stepUs} />
		</div>
	);
}

interface ComparedWorkProps {
	readonly runs: Pair<RunController>;
	readonly name: string;
}

/** The work of one of two compared runs, on the scale of both. */
export function ComparedWork({ runs, name }: ComparedWorkProps): ReactElement | null {
	const { rows, stepUs } = useStore(accountFeedOf(useRun()), ({ health }) => health.work);
	const left = useStore(accountFeedOf(runs[0]), ({ health }) => health.work.rows);
	const right = useStore(accountFeedOf(runs[1]), ({ health }) => health.work.rows);
	const row = totalWork(rows);
	if (row === null) return null;
	const countMax = Math.max(...[left, right].map((own) => highestStack(totalWork(own) ?? row, stepsPerBar)));
	return (
		<div className="beside-work">
			<strong>{name}</strong>
			<Counts row={row} />
			<Chart row={row} stepUs={stepUs} countMax={countMax} />
		</div>
	);
}

/** Some work is always under way, so waiting work counts only once it is overdue. */
function Counts({ row }: { readonly row: ChartedWork }): ReactElement {
	const { series } = labels.work;
	const troubles = [
		{ count: row.failedCount, word: series.failed, tone: "bad" },
		{ count: row.overdueCount > 0 ? row.waitingCount : 0, word: series.waiting, tone: "warning" },
	].filter(({ count }) => count > 0);
	return (
		<p className="run-summary-counts">
			<span className="tone-good">{labels.work.served(row.servedCount, "", row.lateCount)}</span>
			{troubles.flatMap(({ count, word, tone }) => [
				" · ",
				<span key={word} className={`tone-${tone}`}>{`${formatThousands(count)} ${word}`}</span>,
			])}
		</p>
	);
}

interface ChartProps {
	readonly row: ChartedWork;
	readonly stepUs: number;
	readonly countMax?: number;
}

function Chart({ row, stepUs, countMax }: ChartProps): ReactElement {
	return (
		<div role="img" aria-label={describeWork(row, stepUs)}>
			<div className="run-summary-bars" style={{ gridTemplateColumns: `repeat(${stepsMax / stepsPerBar}, 1fr)` }}>
				{stackedBars(row, stepsPerBar, countMax).map(({ step, served, failed }) => (
					<div key={step}>
						{failed > 0 && <span className="is-failed" style={{ flexGrow: failed }} />}
						{served > 0 && <span style={{ flexGrow: served }} />}
					</div>
				))}
			</div>
			<p className="run-summary-axis">
				<span>0</span> <span>{formatShortDuration(stepsMax * stepUs)}</span>
			</p>
		</div>
	);
}
