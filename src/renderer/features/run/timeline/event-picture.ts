/** The timeline's picture of every event, or of their density, in any time base: its scene and hit testing. No React. */

import type { PagedEvent } from "../../../../contract/event-page.ts";
import type { Band } from "../../../../drawing/bands.ts";
import { arrowSentence } from "../../../../drawing/event-timeline/arrow-labels.ts";
import { bandSentence } from "../../../../drawing/event-timeline/band-labels.ts";
import {
	type BandStrip,
	emptyStrip,
	layOutStrip,
	logicalTimeStrip,
	stripHeightPx,
	stripRowPx,
} from "../../../../drawing/event-timeline/band-strip.ts";
import { type LaneLayout, layOutLanes, listLaneRows, scrollLanes } from "../../../../drawing/event-timeline/lanes.ts";
import { cutSentence } from "../../../../drawing/event-timeline/timeline-cut.ts";
import { drawTimeline } from "../../../../drawing/event-timeline/timeline-drawing.ts";
import { TimelineLayout } from "../../../../drawing/event-timeline/timeline-layout.ts";
import {
	axisPx,
	type EventMark,
	isLogicalTimeBase,
	nameColumnPx,
	type TimelineScene,
} from "../../../../drawing/event-timeline/timeline-scene.ts";
import type { TimelineSymbol } from "../../../../drawing/event-timeline/timeline-symbols.ts";
import { distance, type Point } from "../../../../drawing/geometry/points.ts";
import { toDiagramPins } from "../../../../drawing/note-pin.ts";
import type { PlotEdges } from "../../../../drawing/state-timeline/time-axis.ts";
import { type TimeScale, usAt } from "../../../../drawing/time-scale.ts";
import type { SerialisedError } from "../../../../shared/errors.ts";
import { measureTextWidth } from "../../../drawing/canvas.ts";
import { CanvasSurface } from "../../../drawing/canvas-surface.ts";
import { readPalette } from "../../../state/theme.ts";
import { strings } from "../../../strings.ts";
import type { RunController } from "../state/run-controller.ts";
import { isPlaying, shownUs, type TimeBase } from "../state/run-state.ts";
import { orderedEventsMax } from "./causal-order-window.ts";
import { LaneScroll, type LaneViewport } from "./lane-scroll.ts";
import type { KeyStep, Picture, PictureHost, PointerTarget } from "./picture.ts";
import { SearchMatches } from "./search-matches.ts";
import type { EventSubset } from "./timeline-loader.ts";
import { TimelineModel } from "./timeline-model.ts";

const hitRadiusPx = 12;
/** Maximum rows of network faults above the lanes; further concurrent faults are only counted. */
const stripRowsMax = 3;
const noEvents: readonly PagedEvent[] = [];

export class EventPicture implements Picture {
	/** The symbols of the legend. */
	symbols: ReadonlySet<TimelineSymbol> = new Set();
	readonly lanes: LaneScroll;
	readonly model: TimelineModel;
	readonly #run: RunController;
	readonly #host: PictureHost;
	#eventMarks: readonly EventMark[] = [];
	#legendKind = "";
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

	constructor(run: RunController, host: PictureHost) {
		this.#run = run;
		this.#host = host;
		this.model = new TimelineModel(run, () => host.onData());
		this.#searchMatches = new SearchMatches(run.plan);
		this.lanes = new LaneScroll(
			() => this.#viewport,
			() => host.onScroll(),
		);
	}

	dispose(): void {
		this.model.dispose();
	}

	get error(): SerialisedError | null {
		return this.model.error;
	}

	get edges(): PlotEdges {
		return { leftPx: nameColumnPx, rightPx: nameColumnPx + this.#host.scale.widthPx };
	}

	get #lanesTopPx(): number {
		return axisPx + stripHeightPx(this.strip);
	}

	get #unscrolledLanes(): LaneLayout {
		return layOutLanes(this.#run.state.lanes, { heightPx: this.#host.size.height, topPx: this.#lanesTopPx });
	}

	get #viewport(): LaneViewport {
		const lanes = this.#unscrolledLanes;
		const bottomPx = this.#host.size.height;
		return { rows: listLaneRows(lanes), topPx: this.#lanesTopPx, bottomPx, overflowPx: lanes.heightPx - bottomPx };
	}

