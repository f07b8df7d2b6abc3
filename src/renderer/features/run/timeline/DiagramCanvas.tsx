/** The timeline's canvas and its pointer and keyboard handling. */

import { ChevronDown, ChevronUp } from "lucide-react";
import {
	type CSSProperties,
	type KeyboardEvent,
	type MouseEvent,
	type PointerEvent,
	type ReactElement,
	useRef,
	useState,
} from "react";
import type { Point } from "../../../../drawing/geometry/points.ts";
import { errorSentences } from "../../../../shared/errors.ts";
import { useRun } from "../../../parts/context.ts";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import type { Diagram } from "./diagram.ts";
import type { KeyStep } from "./picture.ts";
import { SpareTiles } from "./SpareTiles.tsx";

const labels = strings.timeline;
/** Dragging a lane this close to an edge scrolls the lanes. */
const autoScrollEdgePx = 16;

interface Drag {
	readonly x: number;
	readonly y: number;
	readonly hasMoved: boolean;
	/** It began on the axis, and moves the clock. */
	readonly isSeeking: boolean;
	/** The lane being dragged by its name. */
	readonly lane: number | undefined;
}

function pointerPosition(event: MouseEvent, { size: { scale } }: Diagram): Point {
	const box = event.currentTarget.getBoundingClientRect();
	return { x: (event.clientX - box.x) / scale, y: (event.clientY - box.y) / scale };
}

export function DiagramCanvas({
	canvas,
	diagram,
}: {
	readonly canvas: { current: HTMLCanvasElement | null };
	readonly diagram: Diagram | null;
}): ReactElement {
	const run = useRun();
	const [hint, setHint] = useState("");
	const [announcement, announce] = useState("");
	const drag = useRef<Drag | null>(null);
	const onPointerMove = (event: PointerEvent): void => {
		if (diagram === null) return;
		const pointer = pointerPosition(event, diagram);
		const dragStart = drag.current;
		if (dragStart === null) {
			const hover = hoverInfoAt(pointer, diagram, run);
			(event.currentTarget as HTMLElement).style.cursor = hover.cursor;
			setHint(hover.hint);
			return;
		}
		const hasMoved = dragStart.hasMoved || Math.abs(pointer.x - dragStart.x) + Math.abs(pointer.y - dragStart.y) > 3;
		drag.current = { ...dragStart, hasMoved };
		if (!hasMoved) return;
		if (dragStart.lane !== undefined) dragLane(dragStart.lane, pointer, diagram, run);
		else if (dragStart.isSeeking) seekAt(pointer.x, diagram, run);
		else {
			diagram.picture.lanes.scrollBy(dragStart.y - pointer.y);
			diagram.pan(dragStart.x - pointer.x);
			drag.current = { ...dragStart, ...pointer, hasMoved };
		}
	};
	const onPointerUp = (): void => {
		if (diagram === null || diagram.draggedLane === null) return;
		announce(describeLaneMove(run, diagram.draggedLane));
		diagram.draggedLane = null;
		diagram.invalidate();
	};
	const onClick = (event: MouseEvent): void => {
		const moved = drag.current?.hasMoved ?? false;
		drag.current = null;
		if (diagram !== null && !moved) clickAt(pointerPosition(event, diagram), diagram, run);
	};
	const onDoubleClick = (event: MouseEvent): void => {
		if (diagram === null) return;
		const pointer = pointerPosition(event, diagram);
		const node = namedNodeAt(pointer, diagram);
		const { click } = diagram.picture.targetAt(pointer);
		if (node !== undefined) run.arrangement.toggleLane(node);
		else if (click !== null && click !== "seek") run.selection.inspect(click);
	};
	return (
		<div className="timeline-stage">
			{/* biome-ignore lint/a11y/noInteractiveElementToNoninteractiveRole: the canvas handles its own keyboard input */}
			<canvas
				ref={canvas}
				className="timeline-canvas"
				title={hint}
				style={{ blockSize: "100%" }}
				tabIndex={0}
				role="application"
				aria-label={
					diagram?.isEveryEvent ? `${labels.label}. ${labels.keys}` : `${labels.statesLabel}. ${labels.stateKeys}`
				}
				onPointerDown={(event) => {
					if (diagram === null) return;
					const pointer = pointerPosition(event, diagram);
					drag.current = {
						...pointer,
						hasMoved: false,
						isSeeking: diagram.picture.isOnAxis(pointer.y),
						lane: namedNodeAt(pointer, diagram),
					};
					event.currentTarget.setPointerCapture(event.pointerId);
				}}
				onPointerMove={onPointerMove}
				onPointerUp={onPointerUp}
				onPointerCancel={onPointerUp}
				onClick={onClick}
				onDoubleClick={onDoubleClick}
				onKeyDown={(event) => diagram !== null && onDiagramKey(event, diagram, run, announce)}
			/>
			{diagram !== null && <SpareTiles diagram={diagram} />}
			<OffscreenLanes diagram={diagram} />
			{diagram?.picture.error && (
				<div className="timeline-error" role="alert">
					<strong>{labels.failed}</strong>
					{errorSentences(diagram.picture.error).map((sentence) => (
						<div key={sentence}>{sentence}</div>
					))}
				</div>
			)}
			<p className="hidden-visually" role="status">
				{announcement}
			</p>
		</div>
	);
}

