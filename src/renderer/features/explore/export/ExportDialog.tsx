/** The export dialog: selects the format and the scope (the whole run or the visible part), and previews pictures. */
import { type ReactElement, useMemo, useState } from "react";
import { replayWarning } from "../../../../application/contract/capabilities.ts";
import type { DrawingTheme } from "../../../../application/drawing/palette.ts";
import type { ExportChoice } from "../../../../application/session/export-formats.ts";
import { formatShortDuration } from "../../../../shared/time-text.ts";
import type { AppController } from "../../../app/app-controller.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { Dialog } from "../../../parts/Dialog.tsx";
import { useSolverLock } from "../../../parts/SolverGate.tsx";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import { timelineRegistry } from "../timeline/timeline-registry.ts";
import { buildExportRequest, buildReplayRequest } from "./export-request.ts";
import { storedBytesMax, svgToPng, svgUrl } from "./png.ts";
import { fullScope, type Scope, visibleScope } from "./scope.ts";
import { type PictureFormat, pictureFormats, usePicture, useStoryChoice } from "./use-picture.ts";

const labels = strings.export;
const nameCharsMax = 200;
type FormatChoice = ExportChoice | PictureFormat;

const programFormats = ["csv-excel", "csv", "jsonl", "trace", "otlp", "pcapng", "shiviz"] as const;
const formatLabels: { readonly [choice in FormatChoice]: string } = { ...labels.formats, ...labels.pictures };

const isPicture = (choice: FormatChoice): choice is PictureFormat => pictureFormats.some((format) => format === choice);

/**
 * The lab service draws a timeline as SVG, because it can filter events and has no limit on the size. But only the window
 * knows the axis of another time base: the nodes' clocks, or the events that it has put in order.
 */
function isDrawnByWindow(choice: FormatChoice, run: RunController, isVisibleOnly: boolean): choice is PictureFormat {
	if (choice !== "svg-timeline") return isPicture(choice);
	return isVisibleOnly && run.state.timeBase !== "true" && timelineRegistry.read(run.id) !== null;
}

async function savePicture(app: AppController, run: RunController, format: PictureFormat, svg: string): Promise<void> {
	const [extension, picture] = format.split("-");
	const isPng = extension === "png";
	const bytes = isPng ? await svgToPng(svg) : new TextEncoder().encode(svg);
	if (bytes === null || bytes.length > storedBytesMax) {
		app.notify("warning", isPng ? labels.renderFailed : labels.tooLarge);
		return;
	}
	const name = `${run.state.run.session}.${picture}.${extension}`;
	const mediaType = isPng ? "image/png" : "image/svg+xml";
	const stored = await app.attempt(app.client.call("files.store", { name, mediaType, bytes }));
	if (stored !== undefined) await app.save(stored.ticket);
}

async function saveSession(app: AppController, run: RunController): Promise<void> {
	const file = await app.attempt(app.client.call("files.session", { session: run.state.run.session }));
	if (file !== undefined) await app.save(file.ticket);
}

/** The replay knows no learner, so it would show a hidden fault and offer the tools that an assignment turns off. */
async function exportReplay(app: AppController, run: RunController, hasNotes: boolean): Promise<void> {
	if (await app.storedRuns.isBlockedByLesson(run.state.run)) return;
	const lock = await app.findSolverLock(run.plan.labId);
	if (lock !== null) return app.notify("warning", strings.solvers.off(lock), { advice: labels.replay.hasSolvers });
	await app.jobs.export(buildReplayRequest(run, hasNotes));
}

function scopeText(scope: Scope, run: RunController): string {
	const time =
		scope.fromUs === null || scope.toUs === null
			? labels.fullTimeRange
			: labels.range(formatShortDuration(scope.fromUs), formatShortDuration(scope.toUs));
	const nodes = scope.nodes === null ? labels.allNodes : labels.someNodes(scope.nodes.length, run.plan.nodes.length);
	return [time, nodes, ...(scope.search === null ? [] : [labels.searchFilter(scope.search)])].join(", ");
}

interface OptionProps {
	readonly label: string;
	readonly isChecked: boolean;
	onChange(isChecked: boolean): void;
}

function Checkbox({ label, isChecked, onChange }: OptionProps): ReactElement {
	return (
		<label className="choice">
			<input type="checkbox" checked={isChecked} onChange={(event) => onChange(event.target.checked)} />
			<span>{label}</span>
		</label>
	);
}

function AuthorField(): ReactElement {
	const run = useRun();
	const author = useRunState((state) => state.handedInBy);
	return (
		<div className="field export-name">
			<label htmlFor="export-name">{labels.name}</label>
			<input
				id="export-name"
				className="input"
				// Students share laptops, so the browser must not remember the name.
				autoComplete="off"
				spellCheck={false}
				maxLength={nameCharsMax}
				value={author}
				onChange={(event) => run.panels.setReportAuthor(event.target.value)}
				aria-describedby="export-name-hint"
			/>
			<small id="export-name-hint">{labels.nameHint}</small>
		</div>
	);
}

function ReplayOptions(notes: Omit<OptionProps, "label">): ReactElement {
	const { needs, hasHiddenFault } = useRun().state.run;
	const warning = replayWarning(needs);
	return (
		<>
			<p>{labels.replay.about}</p>
			<p className="soft">{labels.replay.contents}</p>
			{warning !== null && <p className="tone-warning">{warning}</p>}
			{hasHiddenFault && <p className="tone-warning">{labels.replay.revealsFault}</p>}
			<Checkbox label={labels.replay.notes} {...notes} />
		</>
	);
}

