/**
 * The timeline's picture of the nodes' states, with a few messages in a short range. It is laid out only when its data,
 * range or size change, so that moving the time cursor costs only a repaint. No React.
 */

import { chosenLanes, type LaneRow } from "../../../../drawing/event-timeline/lanes.ts";
import type { Point } from "../../../../drawing/geometry/points.ts";
import { outlineLab } from "../../../../drawing/lab-outline.ts";
import { toDiagramPins } from "../../../../drawing/note-pin.ts";
import { pinRowPx } from "../../../../drawing/state-timeline/pin-row.ts";
import type { PlotEdges } from "../../../../drawing/state-timeline/time-axis.ts";
import { layOutStateTimeline, type StateTimelineLayout } from "../../../../drawing/state-timeline/timeline-layout.ts";
import { paintStateTimeline } from "../../../../drawing/state-timeline/timeline-painter.ts";
import { windowTextPx } from "../../../../drawing/state-timeline/timeline-style.ts";
import { type NamedAction, nameActions } from "../../../../drawing/state-timeline/user-actions.ts";
import { headerPx } from "../../../../drawing/state-timeline/window-frame.ts";
import type { Surface } from "../../../../drawing/surface.ts";
import { captionsByName } from "../../../../os/profiles.ts";
import type { SerialisedError } from "../../../../shared/errors.ts";
import { measureTextWidth } from "../../../drawing/canvas.ts";
import { CanvasSurface } from "../../../drawing/canvas-surface.ts";
import { ChangeDetector } from "../../../drawing/change-detector.ts";
import { readPalette } from "../../../state/theme.ts";
import type { RunController } from "../state/run-controller.ts";
import { isAtEnd, isPlaying, isSlowMotion, shownUs } from "../state/run-state.ts";
import { LaneScroll, type LaneViewport } from "./lane-scroll.ts";
import type { KeyStep, Picture, PictureHost, PointerTarget } from "./picture.ts";
import { type LoadedStates, StateFeed } from "./state-feed.ts";
import { paintHeader, paintOverlay } from "./state-overlay.ts";
import { describeActionsAt, listRows, stateTargetAt, stepSelection, stepToChange } from "./state-targets.ts";

const outdatedSpanRatio = 4;

export class StatePicture implements Picture {
	readonly lanes: LaneScroll;
	readonly feed: StateFeed;
	/** Null until the first data is painted. */
	layout: StateTimelineLayout | null = null;
	#rows: readonly LaneRow[] = [];
	actions: readonly NamedAction[] = [];
	readonly #run: RunController;
	readonly #host: PictureHost;
	readonly #contentInputs = new ChangeDetector();
	readonly #rangeInputs = new ChangeDetector();
	readonly #foldInputs = new ChangeDetector();

	constructor(run: RunController, host: PictureHost) {
		this.#run = run;
		this.#host = host;
		this.feed = new StateFeed(run, () => host.onData());
		this.lanes = new LaneScroll(
			() => this.#viewport,
			() => host.onScroll(),
		);
	}

	dispose(): void {
		this.feed.dispose();
	}

	get error(): SerialisedError | null {
		return this.feed.error;
	}

