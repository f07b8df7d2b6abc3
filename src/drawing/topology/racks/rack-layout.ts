/**
 * The layout of the flow view for many machines behind one terminal: a card for each rack, under a strip with the file in
 * use, the name servers and the laptop. Its parts are ordinary items and frames, so tools, walls and stories work on it.
 * Nodes cannot be dragged. Pure.
 */

import { required } from "../../../shared/errors.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { ComputerOutline } from "../../../shared/view/computer.ts";
import type { LabOutline, NodeGroup } from "../../../shared/view/outline.ts";
import { type Box, boxAround, centreOf, type Size, sizeOf } from "../../geometry/boxes.ts";
import { drawingLabels } from "../../labels.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { bareItem } from "../flow-layout/cards.ts";
import { boundsOf, moveItem } from "../flow-layout/pieces.ts";
import type { Frame } from "../flow-view.ts";
import { displayName, groupGrid, groupPaddingPx, lineHeight, notePx, type SizeContext } from "../item-sizes.ts";
import {
	createLayout,
	type Geometry,
	type PlacedVertex,
	placeVerticesAndLinks,
	type TopologyLayout,
} from "../topology-layout.ts";
import { buildModel, globOf, homesOf, type Item, type ModelOptions, type TopologyModel } from "../topology-model.ts";
import type { PlacedItem } from "../wiring-layout/placement.ts";
import { arrangeRacks, cellHitBox, formsOf, gridSizeMin, placeRacks, type RackContent } from "./rack-grid.ts";
import { type HeaderContent, headerSizeMin, placeHeader } from "./rack-header.ts";
import type { RackView } from "./rack-view.ts";
import { wireRacks } from "./rack-wiring.ts";

export interface RackLayoutRequest extends Pick<ModelOptions, "hidden" | "expanded" | "tiles"> {
	readonly plan: Plan;
	readonly outline: LabOutline;
	readonly size: Size;
}

const style = { radius: 18, fontPx: 15, fontPxMin: 13 };
/** The beads of the name servers are as large as beside a node of this radius. */
const foldRadiusPx = 30;
/** At the sides, it leaves room for arrows and for the marks of links. */
const margins = { sidePx: 14, bottomPx: 2 };
const widthPxMax = 1_100;
const growthRatio = 1.03;
/** More beads stand in several rows, without room for a name under each. */
const beadName = { beadsMax: 6, widthEmMax: 6.5, pitchPxMin: 52, gapPx: 5 };
const unfolded = { radius: 13, widthPxMin: 64, paddingPx: 7, gapPx: 5 };

const nameWidthOf = ({ name }: Pick<Item, "name">): number => estimateWidth(displayName(name), style.fontPx);

/** Who stands where. */
interface Cast {
	readonly model: TopologyModel;
	readonly laptop: Item | undefined;
	readonly namesGroup: NodeGroup;
	/** One item while they are folded. */
	readonly nameServers: readonly Item[];
	/** `nodes` has those that are drawn in the rack, and `group.nodes` also its name server. */
	readonly racks: readonly Pick<Frame, "group" | "nodes">[];
}

export function castOf(request: Omit<RackLayoutRequest, "size">, { laptop, nameServers }: ComputerOutline): Cast {
	const { plan, outline } = request;
	const fallback = (id: string, title: string, nodes: readonly number[]): NodeGroup => ({
		id,
		title,
		name: drawingLabels.titledGroup(title),
		nodes,
		isFolded: false,
	});
	const isNameServer = (node: number): boolean => nameServers.includes(node);
	const namesGroup =
		outline.groups.find(({ nodes, region }) => region === undefined && nodes.every(isNameServer)) ??
		fallback("names", drawingLabels.racks.nameServers, nameServers);
	const homes = new Map(namesGroup.nodes.map((node) => [node, namesGroup]));
	const model = buildModel(plan, { ...request, collapses: false, homes });
	const nodeItems = model.items.filter(({ kind }) => kind !== "switch");
	const members = nodeItems.map(({ vertices }) => vertices[0]).filter((node) => node !== laptop && !homes.has(node));
	const rackOf = homesOf(outline.groups);
	const byGroup = Map.groupBy(members, (node) => rackOf.get(node));
	const restTitle = byGroup.size > 1 ? drawingLabels.racks.otherMachines : drawingLabels.racks.machines;
	return {
		model,
		laptop: nodeItems.find(({ vertices }) => vertices[0] === laptop),
		namesGroup,
		nameServers: nodeItems.filter(({ vertices }) => homes.has(vertices[0])),
		racks: [...byGroup].map(([group, nodes]) => ({
			nodes,
			group: group === undefined ? fallback("machines", restTitle, nodes) : { ...group, isFolded: false },
		})),
	};
}

