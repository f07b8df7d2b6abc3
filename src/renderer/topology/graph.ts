/**
 * The invisible Cytoscape graph under the topology's canvases. It provides positions, regions, layout, zoom and hit testing, and
 * draws nothing. Depends on the plan, not on the run's state.
 */
import cytoscape, { type Core, type ElementDefinition, type StylesheetJson } from "cytoscape";
import fcose from "cytoscape-fcose";
import { shapeForRole } from "../../shared/drawing/node-state.ts";
import { initialPositions } from "../../shared/drawing/topology/initial-positions.ts";
import { labelTypography } from "../../shared/drawing/topology/node-labels.ts";
import { nodeRadius } from "../../shared/drawing/topology/node-radius.ts";
import type { Plan } from "../../shared/plan.ts";
import type { Point } from "../state/run-state.ts";
import { textScale } from "../state/text-size.ts";

cytoscape.use(fcose);

export { nodeRadius };

const layoutSeed = 1;
const marginsPx = { top: 48, bottom: 34, left: 48, right: 112 };
/** Alternative margins that keep the buttons beside the drawing, which suits a short, wide stage. */
const sideMarginsPx = { ...marginsPx, top: 14, left: 120, right: 180 };
/** Label lines to reserve below the lowest node; a short stage has no room for the clock line. */
const labelLines = { tallStage: 3, shortStage: 2 };
const shortStagePx = 260;
/** Gap between the lowest label and the legend, including the label's offset from its node. */
const legendGapPx = 14;
const fitZoomMax = 1.5;
/** Labels are enlarged so that they can be read from a distance. */
const labelScale = 1.15;
export const topologyTextScale = (): number => labelScale * textScale();

export const nodeId = (vertex: number): string => `n${vertex}`;
const regionId = (region: number): string => `r${region}`;
export const linkId = (link: number): string => `l${link}`;
/** The vertex, link or region index in an element ID. */
export const parseElementIndex = (id: string): number => Number(id.slice(1));

/** The content security policy forbids style elements. Cytoscape does not add its own if this ID exists. */
function suppressCytoscapeStylesheet(): void {
	const id = "__________cytoscape_stylesheet";
	if (document.getElementById(id) !== null) return;
	const marker = document.createElement("template");
	marker.id = id;
	document.head.append(marker);
}

/** A distinct initial position, because a link between coincident nodes has zero length. */
function initialPosition(vertex: number): Point {
	return { x: (vertex % 16) * 100, y: Math.floor(vertex / 16) * 100 };
}

function buildElements(plan: Plan): ElementDefinition[] {
	const parent = (region: number): { parent?: string } => (region < 0 ? {} : { parent: regionId(region) });
	return [
		...plan.regions.map((_, region): ElementDefinition => ({ data: { id: regionId(region) }, classes: "region", selectable: false })),
		...plan.nodes.map(
			(node, index): ElementDefinition => ({
				data: { id: nodeId(index), ...parent(node.region) },
				classes: `node ${shapeForRole(node.role)}`,
				position: initialPosition(index),
			}),
		),
		...plan.switches.map(
			(node, index): ElementDefinition => ({
				data: { id: nodeId(plan.nodes.length + index), ...parent(node.region) },
				classes: "switch",
				position: initialPosition(plan.nodes.length + index),
			}),
		),
		...plan.links.map((link, index): ElementDefinition => ({ data: { id: linkId(index), source: nodeId(link.a), target: nodeId(link.b) }, classes: "link" })),
	];
}

const cytoscapeShapes: { readonly [shape: string]: string } = {
	circle: "ellipse",
	diamond: "diamond",
	hexagon: "hexagon",
	octagon: "octagon",
	cylinder: "barrel",
	square: "round-rectangle",
};

/** Shapes and sizes for hit testing only. Everything is transparent, so no theme colours are needed. */
const hitTestStyles = [
	{ selector: "node", style: { width: nodeRadius * 2, height: nodeRadius * 2, "background-opacity": 0, "border-width": 0, "overlay-opacity": 0 } },
	...Object.entries(cytoscapeShapes).map(([shape, cytoscapeShape]) => ({ selector: `node.${shape}`, style: { shape: cytoscapeShape } })),
	{ selector: "node.switch", style: { width: 24, height: 24, shape: "octagon" } },
	{ selector: "node.region", style: { shape: "round-rectangle", padding: "34px" } },
	{ selector: "edge", style: { width: 9, "line-opacity": 0, "curve-style": "straight", "overlay-opacity": 0 } },
] as unknown as StylesheetJson;

/** Creates the graph and lays out the nodes that have no saved position. */
export function createGraph(container: HTMLElement, plan: Plan, positions: ReadonlyMap<number, Point>): Core {
	suppressCytoscapeStylesheet();
	const graph = cytoscape({
		container,
		elements: buildElements(plan),
		style: hitTestStyles,
		minZoom: 0.03,
		maxZoom: 4,
		boxSelectionEnabled: false,
		autounselectify: true,
		layout: { name: "preset" },
	});
	arrange(graph, plan, positions);
	return graph;
}

/** Positions each node by its saved position, else the lab's, else the automatic layout. */
export function arrange(graph: Core, plan: Plan, positions: ReadonlyMap<number, Point>): void {
	const knownPositions = initialPositions(plan);
	for (const [vertex, position] of positions) knownPositions.set(vertex, position);
	graph.batch(() => {
		for (const [vertex, position] of knownPositions) graph.getElementById(nodeId(vertex)).position({ ...position });
	});
	const vertexCount = plan.nodes.length + plan.switches.length;
	if (knownPositions.size < vertexCount) layOut(graph, knownPositions);
}