	get edges(): PlotEdges {
		return this.layout?.axis ?? { leftPx: 0, rightPx: this.#host.size.width };
	}

	/** The rows scroll between the header and the axis with its pins. */
	get #viewport(): LaneViewport {
		const { layout } = this;
		const { height } = this.#host.size;
		if (layout === null) return { rows: [], topPx: 0, bottomPx: height, overflowPx: 0 };
		const overflowPx = Math.max(0, Math.floor(layout.heightPx - height));
		const pinsPx = layout.pins.length > 0 ? pinRowPx : 0;
		return { rows: this.#rows, topPx: headerPx, bottomPx: layout.axisTopPx - pinsPx - overflowPx, overflowPx };
	}

	requestData(): void {
		const { state } = this.#run;
		const range = this.#host.zoomMode === "wholeRun" ? null : this.#host.scale;
		this.feed.request({ range, lanes: state.lanes, head: state.run, isPlaying: isPlaying(state) });
	}

	#updateLayout(surface: Surface, { data, request }: LoadedStates): void {
		const { state, plan } = this.#run;
		const { scale, size, zoomMode } = this.#host;
		const isWholeRun = request.range === null;
		// At full speed, a choice among many messages would change with every response.
		const isSteady = isSlowMotion(state) || data.closeUp?.omitted.length === 0;
		// Until the next response, the messages of a much wider range would choose the wrong lanes and note.
		const isOutdated = data.toUs - data.fromUs > (scale.toUs - scale.fromUs) * outdatedSpanRatio;
		const closeUp = isSteady && !isOutdated && !isWholeRun && zoomMode !== "wholeRun" ? data.closeUp : null;
		const offersSpares = state.mode === "working" && !isAtEnd(state);
		const hasNewContent = this.#contentInputs.hasChanged(data, closeUp, size, state.pinnedNotes, offersSpares);
		const hasNewRange = this.#rangeInputs.hasChanged(scale.fromUs, scale.toUs);
		if (!hasNewContent && !hasNewRange) return;
		const isSameView = !this.#foldInputs.hasChanged(isWholeRun, request.lanes);
		const keepsLanes = isSameView && (isPlaying(state) || !hasNewContent);
		const nodeGroups = outlineLab(plan, captionsByName).groups;
		this.layout = layOutStateTimeline({
			plan,
			data: { ...data, closeUp },
			style: "window",
			nodeGroups,
			offersSpares,
			widthPx: size.width,
			heightPxMax: size.height,
			measure: (text, isBold) => surface.widthOf(text, { sizePx: windowTextPx, weight: isBold ? 700 : 400 }),
			range: scale,
			pins: toDiagramPins(state.pinnedNotes),
			nodes: chosenLanes(request.lanes) ?? undefined,
			groups: keepsLanes ? this.layout?.groups : undefined,
		});
		this.#rows = listRows(this.layout);
		this.actions = nameActions(plan, this.layout.data, nodeGroups);
		if (hasNewContent) this.#host.onChange();
	}

	paint(context: CanvasRenderingContext2D): void {
		const surface = new CanvasSurface(context, measureTextWidth);
		if (this.feed.visible !== null) this.#updateLayout(surface, this.feed.visible);
		const { layout } = this;
		if (layout === null) return;
		const { state } = this.#run;
		const { size, scale, markedNode } = this.#host;
		const palette = readPalette();
		const scene = { layout, palette, range: scale, state, markedNode };
		const paintPart = (part: { readonly y: number; readonly height: number }, scrollPx: number): void =>
			surface.clipped({ x: 0, width: size.width, ...part }, () => {
				context.translate(0, -scrollPx);
				paintStateTimeline(surface, layout, palette);
				paintOverlay(surface, scene);
			});
		this.lanes.update(state);
		const { bottomPx, overflowPx } = this.#viewport;
		paintHeader(surface, scene, this.actions);
		paintPart({ y: headerPx, height: (overflowPx > 0 ? bottomPx : size.height) - headerPx }, this.lanes.scrollPx);
		if (overflowPx > 0) paintPart({ y: bottomPx, height: size.height - bottomPx }, overflowPx);
	}

	isOnAxis(y: number): boolean {
		return y < headerPx || y >= this.#viewport.bottomPx;
	}

	targetAt({ x, y }: Point): PointerTarget {
		if (this.layout === null) return { hint: "", click: null };
		if (y < headerPx) return { hint: describeActionsAt(this.layout, this.actions, x), click: "seek" };
		if (this.isOnAxis(y)) return { hint: "", click: "seek" };
		return stateTargetAt(this.layout, { x, y: y + this.lanes.scrollPx }, this.#run.plan);
	}

	stepAlong(direction: 1 | -1): KeyStep | undefined {
		return this.layout === null ? undefined : stepToChange(this.layout, shownUs(this.#run.state), direction);
	}

	stepAcross(direction: 1 | -1): KeyStep | undefined {
		return this.layout === null ? undefined : stepSelection(this.layout, this.#run.state, direction);
	}
}
