/** Paints the messages in flight, in every frame in which one of them moves. */

import { isTooFastToFollow } from "../../../../drawing/fast-flights.ts";
import { InFlightPositions, isCopy } from "../../../../drawing/flights.ts";
import type { Box } from "../../../../drawing/geometry/boxes.ts";
import { distance, type Point } from "../../../../drawing/geometry/points.ts";
import { busyLanes } from "../../../../drawing/topology/flow-painter/flow-scene.ts";
import type { Lane } from "../../../../drawing/topology/flow-view.ts";
import { linkObstacles } from "../../../../drawing/topology/link-annotations.ts";
import { linkLines, linkPaths } from "../../../../drawing/topology/link-lines.ts";
import { type MessageMark, placeMessages } from "../../../../drawing/topology/message-marks.ts";
import { messageSizePx } from "../../../../drawing/topology/small-symbols.ts";
import type { TopologyLayout } from "../../../../drawing/topology/topology-layout.ts";
import type { TopologyScene } from "../../../../drawing/topology/topology-scene.ts";
import { coneSideOfMessage } from "../../../../shared/projection/causal-cone.ts";
import { type CanvasSize, prepareCanvas } from "../../../drawing/canvas.ts";
import { ChangeDetector } from "../../../drawing/change-detector.ts";
import type { FlightView } from "../../../state/contract-types.ts";
import { type Palette, prefersReducedMotion, readPalette } from "../../../state/theme.ts";
import type { NextTimer } from "../state/feeds/timer-feed.ts";
import type { RunController } from "../state/run-controller.ts";
import { isPlaying, isSameFlight, isSlowMotion, type RunState, shownUs } from "../state/run-state.ts";
import { paintAnnotations } from "./annotation-painter.ts";
import type { TopologyGraph } from "./graph.ts";
import { MessageSprites, paintMessageHalo } from "./message-painter.ts";

/** Limit for extrapolating past the last snapshot; the next one is due much sooner. */
const extrapolationMsMax = 250;
/** Opacity of messages outside the selected event's causal cone. */
const dimMessageAlpha = 0.3;
const symbolPxMin = 4;
const symbolPxMax = 14;
/** A pointer this far outside a symbol still hits it. */
const hitMarginPx = 2;

/** Its position is in the stage's pixels. */
export type DrawnMessage = MessageMark<FlightView>;

/**
 * Other messages stay where the snapshot has them. A fast one would otherwise flicker, because it arrives before the
 * next snapshot.
 */
function isAnimated(flight: FlightView, state: RunState): boolean {
	return flight.lostUs === null && !(isPlaying(state) && isTooFastToFollow(flight, state.paceRatio));
}

/** The time to draw, extrapolated from the last snapshot while a live run plays. */
export function drawnUs(state: RunState, nowMs: number): number {
	const us = shownUs(state);
	if (state.cursorUs !== null || !isPlaying(state) || prefersReducedMotion()) return us;
	return us + Math.min(extrapolationMsMax, Math.max(0, nowMs - state.shownMs)) * 1_000 * state.paceRatio;
}

const isSelected = (flight: FlightView, { selection }: RunState): boolean =>
	selection?.kind === "message" && isSameFlight(selection.flight, flight);

export class MessageLayer {
	readonly #run: RunController;
	readonly #graph: TopologyGraph;
	readonly #canvas: HTMLCanvasElement;
	readonly #flights: InFlightPositions;
	readonly #sprites = new MessageSprites();
	readonly #inputs = new ChangeDetector();
	readonly #pathInputs = new ChangeDetector();
	#paths: TopologyLayout["routeOf"] = () => [];
	#busyLanes: ReadonlySet<Lane> = new Set();
	readonly #labelInputs = new ChangeDetector();
	#labelBoxes: readonly Box[] = [];
	/** Messages drawn in the last frame, in the stage's pixels. */
	drawn: readonly DrawnMessage[] = [];
	/** Whether a message will have moved in the next frame, even without a new snapshot. */
	isMoving = false;
	/** The cluster under the messages, as last painted. */
	scene: TopologyScene | null = null;
	/** The labels of its flows. */
	flowLabels: readonly Box[] = [];
	/** Its texts with numbers, which no message or label covers while the run is paused. */
	numberBoxes: () => readonly Box[] = () => [];
	timers: readonly NextTimer[] = [];

	constructor(run: RunController, graph: TopologyGraph, canvas: HTMLCanvasElement) {
		this.#run = run;
		this.#graph = graph;
		this.#canvas = canvas;
		this.#flights = new InFlightPositions(run.plan);
	}

