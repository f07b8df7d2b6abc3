/** The plot of a sweep with its legend and the selected run. The pointer or the keyboard selects a run and opens it. */
import { Download } from "lucide-react";
import { type KeyboardEvent, type MouseEvent, type ReactElement, useEffect, useReducer, useRef } from "react";
import { rowResult, rowResultLabels, type SweepRow } from "../../../shared/batch/sweep-row.ts";
import { runAt } from "../../../shared/batch/sweep-spec.ts";
import { useTextScale } from "../../drawing/use-text-scale.ts";
import { useActiveTheme } from "../../drawing/use-theme.ts";
import { useApp, useRun } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { combinationText } from "./state/sweep-axes.ts";
import {
	type Distribution,
	isLogarithmic,
	measureText,
	nextFailedRun,
	runAfterKey,
} from "./state/sweep-distribution.ts";
import { StripPlot } from "./strip-plot.ts";

const labels = strings.sweep;
const digestCharsShown = 16;

/** `Servers: 3, seed 7: 120 ms, failed (no-errors)` */
function runText({ layout, axes, values, unit }: Distribution, row: SweepRow, index: number): string {
	const { combination, seed } = runAt(layout.grid, index);
	const value = values[index] ?? null;
	const details =
		row.status === "finished"
			? layout.checks.filter((_, check) => row.checks[check] === "failed").join(", ")
			: row.reason;
	const name = [combinationText(axes, combination), labels.seed(seed)].filter((part) => part !== "").join(", ");
	return `${name}: ${value === null ? labels.noValue : measureText(value, unit)}, ${rowResultLabels[rowResult(row)]}${details === "" ? "" : ` (${details})`}`;
}

export function SweepPlot({ distribution }: { readonly distribution: Distribution }): ReactElement {
	const app = useApp();
	const { batches } = app;
	const { labId, title } = useRun().plan;
	const theme = useActiveTheme();
	const scale = useTextScale();
	const selected = useStore(batches.store, (state) => state.selected);
	const containerRef = useRef<HTMLDivElement>(null);
	const plotRef = useRef<StripPlot | null>(null);
	const latest = useRef(distribution);
	latest.current = distribution;
	const [, onDraw] = useReducer((count: number) => count + 1, 0);
	const { layout, rows } = distribution;
	const axis = isLogarithmic(distribution) ? "logarithmic" : "linear";
	useEffect(() => {
		if (containerRef.current === null || !theme || !scale || !layout || !axis) return;
		const plot = new StripPlot(containerRef.current, latest.current, onDraw);
		plotRef.current = plot;
		return () => plot.destroy();
	}, [theme, scale, layout, axis]);
	useEffect(() => plotRef.current?.update(distribution), [distribution]);

	const select = (index: number): void => batches.store.set({ selected: index });
	const runUnder = ({ clientX, clientY, currentTarget }: MouseEvent<HTMLElement>): number => {
		const { left, top } = currentTarget.getBoundingClientRect();
		return plotRef.current?.runAt({ x: clientX - left, y: clientY - top }) ?? -1;
	};
	const onMouseMove = (event: MouseEvent<HTMLElement>): void => {
		const index = runUnder(event);
		event.currentTarget.style.cursor = index < 0 ? "" : "pointer";
		if (index >= 0) select(index);
	};
	const onKeyDown = (event: KeyboardEvent): void => {
		const next = runAfterKey(distribution, Math.max(0, selected), event.key);
		if (next !== undefined) select(next);
		else if (event.key === "Enter" || event.key === " ") void batches.openSweepRun(selected);
		else return;
		event.preventDefault();
	};
	const save = async (): Promise<void> => {
		const bytes = await plotRef.current?.toPng(title);
		if (bytes === undefined) return;
		const file = { name: `${labId} sweep.png`, mediaType: "image/png", bytes } as const;
		await app.save((await app.client.call("files.store", file)).ticket);
	};
	const row = rows[selected];
	const text = row === undefined ? labels.plotHint : runText(distribution, row, selected);
	const position = row === undefined ? null : (plotRef.current?.positionOf(selected) ?? null);
	const nextFailed = nextFailedRun(distribution, selected);
	return (
		<>
			<div
				className="sweep-plot"
				role="slider"
				tabIndex={0}
				aria-label={labels.plotLabel}
				aria-valuemin={1}
				aria-valuemax={Math.max(1, rows.length)}
				aria-valuenow={Math.max(0, selected) + 1}
				aria-valuetext={text}
				onFocus={() => selected < 0 && select(0)}
				onKeyDown={onKeyDown}
				onMouseMove={onMouseMove}
				onClick={(event) => void batches.openSweepRun(runUnder(event))}
			>
				<div ref={containerRef} />
				{position !== null && <span className="sweep-ring" style={{ left: position.x, top: position.y }} />}
			</div>
			<div className="batch-row">
				<ul className="sweep-legend soft">
					{(["passed", "failed", "other", "box"] as const).map((mark) => (
						<li key={mark}>
							<span className={`sweep-mark ${mark}`} aria-hidden="true" /> {labels.legend[mark]}
						</li>
					))}
				</ul>
				<button type="button" className="button quiet" onClick={() => void app.attempt(save())}>
					<Download aria-hidden="true" /> {labels.savePlot}
				</button>
			</div>
			<div className="batch-row sweep-selected">
				<p className="number" title={text}>
					<span>{text}</span>
					{row?.status === "finished" && (
						<code className="soft" title={row.digest}>
							{labels.digest} {row.digest.slice(0, digestCharsShown)}
						</code>
					)}
				</p>
				<button type="button" className="button" disabled={nextFailed < 0} onClick={() => select(nextFailed)}>
					{labels.nextFailed}
				</button>
				<button
					type="button"
					className="button"
					disabled={row === undefined}
					onClick={() => void batches.openSweepRun(selected)}
				>
					{labels.open}
				</button>
			</div>
		</>
	);
}
