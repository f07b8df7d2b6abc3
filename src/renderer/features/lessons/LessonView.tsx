/** Chooses the drawing that a `show` block or a walkthrough names. */
import { type ReactElement, useMemo } from "react";
import type { BlockOf } from "../../../teaching/lesson/lesson.ts";
import { RunContext } from "../../parts/context.ts";
import { CaptionedDrawing } from "../../views/drawing/CaptionedDrawing.tsx";
import { ClusterDrawing } from "../../views/drawing/ClusterDrawing.tsx";
import { useInvitedTargets } from "../../views/drawing/invited-targets.ts";
import { withoutContents } from "../../views/drawing/lesson-layout.ts";
import { noCaptions } from "../../views/drawing/lesson-scene.ts";
import { resolveView, viewsForPlan } from "../../views/registry.ts";
import type { DrawingProps } from "../../views/service-view.ts";
import { ServiceViewHost } from "../run/panels/ServiceViewHost.tsx";
import type { RunController } from "../run/state/run-controller.ts";
import { Timeline } from "../run/timeline/Timeline.tsx";
import { BarChart } from "./charts/BarChart.tsx";
import { needsRowChart, RowChart } from "./charts/RowChart.tsx";
import { useLesson, useLessonState } from "./context.ts";
import { asksForNumber, canIssueCommands, canShowVerdicts, isAboutLinks } from "./state/lesson-state.ts";
import { canType } from "./state/line-target.ts";

export const hasOwnDrawing = (view: string): boolean => resolveView(view).kind === "own";

/** Whether the view draws the nodes and links of the lab. */
export const drawsCluster = (view: string): boolean => view !== "chart" && resolveView(view).kind === "cluster";

interface LessonViewProps extends Pick<DrawingProps, "messages"> {
	readonly run: RunController;
	readonly block: Omit<BlockOf<"show">, "kind">;
	readonly isSelectable?: boolean;
	readonly isWalkthrough?: boolean;
	readonly legendList: HTMLElement | null;
}

export function LessonView({ block, isSelectable = false, ...props }: LessonViewProps): ReactElement {
	const { run, isWalkthrough, legendList } = props;
	const { view, series, heading, highlight, hide } = block;
	const lesson = useLesson();
	const acceptsCommands = useLessonState(canIssueCommands) && !isWalkthrough;
	const acceptsLines = useLessonState(canType);
	const showsVerdicts = useLessonState(canShowVerdicts);
	const hidesRates = useLessonState(asksForNumber);
	const invited = useInvitedTargets(run);
	const isInteractive = isSelectable || invited !== null;
	const needsLinks = (useLessonState(isAboutLinks) && isSelectable) || (invited?.links.length ?? 0) > 0;
	const serviceViews = useMemo(() => viewsForPlan(run.plan), [run.plan]);
	const drawingProps = {
		...props,
		highlight,
		hide,
		isInteractive,
		acceptsCommands,
		acceptsLines,
		showsVerdicts,
		needsLinks,
		hidesRates,
		command: (...lines: readonly string[]) => void lesson.command(...lines),
	};
	const named = resolveView(view);
	if (named.kind === "own") return <named.Drawing {...drawingProps} />;
	if (named.kind === "cluster" && named.source) return <CaptionedDrawing {...drawingProps} source={named.source} />;
	// Arrows need nodes, which a chart or a tab of the run screen does not have.
	if (drawsCluster(view) || isWalkthrough)
		return <ClusterDrawing {...drawingProps} captions={noCaptions} outlineForLesson={withoutContents} />;
	if (needsRowChart({ view, series })) return <RowChart run={run} series={series} isSelectable={isInteractive} />;
	if (view === "chart") return <BarChart run={run} series={series} heading={heading} legendList={legendList} />;
	const service = serviceViews.find(({ name }) => named.kind === "tab" && name === named.view.name);
	return (
		<RunContext value={run}>
			{service === undefined ? <Timeline isInLesson /> : <ServiceViewHost view={service} />}
		</RunContext>
	);
}