function layOut(graph: Core, knownPositions: ReadonlyMap<number, Point>): void {
	const fixed = [...knownPositions].map(([vertex, position]) => ({ nodeId: nodeId(vertex), position }));
	const originalRandom = Math.random;
	let state = layoutSeed;
	// fCoSE uses Math.random; seed it so that a lab always gets the same layout.
	Math.random = () => {
		state = (Math.imul(state, 48_271) >>> 0) % 2_147_483_647 || 1;
		return state / 2_147_483_647;
	};
	try {
		const options = {
			name: "fcose",
			animate: false,
			quality: "proof",
			nodeSeparation: 140,
			idealEdgeLength: 170,
			nodeRepulsion: 14_000,
			padding: 60,
			...(fixed.length > 0 ? { fixedNodeConstraint: fixed, randomize: false } : { randomize: true }),
		};
		graph.layout(options as unknown as cytoscape.LayoutOptions).run();
	} finally {
		Math.random = originalRandom;
	}
}

/** A viewport that the user has set. */
export interface SavedViewport {
	readonly zoom: number;
	/** The graph coordinates at the centre of the stage. */
	readonly centre: Readonly<Point>;
}

/** Keeps the graph fitted to the stage until the user pans or zooms, then preserves their viewport. */
export class ViewportFitter {
	readonly #graph: Core;
	readonly #legend: HTMLElement | null;
	#fittedZoom = 0;
	#fittedPan: Readonly<Point> = { x: 0, y: 0 };
	/** The stage's size when it was last visible. */
	#size = { width: 0, height: 0 };

	/** @param legend overlays the bottom edge */
	constructor(graph: Core, legend: HTMLElement | null) {
		this.#graph = graph;
		this.#legend = legend;
	}

	/** Fits the graph, leaving room for labels, buttons and the legend. */
	fit(): void {
		const graph = this.#graph;
		const box = graph.elements().boundingBox({ includeLabels: false, includeOverlays: false });
		const fitted = [marginsPx, sideMarginsPx].map((margins) => this.#fitWithin(margins, box)).reduce((best, other) => (other.zoom > best.zoom ? other : best));
		if (fitted.zoom > 0) graph.viewport(fitted);
		[this.#fittedZoom, this.#fittedPan] = [graph.zoom(), { ...graph.pan() }];
		this.#size = { width: graph.width(), height: graph.height() };
	}

	/** @returns a zoom of 0 if there is no room */
	#fitWithin(
		margins: typeof marginsPx,
		box: { readonly x1: number; readonly y1: number; readonly w: number; readonly h: number },
	): { zoom: number; pan: Point } {
		const graph = this.#graph;
		const width = graph.width() - margins.left - margins.right;
		const zoomFor = (heightPx: number): number => Math.min(width / box.w, heightPx / box.h, fitZoomMax * textScale());
		const legendPx = this.#legend?.offsetHeight ? graph.height() - this.#legend.offsetTop + legendGapPx : 0;
		const freeHeightPx = graph.height() - margins.top - Math.max(margins.bottom, legendPx);
		// The label size depends on the zoom, so estimate it from the zoom without labels.
		const height =
			freeHeightPx -
			labelTypography(nodeRadius * zoomFor(freeHeightPx), topologyTextScale()).lineHeight *
				(freeHeightPx < shortStagePx ? labelLines.shortStage : labelLines.tallStage);
		if (box.w <= 0 || width <= 0 || height <= 0) return { zoom: 0, pan: { x: 0, y: 0 } };
		const zoom = zoomFor(height);
		return { zoom, pan: { x: margins.left + (width - box.w * zoom) / 2 - box.x1 * zoom, y: margins.top + (height - box.h * zoom) / 2 - box.y1 * zoom } };
	}

	/** Restores a saved viewport on a stage of any size. */
	restore({ zoom, centre }: SavedViewport): void {
		const [width, height] = [this.#graph.width(), this.#graph.height()];
		this.#graph.viewport({ zoom, pan: { x: width / 2 - centre.x * zoom, y: height / 2 - centre.y * zoom } });
		this.#size = { width, height };
	}

	/** Call when the stage or an overlay resizes. Refits, or keeps the user's centre and zoom. */
	onResize(): void {
		this.#graph.resize();
		// A hidden stage has no usable size.
		if (this.#graph.width() <= 0 || this.#graph.height() <= 0) return;
		const saved = this.userViewport;
		if (saved === null) this.fit();
		else this.restore(saved);
	}

	/** The user's viewport; null if it is still the fitted one. */
	get userViewport(): SavedViewport | null {
		const { x, y } = this.#graph.pan();
		const zoom = this.#graph.zoom();
		if (zoom === this.#fittedZoom && x === this.#fittedPan.x && y === this.#fittedPan.y) return null;
		return { zoom, centre: { x: (this.#size.width / 2 - x) / zoom, y: (this.#size.height / 2 - y) / zoom } };
	}
}

/** The current position of every vertex. */
export function readPositions(graph: Core): Map<number, Point> {
	const positions = new Map<number, Point>();
	graph.nodes(".node, .switch").forEach((node) => {
		positions.set(parseElementIndex(node.id()), { ...node.position() });
	});
	return positions;
}
