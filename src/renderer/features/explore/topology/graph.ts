/**
 * The invisible Cytoscape graph under the topology's canvases. It provides panning, zooming, dragging and pointer
 * events for the shared layout, which it scales to each size of the stage. Of the run's state, it knows only the
 * partition.
 */

import type { Core, ElementDefinition, NodeSingular, StylesheetJson } from "cytoscape";
import { type Box, centreOf } from "../../../../application/drawing/boxes.ts";
import type { Point } from "../../../../application/drawing/message-path.ts";
import { stateWidthEm } from "../../../../application/drawing/topology/item-sizes.ts";
import { sharedLines } from "../../../../application/drawing/topology/link-lines.ts";
import { type PartitionGroups, partitionKey } from "../../../../application/drawing/topology/partition-groups.ts";
import {
	fromSavedPositions,
	layOutTopology,
	type TopologyLayout,
	toSavedPosition,
	toUnit,
} from "../../../../application/drawing/topology/topology-layout.ts";
import type { TopologyScene } from "../../../../application/drawing/topology/topology-scene.ts";
import { findUnusedNodes } from "../../../../application/drawing/topology/unused-nodes.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { createCytoscape } from "../../../drawing/cytoscape.ts";
import { textScale } from "../../../state/text-size.ts";
import type { Hit } from "./hit-testing.ts";
import { fittedViewport, type SavedView, type Viewport } from "./view-cache.ts";

/** Sizes for dragging only. Everything is transparent, so no theme colours are needed. */
const handleStyles = [
	{
		selector: "node",
		style: {
			width: "data(width)",
			height: "data(height)",
			shape: "rectangle",
			"background-opacity": 0,
			"overlay-opacity": 0,
			"z-index": 1,
		},
	},
	{ selector: ".region", style: { "z-index": 0 } },
] as unknown as StylesheetJson;
/** For a stage that is not visible yet. */
const defaultSize = { width: 760, height: 400 };
/** Controls cover the bottom corners of the stage. The layout's own margin makes up the rest of their height. */
const controlsPx = 30;

/** @param vertices identify the items that move with the element */
function handle(id: string, box: Box, vertices: readonly number[]): ElementDefinition {
	return {
		data: { id, width: box.right - box.left, height: box.bottom - box.top, vertices },
		position: { ...centreOf(box) },
	};
}

function handlesOf({ items, regions }: TopologyLayout): ElementDefinition[] {
	const verticesIn = (region: number): readonly number[] =>
		items.flatMap((item) => (item.region === region ? [item.vertices[0]] : []));
	return [
		...regions.map((box) => ({ ...handle(`r${box.region}`, box, verticesIn(box.region)), classes: "region" })),
		...items.map(({ body, vertices: [first] }) => handle(`n${first}`, body, [first])),
	];
}

export interface GraphOptions {
	readonly container: HTMLElement;
	readonly plan: Plan;
	readonly view: SavedView;
	/** Of the nodes that the user has moved, as saved with the session. */
	readonly positions: ReadonlyMap<number, Point>;
	onMoved(positions: ReadonlyMap<number, Point>): void;
	/** The layout or the viewport has changed. */
	onChange(): void;
}

export class TopologyGraph {
	readonly core: Core;
	readonly #options: GraphOptions;
	#expanded: ReadonlySet<number>;
	#positions: ReadonlyMap<number, Point>;
	/** The stage's size above its controls, when it was last visible. */
	#stage = defaultSize;
	#layout: TopologyLayout;
	#laidOutSizeKey = "";
	#partition: PartitionGroups | null = null;
	/** Incremented whenever the layout or the viewport changes. */
	version = 0;

