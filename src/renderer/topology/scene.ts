/**
 * Paints the cluster at the displayed time on two canvases over the graph. The static layer is repainted when its appearance
 * changes, the message layer on every frame with movement. Driven by the shared frame loop.
 */
import type { Core } from "cytoscape";
import type { Box } from "../../shared/drawing/boxes.ts";
import { InFlightPositions } from "../../shared/drawing/flights.ts";
import type { Point } from "../../shared/drawing/message-path.ts";
import { estimateQueueLength, type LinkState, linkStateOf, linkTones, nodeStateOf, shapeForRole } from "../../shared/drawing/node-state.ts";
import { clockText } from "../../shared/drawing/time-scale.ts";
import { notableNodes, prioritiseLabels } from "../../shared/drawing/topology/label-priority.ts";
import { linkTexts } from "../../shared/drawing/topology/link-labels.ts";
import { groupOutlines } from "../../shared/drawing/topology/partition-shapes.ts";
import { placeSkewTags, skewTagText } from "../../shared/drawing/topology/skew-tags.ts";
import { layOutTopology, placeLinkLabels, type TopologyLayout, type Viewport } from "../../shared/drawing/topology/topology-layout.ts";
import { planIndexOf } from "../../shared/plan-index.ts";
import { coneSideOfMessage } from "../../shared/projection/causal-cone.ts";
import type { LinkView } from "../../shared/projection/snapshot.ts";
import { measureTextWidth, monoFont, prepareCanvas, sansFont } from "../drawing/canvas.ts";
import type { Drawing } from "../drawing/frame-scheduler.ts";
import type { FlightView } from "../state/contract-types.ts";
import type { RunController } from "../state/run-controller.ts";
import { isPlaying, isSameFlight, type RunState, shownUs } from "../state/run-state.ts";
import { type Palette, prefersReducedMotion, readPalette } from "../state/theme.ts";
import {
	type LinkViewModel,
	linkIconCentre,
	paintBoundary,
	paintHeading,
	paintLink,
	paintLinkIcon,
	paintLinkLabel,
	paintRegion,
} from "./background-painter.ts";
import { nodeId, nodeRadius, topologyTextScale } from "./graph.ts";
import { MessageSprites, paintMessageHalo } from "./message-painter.ts";
import { appearanceKey, type NodeViewModel, paintNode, paintNodeLabel, paintSkewTag } from "./node-painter.ts";

/** Limit for extrapolating past the last snapshot; the next one is due much sooner. */
const extrapolationMsMax = 250;
/** From this many links on, they are drawn thinner. */
const thinLinksMin = 24;
/** Opacity of messages outside the selected event's causal cone. */
const dimMessageAlpha = 0.3;
const linkLabelPx = 12.5;

export interface DrawnMessage {
	readonly flight: FlightView;
	readonly at: Point;
}

/** Two stacked canvases above the graph. */
export interface SceneCanvases {
	readonly staticLayer: HTMLCanvasElement;
	readonly messageLayer: HTMLCanvasElement;
}

interface LinkLabel extends Point {
	readonly text: string;
	readonly state: LinkState;
}

interface Geometry extends TopologyLayout {
	readonly positions: readonly Point[];
	readonly radiusPx: number;
}

const linkStateOrUp = (view: LinkView | undefined): LinkState => (view === undefined ? "up" : linkStateOf(view));
const isShallowEqual = (a: readonly unknown[], b: readonly unknown[]): boolean => a.length === b.length && a.every((value, i) => value === b[i]);
const measureText = (text: string, sizePx: number, isMono: boolean): number =>
	measureTextWidth(text, `${isMono ? 500 : 650} ${sizePx}px ${isMono ? monoFont : sansFont}`);

export class Scene implements Drawing {
	readonly #run: RunController;
	readonly #graph: Core;
	readonly #canvases: SceneCanvases;
	readonly #flights: InFlightPositions;
	readonly #sprites = new MessageSprites();
	/** The stage's size, cached and updated by `resize`. */
	#size = { width: 0, height: 0 };
	#overlayBoxes: readonly Box[] = [];
	/** The inputs last checked for the static layer; `#staticKey` is the appearance they produced. */
	#staticInputs: readonly unknown[] = [];
	#staticKey = "";
	#isRepaintDue = false;
	#messageInputs: readonly unknown[] = [];
	/** Incremented whenever positions, zoom or size change. */
	#version = 0;
	#paintedVersion = -1;
	#geometry: Geometry | null = null;
	/** Cached label placement, with the geometry and the notable nodes (those whose labels take priority) that it was computed for. */
	#labelCache: { readonly key: string; readonly geometry: Geometry; readonly layout: Geometry } | null = null;
	#lastSnapshot: unknown = null;
	/** Painted above moving messages but below lost ones, so that both stay legible. */
	#linkLabels: readonly LinkLabel[] = [];
	/** The node under the pointer, whose label is always shown; -1 if none. */
	hovered = -1;
	/** Messages drawn in the last frame, for hit testing. */
	messages: DrawnMessage[] = [];