/** Buttons that count the lanes scrolled out of view and page to them. */
function OffscreenLanes({ diagram }: { readonly diagram: Diagram | null }): ReactElement | null {
	if (diagram === null) return null;
	const { above, below } = diagram.picture.lanes.offscreen;
	const { topPx, bottomPx } = diagram.picture.lanes.viewport();
	const { height, scale } = diagram.size;
	return (
		<>
			{above > 0 && (
				<button
					type="button"
					className="lanes-beyond above"
					style={{ "--lanes-top": `${topPx * scale}px` } as CSSProperties}
					aria-label={labels.lanesAbove(above)}
					title={labels.lanesAbove(above)}
					onClick={() => diagram.picture.lanes.page(-1)}
				>
					<ChevronUp size={14} aria-hidden="true" /> {labels.more(above)}
				</button>
			)}
			{below > 0 && (
				<button
					type="button"
					className="lanes-beyond below"
					style={{ "--lanes-bottom": `${(height - bottomPx) * scale}px` } as CSSProperties}
					aria-label={labels.lanesBelow(below)}
					title={labels.lanesBelow(below)}
					onClick={() => diagram.picture.lanes.page(1)}
				>
					<ChevronDown size={14} aria-hidden="true" /> {labels.more(below)}
				</button>
			)}
		</>
	);
}

function describeLaneMove(run: RunController, node: number): string {
	const { order, hidden } = run.state.lanes;
	const visibleLanes = order.filter((lane) => !hidden.has(lane));
	return labels.laneMoved(run.plan.nodes[node]?.name ?? "", visibleLanes.indexOf(node) + 1, visibleLanes.length);
}

/** The node whose name is at this point. */
function namedNodeAt({ x, y }: Point, { picture }: Diagram): number | undefined {
	return x < picture.edges.leftPx ? picture.lanes.nodeAtY(y) : undefined;
}

function hoverInfoAt(
	point: Point,
	{ picture }: Diagram,
	run: RunController,
): { readonly cursor: string; readonly hint: string } {
	const { hint, click } = picture.targetAt(point);
	if (picture.isOnAxis(point.y)) return { cursor: "ew-resize", hint };
	if (point.x < picture.edges.leftPx) {
		const names = picture.lanes.nodesAtY(point.y).map((node) => run.plan.nodes[node]?.name);
		return { cursor: names.length === 1 ? "grab" : "default", hint: names.join(", ") };
	}
	if (click === "seek") return { cursor: "crosshair", hint };
	return { cursor: click === null ? "grab" : "pointer", hint };
}

