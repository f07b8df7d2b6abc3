/** The answer to the chosen question: its headline, its curve or table, and the ways to keep it. */
import { Check, FilePlus, Play, Square } from "lucide-react";
import { type FormEvent, type ReactElement, useState } from "react";
import { noteCharsMax } from "../../../contract/session-calls.ts";
import { curveSvg } from "../../../drawing/curve.ts";
import { palettes } from "../../../drawing/palette.ts";
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { joinShellWords } from "../../../shared/text/shell-words.ts";
import { type Curve, curveTable } from "../../../shared/view/curve.ts";
import { CurvePlot } from "../../drawing/CurvePlot.tsx";
import { chartFontPx } from "../../drawing/fonts.ts";
import { useTextScale } from "../../drawing/use-text-scale.ts";
import { useCapability } from "../../parts/capabilities.ts";
import { useApp, useRun, useRunState } from "../../parts/context.ts";
import { Menu, MenuEntries } from "../../parts/Menu.tsx";
import { Scroll } from "../../parts/Scroll.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { noPlace } from "../run/state/notes/run-notes.ts";
import { BatchProgress, localShellFamily } from "./BatchFrame.tsx";
import { errorText } from "./state/batch-form.ts";
import type { Measurement } from "./state/measurements.ts";

const labels = strings.measure;

interface ResultsProps {
	readonly conclusion: string;
	onConclude(conclusion: string): void;
	onStart(): void;
}

export function MeasureResults({ conclusion, onConclude, onStart }: ResultsProps): ReactElement {
	const { batches } = useApp();
	const shown = useStore(batches.measurements.store, (state) => state.shown);
	const problem = useStore(batches.measurements.store, (state) => state.problem);
	const fontPx = chartFontPx * useTextScale();
	const [isTable, setTable] = useState(false);
	const curve = shown?.curve ?? null;
	const error = problem || (shown?.job.error ? errorText(shown.job.error) : "");
	const open = (count: number): void => void (shown && batches.openMeasuredRun(shown.batch, count));
	// A headline about the first points alone would soon be replaced by another.
	const hasAnswer = curve !== null && curve.points.length === curve.xs.length;
	return (
		<section className="batch-results" aria-label={strings.batch.results}>
			<div className="measure-answer" role="status">
				{error !== "" && <p className="tone-bad">{error}</p>}
				{error === "" && <h3>{hasAnswer ? curve.headline : labels.states[shown?.job.state ?? "running"]}</h3>}
				{error === "" && hasAnswer && <p className="soft">{curve.detail}</p>}
			</div>
			{curve === null && <div className="measure-blank" />}
			{curve !== null && !isTable && <CurvePlot curve={curve} fontPx={fontPx} onOpen={open} />}
			{curve !== null && isTable && <CurveTable curve={curve} onOpen={open} />}
			<div className="batch-row measure-method">
				{shown !== null && shown.job.state !== "done" ? (
					<Progress shown={shown} onStart={onStart} />
				) : (
					<small className="soft">{curve !== null && `${curve.method} ${labels.clickHint}`}</small>
				)}
				<button type="button" className="measure-link" disabled={curve === null} onClick={() => setTable(!isTable)}>
					{isTable ? labels.showPlot : labels.showTable}
				</button>
			</div>
			<Keeping shown={shown?.job.state === "done" ? shown : null} conclusion={conclusion} onConclude={onConclude} />
		</section>
	);
}

function Progress({ shown, onStart }: { readonly shown: Measurement } & Pick<ResultsProps, "onStart">): ReactElement {
	const { measurements } = useApp().batches;
	const { done, total } = shown;
	const isRunning = shown.job.state === "running";
	const Icon = isRunning ? Square : Play;
	return (
		<>
			<BatchProgress text={strings.sweep.progress(done, total)} done={done} total={total} />
			<button type="button" className="button" onClick={() => (isRunning ? void measurements.stop() : onStart())}>
				<Icon aria-hidden="true" /> {isRunning ? labels.stop : labels.continue}
			</button>
		</>
	);
}

