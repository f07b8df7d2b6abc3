/** Lesson drawing of a wait-for graph: an arrow from each waiting node to the lock holder, and the progress. */
import { type ReactElement, useId, useMemo, useRef } from "react";
import type { Point } from "../../../application/drawing/message-path.ts";
import { pagePalette } from "../../../application/drawing/palette.ts";
import { estimateWidth } from "../../../application/drawing/topology/item-sizes.ts";
import { paintNode } from "../../../application/drawing/topology/node-painter.ts";
import type { PlacedVertex } from "../../../application/drawing/topology/topology-layout.ts";
import {
	type DeadlockMember,
	deadlockFacts,
	hasLastingCycle,
	readDeadlockMembers,
	readDetectedCycles,
} from "../../../os/deadlock/view/model.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { Painted } from "../../drawing/Painted.tsx";
import { NodeAnchors } from "../drawing/ClusterDrawing.tsx";
import { layOutLesson } from "../drawing/lesson-layout.ts";
import { SummarisedDrawing } from "../drawing/SummarisedDrawing.tsx";
import { useDrawingSize } from "../drawing/use-drawing-size.ts";
import { useRunTotal } from "../drawing/use-run-total.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import { Badge } from "../parts/Badge.tsx";
import type { DrawingProps } from "../service-view.ts";
import { describeLocks } from "./captions.ts";
import { lessonDeadlockStrings as labels } from "./lesson-strings.ts";
import "./deadlock-drawing.css";

/** A cycle is marked only after this time, so that students can first look for it and predict what it does. */
const markedAfterUs = 2_000_000;

export function DeadlockDrawing({ run }: DrawingProps): ReactElement {
	const viewProps = useViewProps(run, deadlockFacts);
	const graph = readDeadlockMembers(viewProps);
	const marksCycles = hasLastingCycle(graph, viewProps.atUs - markedAfterUs);
	const members = marksCycles ? graph : graph.map((member) => ({ ...member, isInCycle: false }));
	// Transfers are the only spans of this service, and none ends with an error.
	const finishedCount = useRunTotal(run, "count spanFinished");
	const gaveUpCount = readDetectedCycles(viewProps).count;
	const summary = (
		<>
			<Badge tone={finishedCount > 0 ? "good" : "quiet"} icon="check" text={labels.finished(finishedCount)} />
			{gaveUpCount > 0 && <Badge tone="warning" icon="ban" text={labels.gaveUp(gaveUpCount)} />}
		</>
	);
	return (
		<SummarisedDrawing summary={summary} legend={<ArrowLegend members={members} />}>
			<WaitForGraph plan={run.plan} members={members} isAtStart={viewProps.facts.length === 0} />
		</SummarisedDrawing>
	);
}

function ArrowLegend({ members }: Pick<GraphProps, "members">): ReactElement {
	const drawnKinds = new Set(members.filter(({ waitsFor }) => waitsFor !== null).map(({ isInCycle }) => isInCycle));
	return (
		<ul className="lesson-legend">
			{[...drawnKinds].sort().map((isInCycle) => (
				<li key={String(isInCycle)}>
					<svg viewBox="0 0 28 20" className={isInCycle ? "wait is-ring" : "wait"} aria-hidden="true">
						<path className="wait-line" d="M0 10H18" />
						<path className="wait-head" d="M14 2L28 10L14 18z" />
					</svg>
					{isInCycle ? labels.cycleArrow : labels.arrow}
				</li>
			))}
		</ul>
	);
}

interface GraphProps {
	readonly plan: Plan;
	readonly members: readonly DeadlockMember[];
	readonly isAtStart: boolean;
}

function WaitForGraph({ plan, members, isAtStart }: GraphProps): ReactElement {
	const containerRef = useRef<HTMLDivElement>(null);
	const size = useDrawingSize(containerRef);
	const layout = useMemo(() => {
		const lastAccount = plan.nodes.length;
		const noteWidthEm = estimateWidth(labels.hasAndNeeds([lastAccount], lastAccount), 1);
		return size === null ? null : layOutLesson(plan, size, { noteWidthEm });
	}, [plan, size]);
	const placementOf = (memberIndex: number): PlacedVertex | undefined =>
		layout?.vertices[members[memberIndex]?.node ?? -1];
	return (
		<div ref={containerRef} className="lesson-figure">
			{layout !== null && (
				<svg
					viewBox={`0 0 ${layout.size.width} ${layout.size.height}`}
					className="lesson-drawing"
					role="img"
					aria-label={labels.label}
				>
					{members.map(({ name, waitsFor, isInCycle }, memberIndex) => {
						const from = placementOf(memberIndex);
						const to = waitsFor === null ? undefined : placementOf(waitsFor);
						return from === undefined || to === undefined ? null : (
							<Arrow key={name} from={from} to={to} isInCycle={isInCycle} />
						);
					})}
					{members.map((member, memberIndex) => {
						const { name, isInCycle } = member;
						const placement = placementOf(memberIndex);
						const text = isAtStart ? "" : describeLocks(member);
						const caption = { text, tone: isInCycle ? "bad" : "soft" } as const;
						const look = {
							name,
							role: "member",
							state: "up",
							loadRatio: null,
							queueLength: 0,
							suspicionCount: 0,
							skew: "",
							caption,
						} as const;
						return (
							placement && (
								<Painted
									key={name}
									paint={(surface) => paintNode({ surface, palette: pagePalette, layout }, placement, look)}
								/>
							)
						);
					})}
					<NodeAnchors layout={layout} />
				</svg>
			)}
		</div>
	);
}

function Arrow({
	from,
	to,
	isInCycle,
}: {
	readonly from: PlacedVertex;
	readonly to: PlacedVertex;
	readonly isInCycle: boolean;
}): ReactElement {
	const markerId = useId();
	const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
	const pointAt = (distance: number): Point => ({
		x: from.x + ((to.x - from.x) * distance) / length,
		y: from.y + ((to.y - from.y) * distance) / length,
	});
	// Sideways offset, so that opposite arrows do not overlap.
	const offset = { x: (-(to.y - from.y) * offsetPx) / length, y: ((to.x - from.x) * offsetPx) / length };
	const start = pointAt(from.radius * 1.2);
	const end = pointAt(length - to.radius * 1.35 - 8);
	return (
		<g className={isInCycle ? "wait is-ring" : "wait"}>
			<marker id={markerId} viewBox="0 0 10 10" refX={5} refY={5} markerWidth={4} markerHeight={4} orient="auto">
				<path className="wait-head" d="M0 0L10 5L0 10z" />
			</marker>
			<path
				className="wait-line"
				d={`M${start.x + offset.x} ${start.y + offset.y}L${end.x + offset.x} ${end.y + offset.y}`}
				markerEnd={`url(#${markerId})`}
			/>
		</g>
	);
}

const offsetPx = 12;
