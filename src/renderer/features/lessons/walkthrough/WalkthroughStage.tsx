/** A lesson's drawing at the current moment of a walkthrough, with the arrows, timers and labels over it. */
import { type ReactElement, useMemo, useRef, useState } from "react";
import { pagePalette as palette } from "../../../../drawing/palette.ts";
import type { WalkthroughScene } from "../../../../drawing/topology/story/walkthrough-layout.ts";
import { paintWalkthrough, walkthroughLegend } from "../../../../drawing/topology/story/walkthrough-painter.ts";
import { captionsByName } from "../../../../os/profiles.ts";
import { planIndexOf } from "../../../../shared/plan/plan-index.ts";
import { Painted } from "../../../drawing/Painted.tsx";
import { useStore } from "../../../state/store.ts";
import { LegendItems } from "../../../views/drawing/LegendItems.tsx";
import { NodeButton } from "../../../views/drawing/NodeButton.tsx";
import { listNodes } from "../../../views/drawing/node-models.ts";
import { useViewProps } from "../../../views/drawing/use-view-props.ts";
import type { RunController } from "../../run/state/run-controller.ts";
import { LessonText } from "../LessonText.tsx";
import { hasOwnDrawing, LessonView } from "../LessonView.tsx";
import type { Walk } from "../state/walk.ts";
import { walkthroughStrings as labels } from "../strings/walkthrough.ts";
import { TimelineFigure } from "../TimelineFigure.tsx";
import { describeMoment, listMessageEnds, uninvolvedNames } from "./scene.ts";
import { useBackdrop } from "./use-backdrop.ts";
import "./walkthrough-stage.css";

const noFactNames: readonly string[] = [];

interface WalkProps {
	readonly run: RunController;
	readonly walk: Walk;
}

export function WalkthroughStage({ run, walk }: WalkProps): ReactElement {
	const { block, moments, index } = walk;
	const [legendList, setLegendList] = useState<HTMLElement | null>(null);
	const hide = useMemo(
		() => (block.drawsOnlyInvolved ? uninvolvedNames(run.plan, moments) : block.hide),
		[run, block, moments],
	);
	const source = captionsByName.get(block.view);
	const viewProps = useViewProps(run, source?.findWasted ? source.factNames : noFactNames);
	const wasted = source?.findWasted?.(
		viewProps,
		moments.flatMap(({ marks }) => marks.filter((mark) => mark.kind === "message")),
	);
	const { arrows, tags } = describeMoment(moments, index, wasted);
	// The timeline has the earlier messages.
	const scene = { arrows: block.hasTimeline ? arrows.filter(({ isEarlier }) => !isEarlier) : arrows, tags };
	return (
		<>
			<header className="hidden-visually" aria-live="polite">
				<h3>
					<LessonText text={walk.sentences[index] ?? ""} blockIndex={0} isInline />
				</h3>
				<SceneDescription run={run} scene={scene} />
			</header>
			<ul className="lesson-legend walk-legend">
				<LegendItems entries={walkthroughLegend(scene)} />
			</ul>
			<WalkFigure run={run} walk={walk} hide={hide} scene={scene} legendList={legendList} />
			{!hasOwnDrawing(block.view) && <ul ref={setLegendList} className="lesson-legend" />}
			{block.hasTimeline && <TimelineFigure run={run} view={block.view} hide={hide} walk={walk} />}
		</>
	);
}

interface WalkFigureProps extends WalkProps {
	readonly hide: readonly string[];
	readonly scene: WalkthroughScene;
	readonly legendList: HTMLElement | null;
}

function WalkFigure({ run, walk: { block, moments, names }, hide, scene, legendList }: WalkFigureProps): ReactElement {
	const drawingRef = useRef<HTMLDivElement>(null);
	const backdrop = useBackdrop(drawingRef);
	const cluster = useStore(run.store, ({ shown }) => shown?.view);
	const uninvolved = useMemo(() => uninvolvedNames(run.plan, moments), [run, moments]);
	const messages = useMemo(() => listMessageEnds(moments), [moments]);
	// The things that the sentences follow, such as a cart. Nodes are marked only when they change.
	const highlight = Object.values(names).filter((value) => planIndexOf(run.plan).nodesMatching(value).length === 0);
	// Nodes that take part, but have no place in the drawing, stand in a row above it.
	const extraNodes = useRef(new Set<number>()).current;
	const involved = listNodes(run.plan, cluster).filter(({ name }) => !uninvolved.includes(name));
	for (const { node } of involved) if (backdrop?.nodes.has(node) === false) extraNodes.add(node);
	const extras = involved.filter(({ node }) => extraNodes.has(node));
	return (
		<figure className={`stage-view is-walkthrough is-${block.view}`}>
			<div ref={drawingRef} className="walk-backdrop">
				<div className="walk-extras">
					{extras.map((model) => (
						<NodeButton key={model.node} model={model} run={run} isInteractive={false} />
					))}
				</div>
				<div className="walk-drawing">
					<LessonView
						run={run}
						block={{ view: block.view, hide, heading: "", series: [], highlight }}
						isWalkthrough
						messages={messages}
						legendList={legendList}
					/>
				</div>
			</div>
			{backdrop !== null && (
				<svg className="walk-arrows" aria-hidden="true">
					<Painted paint={(surface) => paintWalkthrough({ surface, palette }, backdrop, scene)} />
				</svg>
			)}
		</figure>
	);
}

/** For screen readers. */
function SceneDescription({
	run,
	scene,
}: {
	readonly run: RunController;
	readonly scene: WalkthroughScene;
}): ReactElement {
	const nameOf = (node: number): string => run.plan.nodes[node]?.name ?? "";
	const lines = [
		...scene.arrows.flatMap(({ from, to, label, state, isEarlier }) =>
			isEarlier ? [] : [labels.arrow(nameOf(from), nameOf(to), label, state)],
		),
		...scene.tags.flatMap(({ node, label }) => (label === "" ? [] : [`${nameOf(node)}: ${label}`])),
	];
	return <p className="hidden-visually">{lines.join(". ")}</p>;
}