function dragLane(lane: number, { y }: Point, diagram: Diagram, run: RunController): void {
	const { topPx, bottomPx } = diagram.picture.lanes.viewport();
	diagram.draggedLane = lane;
	if (y > bottomPx - autoScrollEdgePx) diagram.picture.lanes.scrollBy(autoScrollEdgePx / 2);
	else if (y < topPx + autoScrollEdgePx) diagram.picture.lanes.scrollBy(-autoScrollEdgePx / 2);
	const laneUnderPointer = diagram.picture.lanes.nodeAtY(y);
	if (laneUnderPointer !== undefined && laneUnderPointer !== lane) run.arrangement.placeLane(lane, laneUnderPointer);
	diagram.invalidate();
}

function seekAt(x: number, diagram: Diagram, run: RunController): void {
	const atUs = diagram.timeAt(x);
	if (atUs !== undefined) run.seek(atUs);
}

/** A note that is being written keeps the side column, and takes the node as its subject. */
function selectNode(node: number, { state, selection }: RunController): void {
	if (state.side === "notes" || state.mode !== "working") void selection.select({ kind: "node", node });
	else selection.inspect({ kind: "node", node });
}

function clickAt(point: Point, diagram: Diagram, run: RunController): void {
	if (point.x < diagram.picture.edges.leftPx) {
		const node = namedNodeAt(point, diagram);
		if (node === undefined) void run.selection.select(null);
		else selectNode(node, run);
		return;
	}
	const { click, node } = diagram.picture.targetAt(point);
	if (click === "seek") seekAt(point.x, diagram, run);
	else void run.selection.select(click);
	if (node !== undefined) selectNode(node, run);
}

function takeStep(
	{ selection, seekUs, announcement }: KeyStep,
	run: RunController,
	announce: (text: string) => void,
): void {
	if (selection !== undefined) void run.selection.select(selection);
	if (seekUs !== undefined) run.seek(seekUs);
	if (announcement !== undefined) announce(announcement);
}

function onDiagramKey(
	event: KeyboardEvent,
	diagram: Diagram,
	run: RunController,
	announce: (text: string) => void,
): void {
	const { selection, detail } = run.state;
	const stepPx = event.shiftKey ? 300 : 60;
	switch (event.key) {
		case "ArrowLeft":
		case "ArrowRight": {
			const direction = event.key === "ArrowRight" ? 1 : -1;
			const step = event.shiftKey ? undefined : diagram.picture.stepAlong(direction);
			if (step !== undefined) takeStep(step, run, announce);
			else diagram.pan(direction * stepPx);
			break;
		}
		case "PageUp":
		case "PageDown":
			// With no lanes left in that direction, the key steps through the run.
			if (diagram.picture.lanes.offscreen[event.key === "PageUp" ? "above" : "below"] === 0) return;
			diagram.picture.lanes.page(event.key === "PageUp" ? -1 : 1);
			break;
		case "ArrowUp":
		case "ArrowDown": {
			const lane = selection?.kind === "node" ? selection.node : detail?.event.node;
			if (event.altKey && lane !== undefined) {
				run.arrangement.moveLane(lane, event.key === "ArrowUp" ? -1 : 1);
				announce(describeLaneMove(run, lane));
				break;
			}
			const step = diagram.picture.stepAcross(event.key === "ArrowUp" ? -1 : 1);
			if (step !== undefined) takeStep(step, run, announce);
			break;
		}
		case "+":
		case "=":
			diagram.zoomAtCursor(1.5);
			break;
		case "-":
			diagram.zoomAtCursor(1 / 1.5);
			break;
		case "Enter":
			if (selection !== null) run.selection.inspect(selection);
			break;
		default:
			return;
	}
	event.preventDefault();
	event.stopPropagation();
}
