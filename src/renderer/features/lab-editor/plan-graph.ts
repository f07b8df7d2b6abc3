/**
 * The invisible Cytoscape graph under the plan's drawing. It provides hit testing, dragging and zoom, as in Explore.
 */
import type { Core, ElementDefinition, EventObject, StylesheetJson } from "cytoscape";
import { type Box, centreOf } from "../../../drawing/geometry/boxes.ts";
import type { Point } from "../../../drawing/geometry/points.ts";
import { createCytoscape } from "../../drawing/cytoscape.ts";
import { type Move, moveEdits, planMove, selectionAfter } from "./plan-moves.ts";
import { minus } from "./plan-places.ts";
import { nodeAt, nodeNamesIn, type PlanScene, type SceneNode } from "./plan-scene.ts";
import type { PlanTarget } from "./state/editing-state.ts";
import type { LabEditing } from "./state/lab-editing.ts";

const zoomFactorMax = 4;
/** A smaller box is a click. */
const enclosurePxMin = 12;

export interface Viewport extends Point {
	readonly zoom: number;
}

/** What the pointer is doing, for the drawing. Points are in the scene's units. */
export type Gesture =
	| { readonly kind: "move"; readonly move: Move }
	| { readonly kind: "link"; readonly node: SceneNode; readonly to: Point }
	| { readonly kind: "enclose"; readonly box: Box };

export interface PlanGraphListener {
	onViewport(viewport: Viewport): void;
	onGesture(gesture: Gesture | null): void;
}

const hitTestStyles = [
	{ selector: "core", style: { "active-bg-opacity": 0 } },
	{ selector: "*", style: { "overlay-opacity": 0, "z-index-compare": "manual", "z-index": "data(layer)" } },
	{
		selector: "node",
		style: { width: "data(width)", height: "data(height)", shape: "rectangle", "background-opacity": 0 },
	},
	{ selector: "edge", style: { width: 16, "line-opacity": 0, "curve-style": "straight" } },
] as unknown as StylesheetJson;

const layers = { region: 0, link: 1, node: 2 } as const;

/** Each segment of a link's route is an edge between two tiny nodes. Every element has the id of its part as `part`. */
function buildElements({ nodes, links, regions }: PlanScene): ElementDefinition[] {
	const fixed = { grabbable: false, pannable: true };
	return [
		...regions.map(({ id, box: { left, top, right, bottom } }) => ({
			data: { id, part: id, layer: layers.region, width: right - left, height: bottom - top },
			position: { x: (left + right) / 2, y: (top + bottom) / 2 },
		})),
		...nodes.map(({ id, x, y, radius }) => ({
			data: { id, part: id, layer: layers.node, width: radius * 2, height: radius * 2 },
			position: { x, y },
		})),
		...links.flatMap(({ id, points }) =>
			points.flatMap(({ x, y }, index): ElementDefinition[] => [
				{
					...fixed,
					data: { id: `${id}.${index}`, part: id, layer: layers.link, width: 1, height: 1 },
					position: { x, y },
				},
				...(index === 0
					? []
					: [{ data: { part: id, layer: layers.link, source: `${id}.${index - 1}`, target: `${id}.${index}` } }]),
			]),
		),
	];
}

export class PlanGraph {
	readonly #graph: Core;
	readonly #editing: LabEditing;
	readonly #listener: PlanGraphListener;
	#scene: PlanScene | null = null;
	/** The node on which the pointer went down with the Connect tool. */
	#pressed: SceneNode | undefined;
	/** Where the pointer went down to draw a box. */
	#corner: Point | undefined;