	/** The drawn subset on a logical time axis with too many events; otherwise null. */
	get part(): EventSubset | null {
		return isLogicalTimeBase(this.#run.state.timeBase) ? (this.model.visible?.part ?? null) : null;
	}

	requestData(): void {
		const { state } = this.#run;
		const { lanes, timeBase, run } = state;
		const nodes = lanes.order.filter((node) => !lanes.hidden.has(node));
		const { aroundUs } = this.#host;
		const wasCountCurrent = this.model.isCountCurrent;
		this.model.request({
			scale: this.#host.scale,
			nodes,
			timeBase,
			headUs: run.virtualUs,
			aroundUs,
			isPlaying: isPlaying(state),
		});
		if (this.model.isCountCurrent !== wasCountCurrent) this.#host.onChange();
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
	#bandAt(x: number, y: number): Band | undefined {
		const row = Math.floor((y - axisPx - 2) / stripRowPx);
		if (y < axisPx + 2 || x < nameColumnPx) return undefined;
		const atUs = usAt(this.#host.scale, x - nameColumnPx);
		const toleranceUs = (this.#host.scale.toUs - this.#host.scale.fromUs) * (3 / this.#host.scale.widthPx);
		for (const [band, bandRow] of this.strip.rows)
			if (
				bandRow === row &&
				atUs >= band.fromUs - toleranceUs &&
				atUs <= (band.toUs ?? Number.POSITIVE_INFINITY) + toleranceUs
			)
				return band;
		return undefined;
	}

	paint(context: CanvasRenderingContext2D): void {
		this.lanes.update(this.#run.state);
		const scene = this.#buildScene();
		const layout = this.#computeLayout(scene);
		const { marks, symbols } = drawTimeline(new CanvasSurface(context, measureTextWidth), scene, layout);
		this.#eventMarks = marks;
		this.#updateLegend(symbols, `${scene.timeBase} ${scene.density === null}`);
		const cut = isPlaying(this.#run.state) ? "" : cutSentence(scene, layout);
		if (cut === this.cutDescription) return;
		this.cutDescription = cut;
		this.#host.onChange();
	}

	/** Within one kind of diagram the legend only grows, or it would resize the diagram while that scrolls. */
	#updateLegend(drawn: ReadonlySet<TimelineSymbol>, kind: string): void {
		const isSameKind = kind === this.#legendKind;
		if (isSameKind && [...drawn].every((symbol) => this.symbols.has(symbol))) return;
		this.#legendKind = kind;
		this.symbols = isSameKind ? new Set([...this.symbols, ...drawn]) : drawn;
		this.#host.onChange();
	}

	/** The scale of the drawn subset, if there is one. Memoised, so that its identity is stable. */
	get #drawnScale(): TimeScale {
		const { part } = this;
		const { scale } = this.#host;
		if (part === null) return scale;
		if (this.#partScale?.part !== part || this.#partScale.scale.widthPx !== scale.widthPx)
			this.#partScale = { part, scale: { fromUs: part.fromUs, toUs: part.toUs, widthPx: scale.widthPx } };
		return this.#partScale.scale;
	}

	/** Empty while the data is left over from a clock axis and too large to order; the next response has a subset. */
	get drawnEvents(): readonly PagedEvent[] {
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
			lanes: scrollLanes(this.#unscrolledLanes, this.lanes.scrollPx),
			events: this.drawnEvents,
			arrows: visible?.arrows ?? [],
			density: visible?.level === "density" ? visible.density : null,
			bands: visible?.bands ?? [],
			strip: this.strip,
			faults: visible?.faults ?? [],
			pins: toDiagramPins(state.pinnedNotes),
			headUs: state.run.virtualUs,
			loadedUntilUs: Math.max(visible?.headUs ?? 0, visible?.events.at(-1)?.atUs ?? 0),
			shownUs: shownUs(state),
			selected: state.selection?.kind === "event" ? state.selection.index : null,
			selectedNode: this.#host.markedNode,
			cone: state.causality,
			matched: this.#searchMatches.find(visible?.events, state.search),
			divergence: state.divergence,
			topPx: 0,
			widthPx: this.#host.size.width,
			bottomPx: this.#host.size.height,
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

	#eventMarkAt(x: number, y: number): EventMark | undefined {
		let best: EventMark | undefined;
		let bestPx = hitRadiusPx;
		for (const mark of this.#eventMarks) {
			const px = distance(mark, { x, y });
			// Of marks in the same place, the last is on top.
			if (px <= bestPx) {
				best = mark;
				bestPx = px;
			}
		}
		return best;
	}

	/** The time of the latest event that is drawn at `x`. */
	latestEventUsAt(x: number): number | undefined {
		const latestIndex = this.#eventMarks.reduce(
			(maxIndex, mark) => (Math.abs(mark.x - x) <= hitRadiusPx ? Math.max(maxIndex, mark.index) : maxIndex),
			-1,
		);
		return this.model.visible?.events.find(({ index }) => index === latestIndex)?.atUs;
	}

	isOnAxis(y: number): boolean {
		return y < axisPx;
	}

	targetAt({ x, y }: Point): PointerTarget {
		const { plan, timeBase, run } = this.#run.state;
		if (this.isOnAxis(y))
			return {
				hint: timeBase === "causal" || timeBase === "vector" ? strings.timeline.rank[timeBase] : "",
				click: "seek",
			};
		const band = this.#bandAt(x, y);
		if (band !== undefined)
			return {
				hint: bandSentence(band, plan, run.virtualUs),
				click: band.link >= 0 ? { kind: "link", link: band.link } : { kind: "event", index: band.index },
			};
		const index = this.#eventMarkAt(x, y)?.index;
		if (index === undefined) return { hint: "", click: null };
		const arrow = this.model.visible?.arrows.find(
			({ sentIndex, endIndex }) => sentIndex === index || endIndex === index,
		);
		return { hint: arrow === undefined ? "" : arrowSentence(arrow, plan), click: { kind: "event", index } };
	}

	/** Selects the neighbouring event on the same lane. */
	stepAlong(direction: 1 | -1): KeyStep | undefined {
		const { selection, detail } = this.#run.state;
		if (selection?.kind !== "event") return undefined;
		const laneEvents = this.model.visible?.events.filter(({ node }) => node === detail?.event.node) ?? [];
		const next = laneEvents[laneEvents.findIndex(({ index }) => index === selection.index) + direction];
		return next && { selection: { kind: "event", index: next.index } };
	}

	/** Selects the other end of a message or, at first, an event in the middle. */
	stepAcross(direction: 1 | -1): KeyStep | undefined {
		const { selection, detail } = this.#run.state;
		const centreMark = this.#eventMarks.find(({ x }) => x > this.#host.scale.widthPx / 2);
		const related = detail?.neighbours.find(({ relation }) =>
			direction < 0 ? relation === "sending" : relation === "delivery" || relation === "loss",
		);
		const index = related?.index ?? (selection?.kind === "event" ? undefined : centreMark?.index);
		return index === undefined ? undefined : { selection: { kind: "event", index } };
	}
}
