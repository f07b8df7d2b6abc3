/** The right side of a lesson: the drawings of the run, each under its heading. */
import { CirclePause, CirclePlay, SkipForward } from "lucide-react";
import { type MouseEvent, type ReactElement, type ReactNode, useMemo, useRef, useState } from "react";
import { formatCoarseTime } from "../../../shared/time-text.ts";
import type { BlockOf } from "../../../teaching/lesson/lesson.ts";
import { findOpenBlock, type StepProgress } from "../../../teaching/lesson/progress/progress.ts";
import { isSameState, type RunPoint } from "../../../teaching/lesson/progress/simulation.ts";
import { Scroll } from "../../parts/Scroll.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import type { RunController } from "../run/state/run-controller.ts";
import { isPlaying, type RunState, shownUs } from "../run/state/run-state.ts";
import { ActionBar } from "./ActionBar.tsx";
import { ChartScale } from "./charts/ChartScale.tsx";
import { needsRowChart } from "./charts/RowChart.tsx";
import { TrialChart } from "./charts/TrialChart.tsx";
import { useLesson, useLessonState } from "./context.ts";
import { isFaultHidden, withoutEventLog } from "./hidden-fault.ts";
import { LessonText } from "./LessonText.tsx";
import { drawsCluster, hasOwnDrawing, LessonView } from "./LessonView.tsx";
import { neutralHeading } from "./neutral-heading.ts";
import { drawnPoint, isDescribed, pictureOfStartingRun, type ShownBlock, shownBlocks } from "./shown-blocks.ts";
import { canIssueCommands, canSkipRun } from "./state/lesson-state.ts";
import { TimelineFigure } from "./TimelineFigure.tsx";
import { useDrawnRun } from "./use-drawn-run.ts";
import { WalkthroughStage } from "./walkthrough/WalkthroughStage.tsx";

const labels = strings.lesson;
/** Used if the lesson has no `::show` block. */
const defaultBlock: BlockOf<"show"> = {
	kind: "show",
	view: "topology",
	heading: labels.cluster,
	series: [],
	highlight: [],
	hide: [],
};
const defaultShown: ShownBlock = { block: defaultBlock, index: -1, describes: null };

function roundedShownUs(state: RunState): number {
	const drawnUs = Math.max(shownUs(state), state.shown?.view.virtualUs ?? 0);
	return Math.round(drawnUs / 100_000) * 100_000;
}

export function Stage(): ReactElement {
	const run = useDrawnRun();
	const compared = useLessonState((state) => state.compared);
	const walk = useLessonState((state) => state.walk);
	return (
		<section className="lesson-stage" aria-label={labels.stage}>
			{run === null ? (
				<p className="lesson-empty soft">{labels.preparing}</p>
			) : walk !== null ? (
				<WalkthroughStage
					run={walk.block.isOfComparedRun && compared !== null ? compared.controller : run}
					walk={walk}
				/>
			) : compared === null ? (
				<Drawings run={run} />
			) : (
				<Comparison run={run} compared={compared.controller} />
			)}
		</section>
	);
}

function Drawings({ run }: { readonly run: RunController }): ReactElement {
	const needsSelection = useLessonState(
		(state) => canIssueCommands(state) || findOpenBlock(state.step)?.block.kind === "select",
	);
	const acceptsCommands = useLessonState(canIssueCommands);
	const lesson = useLessonState((state) => state.lesson);
	const step = useLessonState((state) => state.step);
	const progress = useLessonState((state) => state.progress);
	const isAssigned = useLessonState((state) => state.isAssigned);
	const nextPicture = useLessonState(pictureOfStartingRun);
	const views = useMemo(() => {
		// Its highlights could point at the outcome.
		if (nextPicture !== undefined) return [{ block: { ...nextPicture, highlight: [] }, index: -1, describes: null }];
		const showBlocks = shownBlocks({ lesson, progress, step, isAssigned });
		const hasSelectableNodes = showBlocks.some(
			({ block }) => hasOwnDrawing(block.view) || drawsCluster(block.view) || needsRowChart(block),
		);
		// A student who must act needs nodes to select.
		return showBlocks.length === 0
			? [defaultShown]
			: needsSelection && !hasSelectableNodes
				? [defaultShown, ...showBlocks.slice(-1)]
				: showBlocks;
	}, [lesson, progress, step, isAssigned, needsSelection, nextPicture]);
	return (
		<>
			{views.map((shown, position) => (
				<Figure
					// A drawing that only gets a new heading stays, with the focus in its terminal.
					key={`${step.index} ${shown.block.view === "chart" ? shown.index : shown.block.view}`}
					run={run}
					shown={shown}
					isFirst={position === 0}
					isBelowAnother={position > 0}
					isSelectable={needsSelection}
				/>
			))}
			{nextPicture === undefined && <TrialChart />}
			{acceptsCommands && <ActionBar run={run} />}
		</>
	);
}

