/** Turns drags and drops on the plan into edits, such that everything else stays where it is drawn. Pure. */

import { centreOf, contains, inflate, nearestIn } from "../../../drawing/geometry/boxes.ts";
import { distance, type Point } from "../../../drawing/geometry/points.ts";
import type { LabEdit, Point as Position } from "../../../lab-editor/model.ts";
import {
	freePoint,
	minus,
	plus,
	smallestFrame,
	switchOffset,
	symbolDistancePxMin,
	toPoint,
	toPosition,
} from "./plan-places.ts";
import type { PlanScene, SceneNode, SceneRegion } from "./plan-scene.ts";
import type { Drop, PlaceFinder } from "./state/editing-state.ts";
import { isMarked, namesOf, type PlanMarks } from "./state/plan-picking.ts";

/** A node that is dragged this far out of its region's frame stays in the region, and the frame grows. */
const regionSlackPx = 36;
const columnStepPx = 110;

export interface Move {
	/** The symbol under the pointer. */
	readonly grabbed: SceneNode;
	/** All symbols that move, including the grabbed one. */
	readonly nodes: readonly SceneNode[];
	readonly offset: Point;
	/** The region that the grabbed symbol is in afterwards. */
	readonly region: string | undefined;
	/** A step by key may cover another symbol, because it could not pass it otherwise. */
	readonly isStep?: boolean;
}

/** Where frames overlap, the region whose middle is nearest. */
function regionAt({ regions }: PlanScene, point: Point): SceneRegion | undefined {
	const byDistance = (a: SceneRegion, b: SceneRegion): number =>
		distance(centreOf(a.box), point) - distance(centreOf(b.box), point);
	return regions.filter(({ box }) => contains(box, point)).sort(byDistance)[0];
}

/** A region takes its nodes along, and a selected symbol the other selected ones. */
function companionsOf({ nodes }: PlanScene, grabbed: SceneNode, selection: PlanMarks): readonly SceneNode[] {
	if (grabbed.vertex.kind === "region") return nodes.filter(({ vertex }) => vertex.region === grabbed.name);
	return isMarked(selection, grabbed.picked) ? nodes.filter(({ picked }) => isMarked(selection, picked)) : [grabbed];
}

/** The symbols keep their shape, so they stop when one reaches the border. */
function limitOffset({ size }: PlanScene, nodes: readonly SceneNode[], offset: Point): Point {
	const limit = (axis: "x" | "y"): number => {
		const coordinates = nodes.map((node) => node[axis]);
		const min = Math.min(0, toPoint([0, 0], size)[axis] - Math.min(...coordinates));
		const max = Math.max(0, toPoint([1, 1], size)[axis] - Math.max(...coordinates));
		return Math.min(max, Math.max(min, offset[axis]));
	};
	return { x: limit("x"), y: limit("y") };
}

function regionAfter(scene: PlanScene, grabbed: SceneNode, point: Point): string | undefined {
	const { kind, region } = grabbed.vertex;
	const own = scene.regions.find(({ name }) => name === region);
	if (kind === "region" || (own === undefined && region !== undefined)) return region;
	const target = regionAt(scene, point);
	// Where frames overlap, a small drag does not change the region.
	if (target !== undefined && (own === undefined || !contains(target.box, grabbed))) return target.name;
	return own !== undefined && contains(inflate(own.box, regionSlackPx), point) ? region : undefined;
}

export function planMove(scene: PlanScene, grabbed: SceneNode, offset: Point, selection: PlanMarks): Move {
	const nodes = companionsOf(scene, grabbed, selection);
	return {
		grabbed,
		nodes,
		offset: limitOffset(scene, nodes, offset),
		region: regionAfter(scene, grabbed, plus(grabbed, offset)),
	};
}

/** Moves a point aside if a symbol there would hide another. */
function beside(scene: PlanScene, point: Point, region: string | undefined, moved: readonly SceneNode[]): Point {
	const symbols = scene.nodes.filter((node) => !moved.includes(node));
	if (symbols.every((symbol) => distance(symbol, point) >= symbolDistancePxMin)) return point;
	const avoided = scene.regions.filter(({ name }) => name !== region).map(({ box }) => box);
	return freePoint(point, { size: scene.size, symbols, avoided });
}

function placeEdit({ size }: PlanScene, { name, vertex, count, anchor }: SceneNode, point: Point): LabEdit {
	const position = toPosition(vertex.kind === "region" ? minus(point, switchOffset(size)) : minus(point, anchor), size);
	return { kind: "move", name, position, isAlone: count === 1 };
}

/**
 * Writes down the places that Quorate has chosen, because the next change would alter them. The shape of a group
 * depends on the other nodes, but not on switches and regions.
 */
function fixPlaces(
	scene: PlanScene,
	{ affectsNodes, skipped = [] }: { readonly affectsNodes: boolean; readonly skipped?: readonly SceneNode[] },
): readonly LabEdit[] {
	const isLoose = ({ source }: SceneNode): boolean => (source === "shape" ? affectsNodes : source !== "position");
	return scene.nodes
		.filter((node) => isLoose(node) && !skipped.includes(node))
		.map((node) => placeEdit(scene, node, node));
}

/** Whether the move takes along a whole group that has nothing but its line of positions. */
function keepsLine(scene: PlanScene, { nodes, grabbed, region }: Move, node: SceneNode): boolean {
	const group = scene.nodes.filter(({ entry }) => entry === node.entry);
	const isOnLine = (member: SceneNode): boolean =>
		nodes.includes(member) &&
		member.vertex.hasGroupPosition &&
		member.source === "position" &&
		member.vertex.region === node.vertex.region;
	return region === grabbed.vertex.region && group.every(isOnLine);
}

