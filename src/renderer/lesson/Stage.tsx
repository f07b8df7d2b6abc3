/** The right side of a lesson: what the run shows, under a heading that says what to see. */
import { CirclePause, CirclePlay } from "lucide-react";
import { lazy, type ReactElement, Suspense, useMemo } from "react";
import type { BlockOf } from "../../shared/lesson/lesson.ts";
import { openBlockOf } from "../../shared/lesson/progress.ts";
import { RunContext } from "../parts/context.ts";
import { Scroll } from "../parts/Scroll.tsx";
import type { RunController } from "../state/run-controller.ts";
import { isPlaying, type RunState, shownUs } from "../state/run-state.ts";
import { useStore } from "../state/store.ts";
import { strings } from "../strings.ts";
import { Timeline } from "../timeline/Timeline.tsx";
import { viewsOf } from "../views/registry.ts";
import { ActBar } from "./ActBar.tsx";
import { useLesson, useLessonState } from "./context.ts";
import { BarChart } from "./drawing/BarChart.tsx";
import { CaptionedDrawing } from "./drawing/CaptionedDrawing.tsx";
import { ChartScale } from "./drawing/ChartScale.tsx";
import { ClusterDrawing, MessageIcon } from "./drawing/ClusterDrawing.tsx";
import { captionSourceFor } from "./drawing/caption-sources.ts";
import { needsRows, RowChart } from "./drawing/RowChart.tsx";
import { serviceDrawings } from "./drawing/service-drawings.ts";
import { LessonText } from "./LessonText.tsx";
import { isFree } from "./lesson-state.ts";
import { type ShownBlock, shownBlocks } from "./shown-blocks.ts";
import { openPosition, pointBefore, shownPoint } from "./step-view.ts";
import { timeText } from "./time-text.ts";
import { useDrawnRun } from "./use-drawn-run.ts";

const says = strings.lesson;
const ServiceFacts = lazy(async () => ({ default: (await import("../views/ServicesStage.tsx")).ServiceViewHost }));

/** What is shown is told by the lesson; without a word of it, the cluster. */
const usual: BlockOf<"show"> = { kind: "show", view: "topology", heading: says.cluster, series: [], highlight: [], hide: [] };
/** Whether it draws the nodes and links of the lab. */
const isCluster = (view: string): boolean => view === "topology" || captionSourceFor(view) !== null;
const added: ShownBlock = { block: usual, index: -1, isOld: false };

const roundedUs = (state: RunState): number => Math.round(shownUs(state) / 100_000) * 100_000;

export function Stage(): ReactElement {
	const run = useDrawnRun();
	const compared = useLessonState((state) => state.compared);
	return (
		<section className="lesson-stage" aria-label={says.stage}>
			{run === null ? (
				<p className="lesson-empty soft">{says.preparing}</p>
			) : compared === null ? (
				<Drawings run={run} />
			) : (
				<Comparison run={run} compared={compared.controller} />
			)}
		</section>
	);
}

function Drawings({ run }: { readonly run: RunController }): ReactElement {
	const isRunning = useLessonState((state) => state.activity === "running");
	const isGoal = useLessonState((state) => isFree(state) || openBlockOf(state.step)?.block.kind === "select");
	const isActing = useLessonState(isFree);
	const step = useLessonState((state) => state.step.index);
	const steps = useLessonState((state) => state.lesson.steps);
	const pending = useLessonState((state) => openPosition(state.step));
	const views = useMemo(() => {
		const shows = shownBlocks(steps, step, pending);
		const isDrawn = shows.some(({ block }) => serviceDrawings.has(block.view) || isCluster(block.view) || needsRows(block));
		// Whoever has to do something needs the nodes.
		return shows.length === 0 ? [added] : isGoal && !isDrawn ? [added, ...shows.slice(-1)] : shows;
	}, [steps, step, pending, isGoal]);
	return (
		<>
			{views.map((shown, place) => (
				<Figure key={`${step} ${shown.index} ${shown.block.view}`} run={run} shown={shown} isFirst={place === 0} isRunning={isRunning} isActive={isGoal} />
			))}
			{isActing && <ActBar run={run} />}
		</>
	);
}

/** The run and another one, each with its own heading. */
function Comparison({ run, compared }: { readonly run: RunController; readonly compared: RunController }): ReactElement {
	const steps = useLessonState((state) => state.lesson.steps);
	const step = useLessonState((state) => state.step.index);
	const [own, other] = useMemo(() => {
		// The comparison stays while the step after it is read.
		const at = steps[step]?.blocks.at(-1)?.kind === "compare" ? step : step - 1;
		const comparing = steps[at]?.blocks.at(-1);
		const shown = shownBlocks(steps, at, steps[at]?.blocks.length ?? 0)[0] ?? added;
		const heading = comparing?.kind === "compare" ? comparing.heading : says.cluster;
		return [shown, { ...shown, block: { ...shown.block, heading, hide: [] } }];
	}, [steps, step]);
	return (
		<Scroll label={says.comparison} className="lesson-pair">
			<ChartScale>
				{[
					{ id: "own", controller: run, shown: own },
					{ id: "other", controller: compared, shown: other },
				].map(({ id, controller, shown }) => (
					<div key={id} className="lesson-half">
						<Figure run={controller} shown={{ ...shown, index: -1, isOld: false }} isFirst={false} isRunning={false} isActive={false} />
					</div>
				))}
			</ChartScale>
		</Scroll>
	);
}