/**
 * The lesson's run next to the run that it is compared with, each under its own heading. The comparison stays during
 * the following step. A `show` block of that step heads both runs, and chooses how they are drawn.
 */
function Comparison({
	run,
	compared,
}: {
	readonly run: RunController;
	readonly compared: RunController;
}): ReactElement {
	const lesson = useLessonState((state) => state.lesson);
	const step = useLessonState((state) => state.step);
	const progress = useLessonState((state) => state.progress);
	const isAssigned = useLessonState((state) => state.isAssigned);
	const comparedPoint = useLessonState((state) => state.compared?.point ?? null);
	const { both, first, second } = useMemo(() => {
		const previousStep = progress.find(({ index }) => index === step.index - 1) ?? step;
		const ownCompare = step.blocks.at(-1);
		const hasStartedOwn = ownCompare?.block.kind === "compare" && !endsAt(previousStep, comparedPoint);
		const compareStep = hasStartedOwn ? step : previousStep;
		const compareBlock = compareStep.blocks.at(-1)?.block;
		const [earlier = defaultShown] = shownBlocks({ lesson, progress, step: compareStep, isAssigned });
		const own = hasStartedOwn
			? undefined
			: shownBlocks({ lesson, progress, step, isAssigned }).find(({ index }) => index >= 0);
		const drawing = own?.block ?? { ...earlier.block, hide: [] };
		const { heading, hide } = earlier.block;
		return {
			both: own,
			first: { ...earlier, index: hasStartedOwn ? earlier.index : -1, block: { ...drawing, heading, hide } },
			second: {
				block: { ...drawing, heading: compareBlock?.kind === "compare" ? compareBlock.heading : labels.cluster },
				index: -1,
				describes: null,
			},
		};
	}, [lesson, progress, step, isAssigned, comparedPoint]);
	return (
		<>
			{both !== undefined && (
				<header className="stage-head">
					<h3>
						<Heading run={run} shown={both} />
					</h3>
				</header>
			)}
			<Scroll label={labels.comparison} className="lesson-pair">
				<ChartScale>
					<div className="lesson-half">
						<Figure run={run} shown={first} isBelowAnother={both !== undefined} />
					</div>
					<div className="lesson-half">
						<Figure run={compared} shown={second} isSecondRun />
					</div>
				</ChartScale>
			</Scroll>
		</>
	);
}

/** Whether the step ends with a comparison whose second run stops at this point. */
function endsAt({ blocks }: StepProgress, point: RunPoint | null): boolean {
	const compared = blocks.at(-1)?.compared ?? null;
	return compared !== null && point !== null && isSameState(compared, point);
}

/** Whether the main run, as it is on the screen, is in the state that the block's heading describes. */
function useIsDescribed(run: RunController, shown: ShownBlock): boolean {
	const lessonRun = useLessonState((state) => state.run);
	return useStore(run.store, (state) => lessonRun !== null && isDescribed(shown, drawnPoint(lessonRun.point, state)));
}

