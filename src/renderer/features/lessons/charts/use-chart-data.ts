/** Hook for the values of a lesson's chart, from the start of the run to the time that it has reached. */
import { useMemo } from "react";
import type { CallReply } from "../../../../contract/calls.ts";
import type { BlockOf } from "../../../../teaching/lesson/lesson.ts";
import { useStore } from "../../../state/store.ts";
import { type LogQuery, useLogQuery } from "../../../views/drawing/use-log-query.ts";
import type { RunController } from "../../run/state/run-controller.ts";
import { isPlaying } from "../../run/state/run-state.ts";
import { type ChartSpan, chooseChartSpan, withCommonUnit } from "./chart-bars.ts";

type Series = BlockOf<"show">["series"];

export interface ChartData {
	readonly span: ChartSpan;
	readonly reply: CallReply<"log.chart">;
}

export function chartQuery(series: Series): LogQuery<ChartData> {
	const expressions = series.map(({ expression }) => expression);
	return {
		refreshIntervalMs: 1_000,
		timeOf: (state) => state.run.virtualUs,
		async read(run, atUs, signal) {
			if (atUs === 0) return undefined;
			const span = chooseChartSpan(atUs);
			const request = { fromUs: 0, toUs: span.toUs, points: span.points, expressions };
			const reply = await run.queryLog("log.chart", request, signal);
			return reply && { span, reply: { ...reply, series: [...withCommonUnit(reply.series, reply.stepUs)] } };
		},
	};
}

/** While the student looks back, later intervals have no bars. The cursor includes the events at its time. */
export const countElapsedIntervals = (span: ChartSpan | undefined, cursorUs: number | null): number | undefined =>
	span === undefined || cursorUs === null ? undefined : Math.floor((cursorUs + 1) / span.stepUs);

export function useChartData(run: RunController, series: Series): ChartData | null {
	const query = useMemo(() => chartQuery(series), [series]);
	const data = useLogQuery(run, query) ?? null;
	// Beside a paused run, a chart of an earlier and shorter period would pass for the result.
	const isOutdated = useStore(
		run.store,
		(state) => data !== null && !isPlaying(state) && data.span.toUs < chooseChartSpan(state.run.virtualUs).toUs,
	);
	const elapsedCount = useStore(run.store, ({ cursorUs }) => countElapsedIntervals(data?.span, cursorUs));
	if (data === null || isOutdated) return null;
	const elapsed = data.reply.series.map((item) => ({ ...item, numbers: item.numbers.slice(0, elapsedCount) }));
	return { ...data, reply: { ...data.reply, series: elapsed } };
}