	constructor(options: GraphOptions) {
		const { container, view, positions, onMoved } = options;
		this.#options = options;
		this.#expanded = view.expanded;
		this.#positions = positions;
		this.core = createCytoscape({
			container,
			style: handleStyles,
			minZoom: 0.03,
			maxZoom: 5,
			boxSelectionEnabled: false,
			autounselectify: true,
		});
		this.#layout = this.#layOut();
		this.#show(view.viewport);
		this.core.on("viewport", () => this.#noteChange());
		let start = { layout: this.#layout, position: { x: 0, y: 0 } };
		this.core.on("grab", "node", ({ target }) => {
			start = { layout: this.#layout, position: { ...target.position() } };
		});
		this.core.on("drag", "node", ({ target }) => this.#drag(target, start));
		this.core.on("dragfree", "node", () => {
			this.#syncHandles();
			onMoved(this.#positions);
		});
	}

	get layout(): TopologyLayout {
		return this.#layout;
	}

	get view(): SavedView {
		const zoom = this.core.zoom();
		const pan = this.core.pan();
		const { size } = this.#layout;
		const centre = {
			x: (this.#stage.width / 2 - pan.x) / zoom / size.width,
			y: (this.#stage.height / 2 - pan.y) / zoom / size.height,
		};
		return { viewport: { zoomRatio: zoom / this.#fittedZoom, centre }, expanded: this.#expanded };
	}

	/** Converts from layout coordinates to the stage's pixels. */
	toStage({ x, y }: Point): Point {
		const zoom = this.core.zoom();
		const pan = this.core.pan();
		return { x: x * zoom + pan.x, y: y * zoom + pan.y };
	}

	/** Call when the stage resizes. Keeps the user's zoom and centre. */
	resize(): void {
		this.core.resize();
		const { viewport } = this.view;
		// The observer also reports the initial size, and a layout is expensive.
		if (this.#sizeKey !== this.#laidOutSizeKey) this.#layout = this.#layOut();
		this.#show(viewport);
	}

	fit(): void {
		this.#show(fittedViewport);
	}

	zoomBy(factor: number): void {
		this.core.zoom({
			level: this.core.zoom() * factor,
			renderedPosition: { x: this.#stage.width / 2, y: this.#stage.height / 2 },
		});
	}

	/** Cheap if the partition is the same as before. */
	showPartition(groups: PartitionGroups | null): void {
		if (groups === this.#partition) return;
		const isSame = partitionKey(groups) === partitionKey(this.#partition);
		this.#partition = groups;
		if (isSame) return;
		this.#layout = this.#layout.withPartition(groups);
		this.#noteChange();
	}

	/** Spreads the shared line of the client, or of the link, that the user points at. */
	pointAt(target: Extract<Hit, { readonly kind: "node" | "link" }> | null): void {
		const { fans, items, edges } = this.#layout;
		const pointed = fans.find((fan) =>
			target?.kind === "link"
				? fan.edges.some((edge) => edges[edge]?.links.includes(target.link))
				: items[fan.client]?.vertices[0] === target?.node,
		);
		if (pointed?.client === this.#layout.spreadClient) return;
		this.#layout = { ...this.#layout, spreadClient: pointed?.client };
		this.#noteChange();
	}

	/** Call after painting, so that clicks hit the links that are visible. */
	notePainted(scene: TopologyScene): void {
		if (this.#layout.fans.length === 0) return;
		const sharedEdges = new Set(sharedLines(this.#layout, scene).flatMap(({ edges }) => edges));
		this.#layout = { ...this.#layout, sharedEdges };
	}

	/** @param expanded the members of the groups to expand, and the unused nodes to show */
	expand(expanded: ReadonlySet<number>): void {
		this.#expanded = expanded;
		this.#layout = this.#layOut();
		this.fit();
	}

	/** Returns the nodes that the user has moved to their places. */
	arrange(): void {
		this.#positions = new Map();
		this.#options.onMoved(this.#positions);
		this.expand(this.#expanded);
	}

	#noteChange(): void {
		this.version++;
		this.#options.onChange();
	}

	get #fittedZoom(): number {
		return Math.min(this.#stage.width / this.#layout.size.width, this.#stage.height / this.#layout.size.height);
	}

	get #sizeKey(): string {
		const { clientWidth, clientHeight } = this.#options.container;
		return `${clientWidth} ${clientHeight} ${textScale()}`;
	}

	#layOut(): TopologyLayout {
		this.#laidOutSizeKey = this.#sizeKey;
		const { container, plan } = this.#options;
		if (container.clientWidth > 0 && container.clientHeight > 0)
			this.#stage = {
				width: container.clientWidth,
				height: Math.max(1, container.clientHeight - controlsPx * textScale()),
			};
		// The smallest style is already at the limit of legibility.
		const scale = Math.max(1, textScale());
		const size = { width: this.#stage.width / scale, height: this.#stage.height / scale };
		const options = { expanded: this.#expanded, hasLoad: true, noteWidthEm: stateWidthEm, sharesLines: true };
		const hidden = new Set([...findUnusedNodes(plan)].filter((node) => !this.#expanded.has(node)));
		return layOutTopology({ plan, size, hidden, ...options })
			.withPinned(fromSavedPositions(this.#positions))
			.withPartition(this.#partition);
	}

	#show({ zoomRatio, centre }: Viewport): void {
		this.#syncHandles();
		const zoom = this.#fittedZoom * zoomRatio;
		const { size } = this.#layout;
		this.core.viewport({
			zoom,
			pan: {
				x: this.#stage.width / 2 - centre.x * size.width * zoom,
				y: this.#stage.height / 2 - centre.y * size.height * zoom,
			},
		});
		this.#noteChange();
	}

	#syncHandles(): void {
		const handles = handlesOf(this.#layout);
		const ids = new Set(handles.map(({ data }) => data.id));
		this.core.batch(() => {
			this.core.remove(this.core.nodes().filter((node) => !ids.has(node.id())));
			for (const definition of handles) {
				const node = this.core.getElementById(definition.data.id ?? "");
				if (node.empty()) this.core.add(definition);
				else node.data(definition.data).position(definition.position as Point);
			}
		});
	}

	#drag(node: NodeSingular, start: { readonly layout: TopologyLayout; readonly position: Point }): void {
		const positions = new Map(this.#positions);
		for (const { x, y, vertices } of start.layout.items) {
			if (!(node.data("vertices") as readonly number[]).includes(vertices[0])) continue;
			const moved = { x: x + node.position("x") - start.position.x, y: y + node.position("y") - start.position.y };
			positions.set(vertices[0], toSavedPosition(toUnit(moved, start.layout.size)));
		}
		this.#positions = positions;
		this.#layout = this.#layout.withPinned(fromSavedPositions(positions));
		this.#noteChange();
	}
}
