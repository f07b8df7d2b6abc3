/**
 * Joins the separate walls of one partition group with corridors, so that they read as one room. A corridor keeps clear
 * of everything outside its group; where there is no such way, the walls stay apart. Pure.
 */

import { required } from "../../../shared/errors.ts";
import type { Size } from "../../geometry/boxes.ts";
import {
	distance,
	interpolate,
	offsetFromLine,
	type Point,
	polylineLength,
	segmentsOf,
} from "../../geometry/points.ts";
import { closed, convexHull, gapBetween, isInside, type Polygon } from "../../geometry/polygons.ts";
import { centroid } from "../topology-model.ts";
import { circlePoints } from "../wiring-layout/rings.ts";
import type { Occupant, Wall } from "./enclosures.ts";

export interface Corridor {
	readonly group: number;
	/** From the middle of one wall to that of another. */
	readonly path: readonly Point[];
	/** One convex outline for each segment of the path. */
	readonly outlines: readonly Polygon[];
}

/** A stretch of wall. */
export interface WallLine {
	readonly points: readonly Point[];
	readonly widthPx: number;
}

const halfWidthPx = 10;
const wallWidthPx = 5;
const clearancePx = 3;
/** How far a corridor may bend away from the straight line. */
const detoursPx = [24, 48, 72, 96, 128, 160, 200].flatMap((px) => [px, -px]);
/** Where along the straight line it bends. */
const bendRatios = [[0.5], [0.25, 0.75], [0, 1]];
const endDirections = circlePoints(12);
const samplePx = 2;

function outlinesAround(path: readonly Point[]): readonly Polygon[] {
	const around = ({ x, y }: Point): readonly Point[] =>
		endDirections.map((direction) => ({ x: x + direction.x * halfWidthPx, y: y + direction.y * halfWidthPx }));
	return segmentsOf(path).map((ends) => convexHull(ends.flatMap(around)));
}

/** The shortest first. */
function candidatePaths(from: Point, to: Point, { width, height }: Size): readonly (readonly Point[])[] {
	const isOnCanvas = ({ x, y }: Point): boolean => Math.min(x, y, width - x, height - y) > halfWidthPx + clearancePx;
	const bends = detoursPx.flatMap((offsetPx) =>
		bendRatios.map((ratios) => ratios.map((ratio) => offsetFromLine(from, to, interpolate(from, to, ratio), offsetPx))),
	);
	const paths = [[], ...bends].filter((points) => points.every(isOnCanvas)).map((points) => [from, ...points, to]);
	return paths.sort((a, b) => polylineLength(a) - polylineLength(b));
}

/** Joins the nearest walls first, and no two that are already joined through others. */
export function findCorridors(walls: readonly Wall[], occupants: readonly Occupant[], size: Size): readonly Corridor[] {
	const corridors: Corridor[] = [];
	const middles = walls.map(({ outline }) => centroid(outline));
	const pairs = walls.flatMap(({ group }, a) =>
		walls.flatMap((other, b) =>
			b > a && other.group === group
				? [
						{
							group,
							a,
							b,
							from: required(middles[a], "the middle of a wall"),
							to: required(middles[b], "the middle of a wall"),
						},
					]
				: [],
		),
	);
	let roomOfWall = walls.map((_, wall) => wall);
	for (const { group, a, b, from, to } of pairs.sort((x, y) => distance(x.from, x.to) - distance(y.from, y.to))) {
		const [roomA, roomB] = [roomOfWall[a], required(roomOfWall[b], "the room of a wall")];
		if (roomA === roomB) continue;
		const isForeign = (other: { readonly group: number }): boolean => other.group !== group;
		const obstacles = [
			...occupants.filter(isForeign).flatMap(({ body, label }) => (label === undefined ? [body] : [body, label])),
			...walls.filter(isForeign).map(({ outline }) => outline),
			...corridors.filter(isForeign).flatMap(({ outlines }) => outlines),
		];
		const isClear = (outline: Polygon): boolean => obstacles.every((other) => gapBetween(outline, other) > clearancePx);
		const path = candidatePaths(from, to, size).find((candidate) => outlinesAround(candidate).every(isClear));
		if (path === undefined) continue;
		corridors.push({ group, path, outlines: outlinesAround(path) });
		roomOfWall = roomOfWall.map((room) => (room === roomA ? roomB : room));
	}
	return corridors;
}

/** The stretches of an outline that none of the other polygons covers. */
function uncoveredStretches(outline: Polygon, others: readonly Polygon[]): readonly (readonly Point[])[] {
	const corners = closed(outline);
	const stretches: Point[][] = [[]];
	for (const [index, from] of outline.entries()) {
		const to = required(corners[index + 1], "a corner");
		const steps = Math.max(1, Math.ceil(distance(from, to) / samplePx));
		for (let step = 0; step <= steps; step++) {
			const point = interpolate(from, to, step / steps);
			if (others.some((other) => isInside(other, point))) stretches.push([]);
			else stretches.at(-1)?.push(point);
		}
	}
	return stretches.filter((points) => points.length > 1);
}

/** The outer edge of all walls and corridors. A wall is open where a corridor meets it. */
export function traceWalls(walls: readonly Wall[], corridors: readonly Corridor[]): readonly WallLine[] {
	const shapes = [
		...corridors.flatMap(({ group, outlines }) =>
			outlines.map((outline) => ({ group, outline, widthPx: wallWidthPx })),
		),
		...walls,
	];
	return shapes.flatMap((shape) => {
		const { group, outline, widthPx } = shape;
		if (!corridors.some((corridor) => corridor.group === group)) return [{ points: closed(outline), widthPx }];
		const others = shapes.filter((other) => other !== shape && other.group === group).map((other) => other.outline);
		return uncoveredStretches(outline, others).map((points) => ({ points, widthPx: Math.min(widthPx, wallWidthPx) }));
	});
}
