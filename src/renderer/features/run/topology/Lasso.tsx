/**
 * The line that selects nodes for a partition. It exists from the press of the pointer to its release. A press without
 * movement is a click with the partition tool.
 */
import { type ReactElement, useLayoutEffect, useState } from "react";
import { distance, type Point } from "../../../../drawing/geometry/points.ts";
import { partitionTool } from "../state/commands/tool.ts";
import { applyTool } from "../tools/apply-tool.ts";
import { hitTest, isInPolygon } from "./hit-testing.ts";
import { stagePositionOf, type TopologyView, targetOf, toggleGroupOf, toScreen } from "./topology-view.ts";

/** Less movement counts as a click. */
const dragPxMin = 8;

interface LassoProps {
	readonly view: TopologyView;
	/** Where the pointer was pressed, in the stage's pixels. */
	readonly from: Point;
	readonly onDone: () => void;
}

function click(view: TopologyView, at: Point): void {
	const { run, graph } = view;
	const pan = graph.core.pan();
	const zoom = graph.core.zoom();
	const hit = hitTest(graph.layout, { x: (at.x - pan.x) / zoom, y: (at.y - pan.y) / zoom }, 0);
	if (hit?.kind === "toggle") toggleGroupOf(view, hit.first);
	else if (run.selection.tool === partitionTool)
		void applyTool(view, { target: targetOf(view, hit), at: toScreen(view, at), keepsTool: true });
	else if (hit?.kind === "node") run.selection.togglePicked(hit.node);
}

function pickInside(view: TopologyView, path: readonly Point[]): void {
	const nodes = [...view.run.plan.nodes.keys()].filter((node) => {
		const centre = stagePositionOf(view, { kind: "node", node });
		return centre !== undefined && isInPolygon(path, centre);
	});
	if (nodes.length > 0) view.run.selection.pick(nodes);
}

export function Lasso({ view, from, onDone }: LassoProps): ReactElement {
	const [points, setPoints] = useState<readonly Point[]>([]);
	// A layout effect, because a tap can end before the next paint.
	useLayoutEffect(() => {
		const path = [from];
		const origin = view.container.getBoundingClientRect();
		const onMove = ({ clientX, clientY }: PointerEvent): void => {
			path.push({ x: clientX - origin.x, y: clientY - origin.y });
			setPoints([...path]);
		};
		const onUp = (): void => {
			if (path.some((point) => distance(point, from) >= dragPxMin)) pickInside(view, path);
			else click(view, from);
			onDone();
		};
		const listeners = new AbortController();
		const { signal } = listeners;
		window.addEventListener("pointermove", onMove, { signal });
		window.addEventListener("pointerup", onUp, { signal });
		window.addEventListener("pointercancel", onDone, { signal });
		return () => listeners.abort();
	}, [view, from, onDone]);
	return (
		<svg className="lasso-shape" aria-hidden="true">
			<polygon points={points.map(({ x, y }) => `${x},${y}`).join(" ")} />
		</svg>
	);
}