/** The symbols that a frame takes in when it lands on them. */
const coveredBy = ({ nodes }: PlanScene, isInFrame: (node: SceneNode) => boolean): readonly SceneNode[] =>
	nodes.filter((node) => node.vertex.region === undefined && isInFrame(node));

/** The symbols that a move puts into `move.region`. */
function changingRegion(scene: PlanScene, { grabbed, nodes, offset, region, isStep }: Move): readonly SceneNode[] {
	const frame = scene.regions.find(({ node }) => node === grabbed)?.box;
	if (frame === undefined) return region === grabbed.vertex.region ? [] : nodes;
	return isStep === true ? [] : coveredBy(scene, (node) => contains(frame, minus(node, offset)));
}

export function moveEdits(scene: PlanScene, move: Move): readonly LabEdit[] {
	const { grabbed, nodes, region } = move;
	const offset =
		nodes.length === 1 && move.isStep !== true && grabbed.vertex.kind !== "region"
			? minus(beside(scene, plus(grabbed, move.offset), region, nodes), grabbed)
			: move.offset;
	const places = nodes.flatMap((node): LabEdit | readonly LabEdit[] => {
		const edit = placeEdit(scene, node, plus(node, offset));
		if (!keepsLine(scene, move, node)) return edit;
		return node === nodes.find(({ entry }) => entry === node.entry) ? ({ ...edit, isAlone: false } as LabEdit) : [];
	});
	const changing = changingRegion(scene, move);
	const names = changing.flatMap(({ picked }) => namesOf(picked));
	const affectsNodes = [...nodes, ...changing].some(({ vertex }) => vertex.kind === "node");
	const regionChange: readonly LabEdit[] = names.length === 0 ? [] : [{ kind: "setRegion", names, region }];
	return [...fixPlaces(scene, { affectsNodes, skipped: nodes }), ...places, ...regionChange];
}

/** The edits that put the symbols at free points in a region's frame, or outside all frames. */
export function regionEdits(
	scene: PlanScene,
	nodes: readonly SceneNode[],
	region: string | undefined,
): readonly LabEdit[] {
	const frame = scene.regions.find(({ name }) => name === region)?.box;
	const avoided = scene.regions.filter(({ name }) => name !== region).map(({ box }) => box);
	const symbols: Point[] = scene.nodes.filter((node) => !nodes.includes(node));
	const places = nodes.map((node) => {
		const point = freePoint(frame === undefined ? node : centreOf(frame), { size: scene.size, symbols, avoided });
		symbols.push(point);
		return placeEdit(scene, node, point);
	});
	const names = nodes.flatMap(({ picked }) => namesOf(picked));
	return [...fixPlaces(scene, { affectsNodes: true, skipped: nodes }), ...places, { kind: "setRegion", names, region }];
}

/** Where a palette item lands that is dropped at a point. */
export function dropAt(scene: PlanScene, point: Point, isRegion: boolean): Drop & { readonly position: Position } {
	const region = isRegion ? undefined : regionAt(scene, point)?.name;
	const frame = smallestFrame(plus(point, switchOffset(scene.size)), scene.size);
	const covered = coveredBy(scene, (node) => isRegion && contains(frame, node));
	return {
		position: toPosition(isRegion ? point : beside(scene, point, region, []), scene.size),
		region,
		covered: covered.flatMap(({ picked }) => namesOf(picked)),
		edits: fixPlaces(scene, { affectsNodes: !isRegion || covered.length > 0 }),
	};
}

function nearestRegion({ regions, size }: PlanScene, position: Position, names: readonly string[]): string | undefined {
	const point = toPoint(position, size);
	const gapTo = ({ box }: SceneRegion): number => distance(point, nearestIn(box, point));
	return regions.filter(({ name }) => names.includes(name)).sort((a, b) => gapTo(a) - gapTo(b))[0]?.name;
}

function dropBeside(
	scene: PlanScene,
	siblings: readonly string[],
	region: string | undefined,
): ReturnType<typeof dropAt> {
	const { nodes, regions, size } = scene;
	const sibling = nodes.findLast(({ name, vertex }) => siblings.includes(name) && vertex.region === region);
	const frame = regions.find(({ name }) => name === region)?.box;
	const middle = frame === undefined ? toPoint([0.5, 0.5], size) : centreOf(frame);
	const avoided = regions.filter(({ name }) => name !== region).map(({ box }) => box);
	// Several regions leave no room for columns.
	const isCramped = avoided.length > 0;
	const wanted = sibling === undefined || isCramped ? middle : plus(sibling, { x: 0, y: columnStepPx });
	const point = freePoint(wanted, { size, symbols: nodes, avoided, ...(!isCramped && { distancePx: columnStepPx }) });
	return { ...dropAt(scene, point, false), region };
}

export const placeFinderOf = (scene: PlanScene): PlaceFinder => ({
	nearestRegion: (position, names) => nearestRegion(scene, position, names),
	dropBeside: (siblings, region) => dropBeside(scene, siblings, region),
});

/** A moved region is selected alone, so that Delete does not remove its nodes. */
export function selectionAfter({ grabbed, nodes }: Move): readonly string[] {
	return (grabbed.vertex.kind === "region" ? [grabbed] : nodes).flatMap(({ picked }) => namesOf(picked));
}
