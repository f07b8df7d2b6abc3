/**
 * The layout of the flow view: tiers from the clients to the data, rings of peers, and frames around groups. It reads
 * only the plan, its outline and which nodes are drawn, so no fault moves a node. Pure.
 */

import { required } from "../../../shared/errors.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { LabOutline } from "../../../shared/view/outline.ts";
import { type Box, centreOf, inflate, overlapArea, type Size, sizeOf } from "../../geometry/boxes.ts";
import { distance, type Point } from "../../geometry/points.ts";
import { layOutRacks } from "../racks/rack-layout.ts";
import {
	createLayout,
	type Geometry,
	placeVerticesAndLinks,
	type TopologyLayout,
	toCanvas,
} from "../topology-layout.ts";
import {
	buildModel,
	centroid,
	homesOf,
	type ModelOptions,
	type TopologyModel,
	touchesSpareTile,
} from "../topology-model.ts";
import { searchedItemsMax } from "../wiring-layout/arrange.ts";
import { boxesOfItem, type PlacedItem } from "../wiring-layout/placement.ts";
import { findMeshes } from "../wiring-layout/rings.ts";
import type { FitRequest } from "./attempts.ts";
import { bareItem } from "./cards.ts";
import { frameAround } from "./compose.ts";
import { type Fit, fitToCanvas } from "./fit.ts";
import { findFreeSpot } from "./free-spot.ts";
import { layOutLanes } from "./lanes.ts";
import { boundsOf, moveItem, type Piece, solidBoxes } from "./pieces.ts";

export interface FlowLayoutRequest
	extends Pick<ModelOptions, "hidden" | "expanded" | "tiles" | "hints">,
		Pick<FitRequest, "keepsTokens" | "radiusMax" | "manner"> {
	readonly plan: Plan;
	readonly outline: LabOutline;
	readonly size: Size;
	/** Positions that the user chose, 0..1, by vertex; a folded group is pinned by its first node. */
	readonly pinned?: ReadonlyMap<number, Point>;
}

const switchSize = { width: 20, height: 20 };
/** Between a switch and anything else, the preferred first. Its links need room for their marks. */
const switchGapsPx = [40, 20, 4];
const routedEdgesMax = 160;

const canvasOf = ({ width, height }: Size): Box => ({ left: 0, top: 0, right: width, bottom: height });

/** Moves the pinned items, and moves aside the items that they would cover. */
function pinItems({ piece, size }: Fit, pinned: ReadonlyMap<number, Point>): readonly PlacedItem[] {
	const items = piece.items.map((item) => {
		const position = pinned.get(item.vertices[0]);
		if (position === undefined) return item;
		const { x, y } = toCanvas(position, size);
		return moveItem(item, { x: x - item.x, y: y - item.y });
	});
	const pinnedBodies = items.filter(({ vertices }) => pinned.has(vertices[0])).map(({ body }) => body);
	for (const [index, item] of items.entries()) {
		if (pinned.has(item.vertices[0]) || pinnedBodies.every((body) => overlapArea(body, item.body) === 0)) continue;
		const box = boundsOf(boxesOfItem(item));
		const centre = centreOf(box);
		const taken = items.filter((other) => other !== item).flatMap(boxesOfItem);
		const spot = findFreeSpot({
			size: sizeOf(box),
			within: canvasOf(size),
			taken,
			costOf: (at) => distance(at, centre),
		});
		if (spot !== undefined) items[index] = moveItem(item, { x: spot.x - centre.x, y: spot.y - centre.y });
	}
	return items;
}

/**
 * All items in the model's order. A switch is seen only while one of its links is drawn. That of a region is on the
 * region's frame, and any other at a free spot among its nodes.
 */
function withSwitches(model: TopologyModel, drawn: Omit<Piece, "box" | "core">, size: Size): readonly PlacedItem[] {
	const placed = new Map(drawn.items.map((item) => [item.vertices[0], item]));
	const taken = [...solidBoxes(drawn)];
	const freeFrames = new Set(drawn.frames);
	const spotFor = (index: number): Point => {
		const frame = [...freeFrames].find(({ group }) => group.region === model.items[index]?.region);
		if (frame !== undefined) {
			freeFrames.delete(frame);
			return { x: frame.box.right - switchSize.width, y: frame.box.top - 2 };
		}
		const near = (model.neighbours[index] ?? []).flatMap(
			(item) => placed.get(required(model.items[item], "a neighbour").vertices[0]) ?? [],
		);
		const goal = near.length === 0 ? centreOf(canvasOf(size)) : centroid(near);
		for (const gapPx of switchGapsPx) {
			const room = { width: switchSize.width + gapPx * 2, height: switchSize.height + gapPx * 2 };
			const spot = findFreeSpot({ size: room, within: canvasOf(size), taken, costOf: (at) => distance(at, goal) });
			if (spot !== undefined) return spot;
		}
		return goal;
	};
	return model.items.map((item, index) => {
		if (item.kind !== "switch") return required(placed.get(item.vertices[0]), "an item");
		const own = moveItem(bareItem(item, switchSize), spotFor(index));
		taken.push(inflate(own.body, 2));
		return own;
	});
}

export function layOutFlowView(request: FlowLayoutRequest): TopologyLayout {
	const { plan, outline, pinned = new Map<number, Point>() } = request;
	if (outline.computer !== undefined) return layOutRacks(request, outline.computer);
	const homes = homesOf(outline.groups);
	const model = buildModel(plan, { ...request, homes });
	const fit = fitToCanvas({ ...request, model, homes });
	const { size, composition } = fit;
	const { followsPositions, asideNodes } = fit.structure;
	const { style, axis } = composition;
	const meshes = findMeshes(model).map((members) => members.flatMap((item) => model.items[item]?.vertices ?? []));
	const peers = [...outline.peers, ...meshes];
	const inRings = new Set(fit.piece.items.flatMap(({ vertices, isInRing }) => (isInRing ? vertices : [])));
	const isStraight = (a: number, b: number): boolean =>
		(followsPositions && outline.isBare === true) ||
		Math.max(a, b) >= plan.nodes.length ||
		inRings.has(a) ||
		inRings.has(b) ||
		peers.some((nodes) => nodes.includes(a) && nodes.includes(b));
	const place = (pins: ReadonlyMap<number, Point>): Geometry => {
		const moved = pinItems(fit, pins).map((item) => ({ ...item, isAside: asideNodes.has(item.vertices[0]) }));
		const frames = fit.piece.frames.map((frame) => {
			const members = moved.filter(({ vertices }) => frame.nodes.includes(vertices[0]));
			return { ...frame, ...frameAround(boundsOf(members.flatMap(boxesOfItem)), frame, composition) };
		});
		const { freeShelves } = fit.piece;
		const items = withSwitches(model, { items: moved, frames, freeShelves }, size);
		const board = {
			items,
			frames,
			freeShelves,
			size,
			axis,
			isStraight,
			avoidsObstacles: model.edges.length <= routedEdgesMax && items.length <= searchedItemsMax,
		};
		const drawnEdges = model.edges.filter((edge) => !touchesSpareTile(model, edge));
		const { edges, ...framesAndLanes } = layOutLanes({ ...board, plan, outline, edges: drawnEdges });
		return {
			kind: "flows",
			outline,
			axis,
			size,
			style,
			items,
			edges,
			...framesAndLanes,
			followsPositions,
			...placeVerticesAndLinks(model, { items, edges }, composition),
			regions: [],
			discs: [],
			fans: [],
			boundary: undefined,
		};
	};
	return createLayout(plan, place, pinned);
}
