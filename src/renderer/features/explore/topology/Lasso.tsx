/**
 * Overlay for selecting nodes for a partition by drawing around them. Started by the lasso button or Shift+drag. A
 * click without movement toggles one node.
 */
import { type PointerEvent, type ReactElement, useEffect, useRef, useState } from "react";
import type { Point } from "../../../../application/drawing/message-path.ts";
import { useRun } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";
import type { TopologyGraph } from "./graph.ts";
import { isInPolygon } from "./hit-testing.ts";

/** Less movement counts as a click. */
const dragPxMin = 8;

export interface LassoProps {
	readonly graph: { readonly current: TopologyGraph | null };
	/** Start point if the pointer is already down; otherwise null. */
	readonly from: Point | null;
	readonly onDone: () => void;
}

export function LassoLayer({ graph, from, onDone }: LassoProps): ReactElement {
	const run = useRun();
	const layer = useRef<SVGSVGElement>(null);
	/** A ref, because pointer events can arrive faster than renders. */
	const path = useRef<Point[]>(from === null ? [] : [from]);
	const [points, setPoints] = useState<readonly Point[]>([]);
	const localPoint = (event: { readonly clientX: number; readonly clientY: number }): Point => {
		const box = layer.current?.getBoundingClientRect();
		return { x: event.clientX - (box?.x ?? 0), y: event.clientY - (box?.y ?? 0) };
	};
	const addPoint = (event: PointerEvent | globalThis.PointerEvent): void => {
		if (path.current.length === 0) return;
		path.current.push(localPoint(event));
		setPoints([...path.current]);
	};
	const finish = (): void => {
		const topology = graph.current;
		const [first] = path.current;
		if (topology !== null && first !== undefined) {
			const isDrag = path.current.some(({ x, y }) => Math.hypot(x - first.x, y - first.y) >= dragPxMin);
			const circles = run.plan.nodes.map((_, node) => {
				const { x = 0, y = 0, radius = 0 } = topology.layout.vertices[node] ?? {};
				return { ...topology.toStage({ x, y }), radius: radius * topology.core.zoom() };
			});
			if (isDrag)
				run.selection.pick(circles.flatMap((centre, node) => (isInPolygon(path.current, centre) ? [node] : [])));
			else {
				const node = circles.findIndex(({ x, y, radius }) => Math.hypot(x - first.x, y - first.y) <= radius * 1.2);
				if (node >= 0) run.selection.togglePicked(node);
			}
		}
		onDone();
	};
	const handlersRef = useRef({ add: addPoint, finish });
	handlersRef.current = { add: addPoint, finish };
	useEffect(() => {
		if (from === null) return;
		// The press began before this layer was mounted, so listen on the window.
		const onMove = (event: globalThis.PointerEvent): void => handlersRef.current.add(event);
		const onUp = (): void => handlersRef.current.finish();
		window.addEventListener("pointermove", onMove);
		window.addEventListener("pointerup", onUp);
		return () => {
			window.removeEventListener("pointermove", onMove);
			window.removeEventListener("pointerup", onUp);
		};
	}, [from]);
	return (
		<svg
			ref={layer}
			className="lasso-shape"
			aria-label={strings.topology.lassoHint}
			role="img"
			onPointerDown={(event) => {
				event.currentTarget.setPointerCapture(event.pointerId);
				path.current = [localPoint(event)];
			}}
			onPointerMove={from === null ? addPoint : undefined}
			onPointerUp={from === null ? finish : undefined}
		>
			<polygon points={points.map(({ x, y }) => `${x},${y}`).join(" ")} />
		</svg>
	);
}