interface FigureProps {
	readonly run: RunController;
	readonly shown: ShownBlock;
	/** Says at which time the run is. */
	readonly isFirst: boolean;
	/** The run is on its way to where the heading will be true. */
	readonly isRunning: boolean;
	/** The student selects something on it. */
	readonly isActive: boolean;
}

function Figure({ run, shown: { block, index, isOld }, isFirst, isRunning, isActive }: FigureProps): ReactElement {
	const headingUs = useLessonState(({ step }) => pointBefore(step, index)?.atUs ?? null);
	const atUs = useStore(run.store, roundedUs);
	const isChanged = useLessonState((state) => pointBefore(state.step, index) !== shownPoint(state, state.step));
	const isElsewhere = isChanged || headingUs === null || Math.abs(atUs - headingUs) > 100_000;
	const isBefore = useStore(run.store, (state) => state.run.virtualUs === 0);
	return (
		<>
			<header className="stage-head">
				<h3>
					{isBefore ? (
						says.beforeRun
					) : isRunning ? (
						says.watch
					) : isOld || (isElsewhere && isFirst) ? (
						says.at(timeText(atUs))
					) : (
						<LessonText text={block.heading} block={index} isLine />
					)}
				</h3>
				{isFirst && !isBefore && <StateChip run={run} />}
				{block.view === "chart" && block.series.length > 1 && !needsRows(block) && <SeriesLegend series={block.series} />}
			</header>
			<figure className={`stage-view is-${block.view}`}>
				<View run={run} block={block} isActive={isActive} />
			</figure>
			{isCluster(block.view) && <DrawingLegend run={run} />}
		</>
	);
}

function View({
	run,
	block: { view, series, heading, highlight, hide },
	isActive,
}: {
	readonly run: RunController;
	readonly block: BlockOf<"show">;
	readonly isActive: boolean;
}): ReactElement {
	const lesson = useLesson();
	const acceptsCommands = useLessonState(isFree);
	const drawn = { run, highlight, hide, isActive, acceptsCommands, command: (...lines: readonly string[]) => void lesson.command(...lines) };
	if (view === "topology") return <ClusterDrawing {...drawn} />;
	if (needsRows({ view, series })) return <RowChart run={run} series={series} isActive={isActive} />;
	if (view === "chart") return <BarChart run={run} series={series} heading={heading} />;
	const Drawing = serviceDrawings.get(view);
	if (Drawing !== undefined) return <Drawing {...drawn} />;
	const source = captionSourceFor(view);
	if (source !== null) return <CaptionedDrawing {...drawn} source={source} />;
	const service = viewsOf(run.plan).find(({ services }) => services.includes(view));
	return (
		<RunContext value={run}>
			<Suspense fallback={null}>{service === undefined ? <Timeline /> : <ServiceFacts view={service} />}</Suspense>
		</RunContext>
	);
}

function StateChip({ run }: { readonly run: RunController }): ReactElement {
	const playing = useStore(run.store, isPlaying);
	const atUs = useStore(run.store, roundedUs);
	const Icon = playing ? CirclePlay : CirclePause;
	return (
		<span className="chip">
			<Icon aria-hidden="true" /> {playing ? says.running : says.paused(timeText(atUs))}
		</span>
	);
}

function SeriesLegend({ series }: { readonly series: BlockOf<"show">["series"] }): ReactElement {
	return (
		<ul className="lesson-legend">
			{series.map(({ label }, index) => (
				<li key={label}>
					<svg viewBox="0 0 28 20" className="lesson-drawing" aria-hidden="true">
						<rect className={`lesson-bar series-${index % 3}`} x={4} y={2} width={20} height={16} />
					</svg>
					{label}
				</li>
			))}
		</ul>
	);
}

function DrawingLegend({ run }: { readonly run: RunController }): ReactElement {
	const hasLoad = useStore(run.store, ({ listed }) => listed?.view.nodes.some(({ utilisationRatio }) => utilisationRatio >= 0.1) ?? false);
	const isParted = useStore(run.store, ({ shown }) => (shown?.view.partition ?? null) !== null);
	const words = { request: says.drawing.request, answer: says.drawing.answer } as const;
	return (
		<ul className="lesson-legend">
			{(["request", "answer"] as const).map((form) => (
				<li key={form}>
					<svg viewBox="-14 -10 28 20" className="lesson-drawing" aria-hidden="true">
						<MessageIcon form={form} />
					</svg>
					{words[form]}
				</li>
			))}
			{isParted && (
				<li>
					<svg viewBox="0 0 28 20" className="lesson-drawing" aria-hidden="true">
						<rect className="part part-boundary" x={2} y={2} width={24} height={16} rx={5} strokeDasharray="6 3" />
					</svg>
					{strings.topology.boundary}
				</li>
			)}
			{hasLoad && (
				<li>
					<svg viewBox="0 0 28 20" className="lesson-drawing" aria-hidden="true">
						<rect className="load-well" x={1} y={4} width={26} height={12} rx={2} />
						<rect className="load tone-good" x={2} y={5} width={12} height={10} />
						<path className="load-limit" d="M21 1v18" />
					</svg>
					{says.drawing.load}
				</li>
			)}
		</ul>
	);
}
