/**
 * Viewport and paint loop of the timeline: zoom, pan, following the time cursor, data requests and hit testing. No
 * React.
 */
import type { PagedEvent } from "../../../../application/contract/event-page.ts";
import type { Band } from "../../../../application/drawing/bands.ts";
import {
	clampScale,
	panBy,
	reveal,
	type TimeBounds,
	type TimeScale,
	usAt,
	xOf,
	zoomAt,
} from "../../../../application/drawing/time-scale.ts";
import {
	type BandStrip,
	emptyStrip,
	layOutStrip,
	logicalTimeStrip,
	stripHeightPx,
	stripRowPx,
} from "../../../../application/drawing/timeline/band-strip.ts";
import type { LocalClocks } from "../../../../application/drawing/timeline/local-clocks.ts";
import { cutSentence } from "../../../../application/drawing/timeline/timeline-cut.ts";
import { drawTimeline } from "../../../../application/drawing/timeline/timeline-drawing.ts";
import { TimelineLayout } from "../../../../application/drawing/timeline/timeline-layout.ts";
import {
	axisPx,
	type EventMark,
	isLogicalTimeBase,
	nameColumnPx,
	type TimelineScene,
} from "../../../../application/drawing/timeline/timeline-scene.ts";
import type { TimelineSymbol } from "../../../../application/drawing/timeline/timeline-symbols.ts";
import { measureTextWidth, prepareCanvas, scaledCanvasSize } from "../../../drawing/canvas.ts";
import { CanvasSurface } from "../../../drawing/canvas-surface.ts";
import { ChangeDetector } from "../../../drawing/change-detector.ts";
import type { Drawing } from "../../../drawing/frame-scheduler.ts";
import { frameScheduler } from "../../../drawing/page-frames.ts";
import { readPalette } from "../../../state/theme.ts";
import type { RunController } from "../state/run-controller.ts";
import { horizonUs, isPlaying, shownUs, type TimeBase } from "../state/run-state.ts";
import { AutoZoom } from "./auto-zoom.ts";
import { orderedEventsMax, pannedUs, zoomedRange } from "./causal-order-window.ts";
import { LaneScroll, type LaneViewport } from "./lane-scroll.ts";
import { cursorRatio, defaultSpanUs, steadySpanUs } from "./readable-span.ts";
import { SearchMatches } from "./search-matches.ts";
import type { EventSubset } from "./timeline-loader.ts";
import { TimelineModel } from "./timeline-model.ts";
import { timelineRegistry } from "./timeline-registry.ts";

const hitRadiusPx = 12;
/** Largest factor by which the range is widened to fit skewed node clocks. */
const spreadRatioMax = 40;
/** Maximum rows of network faults above the lanes; further concurrent faults are only counted. */
const stripRowsMax = 3;
const noEvents: readonly PagedEvent[] = [];