function Preview({ svg }: { readonly svg: string | null | undefined }): ReactElement {
	if (typeof svg === "string") return <img className="export-preview" src={svgUrl(svg)} alt={labels.preview} />;
	return (
		<p className="export-preview" role="status">
			{svg === null ? labels.drawing : labels.previewFailed}
		</p>
	);
}

function ScopeChoice({ label, isChecked, onChange }: OptionProps): ReactElement {
	return (
		<fieldset className="choices">
			<legend className="label">{labels.scope}</legend>
			<label className="choice">
				<input type="radio" name="scope" value="all" checked={!isChecked} onChange={() => onChange(false)} />
				<span>{labels.all}</span>
			</label>
			<label className="choice">
				<input type="radio" name="scope" value="shown" checked={isChecked} onChange={() => onChange(true)} />
				<span>
					{labels.visiblePart} <small>{label}</small>
				</span>
			</label>
		</fieldset>
	);
}

export function ExportDialog(): ReactElement {
	const app = useApp();
	const run = useRun();
	const [choice, setChoice] = useState<FormatChoice>("html");
	const [isVisibleOnly, setVisibleOnly] = useState(false);
	const [hasCauses, setHasCauses] = useState(true);
	const [hasNotes, setHasNotes] = useState(false);
	const solverLock = useSolverLock();
	// Pictures are light whatever the window's theme, because they go into documents and onto paper.
	const [theme, setTheme] = useState<DrawingTheme>("light");
	const visiblePart = useMemo(() => visibleScope(run), [run]);
	const offeredStory = useStoryChoice();
	const isStoryShown = offeredStory !== null && "story" in offeredStory;
	const [hasStory, setHasStory] = useState(isStoryShown);
	const storyChoice = hasStory ? offeredStory : null;
	const isCluster = choice === "png-topology" || choice === "svg-topology";
	const svg = usePicture({ format: isPicture(choice) ? choice : null, isVisibleOnly, theme, storyChoice });
	// The search does not filter the pictures that the window draws.
	const search = isDrawnByWindow(choice, run, true) ? null : visiblePart.search;
	const isWaitingForPicture = isDrawnByWindow(choice, run, isVisibleOnly) && typeof svg !== "string";
	const renderOption = (format: FormatChoice): ReactElement => (
		<label key={format} className="choice">
			<input type="radio" name="format" value={format} checked={choice === format} onChange={() => setChoice(format)} />
			<span>{formatLabels[format]}</span>
		</label>
	);
	const startExport = async (): Promise<void> => {
		app.openDialog(null);
		if (choice === "replay") return app.attempt(exportReplay(app, run, hasNotes));
		if (isDrawnByWindow(choice, run, isVisibleOnly)) {
			if (typeof svg === "string") void savePicture(app, run, choice, svg);
			return;
		}
		const options = { scope: isVisibleOnly ? visiblePart : fullScope, author: run.state.handedInBy, theme };
		// Asks again, because the student may have been faster than the first answer.
		const isLocked = choice === "html" && (await app.attempt(app.findSolverLock(run.plan.labId))) !== null;
		await app.jobs.export({ ...buildExportRequest(run, choice, options), omitsCauses: !hasCauses || isLocked });
	};
	return (
		<Dialog title={labels.title} onClose={() => app.openDialog(null)} className="export-dialog">
			<form
				onSubmit={(event) => {
					event.preventDefault();
					void startExport();
				}}
			>
				<div className="export-formats">
					<fieldset className="choices">
						<legend className="label">{labels.groups.people}</legend>
						{renderOption("html")}
						{renderOption("replay")}
					</fieldset>
					<fieldset className="choices">
						<legend className="label">{labels.groups.drawings}</legend>
						{pictureFormats.map(renderOption)}
					</fieldset>
					<fieldset className="choices">
						<legend className="label">{labels.groups.session}</legend>
						<button
							type="button"
							className="button"
							title={labels.sessionHint}
							onClick={() => void saveSession(app, run)}
						>
							{labels.session}
						</button>
					</fieldset>
					<fieldset className="choices">
						<legend className="label">{labels.groups.programs}</legend>
						{programFormats.map(renderOption)}
					</fieldset>
				</div>
				<div className="export-options">
					{choice === "html" && <AuthorField />}
					{choice === "html" && solverLock == null && (
						<Checkbox label={labels.causes} isChecked={hasCauses} onChange={setHasCauses} />
					)}
					{choice === "replay" && <ReplayOptions isChecked={hasNotes} onChange={setHasNotes} />}
					{isPicture(choice) && <Preview svg={svg} />}
					{isPicture(choice) && (
						<Checkbox
							label={labels.dark}
							isChecked={theme === "dark"}
							onChange={(isDark) => setTheme(isDark ? "dark" : "light")}
						/>
					)}
					{isCluster && offeredStory !== null && (
						<Checkbox
							label={isStoryShown ? labels.shownStory : labels.failureStory}
							isChecked={hasStory}
							onChange={setHasStory}
						/>
					)}
					{!isCluster && choice !== "replay" && (
						<ScopeChoice
							label={scopeText({ ...visiblePart, search }, run)}
							isChecked={isVisibleOnly}
							onChange={setVisibleOnly}
						/>
					)}
					<div className="dialog-foot">
						<button type="submit" className="button primary" disabled={isWaitingForPicture}>
							{labels.start}
						</button>
					</div>
				</div>
			</form>
		</Dialog>
	);
}