/** The block's heading while it describes the main run, and otherwise one that claims nothing. */
function Heading({
	run,
	shown,
	isBelowAnother = false,
}: Pick<FigureProps, "run" | "shown" | "isBelowAnother">): ReactNode {
	const { block, index } = shown;
	const isTrue = useIsDescribed(run, shown);
	const isCompared = useLessonState((state) => state.compared !== null);
	const isRunning = useLessonState((state) => state.activity === "running") && !isCompared;
	const isAtStart = useStore(run.store, (state) => state.run.virtualUs === 0);
	const time = formatCoarseTime(useStore(run.store, roundedShownUs));
	if (!isAtStart && !isRunning) {
		if (shown === defaultShown) return block.heading;
		if (isTrue) return <LessonText text={block.heading} blockIndex={index} isInline />;
	}
	if (isBelowAnother && isCompared) return labels.firstRun;
	const series = block.view === "chart" && !needsRowChart(block) ? block.series.map(({ label }) => label) : [];
	return neutralHeading({ isAtStart, isRunning, isBelowAnother, series, time, view: block.view });
}

interface FigureProps {
	readonly run: RunController;
	readonly shown: ShownBlock;
	/** The first figure also shows the simulation time. */
	readonly isFirst?: boolean;
	/** The heading above is about the same run. */
	readonly isBelowAnother?: boolean;
	/** The heading of a comparison's second run names that run, so it applies at every time. */
	readonly isSecondRun?: boolean;
	/** Whether the student can select elements. */
	readonly isSelectable?: boolean;
}

function Figure({
	run,
	shown,
	isFirst = false,
	isBelowAnother = false,
	isSecondRun = false,
	isSelectable = false,
}: FigureProps): ReactElement {
	const block = useLessonState(isFaultHidden) ? withoutEventLog(shown.block) : shown.block;
	const lesson = useLesson();
	const hasHeading = useIsDescribed(run, shown) || isSecondRun;
	const isAtStart = useStore(run.store, (state) => state.run.virtualUs === 0);
	const canSkip = useLessonState(canSkipRun) && (isFirst || isSecondRun);
	const [legendList, setLegendList] = useState<HTMLElement | null>(null);
	const selectionBeforeClick = useRef(run.state.selection);
	const noteSelection = (): void => {
		selectionBeforeClick.current = run.state.selection;
	};
	// Every selection is a new object, even that of an element which is selected already.
	const reportIfEmpty = ({ detail: pointerClickCount, target }: MouseEvent): void => {
		const togglesGroup = target instanceof Element && target.hasAttribute("aria-expanded");
		if (togglesGroup) return;
		const { selection } = run.state;
		if (pointerClickCount > 0 && (selection === null || selection === selectionBeforeClick.current))
			lesson.reportEmptyClick();
	};
	return (
		<>
			<header className="stage-head">
				<h3>
					{isSecondRun ? (
						<LessonText text={block.heading} blockIndex={0} isInline />
					) : (
						<Heading run={run} shown={shown} isBelowAnother={isBelowAnother} />
					)}
				</h3>
				{canSkip ? <SkipButton /> : isFirst && !isAtStart && <StateChip run={run} />}
				{block.view === "chart" && block.series.length > 1 && !needsRowChart(block) && (
					<ul ref={setLegendList} className="lesson-legend" />
				)}
			</header>
			{/* biome-ignore lint/a11y/useKeyWithClickEvents: the keyboard reaches only elements that can be selected */}
			<figure className={`stage-view is-${block.view}`} onPointerDownCapture={noteSelection} onClick={reportIfEmpty}>
				<LessonView
					run={run}
					block={hasHeading ? block : { ...block, heading: "" }}
					isSelectable={isSelectable}
					legendList={legendList}
				/>
			</figure>
			{drawsCluster(block.view) && <ul ref={setLegendList} className="lesson-legend" />}
			{block.hasTimeline && <TimelineFigure run={run} view={block.view} hide={block.hide} />}
		</>
	);
}

/** No other button takes its place when the run ends, so a late click does nothing. */
function SkipButton(): ReactElement {
	const lesson = useLesson();
	return (
		<button type="button" className="chip skip-run" onClick={() => lesson.player.skip()}>
			<SkipForward aria-hidden="true" /> {labels.skipToResult}
		</button>
	);
}

function StateChip({ run }: { readonly run: RunController }): ReactElement {
	const playing = useStore(run.store, isPlaying);
	const atUs = useStore(run.store, roundedShownUs);
	const Icon = playing ? CirclePlay : CirclePause;
	return (
		<span className="chip">
			<Icon aria-hidden="true" /> {playing ? labels.running : labels.paused(formatCoarseTime(atUs))}
		</span>
	);
}