	constructor(run: RunController, graph: Core, canvases: SceneCanvases) {
		this.#run = run;
		this.#graph = graph;
		this.#canvases = canvases;
		this.#flights = new InFlightPositions(run.plan);
		graph.on("position viewport", () => {
			this.#version++;
		});
	}

	resize(): void {
		this.#size = { width: this.#canvases.staticLayer.clientWidth, height: this.#canvases.staticLayer.clientHeight };
		this.#version++;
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
		const inputs = [flights, state.selection, state.causality, flights?.length ? Math.round(atUs) : 0, this.#version, this.#linkLabels, readPalette()];
		// Nothing moved: keep the last frame.
		if (isShallowEqual(inputs, this.#messageInputs)) return hasNewSnapshot;
		this.#messageInputs = inputs;
		const context = prepareCanvas(this.#canvases.messageLayer, this.#size);
		if (context !== null) this.#paintMessages(context, state, atUs);
		return hasNewSnapshot;
	}

	repaintUrgency(): "now" | "soon" | false {
		if (this.#version !== this.#paintedVersion) return "now";
		const { shown, selection, picked, causality, nodeRoles } = this.#run.state;
		const inputs = [shown, selection, picked, causality, nodeRoles, this.hovered, readPalette()];
		if (isShallowEqual(inputs, this.#staticInputs)) return this.#isRepaintDue ? "soon" : false;
		this.#staticInputs = inputs;
		const key = this.#buildAppearanceKey(this.#run.state);
		if (key !== this.#staticKey) [this.#staticKey, this.#isRepaintDue] = [key, true];
		return this.#isRepaintDue ? "soon" : false;
	}

	paint(): void {
		const { state } = this.#run;
		this.#isRepaintDue = false;
		if (this.#paintedVersion !== this.#version) {
			this.#paintedVersion = this.#version;
			this.#geometry = null;
			this.#messageInputs = [];
		}
		this.#staticKey = this.#buildAppearanceKey(state);
		const context = prepareCanvas(this.#canvases.staticLayer, this.#size);
		if (context === null) return;
		const palette = readPalette();
		const nodes = this.#nodeModels(state);
		const geometry = this.#withLabels(nodes);
		context.textBaseline = "alphabetic";
		const titlePx = Math.min(15, Math.max(12, 16 * this.#graph.zoom()));
		for (const region of geometry.regions) paintRegion(context, region, titlePx, palette);
		this.#paintPartition(context, state, geometry, palette);
		this.#paintLinks(context, state, geometry, palette);
		this.#paintSwitches(context, geometry, palette);
		this.#paintNodes(context, nodes, geometry, palette);
	}

	/** Screen geometry, cached until positions, zoom or size change. */
	#layOut(): Geometry {
		if (this.#geometry !== null) return this.#geometry;
		const zoom = this.#graph.zoom();
		const pan = this.#graph.pan();
		const { plan } = this.#run;
		const positions = Array.from({ length: plan.nodes.length + plan.switches.length }, (_, vertex) => {
			const { x, y } = this.#graph.getElementById(nodeId(vertex)).position();
			return { x: x * zoom + pan.x, y: y * zoom + pan.y };
		});
		const radiusPx = nodeRadius * zoom;
		this.#geometry = { ...layOutTopology(plan, positions, radiusPx, planIndexOf(plan).vertexNames, measureText, this.#visibleArea()), positions, radiusPx };
		return this.#geometry;
	}

	/** The visible area and the overlays that cover it. */
	#visibleArea(): Viewport {
		return { left: 0, top: 0, right: this.#size.width, bottom: this.#size.height, overlays: this.#overlayBoxes, textScale: topologyTextScale() };
	}

	/** @param boxes the areas covered by buttons and the legend */
	setOverlays(boxes: readonly Box[]): void {
		this.#overlayBoxes = boxes;
		this.#version++;
	}

	/** Geometry with the labels of notable nodes placed first. Recomputed only when those nodes change. */
	#withLabels(nodes: readonly NodeViewModel[]): Geometry {
		const geometry = this.#layOut();
		const notable = notableNodes(nodes);
		const key = notable.map(({ node, isFocused }) => (isFocused ? -1 - node : node)).join();
		if (this.#labelCache?.key === key && this.#labelCache.geometry === geometry) return this.#labelCache.layout;
		const layout = { ...geometry, ...prioritiseLabels(geometry, planIndexOf(this.#run.plan).vertexNames, notable, measureText, this.#visibleArea()) };
		this.#labelCache = { key, geometry, layout };
		return layout;
	}

	/** Cache key over the static layer's appearance. */
	#buildAppearanceKey(state: RunState): string {
		const nodes = this.#nodeModels(state);
		const { levels } = this.#withLabels(nodes);
		const { shown, selection } = state;
		const links = shown?.view.links.map((view) => linkStateOf(view)[0] + view.changes.join()).join("") ?? "";
		const { partition } = shown?.view ?? {};
		const selectedEventIndex = state.causality?.index ?? -1;
		const selectedLink = selection?.kind === "link" ? selection.link : -1;
		return [
			...nodes.map((model, node) => appearanceKey(model, levels[node] ?? 0)),
			links,
			JSON.stringify(partition),
			selectedEventIndex,
			selectedLink,
			readPalette().paper,
		].join(";");
	}

	#nodeModels(state: RunState): readonly NodeViewModel[] {
		const { shown, selection, picked, causality, detail, nodeRoles } = state;
		const { positions, radiusPx } = this.#layOut();
		const isMoving = isPlaying(state);
		return (shown?.view.nodes ?? []).flatMap((view, node): NodeViewModel[] => {
			const position = positions[node];
			const clock = shown?.clocks[node];
			if (position === undefined) return [];
			const isSelected = (selection?.kind === "node" && selection.node === node) || (causality !== null && detail?.event.node === node);
			const text = clock === undefined ? "" : clockText(clock.wallUs).main;
			return [
				{
					...position,
					radiusPx,
					name: view.name,
					shape: shapeForRole(view.role),
					state: nodeStateOf(view, { isLeader: nodeRoles.leaders.has(node), isSuspected: nodeRoles.suspicionCounts.has(node) }),
					isSuspected: nodeRoles.suspicionCounts.has(node),
					suspicionCount: nodeRoles.suspicionCounts.get(node) ?? 0,
					utilisationRatio: view.utilisationRatio,
					queueLength: estimateQueueLength(view),
					// Drop the digits that change too fast to read.
					clockText: isMoving ? text.slice(0, -2) : text,
					skewUs: clock?.skewUs ?? 0,
					isSelected,
					isFocused: isSelected || node === this.hovered,
					isPicked: picked.has(node),
					isInRegion: (this.#run.plan.nodes[node]?.region ?? -1) >= 0,
					highlight: causality === null ? null : causality.rings.ofNode(node),
				},
			];
		});
	}

	#paintPartition(context: CanvasRenderingContext2D, { shown }: RunState, { circles, labels }: Geometry, palette: Palette): void {
		for (const shape of groupOutlines(shown?.view.partition ?? [], circles, labels)) paintBoundary(context, shape, palette);
	}

	#paintLinks(context: CanvasRenderingContext2D, { shown, selection, causality }: RunState, geometry: Geometry, palette: Palette): void {
		const { plan } = this.#run;
		const links = geometry.lines.flatMap((line, link): LinkViewModel[] => {
			const view = shown?.view.links[link];
			if (line === undefined) return [];
			const isSelected = selection?.kind === "link" && selection.link === link;
			const highlight = causality === null ? null : causality.rings.ofLink(link);
			return [{ line, view, state: linkStateOrUp(view), isSelected, highlight, isThin: plan.links.length >= thinLinksMin }];
		});
		for (const link of links) paintLink(context, link, palette);
		const texts = linkTexts(plan, shown?.view.links);
		const iconPositions = links.flatMap((link) => linkIconCentre(link) ?? []);
		for (const link of links) paintLinkIcon(context, link, palette);
		const labelPositions = placeLinkLabels(geometry, texts, iconPositions, linkLabelPx, measureText);
		const linkLabels = labelPositions.flatMap((at, link) =>
			at === undefined ? [] : [{ ...at, text: texts[link] ?? "", state: linkStateOrUp(shown?.view.links[link]) }],
		);
		if (JSON.stringify(linkLabels) !== JSON.stringify(this.#linkLabels)) this.#linkLabels = linkLabels;
	}

	#paintSwitches(context: CanvasRenderingContext2D, { circles, labels, typography }: Geometry, palette: Palette): void {
		const { plan } = this.#run;
		const names = planIndexOf(plan).vertexNames;
		plan.switches.forEach((_, index) => {
			const vertex = plan.nodes.length + index;
			const [circle, label] = [circles[vertex], labels[vertex]];
			if (circle === undefined) return;
			context.beginPath();
			for (let i = 0; i < 8; i++) {
				const angle = ((i + 0.5) / 8) * Math.PI * 2;
				context.lineTo(circle.x + Math.cos(angle) * circle.radius, circle.y + Math.sin(angle) * circle.radius);
			}
			context.closePath();
			context.fillStyle = palette.surface;
			context.fill();
			context.strokeStyle = palette.soft;
			context.lineWidth = 2;
			context.stroke();
			if (label === undefined || label.overlap > 0) return;
			context.font = `600 ${typography.digits}px ${sansFont}`;
			context.textAlign = "center";
			context.fillStyle = palette.soft;
			context.fillText(names[vertex] ?? "", (label.box.left + label.box.right) / 2, label.box.top + typography.lineHeight * 0.8);
		});
	}

	#paintNodes(context: CanvasRenderingContext2D, nodes: readonly NodeViewModel[], geometry: Geometry, palette: Palette): void {
		const { labels, levels, texts, insideNumbers, headings, hasSpareLine, typography } = geometry;
		nodes.forEach((model, node) => {
			paintNode(context, model, palette, levels[node] === 0 && !model.isFocused ? insideNumbers[node] : undefined);
		});
		for (const heading of headings) paintHeading(context, heading, palette);
		const hasRoomForExtraLine = (model: NodeViewModel, node: number): boolean => model.isFocused || (levels[node] ?? 0) > 1 || hasSpareLine[node] === true;
		const skews = nodes.map((model, node) =>
			skewTagText({ ...model, name: texts[node] ?? model.name }, model.isFocused ? 3 : (levels[node] ?? 0), hasRoomForExtraLine(model, node)),
		);
		const nodesWithQueue = new Set(nodes.flatMap(({ queueLength }, node) => (queueLength > 0 ? [node] : [])));
		for (const tag of placeSkewTags(geometry, skews, nodesWithQueue, measureText, this.#overlayBoxes))
			paintSkewTag(context, tag, palette, nodes[tag.node]?.highlight === "dim");
		// Paint selected and hovered labels last, on top of whatever they overlap.
		for (const isTopPass of [false, true])
			nodes.forEach((model, node) => {
				const label = labels[node];
				if (label === undefined || model.isFocused !== isTopPass) return;
				const level = levels[node] ?? 0;
				if (model.isFocused || level > 0)
					paintNodeLabel(
						context,
						{ ...model, name: texts[node] ?? model.name },
						label,
						{ type: typography, level, hasSpare: hasRoomForExtraLine(model, node) },
						palette,
					);
			});
	}

	#paintMessages(context: CanvasRenderingContext2D, state: RunState, atUs: number): void {
		this.messages = [];
		const { shown } = state;
		if (shown === null || this.#geometry === null) return;
		const palette = readPalette();
		const { positions, radiusPx } = this.#geometry;
		const sizePx = Math.min(11, Math.max(5, Math.round(radiusPx * 0.5) / 2));
		const lost: DrawnMessage[] = [];
		for (const flight of shown.flights) {
			const at = this.#flights.at(flight, positions, radiusPx, atUs);
			if (at === undefined) continue;
			const drawn = { flight, at };
			this.messages.push(drawn);
			if (this.#flights.formOf(flight) === "lost") lost.push(drawn);
			else this.#paintMessage(context, drawn, state, sizePx, palette);
		}
		for (const { text, state: linkState, ...at } of this.#linkLabels) {
			const colour = linkState === "up" ? palette.soft : palette[linkTones[linkState]];
			paintLinkLabel(context, at, { text, sizePx: linkLabelPx, colour }, palette);
		}
		for (const drawn of lost) this.#paintMessage(context, drawn, state, sizePx, palette);
	}

	#paintMessage(context: CanvasRenderingContext2D, { flight, at }: DrawnMessage, { selection, causality }: RunState, sizePx: number, palette: Palette): void {
		const side = causality === null ? undefined : coneSideOfMessage(causality.cone, flight);
		context.globalAlpha = causality !== null && causality.cone.nodes.size > 0 && side === undefined ? dimMessageAlpha : 1;
		if (selection?.kind === "message" && isSameFlight(selection.flight, flight))
			paintMessageHalo(context, at, sizePx, { colour: palette.select, isDashed: false });
		else if (side !== undefined) paintMessageHalo(context, at, sizePx, { colour: palette[side], isDashed: side === "past" });
		this.#sprites.paint(context, at, this.#flights.styleOf(flight), sizePx, palette);
		context.globalAlpha = 1;
	}

	nearestMessage(at: Point, withinPx: number): DrawnMessage | undefined {
		let best: DrawnMessage | undefined;
		let bestPx = withinPx;
		for (const message of this.messages) {
			const px = Math.hypot(message.at.x - at.x, message.at.y - at.y);
			if (px <= bestPx) [best, bestPx] = [message, px];
		}
		return best;
	}
}
