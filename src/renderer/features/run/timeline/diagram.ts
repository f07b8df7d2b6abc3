/** Viewport and paint loop of the timeline: the choice of picture, zoom, pan and following the time cursor. No React. */

import type { LocalClocks } from "../../../../drawing/event-timeline/local-clocks.ts";
import { isLogicalTimeBase, nameColumnPx } from "../../../../drawing/event-timeline/timeline-scene.ts";
import {
	clampScale,
	panBy,
	reveal,
	type TimeBounds,
	type TimeScale,
	usAt,
	xOf,
	zoomAt,
} from "../../../../drawing/time-scale.ts";
import { prepareCanvas } from "../../../drawing/canvas.ts";
import { ChangeDetector } from "../../../drawing/change-detector.ts";
import type { Drawing } from "../../../drawing/frame-scheduler.ts";
import { frameScheduler } from "../../../drawing/page-frames.ts";
import { textScale } from "../../../state/text-size.ts";
import type { RunController } from "../state/run-controller.ts";
import { horizonUs, isPlaying, shownUs, type ZoomMode } from "../state/run-state.ts";
import { AutoZoom } from "./auto-zoom.ts";
import { pannedUs, zoomedRange } from "./causal-order-window.ts";
import { EventPicture } from "./event-picture.ts";
import { type EveryEventReason, everyEventReason } from "./every-event.ts";
import type { Picture, PictureHost } from "./picture.ts";
import {
	cursorRatio,
	defaultSpanUs,
	labelledSpanUs,
	readableSpanUs,
	steadySpanUs,
	type TrafficSample,
} from "./readable-span.ts";
import { StatePicture } from "./state-picture.ts";
import type { EventSubset } from "./timeline-loader.ts";
import { timelineRegistry } from "./timeline-registry.ts";

/** Largest factor by which the range is widened to fit skewed node clocks. */
const spreadRatioMax = 40;
/** Leaves room for the marks of the last events. */
const endMarginRatio = 0.02;

/** Grows with the text size, but never shrinks, because its smallest text has 11 pixels. */
function sizeOf({ clientWidth, clientHeight }: HTMLCanvasElement): Diagram["size"] {
	const scale = Math.max(1, textScale());
	return { width: clientWidth / scale, height: clientHeight / scale, scale };
}

/** The zoom of each run's timeline while another tab is shown. */
const keptZooms = new WeakMap<RunController, Pick<Diagram, "zoomMode" | "scale" | "isEveryEvent">>();

export class Diagram implements Drawing, PictureHost {
	scale: TimeScale;
	size = { width: 0, height: 0, scale: 1 };
	readonly states: StatePicture;
	readonly events: EventPicture;
	isEveryEvent: boolean;
	/** The lane being dragged. */
	draggedLane: number | null = null;
	readonly #run: RunController;
	readonly #canvas: HTMLCanvasElement;
	readonly #isInLesson: boolean;
	readonly #unregisterViewport: () => void;
	readonly #unregisterDrawing: () => void;
	readonly #unsubscribeRange: (() => void) | undefined;
	#isDirty = true;
	#hasUnshownData = false;
	readonly #stateInputs = new ChangeDetector();
	/** The user changed the viewport, so paint in the next frame. */
	#isUserDriven = false;
	readonly #autoZoom: AutoZoom;
	#lastCursor = { shownUs: -1, headUs: -1, isPlaying: false };
	#hasLocalClocks = false;
	/** On a logical time axis with too many events: the time that the user panned to. Null to follow the cursor. */
	#pannedToUs: number | null = null;
	/** The close-up came with the events' picture, and so ends with it. */
	#returnsToWholeRun: boolean;
	onChange: () => void = () => {};

