/** Highlights the target of the armed tool, and says what a click would do. Screen readers hear the same. */

import { type ReactElement, useCallback, useSyncExternalStore } from "react";
import { inflate } from "../../../../drawing/geometry/boxes.ts";
import type { Point } from "../../../../drawing/geometry/points.ts";
import { useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { ActionGlyph } from "../actions/ActionGlyph.tsx";
import { targetName } from "../actions/targets.ts";
import type { DrawnTarget } from "../state/commands/tool.ts";
import { acceptsTarget, type FaultTool, type Tool } from "../state/commands/tool.ts";
import { effectOf, toolContextOf } from "../tools/tool-effect.ts";
import { useClockNode } from "../tools/use-tool.ts";
import { boxesOfGroup, lineOf, stagePositionOf, type TopologyView } from "./topology-view.ts";

/** The frame around a node lies between its symbol and its label. */
const ringRatio = 1.2;
const messageRingPx = 18;
const frameGapPx = 3;
const frameCornerPx = 12;
const tagGapPx = 2;

interface AimProps {
	readonly view: TopologyView;
	readonly tool: Tool;
}

/** A node's name is followed by what the drawing shows of its state: "server-2, leader". */
function describeAim({ run, scene }: TopologyView, aim: DrawnTarget): string {
	const look = aim.kind === "node" ? scene.lookOf(aim.node) : undefined;
	const states = look === undefined ? [] : [look.leaderTitle ?? strings.nodeStates[look.state], ...(look.faults ?? [])];
	return [targetName(run, aim), ...states].join(", ");
}

export function AimMarker({ view, tool }: AimProps): ReactElement {
	const aim = useStore(view.run.selection.tools, (state) => state.aim);
	const isAiming = aim !== null && acceptsTarget(tool, aim);
	return (
		<div className="topology-overlay" aria-live="polite" aria-atomic="true">
			{isAiming &&
				(tool.kind === "select" ? (
					<span className="hidden-visually">{describeAim(view, aim)}</span>
				) : (
					<Marker view={view} tool={tool} aim={aim} />
				))}
		</div>
	);
}

/** Re-renders after the user has panned, zoomed or resized the drawing. */
function useViewport({ graph }: TopologyView): void {
	const subscribe = useCallback(
		(listener: () => void) => {
			graph.core.on("viewport resize", listener);
			return () => void graph.core.off("viewport resize", listener);
		},
		[graph],
	);
	useSyncExternalStore(subscribe, () => graph.version);
}

interface MarkerProps {
	readonly view: TopologyView;
	readonly tool: FaultTool;
	readonly aim: DrawnTarget;
}

function Marker({ view, tool, aim }: MarkerProps): ReactElement {
	const { run, graph } = view;
	useViewport(view);
	// The target's state can change under a resting pointer. `listed` is throttled.
	useRunState((state) => state.listed);
	useRunState((state) => state.picked);
	const effect = effectOf(tool, aim, toolContextOf(run.state));
	const at = stagePositionOf(view, aim);
	// The node is highlighted already, and the panel has its name.
	const isClockShown = useClockNode() === (aim.kind === "node" ? aim.node : undefined);
	if (at === undefined || isClockShown) return <span className="hidden-visually">{effect.text}</span>;
	const nodeRadius = aim.kind === "node" ? (graph.layout.vertices[aim.node]?.radius ?? 0) * graph.core.zoom() : 0;
	const radius = aim.kind === "node" ? nodeRadius * ringRatio : messageRingPx;
	const route = lineOf(view, aim).map((point) => graph.toStage(point));
	const frames = (aim.kind === "group" ? boxesOfGroup(graph.layout, aim.group) : []).map((box) => {
		const { left, top, right, bottom } = inflate(box, frameGapPx);
		const [from, to] = [graph.toStage({ x: left, y: top }), graph.toStage({ x: right, y: bottom })];
		return <rect key={`${left} ${top}`} {...from} width={to.x - from.x} height={to.y - from.y} rx={frameCornerPx} />;
	});
	const ring = <rect x={at.x - radius} y={at.y - radius} width={radius * 2} height={radius * 2} rx={radius / 2} />;
	const line = <polyline points={route.map(({ x, y }) => `${x},${y}`).join(" ")} />;
	const shape = aim.kind === "group" ? frames : route.length > 0 ? line : ring;
	return (
		<div className={effect.kind === "refusal" ? "aim is-refused" : "aim"}>
			{aim.kind !== "wall" && (
				<svg aria-hidden="true">
					<g className="aim-glow">{shape}</g>
					<g className="aim-line">{shape}</g>
				</svg>
			)}
			<span className="aim-tag" style={tagPlacement(view, at, radius)}>
				{effect.kind !== "refusal" && <ActionGlyph icon={tool.icon} />} {effect.text}
			</span>
		</div>
	);
}

/** Beside the target, towards the centre of the stage, so that the tag stays in view. */
function tagPlacement({ graph }: TopologyView, at: Point, radius: number): { readonly [property: string]: string } {
	const isLeft = at.x > graph.core.width() * 0.6;
	const isAbove = at.y > graph.core.height() * 0.7;
	const offset = radius + tagGapPx;
	return {
		...(isLeft ? { right: `calc(100% - ${at.x - offset}px)` } : { left: `${at.x + offset}px` }),
		...(isAbove ? { bottom: `calc(100% - ${at.y - offset}px)` } : { top: `${at.y + offset}px` }),
	};
}
