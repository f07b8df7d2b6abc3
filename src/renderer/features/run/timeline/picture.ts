/** The interface between the timeline's viewport and its two pictures: the nodes' states, and every event. */
import type { Size } from "../../../../drawing/geometry/boxes.ts";
import type { Point } from "../../../../drawing/geometry/points.ts";
import type { PlotEdges } from "../../../../drawing/state-timeline/time-axis.ts";
import type { TimeScale } from "../../../../drawing/time-scale.ts";
import type { SerialisedError } from "../../../../shared/errors.ts";
import type { Selection, ZoomMode } from "../state/run-state.ts";
import type { LaneScroll } from "./lane-scroll.ts";

export interface PictureHost {
	readonly scale: TimeScale;
	readonly size: Size;
	readonly zoomMode: ZoomMode;
	/** The time to centre on if only a subset of the events can be drawn. */
	readonly aroundUs: number;
	/** The node whose lane is being dragged, or else is selected. */
	readonly markedNode: number | null;
	/** A response or an error has arrived. */
	onData(): void;
	onScroll(): void;
	/** The text around the canvas is out of date. */
	onChange(): void;
}

export interface PointerTarget {
	readonly hint: string;
	/** A click moves the clock, or selects this item. */
	readonly click: "seek" | Selection;
	/** A click that moves the clock also selects this node. */
	readonly node?: number | undefined;
}

/** The effect of an arrow key. */
export interface KeyStep {
	readonly selection?: Selection;
	readonly seekUs?: number;
	readonly announcement?: string;
}

export interface Picture {
	readonly lanes: LaneScroll;
	/** The lanes' names are to the left of these. */
	readonly edges: PlotEdges;
	readonly error: SerialisedError | null;
	requestData(): void;
	paint(context: CanvasRenderingContext2D): void;
	isOnAxis(y: number): boolean;
	targetAt(point: Point): PointerTarget;
	/** For the left and right arrow keys. Undefined if nothing is in view in that direction. */
	stepAlong(direction: 1 | -1): KeyStep | undefined;
	/** For the up and down arrow keys. */
	stepAcross(direction: 1 | -1): KeyStep | undefined;
	dispose(): void;
}