function CurveTable({ curve, onOpen }: { readonly curve: Curve; onOpen(count: number): void }): ReactElement {
	const [headings = [], ...rows] = curveTable(curve);
	return (
		<Scroll className="scroll sweep-table" label={strings.sweep.table}>
			<table className="grid">
				<thead>
					<tr>
						{headings.map((heading) => (
							<th key={heading} scope="col">
								{heading}
							</th>
						))}
					</tr>
				</thead>
				<tbody>
					{rows.map(([count, ...cells]) => (
						<tr key={count}>
							<th scope="row">
								<button type="button" className="measure-link" onClick={() => onOpen(Number(count))}>
									{count}
								</button>
							</th>
							{cells.map((cell, column) => (
								<td key={headings[column + 1]}>{cell}</td>
							))}
						</tr>
					))}
				</tbody>
			</table>
		</Scroll>
	);
}

/** @param shown null until it has finished */
function Keeping({
	shown,
	conclusion,
	onConclude,
}: { readonly shown: Measurement | null } & Omit<ResultsProps, "onStart">): ReactElement {
	const app = useApp();
	const run = useRun();
	const notes = useRunState((state) => state.notes);
	const hasCommandLine = useCapability("commandLine");
	const [isAdding, setAdding] = useState(false);
	const curve = shown?.curve && { ...shown.curve, arguments: [...shown.curve.arguments, ...shown.sessionArguments] };
	const { session, branch } = run.state.run;
	const added = notes.find(
		(note) => curve && note.branch === branch && canonicalJson(note.curve ?? null) === canonicalJson(curve),
	);
	const text = conclusion.trim() || (added?.text ?? curve?.headline ?? "");
	const isAdded = added?.text === text;
	const add = async (event: FormEvent): Promise<void> => {
		event.preventDefault();
		if (!curve || isAdded || isAdding) return;
		setAdding(true);
		await (added === undefined ? run.notes.add({ ...noPlace, curve }, text) : run.notes.edit(added, text));
		setAdding(false);
	};
	const savePlot = async (kept: Curve): Promise<void> => {
		const bytes = new TextEncoder().encode(curveSvg(kept, { palette: palettes.light, id: "curve", isInline: false }));
		const file = { name: `${run.plan.labId} curve.svg`, mediaType: "image/svg+xml", bytes } as const;
		await app.save((await app.client.call("files.store", file)).ticket);
	};
	const saveRuns = async ({ batch }: Measurement): Promise<void> =>
		void (await app.save((await app.client.call("measurements.export", { batch })).ticket));
	const copyCommand = (kept: Curve): void => {
		const command = joinShellWords(["quorate", "measure", `${session}.quorate`, ...kept.arguments], localShellFamily());
		void app.messages.copy(command, { confirmation: labels.commandCopied });
	};
	const disabledReason = curve ? undefined : labels.notFinished;
	const entries = [
		{ label: labels.savePlot, disabledReason, onSelect: () => curve && void app.attempt(savePlot(curve)) },
		{ label: labels.saveRuns, disabledReason, onSelect: () => shown && void app.attempt(saveRuns(shown)) },
		...(hasCommandLine
			? [{ label: strings.batch.copyCommand, disabledReason, onSelect: () => curve && copyCommand(curve) }]
			: []),
	];
	return (
		<form className="batch-row" onSubmit={(event) => void add(event)}>
			<input
				className="input"
				aria-label={labels.conclusion}
				placeholder={labels.conclusion}
				maxLength={noteCharsMax}
				value={conclusion}
				onChange={({ target }) => onConclude(target.value)}
			/>
			<button type="submit" className="button primary" aria-disabled={!curve || isAdded} aria-live="polite">
				{isAdded ? <Check aria-hidden="true" /> : <FilePlus aria-hidden="true" />} {isAdded ? labels.added : labels.add}
			</button>
			<Menu button={labels.save} className="button" side="top">
				<MenuEntries entries={[entries]} />
			</Menu>
		</form>
	);
}
