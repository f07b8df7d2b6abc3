/**
 * Paints the cluster at the displayed time on two canvases over the graph. The static layer is repainted when its
 * appearance changes, the message layer on every frame with movement. Driven by the shared frame loop.
 */

import { isTooFastToFollow } from "../../../../shared/drawing/fast-flights.ts";
import { InFlightPositions, isCopy } from "../../../../shared/drawing/flights.ts";
import type { Point } from "../../../../shared/drawing/message-path.ts";
import { messageSizePx } from "../../../../shared/drawing/topology/small-symbols.ts";
import { paintTopology } from "../../../../shared/drawing/topology/topology-painter.ts";
import {
	describeScene,
	type Emphasis,
	type TopologyScene,
} from "../../../../shared/drawing/topology/topology-scene.ts";
import { type ConeSide, coneSideOfMessage } from "../../../../shared/projection/causal-cone.ts";
import { measureTextWidth, prepareCanvas } from "../../../drawing/canvas.ts";
import { CanvasSurface } from "../../../drawing/canvas-surface.ts";
import type { Drawing } from "../../../drawing/frame-scheduler.ts";
import type { FlightView } from "../../../state/contract-types.ts";
import { type Palette, prefersReducedMotion, readPalette } from "../../../state/theme.ts";
import { stateCaption } from "../state/program-state-text.ts";
import type { RunController } from "../state/run-controller.ts";
import { isPlaying, isSameFlight, type RunState, shownUs } from "../state/run-state.ts";
import type { TopologyGraph } from "./graph.ts";
import { MessageSprites, paintMessageHalo } from "./message-painter.ts";

/** Limit for extrapolating past the last snapshot; the next one is due much sooner. */
const extrapolationMsMax = 250;
/** Opacity of messages outside the selected event's causal cone. */
const dimMessageAlpha = 0.3;
const messageSizePxMax = 14;

export interface DrawnMessage {
	readonly flight: FlightView;
	readonly at: Point;
}

/** Two stacked canvases above the graph. */
export interface SceneCanvases {
	readonly staticLayer: HTMLCanvasElement;
	readonly messageLayer: HTMLCanvasElement;
}

const isShallowEqual = (a: readonly unknown[], b: readonly unknown[]): boolean =>
	a.length === b.length && a.every((value, i) => value === b[i]);
const coneEmphasis = (side: ConeSide | "dim" | null | undefined): Emphasis =>
	side === "dim" ? { isDimmed: true } : { cone: side ?? undefined };

/** Equal keys need no repaint. */
const appearanceKey = (scene: TopologyScene | null): string => JSON.stringify(scene) + readPalette().paper;

/**
 * Other messages stay where the snapshot has them. A fast one would otherwise flicker, because it arrives before the
 * next snapshot.
 */
function isAnimated(flight: FlightView, state: RunState): boolean {
	return flight.lostUs === null && !(isPlaying(state) && isTooFastToFollow(flight, state.paceRatio));
}

export class Scene implements Drawing {
	readonly #run: RunController;
	readonly #graph: TopologyGraph;
	readonly #canvases: SceneCanvases;
	readonly #flights: InFlightPositions;
	readonly #sprites = new MessageSprites();
	/** The stage's size, cached and updated by `resize`. */
	#size = { width: 0, height: 0 };
	/** The inputs last checked for the static layer; `#staticKey` is the appearance they produced. */
	#staticInputs: readonly unknown[] = [];
	#staticKey = "";
	#isRepaintDue = false;
	#messageInputs: readonly unknown[] = [];
	/** The graph's version in the static layer. */
	#paintedVersion = -1;
	#lastSnapshot: unknown = null;
	/** Messages drawn in the last frame, in the stage's pixels. */
	messages: DrawnMessage[] = [];

	constructor(run: RunController, graph: TopologyGraph, canvases: SceneCanvases) {
		this.#run = run;
		this.#graph = graph;
		this.#canvases = canvases;
		this.#flights = new InFlightPositions(run.plan);
	}

	/** Call before the graph's `resize`, which causes the repaint. */
	resize(): void {
		this.#size = { width: this.#canvases.staticLayer.clientWidth, height: this.#canvases.staticLayer.clientHeight };
	}

	/** The time to draw, extrapolated from the last snapshot while a live run plays. */
	drawnUs(state: RunState, nowMs: number): number {
		const us = shownUs(state);
		if (state.cursorUs !== null || !isPlaying(state) || prefersReducedMotion()) return us;
		return us + Math.min(extrapolationMsMax, Math.max(0, nowMs - state.shownMs)) * 1_000 * state.paceRatio;
	}

