/**
 * The default lesson drawing: the flow view of the run screen. Many web servers are drawn in rows instead. A website
 * also shows what its visitors get.
 */
import { type ReactElement, useRef, useState } from "react";
import { createPortal } from "react-dom";
import { pagePalette } from "../../../drawing/palette.ts";
import { describeWork } from "../../../drawing/topology/flow-painter/flow-scene.ts";
import { legendOf } from "../../../drawing/topology/legend.ts";
import { paintBoundaryLabel } from "../../../drawing/topology/partition/partition-painter.ts";
import type { TopologyLayout } from "../../../drawing/topology/topology-layout.ts";
import { toggleExpanded } from "../../../drawing/topology/topology-model.ts";
import { paintTopology } from "../../../drawing/topology/topology-painter.ts";
import type { TopologyScene } from "../../../drawing/topology/topology-scene.ts";
import type { Captions } from "../../../shared/view/view.ts";
import { Painted } from "../../drawing/Painted.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { captionFeedOf } from "../caption-feed.ts";
import type { DrawingProps } from "../service-view.ts";
import { ClusterTargets, NodeAnchors } from "./ClusterTargets.tsx";
import { ClusterTraffic, usePlacedTraffic } from "./ClusterTraffic.tsx";
import { useInvitedTargets } from "./invited-targets.ts";
import { LegendItems } from "./LegendItems.tsx";
import { type LessonLayoutOptions, revealLinks } from "./lesson-layout.ts";
import { describeLessonScene } from "./lesson-scene.ts";
import { ServersDrawing } from "./ServersDrawing.tsx";
import { hasManyServers } from "./server-loads.ts";
import { useDrawingSize } from "./use-drawing-size.ts";
import { useLessonLayout } from "./use-lesson-layout.ts";
import { useVisitors, VisitorsPanel } from "./VisitorsPanel.tsx";
import { hasVisitors } from "./visitors.ts";

const labels = strings.lesson.drawing;

export interface ClusterDrawingProps extends DrawingProps, Pick<LessonLayoutOptions, "outlineForLesson"> {
	/** Replaces the lab's captions, and those of its gauges, shelves, arrows and tiles that it defines. */
	readonly captions?: Captions | undefined;
	/** Leaves out the flows and the visitors per second, for a drawing of single calls. */
	readonly hidesLoad?: boolean;
	/** Leaves out only the bar of a website's visitors. */
	readonly hidesVisitors?: boolean;
	/** Does not mark a node for its failed drives, which the captions count. */
	readonly hidesFailedDrives?: boolean;
	/** Leaves out the messages in transit. */
	readonly hidesMessages?: boolean;
}

export function ClusterDrawing(props: ClusterDrawingProps): ReactElement {
	const isWebsite = hasVisitors(props.run.plan) && !props.hidesLoad && !props.hidesVisitors;
	return isWebsite ? <Website {...props} /> : <Nodes {...props} isAtLimit={false} />;
}

function Website(props: ClusterDrawingProps): ReactElement {
	const visitors = useVisitors(props.run);
	return (
		<div className="website">
			<VisitorsPanel run={props.run} visitors={visitors} title={props.captions?.visitorsTitle} />
			<div className="website-servers">
				<Nodes {...props} isAtLimit={visitors.isRefusing} />
			</div>
		</div>
	);
}

function Nodes({ isAtLimit, ...props }: ClusterDrawingProps & { readonly isAtLimit: boolean }): ReactElement {
	const isInRows = hasManyServers(props.run.plan) && !props.isWalkthrough;
	return isInRows ? <ServersDrawing {...props} isAtLimit={isAtLimit} /> : <NodesAndLinks {...props} />;
}

function NodesAndLinks(props: ClusterDrawingProps): ReactElement {
	const { run, needsLinks = false } = props;
	const containerRef = useRef<HTMLDivElement>(null);
	const shown = useStore(run.store, (state) => state.shown);
	const nodeRoles = useStore(run.store, (state) => state.nodeRoles);
	const selection = useStore(run.store, (state) => state.selection);
	const selectedToken = useStore(run.store, (state) => state.selectedToken);
	const labCaptions = useStore(captionFeedOf(run), (captions) => captions);
	const [expanded, setExpanded] = useState<ReadonlySet<number>>(new Set());
	const layout = useLessonLayout(useDrawingSize(containerRef), { ...props, expanded });
	const framedNodes = useInvitedTargets(run)?.nodes;
	const source = { ...props, plan: run.plan, nodeRoles, selection, selectedToken, labCaptions, framedNodes };
	const scene = shown && describeLessonScene({ ...source, shown });
	const isWanted = (link: number): boolean => needsLinks || scene?.links[link]?.isMarked === true;
	return (
		<div ref={containerRef} className="lesson-figure">
			{layout !== null && scene !== null && (
				<Picture
					{...props}
					layout={revealLinks(layout.withPartition(scene.partition), isWanted)}
					scene={scene}
					onToggleGroup={(members) => setExpanded(toggleExpanded(expanded, members))}
				/>
			)}
		</div>
	);
}

interface PictureProps extends ClusterDrawingProps {
	readonly layout: TopologyLayout;
	readonly scene: TopologyScene;
	onToggleGroup(members: readonly number[]): void;
}

function Picture(props: PictureProps): ReactElement {
	const { run, layout, scene, legendList, isWalkthrough } = props;
	const traffic = usePlacedTraffic(run, isWalkthrough || props.hidesMessages ? null : layout, scene);
	const { key, notable } = legendOf({ layout, scene, forms: traffic.forms, messages: [] });
	return (
		<>
			{/* biome-ignore lint/a11y/useSemanticElements: SVG has no semantic group element */}
			<svg
				viewBox={`0 0 ${layout.size.width} ${layout.size.height}`}
				className="lesson-drawing"
				role="group"
				aria-label={labels.label}
			>
				<Painted paint={(surface) => paintTopology({ surface, palette: pagePalette, layout }, scene)} />
				<Painted paint={(surface) => paintBoundaryLabel({ surface, palette: pagePalette, layout })} />
				<ClusterTraffic run={run} layout={layout} scene={scene} traffic={traffic} />
				<NodeAnchors layout={layout} />
				<ClusterTargets {...props} />
			</svg>
			<p className="hidden-visually">{describeWork(layout, scene).join(". ")}</p>
			{legendList && createPortal(<LegendItems entries={[...key, ...notable]} />, legendList)}
		</>
	);
}
