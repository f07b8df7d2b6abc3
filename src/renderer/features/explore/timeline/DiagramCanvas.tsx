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
import type { Point } from "../../../../application/drawing/message-path.ts";
import { arrowSentence } from "../../../../application/drawing/timeline/arrow-labels.ts";
import { bandSentence } from "../../../../application/drawing/timeline/band-labels.ts";
import { axisPx, nameColumnPx } from "../../../../application/drawing/timeline/timeline-scene.ts";
import { errorSentences } from "../../../../shared/errors.ts";
import { useRun } from "../../../parts/context.ts";
import { textScale } from "../../../state/text-size.ts";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import type { Diagram } from "./diagram.ts";

const labels = strings.timeline;
/** Dragging a lane this close to an edge scrolls the lanes. */
const autoScrollEdgePx = 16;

interface Drag {
	readonly x: number;
	readonly y: number;
	readonly hasMoved: boolean;
	/** The lane being dragged by its name. */
	readonly lane: number | undefined;
}

function pointerPosition(event: MouseEvent): Point {
	const box = event.currentTarget.getBoundingClientRect();
	const scale = textScale();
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
		const pointer = pointerPosition(event);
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
		if (dragStart.lane !== undefined)
			dragLane(dragStart.lane, pointer, diagram, run, (canvas.current?.clientHeight ?? 0) / textScale());
		else if (dragStart.y < axisPx) seekAt(pointer.x, diagram, run);
		else {
			diagram.lanes.scrollBy(dragStart.y - pointer.y);
			diagram.pan(dragStart.x - pointer.x);
			drag.current = { ...pointer, hasMoved, lane: undefined };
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
		if (diagram !== null && !moved) clickAt(pointerPosition(event), diagram, run);
	};
	const onDoubleClick = (event: MouseEvent): void => {
		const pointer = pointerPosition(event);
		const node = diagram?.lanes.nodeAtY(pointer.y);
		const mark = diagram?.eventMarkAt(pointer.x, pointer.y);
		if (pointer.x < nameColumnPx && node !== undefined) run.arrangement.toggleLane(node);
		else if (mark !== undefined) run.selection.inspect({ kind: "event", index: mark.index });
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
				aria-label={`${labels.label}. ${labels.keys}`}
				onPointerDown={(event) => {
					const pointer = pointerPosition(event);
					drag.current = {
						...pointer,
						hasMoved: false,
						lane: pointer.x < nameColumnPx ? diagram?.lanes.nodeAtY(pointer.y) : undefined,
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
			<OffscreenLanes diagram={diagram} />
			{diagram?.model.error && (
				<div className="timeline-error" role="alert">
					<strong>{labels.failed}</strong>
					{errorSentences(diagram.model.error).map((sentence) => (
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
	const { above, below } = diagram.lanes.offscreen;
	return (
		<>
			{above > 0 && (
				<button
					type="button"
					className="lanes-beyond above"
					style={{ "--lanes-top": `${diagram.lanes.topPx}px` } as CSSProperties}
					aria-label={labels.lanesAbove(above)}
					title={labels.lanesAbove(above)}
					onClick={() => diagram.lanes.page(-1)}
				>
					<ChevronUp size={14} aria-hidden="true" /> {labels.more(above)}
				</button>
			)}
			{below > 0 && (
				<button
					type="button"
					className="lanes-beyond below"
					aria-label={labels.lanesBelow(below)}
					title={labels.lanesBelow(below)}
					onClick={() => diagram.lanes.page(1)}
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

function hoverInfoAt(
	{ x, y }: Point,
	diagram: Diagram,
	run: RunController,
): { readonly cursor: string; readonly hint: string } {
	const { timeBase } = run.state;
	if (y < axisPx)
		return { cursor: "ew-resize", hint: timeBase === "causal" || timeBase === "vector" ? labels.rank[timeBase] : "" };
	const lane = x < nameColumnPx ? diagram.lanes.nodeAtY(y) : undefined;
	if (lane !== undefined) return { cursor: "grab", hint: run.plan.nodes[lane]?.name ?? "" };
	const band = diagram.bandAt(x, y);
	if (band !== undefined) return { cursor: "pointer", hint: bandSentence(band, run.plan, run.state.run.virtualUs) };
	const mark = diagram.eventMarkAt(x, y);
	if (mark === undefined) return { cursor: "grab", hint: "" };
	const arrow = diagram.model.visible?.arrows.find(({ sentIndex, endIndex }) =>
		[sentIndex, endIndex].includes(mark.index),
	);
	return { cursor: "pointer", hint: arrow === undefined ? "" : arrowSentence(arrow, run.plan) };
}

function dragLane(lane: number, { y }: Point, diagram: Diagram, run: RunController, heightPx: number): void {
	diagram.draggedLane = lane;
	if (y > heightPx - autoScrollEdgePx) diagram.lanes.scrollBy(autoScrollEdgePx / 2);
	else if (y < axisPx + autoScrollEdgePx) diagram.lanes.scrollBy(-autoScrollEdgePx / 2);
	const laneUnderPointer = diagram.lanes.nodeAtY(y);
	if (laneUnderPointer !== undefined && laneUnderPointer !== lane) run.arrangement.placeLane(lane, laneUnderPointer);
	diagram.invalidate();
}

function seekAt(x: number, diagram: Diagram, run: RunController): void {
	const atUs = diagram.timeAt(x);
	if (atUs !== undefined) run.seek(atUs);
}

function clickAt({ x, y }: Point, diagram: Diagram, run: RunController): void {
	if (y < axisPx && x > nameColumnPx) {
		seekAt(x, diagram, run);
		return;
	}
	const band = diagram.bandAt(x, y);
	const mark = diagram.eventMarkAt(x, y);
	const node = x < nameColumnPx ? diagram.lanes.nodeAtY(y) : undefined;
	if (band !== undefined)
		void run.selection.select(
			band.link >= 0 ? { kind: "link", link: band.link } : { kind: "event", index: band.index },
		);
	else if (x < nameColumnPx) void run.selection.select(node === undefined ? null : { kind: "node", node });
	else void run.selection.select(mark === undefined ? null : { kind: "event", index: mark.index });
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
			const laneEvents = diagram.model.visible?.events.filter(({ node }) => node === detail?.event.node) ?? [];
			const next =
				selection?.kind === "event"
					? laneEvents[laneEvents.findIndex(({ index }) => index === selection.index) + direction]
					: undefined;
			if (next !== undefined && !event.shiftKey) void run.selection.select({ kind: "event", index: next.index });
			else diagram.pan(direction * stepPx);
			break;
		}
		case "PageUp":
		case "PageDown":
			// With no lanes left in that direction, the key steps through the run.
			if (diagram.lanes.offscreen[event.key === "PageUp" ? "above" : "below"] === 0) return;
			diagram.lanes.page(event.key === "PageUp" ? -1 : 1);
			break;
		case "ArrowUp":
		case "ArrowDown": {
			const lane = selection?.kind === "node" ? selection.node : detail?.event.node;
			if (event.altKey && lane !== undefined) {
				run.arrangement.moveLane(lane, event.key === "ArrowUp" ? -1 : 1);
				announce(describeLaneMove(run, lane));
				break;
			}
			const centreMark = diagram.eventMarks.find(({ x }) => x > diagram.scale.widthPx / 2);
			const related = detail?.neighbours.find(({ relation }) =>
				event.key === "ArrowUp" ? relation === "sending" : relation === "delivery" || relation === "loss",
			);
			const index = related?.index ?? (selection?.kind === "event" ? undefined : centreMark?.index);
			if (index !== undefined) void run.selection.select({ kind: "event", index });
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
