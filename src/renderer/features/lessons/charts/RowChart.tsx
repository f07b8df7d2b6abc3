/**
 * A chart with one row of bars per series, for more series than a bar chart can distinguish. A row named after a node
 * selects that node.
 */
import type { CSSProperties, ReactElement, ReactNode } from "react";
import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import { formatAxisTime } from "../../../../shared/time-text.ts";
import type { BlockOf } from "../../../../teaching/lesson/lesson.ts";
import { formatSelected } from "../../../../teaching/lesson/progress/selection.ts";
import { useStore } from "../../../state/store.ts";
import { useInvitedClass } from "../../../views/drawing/invited-targets.ts";
import type { RunController } from "../../run/state/run-controller.ts";
import { useLessonState } from "../context.ts";
import type { LessonState } from "../state/lesson-state.ts";
import { ChartTable } from "./BarChart.tsx";
import { EmptyChart } from "./EmptyChart.tsx";
import { useChartData } from "./use-chart-data.ts";
import "./row-chart.css";

type Series = BlockOf<"show">["series"];

const barSeriesMax = 3;

export const needsRowChart = ({ view, series }: Pick<BlockOf<"show">, "view" | "series">): boolean =>
	view === "chart" && series.length > barSeriesMax;

interface RowChartProps {
	readonly run: RunController;
	readonly series: Series;
	/** Whether the student can select nodes. */
	readonly isSelectable: boolean;
}

export function RowChart({ run, series, isSelectable }: RowChartProps): ReactElement {
	const data = useChartData(run, series);
	if (data === null) return <EmptyChart run={run} />;
	const { span, reply } = data;
	const numbers = reply.series.map((item) => item.numbers.map((number) => number ?? 0));
	const yMax = Math.max(1, ...numbers.flat());
	return (
		<div className="row-chart" style={{ "--points": span.points } as CSSProperties}>
			{series.map(({ label }, row) => (
				<Row key={label} run={run} label={label} isSelectable={isSelectable}>
					{numbers[row]?.map((number, point) => (
						<i
							// biome-ignore lint/suspicious/noArrayIndexKey: intervals are never reordered
							key={point}
							style={{ "--height": number === 0 ? 0 : Math.max(0.15, Math.sqrt(number / yMax)) } as CSSProperties}
						/>
					))}
				</Row>
			))}
			<div className="row-chart-row soft number" aria-hidden="true">
				<span />
				<div className="row-chart-times">
					{Array.from({ length: span.points + 1 }, (_, point) => (
						// biome-ignore lint/suspicious/noArrayIndexKey: ticks are never reordered
						<span key={point}>{formatAxisTime(point * span.stepUs, span.points * span.stepUs)}</span>
					))}
				</div>
			</div>
			<ChartTable data={data} seriesNames={series.map(({ label }) => label)} />
		</div>
	);
}

interface RowProps extends Pick<RowChartProps, "run" | "isSelectable"> {
	readonly label: string;
	/** The bars. */
	readonly children: ReactNode;
}

const isAnsweredWith = ({ step }: LessonState, selection: string): boolean =>
	step.blocks.some(
		({ block, status, answer }) => block.kind === "select" && status === "done" && answer?.text === selection,
	);

/** It stays marked after its node has answered a question of the step. */
function Row({ run, label, isSelectable, children }: RowProps): ReactElement {
	const node = planIndexOf(run.plan).nodeNames.indexOf(label);
	const isSelected = useStore(run.store, ({ selection }) => selection?.kind === "node" && selection.node === node);
	const isAnswer = useLessonState(
		(state) => node >= 0 && isAnsweredWith(state, formatSelected({ kind: "node", node }, run.plan)),
	);
	const invitedClass = useInvitedClass(run, { kind: "node", node });
	return (
		<div className={isSelected || isAnswer ? "row-chart-row is-marked" : "row-chart-row"}>
			{isSelectable && node >= 0 ? (
				<button
					type="button"
					className={`button row-chart-name ${invitedClass}`}
					aria-pressed={isSelected}
					onClick={() => void run.selection.select({ kind: "node", node })}
				>
					{label}
				</button>
			) : (
				<strong className="row-chart-name">{label}</strong>
			)}
			<div className="row-chart-bars" aria-hidden="true">
				{children}
			</div>
		</div>
	);
}