export class Diagram implements Drawing {
	scale: TimeScale;
	eventMarks: readonly EventMark[] = [];
	/** The symbols of the legend. */
	symbols: ReadonlySet<TimelineSymbol> = new Set();
	readonly lanes: LaneScroll;
	/** The lane being dragged. */
	draggedLane: number | null = null;
	readonly #run: RunController;
	readonly #canvas: HTMLCanvasElement;
	readonly model: TimelineModel;
	readonly #unregisterViewport: () => void;
	readonly #unregisterDrawing: () => void;
	readonly #unsubscribeRange: (() => void) | undefined;
	#legendKind = "";
	#isDirty = true;
	#hasUnshownData = false;
	readonly #stateInputs = new ChangeDetector();
	/** The user changed the viewport, so paint in the next frame. */
	#isUserDriven = false;
	#size = { width: 0, height: 0, scale: 1 };
	readonly #autoZoom: AutoZoom;
	#lastCursor = { shownUs: -1, headUs: -1, isPlaying: false };
	#hasLocalClocks = false;
	/** On a logical time axis with too many events: the time that the user panned to. Null to follow the cursor. */
	#pannedToUs: number | null = null;
	#partScale: { readonly part: EventSubset; readonly scale: TimeScale } | null = null;
	readonly #searchMatches: SearchMatches;
	#strip: BandStrip = emptyStrip;
	#stripInputs: { readonly bands: readonly Band[] | undefined; readonly ordered: boolean } | undefined;
	#layoutCache: {
		readonly events: unknown;
		readonly scale: unknown;
		readonly timeBase: TimeBase;
		readonly layout: TimelineLayout;
	} | null = null;
	/** Screen reader text for the cursor's position on each lane; empty if the run's clock already gives it. */
	cutDescription = "";
	onChange: () => void = () => {};

	constructor(run: RunController, canvas: HTMLCanvasElement) {
		this.#run = run;
		this.#canvas = canvas;
		this.#size = scaledCanvasSize(canvas);
		const widthPx = Math.max(50, this.#size.width - nameColumnPx);
		const atUs = shownUs(run.state);
		this.scale = clampScale(
			{ fromUs: atUs - defaultSpanUs * cursorRatio, toUs: atUs + defaultSpanUs * (1 - cursorRatio), widthPx },
			{ startUs: 0, endUs: run.state.run.virtualUs },
		);
		this.model = new TimelineModel(run, () => {
			// During play, the data waits for the next snapshot, which repaints the diagram anyway.
			this.#hasUnshownData = true;
			if (!isPlaying(run.state) || this.model.error !== null) this.#showData();
		});
		this.#autoZoom = new AutoZoom(run, (spanUs) => this.#onSample(spanUs));
		this.#searchMatches = new SearchMatches(run.plan);
		const viewport = (): LaneViewport => ({ heightPx: this.#size.height, topPx: axisPx + stripHeightPx(this.strip) });
		this.lanes = new LaneScroll(run, viewport, () => {
			this.invalidate();
			this.#isUserDriven = true;
			this.onChange();
		});
		this.#unregisterDrawing = frameScheduler.register(this);
		this.#unregisterViewport = timelineRegistry.register(run.id, () => ({
			scale: this.scale,
			range: { fromUs: this.#simulationUs(this.scale.fromUs), toUs: this.#simulationUs(this.scale.toUs) },
			aroundUs: this.#pannedToUs ?? shownUs(run.state),
			isEveryEvent: true,
			isWholeRun: false,
		}));
		this.#unsubscribeRange = run.sharedRange?.store.subscribe(() => this.#showSharedRange());
		this.requestData();
	}

	dispose(): void {
		this.#unregisterDrawing();
		this.model.dispose();
		this.#autoZoom.dispose();
		this.#unregisterViewport();
		this.#unsubscribeRange?.();
	}

	/** Call when the run's state has changed. Most changes concern other parts of the page. */
	onState = (): void => {
		const { state } = this.#run;
		const { run, timeBase, lanes, selection, detail, causality, search, divergence } = state;
		const inputs = [run, shownUs(state), isPlaying(state), timeBase, lanes, selection, detail, causality, search];
		if (!this.#stateInputs.hasChanged(...inputs, divergence)) return;
		this.invalidate();
		if (this.#hasUnshownData) this.#showData();
	};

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
		this.requestData();
		this.#autoZoom.sample(this.scale.widthPx);
	}

	get #spanUs(): number {
		return this.scale.toUs - this.scale.fromUs;
	}

	#onSample(wantedUs: number): void {
		const spanUs = steadySpanUs({ currentUs: this.#spanUs, wantedUs });
		if (spanUs === this.#spanUs) return;
		this.#place(shownUs(this.#run.state), spanUs);
		this.#revealLocalCursors();
	}

	/** Shows `spanUs` with `atUs` at the cursor's usual position. */
	#place(atUs: number, spanUs: number): void {
		const axisUs = this.#axisUs(atUs);
		this.setScale({ ...this.scale, fromUs: axisUs - spanUs * cursorRatio, toUs: axisUs + spanUs * (1 - cursorRatio) });
	}

	/** Zooms around the time cursor if it is visible, otherwise around the centre. */
	zoomAtCursor(factor: number): void {
		const { part } = this;
		if (part !== null && factor > 1) {
			this.#zoomIntoPart(part, factor, this.#pannedToUs ?? shownUs(this.#run.state));
			return;
		}
		const x = xOf(this.scale, this.#axisUs(shownUs(this.#run.state)));
		this.zoom(factor, x >= 0 && x <= this.scale.widthPx ? x : this.scale.widthPx / 2);
	}

	/** With node clocks, widens the automatic range to show the cursor on every lane, unless the skew is too large. */
	#revealLocalCursors(): void {
		const clocks = this.#localClocks;
		if (clocks === null || !this.#autoZoom.isOn || this.#lastCursor.isPlaying) return;
		const { fromUs, toUs } = clocks.spreadUs(shownUs(this.#run.state));
		if (
			(fromUs >= this.scale.fromUs && toUs <= this.scale.toUs) ||
			toUs - fromUs > Math.max(this.#spanUs, defaultSpanUs) * spreadRatioMax
		)
			return;
		const spanUs = Math.max(this.#spanUs, (toUs - fromUs) * 1.4);
		this.setScale({ ...this.scale, fromUs: (fromUs + toUs - spanUs) / 2, toUs: (fromUs + toUs + spanUs) / 2 });
	}

	/** Manual zoom, which turns auto zoom off. */
	zoom(factor: number, anchorPx: number): void {
		const { part } = this;
		if (part !== null && factor > 1) {
			this.#zoomIntoPart(part, factor, this.timeAt(anchorPx + nameColumnPx) ?? part.lastUs);
			return;
		}
		this.#autoZoom.turnOff();
		this.moveTo(zoomAt(this.scale, { factor, anchorPx }, this.bounds));
	}

	/** Zooms into the drawn subset of events, rather than into the whole visible range. */
	#zoomIntoPart(part: EventSubset, factor: number, atUs: number): void {
		this.#autoZoom.turnOff();
		this.moveTo({ ...this.scale, ...zoomedRange(part, { atUs, factor }) });
	}

	/** Manual pan. If only a subset of the events is drawn, moves that subset. */
	pan(deltaPx: number): void {
		const { part, bounds } = this;
		const events = this.#drawnEvents;
		if (part === null) {
			this.moveTo(panBy(this.scale, deltaPx, bounds));
			return;
		}
		const middleUs = events[events.length >> 1]?.atUs ?? part.firstUs;
		const atUs = pannedUs(this.#pannedToUs ?? middleUs, deltaPx, part, this.scale.widthPx);
		this.#pannedToUs = Math.min(Math.max(0, atUs), this.#run.state.run.virtualUs);
		this.#autoZoom.turnOff();
		this.moveTo(reveal(this.scale, this.#pannedToUs, bounds));
	}

	/** The drawn subset on a logical time axis with too many events; otherwise null. */
	get part(): EventSubset | null {
		return isLogicalTimeBase(this.#run.state.timeBase) ? (this.model.visible?.part ?? null) : null;
	}

	/** Sets the scale in response to user input and paints in the next frame. */
	moveTo(scale: TimeScale): void {
		this.#isUserDriven = true;
		this.setScale(scale, { isByUser: true });
	}

	get bounds(): TimeBounds {
		const { state } = this.#run;
		return this.#axisBounds({ startUs: 0, endUs: Math.max(state.run.virtualUs, horizonUs(state)) });
	}

	/** Fits the whole recorded range. */
	showAll(): void {
		this.#autoZoom.turnOff();
		this.#pannedToUs = null;
		const { startUs, endUs } = this.#axisBounds({ startUs: 0, endUs: this.#run.state.run.virtualUs });
		this.moveTo({ ...this.scale, fromUs: startUs, toUs: endUs + (endUs - startUs) * 0.02 });
	}

	/** On the node clock axis, extends the bounds by the clocks' skew. */
	#axisBounds(bounds: TimeBounds): TimeBounds {
		return this.#localClocks?.boundsOf(bounds) ?? bounds;
	}

	get #localClocks(): LocalClocks | null {
		return this.#run.state.timeBase === "local" ? this.model.clocks : null;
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
		if (isLogicalTimeBase(this.#run.state.timeBase)) {
			const latestIndex = this.eventMarks.reduce(
				(maxIndex, mark) => (Math.abs(mark.x - x) <= hitRadiusPx ? Math.max(maxIndex, mark.index) : maxIndex),
				-1,
			);
			return this.model.visible?.events.find(({ index }) => index === latestIndex)?.atUs;
		}
		return this.#simulationUs(usAt(this.scale, x - nameColumnPx));
	}

	invalidate(): void {
		this.#isDirty = true;
		frameScheduler.wake();
	}

	resize(): void {
		this.#size = scaledCanvasSize(this.#canvas);
		this.#isUserDriven = true;
		this.setScale({ ...this.scale, widthPx: Math.max(50, this.#size.width - nameColumnPx) });
	}

	setScale(scale: TimeScale, { isByUser = false } = {}): void {
		const { sharedRange } = this.#run;
		const isFollowing = sharedRange?.isLeading === false && !isByUser;
		const { fromUs, toUs } = isFollowing ? sharedRange.store.get() : clampScale(scale, this.bounds);
		this.scale = { ...scale, fromUs, toUs };
		if (!isFollowing) sharedRange?.store.set({ fromUs, toUs, isManual: !this.#autoZoom.isOn });
		this.invalidate();
		this.requestData();
	}

	#showSharedRange(): void {
		const range = this.#run.sharedRange?.store.get();
		if (range === undefined || (range.fromUs === this.scale.fromUs && range.toUs === this.scale.toUs)) return;
		if (range.isManual) this.#autoZoom.turnOff();
		this.scale = { ...this.scale, fromUs: range.fromUs, toUs: range.toUs };
		this.invalidate();
		this.requestData();
	}

	requestData(): void {
		const { state } = this.#run;
		const { lanes, timeBase, run } = state;
		const nodes = lanes.order.filter((node) => !lanes.hidden.has(node));
		const aroundUs = this.#pannedToUs ?? shownUs(state);
		const wasCountCurrent = this.model.isCountCurrent;
		this.model.request({
			scale: this.scale,
			nodes,
			timeBase,
			headUs: run.virtualUs,
			aroundUs,
			isPlaying: isPlaying(state),
		});
		if (this.model.isCountCurrent !== wasCountCurrent) this.onChange();
	}

	/** During play, the cursor keeps its position and the diagram scrolls under it. */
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
		// A paused view keeps its span until the next sample, which may be for a distant time.
		if (playing) this.#place(atUs, this.#autoZoom.playingSpanUs(this.#spanUs));
		else if (wasPlaying) this.#place(atUs, this.#autoZoom.pausedSpanUs(this.#spanUs));
		else this.setScale(reveal(this.scale, this.#axisUs(atUs), this.bounds));
	}

	/** Rows of network faults above the lanes. A logical time axis cannot position them and shows a note instead. */
	get strip(): BandStrip {
		const bands = this.model.visible?.bands;
		const ordered = isLogicalTimeBase(this.#run.state.timeBase);
		if (bands === this.#stripInputs?.bands && ordered === this.#stripInputs?.ordered) return this.#strip;
		this.#stripInputs = { bands, ordered };
		this.#strip =
			bands === undefined ? emptyStrip : ordered ? logicalTimeStrip(bands) : layOutStrip(bands, stripRowsMax);
		return this.#strip;
	}

	/** The network fault whose bar is at this point. */
	bandAt(x: number, y: number): Band | undefined {
		const row = Math.floor((y - axisPx - 2) / stripRowPx);
		if (y < axisPx + 2 || x < nameColumnPx) return undefined;
		const atUs = usAt(this.scale, x - nameColumnPx);
		const toleranceUs = (this.scale.toUs - this.scale.fromUs) * (3 / this.scale.widthPx);
		for (const [band, bandRow] of this.strip.rows)
			if (
				bandRow === row &&
				atUs >= band.fromUs - toleranceUs &&
				atUs <= (band.toUs ?? Number.POSITIVE_INFINITY) + toleranceUs
			)
				return band;
		return undefined;
	}

	paint(): void {
		const context = prepareCanvas(this.#canvas, this.#size);
		if (context === null) return;
		this.lanes.revealSelected();
		this.lanes.scrollBy(0);
		this.#isDirty = false;
		this.#isUserDriven = false;
		const scene = this.#buildScene();
		const layout = this.#computeLayout(scene);
		const { marks, symbols } = drawTimeline(new CanvasSurface(context, measureTextWidth), scene, layout);
		this.eventMarks = marks;
		this.#updateLegend(symbols, `${scene.timeBase} ${scene.density === null}`);
		const cut = isPlaying(this.#run.state) ? "" : cutSentence(scene, layout);
		if (cut === this.cutDescription) return;
		this.cutDescription = cut;
		this.onChange();
	}

	/** Within one kind of diagram the legend only grows, or it would resize the diagram while that scrolls. */
	#updateLegend(drawn: ReadonlySet<TimelineSymbol>, kind: string): void {
		const isSameKind = kind === this.#legendKind;
		if (isSameKind && [...drawn].every((symbol) => this.symbols.has(symbol))) return;
		this.#legendKind = kind;
		this.symbols = isSameKind ? new Set([...this.symbols, ...drawn]) : drawn;
		this.onChange();
	}

	/** The scale of the drawn subset, if there is one. Memoised, so that its identity is stable. */
	get #drawnScale(): TimeScale {
		const { part, scale } = this;
		if (part === null) return scale;
		if (this.#partScale?.part !== part || this.#partScale.scale.widthPx !== scale.widthPx)
			this.#partScale = { part, scale: { fromUs: part.fromUs, toUs: part.toUs, widthPx: scale.widthPx } };
		return this.#partScale.scale;
	}

	/** Empty while the data is left over from a clock axis and too large to order; the next response has a subset. */
	get #drawnEvents(): readonly PagedEvent[] {
		const events = this.model.visible?.events ?? noEvents;
		return this.part === null && isLogicalTimeBase(this.#run.state.timeBase) && events.length > 2 * orderedEventsMax
			? noEvents
			: events;
	}

	#buildScene(): TimelineScene {
		const { state, plan } = this.#run;
		const { visible } = this.model;
		return {
			plan,
			palette: readPalette(),
			scale: this.#drawnScale,
			timeBase: state.timeBase,
			clocks: visible?.clocks ?? null,
			lanes: this.lanes.layout,
			events: this.#drawnEvents,
			arrows: visible?.arrows ?? [],
			density: visible?.level === "density" ? visible.density : null,
			bands: visible?.bands ?? [],
			strip: this.strip,
			faults: visible?.faults ?? [],
			pins: [],
			headUs: state.run.virtualUs,
			loadedUntilUs: Math.max(visible?.headUs ?? 0, visible?.events.at(-1)?.atUs ?? 0),
			shownUs: shownUs(state),
			selected: state.selection?.kind === "event" ? state.selection.index : null,
			selectedNode: this.draggedLane ?? (state.selection?.kind === "node" ? state.selection.node : null),
			cone: state.causality,
			matched: this.#searchMatches.find(visible?.events, state.search),
			divergence: state.divergence,
			topPx: 0,
			widthPx: this.#size.width,
			bottomPx: this.#size.height,
		};
	}

	/** Memoised, because ordering many events is expensive. */
	#computeLayout(scene: TimelineScene): TimelineLayout {
		const { events, scale, timeBase } = scene;
		const cached = this.#layoutCache;
		if (cached?.events === events && cached.scale === scale && cached.timeBase === timeBase) return cached.layout;
		this.#layoutCache = { events, scale, timeBase, layout: new TimelineLayout(scene) };
		return this.#layoutCache.layout;
	}

	eventMarkAt(x: number, y: number): EventMark | undefined {
		let best: EventMark | undefined;
		let bestPx = hitRadiusPx;
		for (const mark of this.eventMarks) {
			const px = Math.hypot(mark.x - x, mark.y - y);
			// Of marks in the same place, the last is on top.
			if (px <= bestPx) {
				best = mark;
				bestPx = px;
			}
		}
		return best;
	}
}
