/** The results of a sweep so far: a summary line, and the plot or the table. */
import { Download } from "lucide-react";
import { type ReactElement, useMemo, useState } from "react";
import { rowResultLabels } from "../../../shared/batch/sweep-row.ts";
import { runCount } from "../../../shared/batch/sweep-spec.ts";
import type { SweepView } from "../../../shared/contract/batch-calls.ts";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { BatchProgress } from "./BatchFrame.tsx";
import { SweepPlot } from "./SweepPlot.tsx";
import { SweepTable } from "./SweepTable.tsx";
import { type Distribution, distributionOf } from "./state/sweep-distribution.ts";

const labels = strings.sweep;

function summaryText({ results }: Distribution, total: number): string {
	const count = (wanted: string): number => results.filter((result) => result === wanted).length;
	const others = (["undecided", "overLimit", "error"] as const).filter((result) => count(result) > 0);
	return [
		...(results.length < total ? [labels.cancelled(results.length, total)] : []),
		labels.failures(count("failed"), results.length),
		...others.map((result) => labels.others(count(result), rowResultLabels[result])),
		...(count("failed") === 0 ? [labels.noProof] : []),
	].join(" ");
}

export function SweepResults({
	sweep: { batch, job, layout, rowCount },
}: {
	readonly sweep: SweepView;
}): ReactElement | null {
	const app = useApp();
	const { store } = app.batches;
	const rows = useStore(store, (state) => state.rows);
	const measure = useStore(store, (state) => state.measure);
	const [view, setView] = useState<"plot" | "table">("plot");
	const distribution = useMemo(() => distributionOf(layout, rows, measure), [layout, rows, measure]);
	const total = runCount(layout.grid);
	const isBusy = job.state === "running" || rows.length < rowCount;
	const names = [...layout.measures.map(({ expression }) => expression), labels.events];
	const save = (): void =>
		void app.attempt(app.client.call("sweeps.export", { batch })).then((file) => file && app.save(file.ticket));
	if (job.state === "failed" && rowCount === 0) return null;
	return (
		<>
			<div className="batch-row batch-summary">
				{isBusy && <BatchProgress text={labels.progress(rows.length, total)} done={rows.length} total={total} />}
				<p role="status">{isBusy ? "" : summaryText(distribution, total)}</p>
				<button type="button" className="button" disabled={rowCount < total} onClick={save}>
					<Download aria-hidden="true" /> {labels.save}
				</button>
			</div>
			<div className="batch-row">
				{(["plot", "table"] as const).map((name) => (
					<button key={name} type="button" className="tab" aria-pressed={view === name} onClick={() => setView(name)}>
						{labels[name]}
					</button>
				))}
				<select
					className="select"
					aria-label={labels.value}
					value={measure}
					onChange={(event) => store.set({ measure: Number(event.target.value) })}
				>
					{[...names.entries()].map(([position, name]) => (
						<option key={position} value={position}>
							{name}
						</option>
					))}
				</select>
			</div>
			{view === "plot" ? (
				<SweepPlot distribution={distribution} rows={rows} />
			) : (
				<SweepTable distribution={distribution} rows={rows} />
			)}
		</>
	);
}
