/** Keeps the elements of a Cytoscape graph equal to a layout: its nodes, its links, and its groups as compound nodes. */
import type { Core, ElementDefinition, StylesheetJson } from "cytoscape";
import { type Box, boundingBox, boxAround, centreOf, sizeOf } from "../../../../drawing/geometry/boxes.ts";
import type { PlacedVertex, TopologyLayout } from "../../../../drawing/topology/topology-layout.ts";
import { isGroupItem } from "../../../../drawing/topology/topology-model.ts";
import type { PlacedItem } from "../../../../drawing/topology/wiring-layout/placement.ts";

/** Sizes only. The shared painter draws everything, and picks the links, whose curves Cytoscape does not know. */
export const elementStyles = [
	{ selector: "node", style: { shape: "rectangle", "background-opacity": 0, "border-width": 0, "overlay-opacity": 0 } },
	{ selector: "node[width]", style: { width: "data(width)", height: "data(height)" } },
	{
		selector: ".group",
		style: {
			padding: 0,
			"min-width": "data(frameWidth)",
			"min-height": "data(frameHeight)",
			"min-width-bias-left": "data(left)",
			"min-width-bias-right": "data(right)",
			"min-height-bias-top": "data(top)",
			"min-height-bias-bottom": "data(bottom)",
		},
	},
	{ selector: ".passive", style: { events: "no" } },
	{ selector: "edge", style: { display: "none" } },
] as unknown as StylesheetJson;

export const vertexId = (vertex: number): string => `n${vertex}`;
const itemId = (item: PlacedItem): string => (isGroupItem(item) ? `i${item.vertices[0]}` : vertexId(item.vertices[0]));

/** Cytoscape fits a compound node to its children. The biases put the rest of its frame where it is painted. */
function compound(id: string, frame: Box, children: readonly Box[], parent?: string): ElementDefinition {
	const inner = boundingBox(children) ?? frame;
	const { width, height } = sizeOf(frame);
	const bias = (side: keyof Box): string => `${Math.abs(frame[side] - inner[side]).toFixed(2)}px`;
	const biases = { left: bias("left"), right: bias("right"), top: bias("top"), bottom: bias("bottom") };
	return {
		data: { id, parent, frameWidth: width, frameHeight: height, ...biases },
		classes: "group",
	} as ElementDefinition;
}

function leaf(vertex: number, box: Box, parent: string | undefined, isPassive: boolean): ElementDefinition {
	const data = { id: vertexId(vertex), ...(parent !== undefined && { parent }), ...sizeOf(box) };
	return { data, position: { ...centreOf(box) }, classes: isPassive ? "passive" : "" };
}

function elementsOf({ items, vertices, edges, regions, flowView }: TopologyLayout): ElementDefinition[] {
	const frames = [
		...regions.map((box) => ({
			id: `r${box.region}`,
			box,
			members: items.filter(({ region }) => region === box.region),
		})),
		...(flowView?.frames ?? []).map(({ group, box, nodes }) => ({
			id: group.id,
			box,
			members: items.filter((item) => nodes.includes(item.vertices[0])),
		})),
	];
	const ofItem = (item: PlacedItem): readonly ElementDefinition[] => {
		const parent = frames.find(({ members }) => members.includes(item))?.id;
		if (!isGroupItem(item)) return [leaf(item.vertices[0], item.body, parent, !!flowView && item.kind === "switch")];
		const boxes = item.vertices
			.map((vertex) => vertices[vertex] as PlacedVertex)
			.map((vertex) => boxAround(vertex, { width: vertex.radius * 2, height: vertex.radius * 2 }));
		// Small members move only with their group.
		const members = item.vertices.map((vertex, index) => leaf(vertex, boxes[index] as Box, itemId(item), true));
		return [compound(itemId(item), item.body, boxes, parent), ...members];
	};
	return [
		...frames.map(({ id, box, members }) =>
			compound(
				id,
				box,
				members.map(({ body }) => body),
			),
		),
		...items.flatMap(ofItem),
		...edges.map(({ a, b, links }) => ({
			data: {
				id: `l${links[0]}`,
				source: itemId(items[a] as PlacedItem),
				target: itemId(items[b] as PlacedItem),
				links,
			},
		})),
	];
}

/** Updates the elements in place if it can, because the user may be holding one. */
export function syncElements(core: Core, layout: TopologyLayout): void {
	const definitions = elementsOf(layout);
	const isKnown = ({ data }: ElementDefinition): boolean => {
		const element = core.getElementById(data.id ?? "");
		return element.nonempty() && ["parent", "source", "target"].every((key) => element.data(key) === data[key]);
	};
	core.batch(() => {
		if (core.elements().length !== definitions.length || !definitions.every(isKnown)) {
			core.elements().remove();
			core.add(definitions);
			return;
		}
		for (const { data, position, classes } of definitions) {
			const element = core.getElementById(data.id ?? "").data(data);
			if (position !== undefined) element.classes(classes ?? "").position(position);
		}
	});
}

export interface GraphSelection {
	readonly nodes: readonly number[];
	readonly links: readonly number[];
}

/** A click selects through the run's state, which the panels share. Cytoscape then drags selected nodes together. */
export function selectElements(core: Core, { nodes, links }: GraphSelection): void {
	const ids = new Set(nodes.map(vertexId));
	const wanted = core.filter((element) =>
		element.group() === "edges" ? links.some((link) => element.data("links").includes(link)) : ids.has(element.id()),
	);
	core.autounselectify(false);
	core.elements(":selected").difference(wanted).unselect();
	wanted.select();
	core.autounselectify(true);
}