const unfoldedPitchOf = (items: readonly Item[]): number =>
	Math.max(unfolded.widthPxMin, ...items.map(nameWidthOf)) + unfolded.gapPx;

function beadNamesOf({ nameServers: [first] }: Cast, { nodes }: Plan): HeaderContent["beadNames"] {
	if (first?.kind !== "folded" || first.vertices.length > beadName.beadsMax) return new Map();
	const entries = first.vertices.map((node) => [node, nodes[node]?.name ?? ""] as const);
	// A shortened name could be that of another name server.
	return new Map(entries.every(([, name]) => estimateWidth(name, 1) <= beadName.widthEmMax) ? entries : []);
}

const beadPitchOf = (names: HeaderContent["beadNames"]): number =>
	Math.max(
		beadName.pitchPxMin,
		...[...names.values()].map((name) => estimateWidth(name, notePx(style)) + beadName.gapPx),
	);

function measureNameServers(
	{ nameServers, namesGroup }: Cast,
	context: SizeContext,
	beadNames: HeaderContent["beadNames"],
): Size | undefined {
	const [first] = nameServers;
	if (first === undefined) return undefined;
	if (first.kind === "folded") {
		const { width, height } = groupGrid(first, context);
		const namedPx = beadNames.size * beadPitchOf(beadNames) + groupPaddingPx * 2;
		return { width: Math.max(width, namedPx), height };
	}
	const titlePx = nameWidthOf({ name: namesGroup.title }) + lineHeight(style);
	const width = Math.max(titlePx, nameServers.length * unfoldedPitchOf(nameServers)) + unfolded.paddingPx * 2;
	return { width, height: lineHeight(style) * 2 + unfolded.radius * 2 + unfolded.gapPx * 2 + unfolded.paddingPx };
}

/** Enlarges the canvas until the racks fit. */
function fitRacks(content: RackContent, header: HeaderContent, wanted: Size): { size: Size; view: RackView } {
	const arrangement = arrangeRacks(content);
	const headerMin = headerSizeMin(header);
	for (let size = wanted; ; size = { width: size.width * growthRatio, height: size.height * growthRatio }) {
		const free = { width: size.width - margins.sidePx * 2, height: size.height - headerMin.height - margins.bottomPx };
		const minimums = formsOf(arrangement).map((form) => ({ form, ...gridSizeMin(content, arrangement, form) }));
		const fitting = minimums.find(({ width, height }) => width <= free.width && height <= free.height);
		if (fitting === undefined || headerMin.width > free.width) continue;
		const width = Math.min(free.width, Math.max(widthPxMax, fitting.width, headerMin.width));
		const left = (size.width - width) / 2;
		const room = { left, right: left + width, top: headerMin.height, bottom: size.height - margins.bottomPx };
		return { size, view: placeRacks(content, { arrangement, form: fitting.form, room }, placeHeader(header, room)) };
	}
}

const itemAt = (item: Item, body: Box): PlacedItem => moveItem(bareItem(item, sizeOf(body)), centreOf(body));

function placeNameServers({ nameServers, namesGroup: group }: Cast, box: Box | undefined) {
	const [first] = nameServers;
	if (first === undefined || box === undefined) return { items: [], frames: [] };
	if (first.kind === "folded") return { items: [itemAt(first, box)], frames: [] };
	const { radius, paddingPx, gapPx } = unfolded;
	const linePx = lineHeight(style);
	const top = box.top + gapPx;
	const heading = { left: box.left + paddingPx, right: box.right - paddingPx, top, bottom: top + linePx };
	const pitchPx = (heading.right - heading.left) / nameServers.length;
	const items = nameServers.map((item, index): PlacedItem => {
		const centre = { x: heading.left + (index + 0.5) * pitchPx, y: heading.bottom + gapPx + radius };
		const labelSize = { width: pitchPx - gapPx, height: linePx };
		const label = boxAround({ x: centre.x, y: centre.y + radius + 1 + linePx / 2 }, labelSize);
		return { ...itemAt(item, boxAround(centre, { width: radius * 2, height: radius * 2 })), label };
	});
	const nodes = nameServers.map(({ vertices }) => vertices[0]);
	return { items, frames: [{ group, nodes, box, heading, isOneTier: false, shelves: [] }] };
}