	constructor(container: HTMLElement, editing: LabEditing, listener: PlanGraphListener) {
		this.#editing = editing;
		this.#listener = listener;
		const graph = createCytoscape({
			container,
			style: hitTestStyles,
			boxSelectionEnabled: false,
			autounselectify: true,
			layout: { name: "preset" },
		});
		this.#graph = graph;
		graph.on("tap", (event) => this.#onTap(event));
		graph.on("tapstart tapdrag tapend", (event) => this.#drawLink(event));
		graph.on("tapstart tapdrag tapend", (event) => this.#enclose(event));
		graph.on("drag dragfree", "node", (event) => this.#moveNode(event));
		graph.on("viewport", () => this.#keepInView());
	}

	/** Keeps the user's zoom unless the scene's scale has changed. */
	show(scene: PlanScene): void {
		const graph = this.#graph;
		this.#scene = scene;
		graph.resize();
		graph.elements().remove();
		graph.add(buildElements(scene));
		const zoom = graph.width() / scene.size.width;
		if (zoom > 0 && zoom !== graph.minZoom()) {
			graph
				.minZoom(Number.MIN_VALUE)
				.maxZoom(zoom * zoomFactorMax)
				.minZoom(zoom);
			graph.viewport({ zoom, pan: { x: 0, y: 0 } });
		}
		this.#keepInView();
	}

	setMovable(isMovable: boolean): void {
		this.#graph.autoungrabify(!isMovable).userPanningEnabled(isMovable);
	}

	close(): void {
		this.#graph.destroy();
	}

	#partOf({ target }: EventObject): PlanTarget | undefined {
		const { nodes = [], links = [], regions = [] } = this.#scene ?? {};
		return target === this.#graph
			? undefined
			: [...nodes, ...links, ...regions].find(({ id }) => id === target.data("part"));
	}

	#onTap(event: EventObject): void {
		const part = this.#partOf(event);
		if (part !== undefined) this.#editing.activate(part, event.originalEvent?.shiftKey === true);
		else if (this.#editing.state.picker !== null) return;
		else if (this.#editing.state.tool === "select") this.#editing.select(undefined);
		else this.#editing.setTool(this.#editing.state.tool);
	}

	/** A link is drawn with two clicks, or by dragging from one node to the other. */
	#drawLink({ type, position }: EventObject): void {
		const { tool, linkStart } = this.#editing.state;
		if (tool !== "connect" || this.#scene === null) return;
		const node = nodeAt(this.#scene, position);
		if (type === "tapstart") this.#pressed = node;
		if (type === "tapend") {
			if (this.#pressed !== undefined && node !== undefined && node !== this.#pressed)
				this.#editing.connect([this.#pressed.name, node.name]);
			this.#pressed = undefined;
		}
		const start = this.#scene.nodes.find(({ name }) => name === linkStart) ?? this.#pressed;
		this.#listener.onGesture(
			start === undefined || type === "tapend" ? null : { kind: "link", node: start, to: { ...position } },
		);
	}

	/** A drag beside the parts selects with a box, unless it pans a zoomed plan. */
	#startsBox({ target }: EventObject): boolean {
		const { picker, tool } = this.#editing.state;
		if (picker !== null) return picker.onEnclose !== undefined;
		return (
			tool === "select" &&
			(target === this.#graph || !target.grabbable()) &&
			this.#graph.zoom() === this.#graph.minZoom()
		);
	}

	#enclose(event: EventObject): void {
		const { type, position } = event;
		const { picker } = this.#editing.state;
		if (type === "tapstart") this.#corner = this.#startsBox(event) ? { ...position } : undefined;
		if (this.#corner === undefined || this.#scene === null) return;
		const box = {
			left: Math.min(this.#corner.x, position.x),
			top: Math.min(this.#corner.y, position.y),
			right: Math.max(this.#corner.x, position.x),
			bottom: Math.max(this.#corner.y, position.y),
		};
		const isBox = Math.max(box.right - box.left, box.bottom - box.top) >= enclosurePxMin;
		this.#listener.onGesture(isBox && type !== "tapend" ? { kind: "enclose", box } : null);
		if (type !== "tapend") return;
		this.#corner = undefined;
		const names = isBox ? nodeNamesIn(this.#scene, box) : [];
		if (picker === null && isBox) this.#editing.selectNodes(names);
		else if (names.length > 0) picker?.onEnclose?.(names);
	}

	#moveNode({ type, target }: EventObject): void {
		const scene = this.#scene;
		const region = scene?.regions.find(({ id }) => id === target.id());
		const node = region?.node ?? scene?.nodes.find(({ id }) => id === target.id());
		if (node === undefined || scene === null) return;
		const start = region === undefined ? { x: node.x, y: node.y } : centreOf(region.box);
		const move = planMove(scene, node, minus(target.position(), start), this.#editing.state.planSelection);
		this.#listener.onGesture(type === "drag" ? { kind: "move", move } : null);
		if (type === "drag") return;
		// The text decides where the node is: an applied move brings a new scene.
		target.position(start);
		this.#editing.move(moveEdits(scene, move), selectionAfter(move));
	}

	/** The scene always covers the canvas, so the plan cannot get lost. */
	#keepInView(): void {
		const graph = this.#graph;
		if (this.#scene === null) return;
		const zoom = graph.zoom();
		const pan = graph.pan();
		const { width, height } = this.#scene.size;
		const clamp = (offset: number, overhang: number): number => Math.min(0, Math.max(-overhang, offset));
		const clamped = { x: clamp(pan.x, width * zoom - graph.width()), y: clamp(pan.y, height * zoom - graph.height()) };
		if (clamped.x !== pan.x || clamped.y !== pan.y) graph.pan(clamped);
		else this.#listener.onViewport({ ...clamped, zoom });
	}
}