	update(nowMs: number): boolean {
		const { state } = this.#run;
		const hasNewSnapshot = state.shown !== this.#lastSnapshot && isPlaying(state);
		this.#lastSnapshot = state.shown;
		const atUs = this.drawnUs(state, nowMs);
		const flights = state.shown?.flights;
		const isMoving = flights?.some((flight) => isAnimated(flight, state)) === true;
		const inputs = [
			flights,
			state.selection,
			state.causality,
			isMoving ? Math.round(atUs) : null,
			this.#graph.version,
			readPalette(),
		];
		// Nothing moved: keep the last frame.
		if (isShallowEqual(inputs, this.#messageInputs)) return hasNewSnapshot;
		this.#messageInputs = inputs;
		const context = prepareCanvas(this.#canvases.messageLayer, this.#size);
		if (context !== null) this.#paintMessages(context, state, atUs);
		return hasNewSnapshot;
	}

	repaintUrgency(): "now" | "soon" | false {
		if (this.#graph.version !== this.#paintedVersion) return "now";
		const { shown, selection, picked, causality, nodeRoles } = this.#run.state;
		const inputs = [shown, selection, picked, causality, nodeRoles, this.#run.programSteps.store.get(), readPalette()];
		if (!this.#isRepaintDue && !isShallowEqual(inputs, this.#staticInputs))
			this.#isRepaintDue = appearanceKey(this.#describe()) !== this.#staticKey;
		this.#staticInputs = inputs;
		return this.#isRepaintDue ? "soon" : false;
	}

	paint(): void {
		const scene = this.#describe();
		this.#isRepaintDue = false;
		this.#paintedVersion = this.#graph.version;
		this.#staticKey = appearanceKey(scene);
		const context = prepareCanvas(this.#canvases.staticLayer, this.#size);
		if (context === null || scene === null) return;
		const { core, layout } = this.#graph;
		context.translate(core.pan().x, core.pan().y);
		context.scale(core.zoom(), core.zoom());
		paintTopology({ surface: new CanvasSurface(context, measureTextWidth), palette: readPalette(), layout }, scene);
	}

	#describe(): TopologyScene | null {
		const { shown, selection, picked, causality, detail, nodeRoles } = this.#run.state;
		if (shown === null) return null;
		const scene = describeScene({
			plan: this.#run.plan,
			view: shown.view,
			nodeRoles,
			skewsUs: shown.clocks.map(({ skewUs }) => skewUs),
		});
		const { reply, isStale } = this.#run.programSteps.store.get();
		const captions = new Map(isStale ? [] : reply?.states.map(({ node, state }) => [node, stateCaption(state)]));
		// Stepping always selects an event, and a second ring would cover the states. The links still show the whole cone.
		const nodeCone = (node: number): Emphasis => {
			const side = causality?.rings.ofNode(node);
			return this.#run.programNodes.length > 0 && (side === "both" || node === detail?.event.node)
				? {}
				: coneEmphasis(side);
		};
		const nodes = scene.nodes.map((look, node) => ({
			...look,
			programState: captions.get(node),
			...nodeCone(node),
			isSelected:
				(selection?.kind === "node" && selection.node === node) || (causality !== null && detail?.event.node === node),
			isMarked: picked.has(node),
		}));
		const links = scene.links.map((look, link) => ({
			...look,
			...coneEmphasis(causality?.rings.ofLink(link)),
			isSelected: selection?.kind === "link" && selection.link === link,
		}));
		return { ...scene, nodes, links };
	}

	get #messageSizePx(): number {
		return Math.max(
			4,
			Math.min(messageSizePxMax, Math.round(messageSizePx(this.#graph.layout.style) * this.#graph.core.zoom())),
		);
	}

	#paintMessages(context: CanvasRenderingContext2D, state: RunState, atUs: number): void {
		const sizePx = this.#messageSizePx;
		const palette = readPalette();
		const occupied = new Set<string>();
		const snapshotUs = state.shown?.view.virtualUs ?? atUs;
		this.messages = (state.shown?.flights ?? []).flatMap((flight) => {
			const point = this.#flights.at(flight, this.#graph.layout.routeOf, isAnimated(flight, state) ? atUs : snapshotUs);
			if (point === undefined) return [];
			// On a busy link, one symbol stands for the ordinary messages that it would cover.
			const at = this.#graph.toStage(point);
			const cell = `${this.#flights.formOf(flight)} ${Math.round(at.x / sizePx / 2)} ${Math.round(at.y / sizePx / 2)}`;
			const isSpecial =
				isCopy(flight) ||
				state.causality !== null ||
				(state.selection?.kind === "message" && isSameFlight(state.selection.flight, flight));
			if (occupied.has(cell) && !isSpecial) return [];
			occupied.add(cell);
			return [{ flight, at }];
		});
		// Lost messages are painted last, so that no other covers them.
		for (const isLost of [false, true])
			for (const drawn of this.messages)
				if ((drawn.flight.fate === "lost") === isLost) this.#paintMessage(context, drawn, state, sizePx, palette);
	}

	#paintMessage(
		context: CanvasRenderingContext2D,
		{ flight, at }: DrawnMessage,
		{ selection, causality }: RunState,
		sizePx: number,
		palette: Palette,
	): void {
		const side = causality === null ? undefined : coneSideOfMessage(causality.cone, flight);
		context.globalAlpha =
			causality !== null && causality.cone.nodes.size > 0 && side === undefined ? dimMessageAlpha : 1;
		if (selection?.kind === "message" && isSameFlight(selection.flight, flight))
			paintMessageHalo(context, at, sizePx, { colour: palette.select, isDashed: false });
		else if (side !== undefined)
			paintMessageHalo(context, at, sizePx, { colour: palette[side], isDashed: side === "past" });
		this.#sprites.paint(context, at, this.#flights.styleOf(flight), sizePx, palette);
		context.globalAlpha = 1;
	}

	messageAt(at: Point): DrawnMessage | undefined {
		let best: DrawnMessage | undefined;
		let bestPx = this.#messageSizePx + 2;
		for (const message of this.messages) {
			const px = Math.hypot(message.at.x - at.x, message.at.y - at.y);
			if (px <= bestPx) {
				best = message;
				bestPx = px;
			}
		}
		return best;
	}
}
