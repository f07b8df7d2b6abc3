/** The results of a sweep so far: a summary line, and the plot or the table. */

import { Download, Plus } from "lucide-react";
import { type ReactElement, useMemo, useState } from "react";
import type { SweepView } from "../../../contract/batch-calls.ts";
import { serviceProfiles } from "../../../os/profiles.ts";
import { inconclusiveResults, rowResultLabels } from "../../../shared/batch/sweep-row.ts";
import { combinationCount, runCount, type SweepSpec } from "../../../shared/batch/sweep-spec.ts";
import { windowLimits } from "../../../shared/batch/window-limits.ts";
import { valueTitle } from "../../../shared/check/check-sentence.ts";
import { useApp } from "../../parts/context.ts";
import { Scroll } from "../../parts/Scroll.tsx";
import { SelectOptions } from "../../parts/SelectOptions.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { BatchProgress } from "./BatchFrame.tsx";
import { SweepPlot } from "./SweepPlot.tsx";
import { SweepTable } from "./SweepTable.tsx";
import { sweepAnswer } from "./state/sweep-answer.ts";
import { type Distribution, distributionOf } from "./state/sweep-distribution.ts";
import { checkSentences, type SweepLab } from "./state/sweep-lab.ts";

const labels = strings.sweep;

function summaryText({ results, columns }: Distribution, total: number): string {
	const count = (wanted: string): number => results.filter((result) => result === wanted).length;
	const others = inconclusiveResults.filter((result) => count(result) > 0);
	const waiting = columns.filter(({ rows }) => rows.length === 0).length;
	const missing = columns.reduce((sum, column) => sum + column.missing, 0);
	if (results.length === 0) return labels.cancelled(0, total);
	return [
		...(results.length < total ? [labels.cancelled(results.length, total)] : []),
		...(waiting > 0 ? [labels.waiting(waiting, columns.length)] : []),
		labels.failures(count("failed"), results.length),
		...others.map((result) => labels.others(count(result), rowResultLabels[result])),
		...(missing > 0 ? [labels.withoutValue(missing)] : []),
		...(count("failed") === 0 ? [labels.noProof] : []),
	].join(" ");
}

export function SweepResults({
	sweep: { batch, job, spec, layout, rowCount },
	lab,
	onExtend,
}: {
	readonly sweep: SweepView;
	readonly lab: SweepLab;
	/** Starts this sweep with more seeds. */
	onExtend(spec: SweepSpec): void;
}): ReactElement | null {
	const app = useApp();
	const { store } = app.batches;
	const rows = useStore(store, (state) => state.rows);
	const measure = useStore(store, (state) => state.measure);
	const [view, setView] = useState<"plot" | "table">("plot");
	const distribution = useMemo(
		() => distributionOf(layout, rows, measure, lab.parameters),
		[layout, rows, measure, lab],
	);
	const sentences = useMemo(() => checkSentences(lab, layout), [lab, layout]);
	const total = runCount(layout.grid);
	const isBusy = job.state === "running" || rows.length < rowCount;
	const seedsMax = Math.floor(windowLimits.runs / combinationCount(layout.grid));
	const seeds = Math.min(spec.seeds * 2, seedsMax);
	const names = [...layout.measures.map(({ expression }) => valueTitle(expression, serviceProfiles)), labels.events];
	const save = (): void =>
		void app.attempt(app.client.call("sweeps.export", { batch })).then((file) => file && app.save(file.ticket));
	if (job.state === "failed" && rowCount === 0) return null;
	const answer = isBusy ? null : sweepAnswer(distribution, sentences);
	return (
		<>
			{answer !== null && (
				<Scroll className="scroll sweep-answer" label={labels.answer}>
					<h3>{answer.headline}</h3>
					{[...answer.details.entries()].map(([position, detail]) => (
						<p key={position}>{detail}</p>
					))}
				</Scroll>
			)}
			<div className="batch-row batch-summary">
				{isBusy && <BatchProgress text={labels.progress(rows.length, total)} done={rows.length} total={total} />}
				<p role="status">{isBusy ? "" : summaryText(distribution, total)}</p>
				{seeds > spec.seeds && (
					<button
						type="button"
						className="button"
						title={labels.moreSeedsHint(seeds - spec.seeds)}
						aria-disabled={isBusy}
						onClick={() => isBusy || onExtend({ ...spec, seeds })}
					>
						<Plus aria-hidden="true" /> {labels.moreSeeds}
					</button>
				)}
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
					<SelectOptions choices={[...names.entries()]} />
				</select>
			</div>
			{view === "plot" ? <SweepPlot distribution={distribution} /> : <SweepTable distribution={distribution} />}
		</>
	);
}