	/** Keeps the last frame if nothing has moved. */
	paintIfChanged(nowMs: number, size: CanvasSize): void {
		const { state } = this.#run;
		const atUs = drawnUs(state, nowMs);
		const palette = readPalette();
		const flights = state.shown?.flights;
		const { timers } = this;
		const movingUs =
			timers.length > 0 || flights?.some((flight) => isAnimated(flight, state)) ? Math.round(atUs) : null;
		this.isMoving = movingUs !== null && drawnUs(state, nowMs + extrapolationMsMax) > atUs;
		// The paths depend on the scene's links, but a run that plays brings new flights anyway.
		const scene = isPlaying(state) ? null : this.scene;
		const { version } = this.#graph;
		// The workbench's drawing has the programs' states in that room.
		const isAnnotated = !this.#isQuiet && isSlowMotion(state) && state.run.isScratch !== true;
		const inputs = [flights, state.selection, state.causality, movingUs, version, palette, scene, timers, isAnnotated];
		if (!this.#inputs.hasChanged(...inputs, this.#isQuiet)) return;
		const context = prepareCanvas(this.#canvas, size);
		if (context === null) return;
		const sizePx = this.#symbolPx;
		this.drawn = this.#place(atUs, sizePx);
		// Lost messages are painted last, so that no other covers them.
		for (const isLost of [false, true])
			for (const message of this.drawn)
				if ((message.style.form === "lost") === isLost) this.#paintMessage(context, message, sizePx, palette);
		if (!isAnnotated) return;
		const linkLabels = [...this.#linkLabels(), ...(isPlaying(state) ? [] : this.numberBoxes())];
		const drawing = { graph: this.#graph, size, symbolPx: sizePx, linkLabels };
		paintAnnotations(context, {
			...drawing,
			looks: this.scene?.nodes ?? [],
			busyLanes: this.#busyLanes,
			state,
			messages: this.drawn,
			timers,
			atUs,
		});
	}

	/** The nearest message under a point of the stage. */
	messageAt(at: Point): DrawnMessage | undefined {
		let best: DrawnMessage | undefined;
		let bestPx = this.#symbolPx + hitMarginPx;
		for (const message of this.drawn) {
			const px = distance(message.at, at);
			if (px <= bestPx) {
				best = message;
				bestPx = px;
			}
		}
		return best;
	}

	/** A story hides all messages but the selected one. */
	get #isQuiet(): boolean {
		return this.#run.story.store.get().open !== null;
	}

	get #symbolPx(): number {
		const zoomedPx = Math.round(messageSizePx(this.#graph.layout.style) * this.#graph.core.zoom());
		return Math.max(symbolPxMin, Math.min(symbolPxMax, zoomedPx));
	}

	#linkLabels(): readonly Box[] {
		const { layout } = this.#graph;
		if (this.#labelInputs.hasChanged(layout, this.scene) && this.scene !== null)
			this.#labelBoxes = [...linkObstacles(layout, linkLines(layout, this.scene)), ...this.flowLabels];
		return this.#labelBoxes;
	}

	#pathOf(): TopologyLayout["routeOf"] {
		const { layout } = this.#graph;
		if (!this.#pathInputs.hasChanged(layout, this.scene)) return this.#paths;
		this.#paths = this.scene === null ? layout.routeOf : linkPaths(layout, this.scene);
		this.#busyLanes = this.scene === null ? new Set() : busyLanes(layout, this.scene);
		return this.#paths;
	}

	/** On a busy link, one symbol stands for the ordinary messages that it would cover. */
	#place(atUs: number, sizePx: number): readonly DrawnMessage[] {
		const { state } = this.#run;
		if (state.shown === null) return [];
		const snapshotUs = state.shown.view.virtualUs;
		const occupied = new Set<string>();
		const { flights } = state.shown;
		const marks = placeMessages(this.#isQuiet ? flights.filter((flight) => isSelected(flight, state)) : flights, {
			layout: this.#graph.layout,
			nodes: state.shown.view.nodes,
			positions: this.#flights,
			pathOf: this.#pathOf(),
			// A paused run shows every message, so that the user can step and select.
			...(isPlaying(state)
				? { busyLanes: this.#busyLanes }
				: { clearance: { numbers: this.numberBoxes(), sizePx: sizePx / this.#graph.core.zoom() } }),
			isWanted: (flight) => isSelected(flight, state),
			timeOf: (flight) => (isAnimated(flight, state) ? atUs : snapshotUs),
		});
		return marks.flatMap(({ flight, style, at: point }) => {
			const at = this.#graph.toStage(point);
			const cell = `${style.form} ${Math.round(at.x / sizePx / 2)} ${Math.round(at.y / sizePx / 2)}`;
			const isSpecial = isCopy(flight) || state.causality !== null || isSelected(flight, state);
			if (occupied.has(cell) && !isSpecial) return [];
			occupied.add(cell);
			return [{ flight, style, at }];
		});
	}

	#paintMessage(
		context: CanvasRenderingContext2D,
		{ flight, style, at }: DrawnMessage,
		sizePx: number,
		palette: Palette,
	): void {
		const { state } = this.#run;
		const { causality } = state;
		const side = causality === null ? undefined : coneSideOfMessage(causality.cone, flight);
		context.globalAlpha =
			causality !== null && causality.cone.nodes.size > 0 && side === undefined ? dimMessageAlpha : 1;
		if (isSelected(flight, state)) paintMessageHalo(context, at, sizePx, { colour: palette.select, isDashed: false });
		else if (side !== undefined)
			paintMessageHalo(context, at, sizePx, { colour: palette[side], isDashed: side === "past" });
		this.#sprites.paint(context, at, style, sizePx, palette);
		context.globalAlpha = 1;
	}
}