function placeLaptop({ laptop }: Cast, body: Box | undefined): readonly PlacedItem[] {
	if (laptop === undefined || body === undefined) return [];
	const size = { width: nameWidthOf(laptop), height: lineHeight(style) };
	const label = boxAround({ x: centreOf(body).x, y: body.top - unfolded.gapPx - size.height / 2 }, size);
	return [{ ...itemAt(laptop, body), side: "above", label }];
}

/** An item for each row, or one for the cells of each rack. */
function placeMachines({ model, racks }: Cast, view: RackView): readonly PlacedItem[] {
	const itemOf = new Map(model.items.map((item) => [item.vertices[0], item]));
	if (view.form !== "cells")
		return [...view.machines.values()].map(({ node, symbol, name, copies }) => ({
			...itemAt(required(itemOf.get(node), "an item"), symbol),
			side: "right",
			label: { ...copies, top: name.top },
		}));
	return racks.map(({ group, nodes }) => {
		const members = nodes.map((node) => required(itemOf.get(node), "an item"));
		const item: Item = {
			...required(members[0], "an item"),
			kind: "summary",
			tileText: undefined,
			group,
			vertices: [required(nodes[0], "the first machine of a rack"), ...nodes.slice(1)],
			name: globOf(members.map(({ name }) => name)),
			links: members.flatMap(({ links }) => links),
		};
		return itemAt(item, boundsOf(nodes.flatMap((node) => view.machines.get(node)?.box ?? [])));
	});
}

function refineVertex(view: RackView, vertex: PlacedVertex, node: number): PlacedVertex {
	const { item } = vertex;
	const place = view.machines.get(node);
	if (item.kind === "node") return { ...vertex, radius: item.body.right - item.x };
	if (item.kind === "folded" && view.header.beadNames.size > 0) {
		const x =
			item.body.left + groupPaddingPx + (item.vertices.indexOf(node) + 0.5) * beadPitchOf(view.header.beadNames);
		return { ...vertex, x, label: boxAround({ x, y: vertex.y }, { width: 0, height: 0 }) };
	}
	if (place === undefined) return vertex;
	const { width, height } = sizeOf(place.box);
	const centre = centreOf(place.box);
	const label = boxAround(centre, { width: 0, height: 0 });
	return { ...vertex, ...centre, radius: Math.min(width, height) / 2, label, tile: cellHitBox(place) };
}

export function layOutRacks(request: RackLayoutRequest, computer: ComputerOutline): TopologyLayout {
	const { plan, outline } = request;
	const cast = castOf(request, computer);
	const context = { plan, style: { ...style, radius: foldRadiusPx }, noteWidthEm: 0, canvas: request.size };
	const coreCounts = new Map(computer.machines.map(({ node, cores }) => [node, cores]));
	const racks = cast.racks.map(({ nodes }) => nodes);
	const content: RackContent = {
		racks,
		nameWidthPx: Math.max(
			0,
			...racks.flat().flatMap((node) => (plan.nodes[node] ? nameWidthOf(plan.nodes[node]) : [])),
		),
		coreCountOf: (node) => coreCounts.get(node) ?? 0,
	};
	const beadNames = beadNamesOf(cast, plan);
	const header = {
		beadNames,
		nameServers: measureNameServers(cast, context, beadNames),
		laptopWidthPx: cast.laptop && nameWidthOf(cast.laptop),
	};
	const { size, view } = fitRacks(content, header, request.size);
	const names = placeNameServers(cast, view.header.nameServers);
	const rackFrames = view.racks.map(({ box, title: heading }, index): Frame => {
		const { group, nodes } = required(cast.racks[index], "a rack");
		return { group, nodes, box, heading, isOneTier: false, shelves: [] };
	});
	const frames = [...rackFrames, ...names.frames];
	const nodeItems = [...placeLaptop(cast, view.header.laptop), ...names.items, ...placeMachines(cast, view)];
	const placed = placeVerticesAndLinks(cast.model, { items: nodeItems, edges: [] }, context);
	const nodeVertices = placed.vertices.map((vertex, node) => vertex && refineVertex(view, vertex, node));
	const wiring = wireRacks({ plan, model: cast.model, view, frames, nodeItems, nodeVertices });
	const geometry: Geometry = {
		kind: "racks",
		outline,
		racks: view,
		...placed,
		...wiring,
		size,
		style,
		frames,
		freeShelves: [],
		idleLanes: [],
		followsPositions: false,
		regions: [],
		discs: [],
		fans: [],
		boundary: undefined,
	};
	return createLayout(plan, () => geometry, new Map());
}