	constructor(run: RunController, canvas: HTMLCanvasElement, { isInLesson }: { readonly isInLesson: boolean }) {
		this.#run = run;
		this.#isInLesson = isInLesson;
		this.#canvas = canvas;
		this.size = sizeOf(canvas);
		const widthPx = Math.max(50, this.size.width - nameColumnPx);
		const atUs = shownUs(run.state);
		this.scale = clampScale(
			{ fromUs: atUs - defaultSpanUs * cursorRatio, toUs: atUs + defaultSpanUs * (1 - cursorRatio), widthPx },
			{ startUs: 0, endUs: run.state.run.virtualUs },
		);
		this.states = new StatePicture(run, this);
		this.events = new EventPicture(run, this);
		this.isEveryEvent = this.#needsEveryEvent;
		this.#returnsToWholeRun = this.isEveryEvent;
		this.#autoZoom = new AutoZoom(run, (sample) => this.#onSample(sample));
		this.#autoZoom.setMode(this.isEveryEvent ? "closeUp" : "wholeRun");
		const kept = keptZooms.get(run);
		if (kept?.isEveryEvent === this.isEveryEvent && run.sharedRange === null && !isInLesson) {
			this.#autoZoom.setMode(kept.zoomMode);
			this.#returnsToWholeRun = false;
			this.scale = { ...kept.scale, widthPx };
		}
		this.#unregisterDrawing = frameScheduler.register(this);
		this.#unregisterViewport = timelineRegistry.register(run.id, () => ({
			scale: this.scale,
			range: { fromUs: this.#simulationUs(this.scale.fromUs), toUs: this.#simulationUs(this.scale.toUs) },
			aroundUs: this.aroundUs,
			isEveryEvent: this.isEveryEvent,
			isWholeRun: this.zoomMode === "wholeRun",
		}));
		this.#unsubscribeRange = run.sharedRange?.store.subscribe(() => this.#showSharedRange());
		this.picture.requestData();
	}

	dispose(): void {
		keptZooms.set(this.#run, { zoomMode: this.zoomMode, scale: this.scale, isEveryEvent: this.isEveryEvent });
		this.#unregisterDrawing();
		this.states.dispose();
		this.events.dispose();
		this.#autoZoom.dispose();
		this.#unregisterViewport();
		this.#unsubscribeRange?.();
	}

	get picture(): Picture {
		return this.isEveryEvent ? this.events : this.states;
	}

	get everyEventReason(): EveryEventReason | null {
		const { state } = this.#run;
		return everyEventReason(state, { isInLesson: this.#isInLesson, isCompared: state.mode === "comparing" });
	}

	get #needsEveryEvent(): boolean {
		return this.#run.state.isEveryEventChosen || this.everyEventReason !== null;
	}

	get zoomMode(): ZoomMode {
		return this.#autoZoom.mode;
	}

	get aroundUs(): number {
		return this.#pannedToUs ?? shownUs(this.#run.state);
	}

	get markedNode(): number | null {
		const { selection } = this.#run.state;
		return this.draggedLane ?? (selection?.kind === "node" ? selection.node : null);
	}

	/** Call when the run's state has changed. Most changes concern other parts of the page. */
	onState = (): void => {
		if (this.isEveryEvent !== this.#needsEveryEvent) this.#switchPicture();
		const { state } = this.#run;
		const { run, timeBase, lanes, selection, detail, causality, search, divergence } = state;
		const inputs = [run, shownUs(state), isPlaying(state), timeBase, lanes, selection, detail, causality, search];
		if (!this.#stateInputs.hasChanged(...inputs, divergence, state.pinnedNotes, state.shown)) return;
		this.invalidate();
		if (this.#hasUnshownData) this.#showData();
	};

	/** Keeps the range, except that single events cannot be told apart in a whole run. */
	#switchPicture(): void {
		this.isEveryEvent = !this.isEveryEvent;
		if (this.isEveryEvent && this.zoomMode === "wholeRun") {
			this.showCloseUp();
			this.#returnsToWholeRun = true;
		} else if (this.#returnsToWholeRun || this.zoomMode === "wholeRun") this.showWholeRun();
		else this.moveTo(this.scale);
		this.#autoZoom.sample(this.scale.widthPx);
		this.onChange();
	}

	onData(): void {
		// During play, the data waits for the next snapshot, which repaints the diagram anyway.
		this.#hasUnshownData = true;
		if (!isPlaying(this.#run.state) || this.picture.error !== null) this.#showData();
	}

	onScroll(): void {
		this.invalidate();
		this.#isUserDriven = true;
		this.onChange();
	}

	#showData(): void {
		this.#hasUnshownData = false;
		this.invalidate();
		const hadLocalClocks = this.#hasLocalClocks;
		this.#hasLocalClocks = this.#localClocks !== null;
		if (!hadLocalClocks) this.#revealLocalCursors();
		this.onChange();
	}

	/** More events of the paused run are in the session file. */
	onCommit(): void {
		this.picture.requestData();
		this.#autoZoom.sample(this.scale.widthPx);
	}

	get #spanUs(): number {
		return this.scale.toUs - this.scale.fromUs;
	}

	/** `scale` over the width that the current picture leaves beside its names. */
	get #plotScale(): TimeScale {
		const { leftPx, rightPx } = this.picture.edges;
		return { ...this.scale, widthPx: Math.max(1, rightPx - leftPx) };
	}

	#onSample(sample: TrafficSample): void {
		const wantedUs = (this.isEveryEvent ? readableSpanUs : labelledSpanUs)(sample, this.scale.widthPx);
		const spanUs = steadySpanUs({ currentUs: this.#spanUs, wantedUs });
		if (spanUs === this.#spanUs) return;
		this.setScale(this.#scaleAround(shownUs(this.#run.state), spanUs));
		this.#revealLocalCursors();
	}

	/** `spanUs` with `atUs` at the cursor's usual position. */
	#scaleAround(atUs: number, spanUs: number): TimeScale {
		const axisUs = this.#axisUs(atUs);
		return { ...this.scale, fromUs: axisUs - spanUs * cursorRatio, toUs: axisUs + spanUs * (1 - cursorRatio) };
	}

	/** Zooms around the time cursor if it is visible, otherwise around the centre. */
	zoomAtCursor(factor: number): void {
		const { part } = this.events;
		if (part !== null && factor > 1) {
			this.#zoomIntoPart(part, factor, this.aroundUs);
			return;
		}
		const plot = this.#plotScale;
		const x = xOf(plot, this.#axisUs(shownUs(this.#run.state)));
		this.zoom(factor, this.picture.edges.leftPx + (x >= 0 && x <= plot.widthPx ? x : plot.widthPx / 2));
	}

	/** With node clocks, widens the automatic range to show the cursor on every lane, unless the skew is too large. */
	#revealLocalCursors(): void {
		const clocks = this.#localClocks;
		if (clocks === null || this.zoomMode !== "closeUp" || this.#lastCursor.isPlaying) return;
		const { fromUs, toUs } = clocks.spreadUs(shownUs(this.#run.state));
		if (
			(fromUs >= this.scale.fromUs && toUs <= this.scale.toUs) ||
			toUs - fromUs > Math.max(this.#spanUs, defaultSpanUs) * spreadRatioMax
		)
			return;
		const spanUs = Math.max(this.#spanUs, (toUs - fromUs) * 1.4);
		this.setScale({ ...this.scale, fromUs: (fromUs + toUs - spanUs) / 2, toUs: (fromUs + toUs + spanUs) / 2 });
	}

	/** Manual zoom around a position on the canvas. Zooming out ends at the whole run. */
	zoom(factor: number, x: number): void {
		const { part } = this.events;
		if (part !== null && factor > 1) {
			this.#zoomIntoPart(part, factor, this.timeAt(x) ?? part.lastUs);
			return;
		}
		if (!this.isEveryEvent && this.#spanUs / factor >= this.#wholeRun.toUs) {
			this.showWholeRun();
			return;
		}
		this.#setZoomMode("manual");
		const { endUs: headUs } = this.#axisBounds({ startUs: 0, endUs: this.#run.state.run.virtualUs });
		this.moveTo(zoomAt(this.#plotScale, { factor, anchorPx: x - this.picture.edges.leftPx, headUs }, this.bounds));
	}

	/** Zooms into the drawn subset of events, rather than into the whole visible range. */
	#zoomIntoPart(part: EventSubset, factor: number, atUs: number): void {
		this.#setZoomMode("manual");
		this.moveTo({ ...this.scale, ...zoomedRange(part, { atUs, factor }) });
	}

	/** Manual pan. If only a subset of the events is drawn, moves that subset. */
	pan(deltaPx: number): void {
		const { bounds } = this;
		const { part, drawnEvents: events } = this.events;
		if (part === null) {
			if (this.zoomMode !== "wholeRun") this.moveTo(panBy(this.#plotScale, deltaPx, bounds));
			return;
		}
		const middleUs = events[events.length >> 1]?.atUs ?? part.firstUs;
		const atUs = pannedUs(this.#pannedToUs ?? middleUs, deltaPx, part, this.scale.widthPx);
		this.#pannedToUs = Math.min(Math.max(0, atUs), this.#run.state.run.virtualUs);
		this.#setZoomMode("manual");
		this.moveTo(reveal(this.scale, this.#pannedToUs, bounds));
	}

	/** Sets the range in response to user input and paints in the next frame. */
	moveTo({ fromUs, toUs }: TimeScale): void {
		this.#isUserDriven = true;
		this.setScale({ ...this.scale, fromUs, toUs }, { isByUser: true });
	}

	get bounds(): TimeBounds {
		const { state } = this.#run;
		return this.#axisBounds({ startUs: 0, endUs: Math.max(state.run.virtualUs, horizonUs(state)) });
	}

	/** The states of a live run grow along the axis of the time bar, so that no band moves. */
	get #wholeRun(): TimeScale {
		const { kind, virtualUs, finished } = this.#run.state.run;
		const canGrow = kind === "live" && !finished;
		if (!this.isEveryEvent) return { ...this.scale, fromUs: 0, toUs: canGrow ? this.bounds.endUs : virtualUs };
		const { startUs, endUs } = this.#axisBounds({ startUs: 0, endUs: virtualUs });
		return { ...this.scale, fromUs: startUs, toUs: endUs + (endUs - startUs) * endMarginRatio };
	}

	showWholeRun(): void {
		this.#setZoomMode("wholeRun");
		this.#pannedToUs = null;
		this.moveTo(this.#wholeRun);
	}

	/** Returns to the time cursor, and to the automatic zoom. */
	showCloseUp(): void {
		this.#setZoomMode("closeUp");
		this.#pannedToUs = null;
		this.moveTo(this.#scaleAround(shownUs(this.#run.state), Math.min(this.#spanUs, defaultSpanUs)));
	}

	#setZoomMode(mode: ZoomMode): void {
		const hasChanged = mode !== this.zoomMode;
		this.#returnsToWholeRun = false;
		this.#autoZoom.setMode(mode);
		this.#autoZoom.sample(this.scale.widthPx);
		if (hasChanged) this.onChange();
	}

	/** On the node clock axis, extends the bounds by the clocks' skew. */
	#axisBounds(bounds: TimeBounds): TimeBounds {
		return this.#localClocks?.boundsOf(bounds) ?? bounds;
	}

	get #localClocks(): LocalClocks | null {
		return this.#run.state.timeBase === "local" ? this.events.model.clocks : null;
	}

	/** Maps a simulation time to a single axis position; with node clocks, the middle of their readings. */
	#axisUs(atUs: number): number {
		return this.#localClocks?.medianUs(atUs) ?? atUs;
	}

	/** The inverse of `#axisUs`. */
	#simulationUs(axisUs: number): number {
		return this.#localClocks?.simulationUs(axisUs) ?? axisUs;
	}

	/** Simulation time at `x`. On a logical time axis, the time of the latest event drawn there. */
	timeAt(x: number): number | undefined {
		if (isLogicalTimeBase(this.#run.state.timeBase)) return this.events.latestEventUsAt(x);
		return this.#simulationUs(usAt(this.#plotScale, x - this.picture.edges.leftPx));
	}

	invalidate(): void {
		this.#isDirty = true;
		frameScheduler.wake();
	}

	resize(): void {
		this.size = sizeOf(this.#canvas);
		this.#isUserDriven = true;
		this.setScale({ ...this.scale, widthPx: Math.max(50, this.size.width - nameColumnPx) });
	}

	setScale(scale: TimeScale, { isByUser = false } = {}): void {
		const { sharedRange } = this.#run;
		const isFollowing = sharedRange?.isLeading === false && !isByUser;
		const { fromUs, toUs } = isFollowing ? sharedRange.store.get() : clampScale(scale, this.bounds);
		this.scale = { ...scale, fromUs, toUs };
		if (!isFollowing) sharedRange?.store.set({ fromUs, toUs, zoomMode: this.zoomMode });
		this.invalidate();
		this.picture.requestData();
	}

	#showSharedRange(): void {
		const range = this.#run.sharedRange?.store.get();
		if (range === undefined) return;
		if (range.zoomMode !== this.zoomMode) this.#setZoomMode(range.zoomMode);
		if (range.fromUs === this.scale.fromUs && range.toUs === this.scale.toUs) return;
		this.scale = { ...this.scale, fromUs: range.fromUs, toUs: range.toUs };
		this.invalidate();
		this.picture.requestData();
	}

	/** During play, the cursor keeps its position and a zoomed diagram scrolls under it. */
	update(): boolean {
		const previousCursor = this.#lastCursor;
		this.#followCursor();
		return this.#lastCursor !== previousCursor && this.#lastCursor.isPlaying;
	}

	repaintUrgency(): "now" | "soon" | false {
		return this.#isDirty ? (this.#isUserDriven ? "now" : "soon") : false;
	}

	#followCursor(): void {
		const { state } = this.#run;
		const atUs = shownUs(state);
		const headUs = state.run.virtualUs;
		const playing = isPlaying(state);
		if (
			atUs === this.#lastCursor.shownUs &&
			headUs === this.#lastCursor.headUs &&
			playing === this.#lastCursor.isPlaying
		)
			return;
		const wasPlaying = this.#lastCursor.isPlaying;
		this.#pannedToUs = null;
		this.#lastCursor = { shownUs: atUs, headUs, isPlaying: playing };
		this.#autoZoom.sample(this.scale.widthPx);
		if (this.zoomMode === "wholeRun") {
			this.setScale(this.#wholeRun);
			return;
		}
		// A paused view keeps its span until the next sample, which may be for a distant time.
		if (playing) this.setScale(this.#scaleAround(atUs, this.#autoZoom.playingSpanUs(this.#spanUs)));
		else if (wasPlaying) this.setScale(this.#scaleAround(atUs, this.#autoZoom.pausedSpanUs(this.#spanUs)));
		else this.setScale(reveal(this.scale, this.#axisUs(atUs), this.bounds));
	}

	paint(): void {
		const context = prepareCanvas(this.#canvas, this.size);
		if (context === null) return;
		this.picture.paint(context);
		this.#isDirty = false;
		this.#isUserDriven = false;
	}
}
