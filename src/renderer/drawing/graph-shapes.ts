/** The outlines of nodes, and polygons, as the shapes of Cytoscape nodes. */
import type { NodeShape } from "../../drawing/node-state.ts";

/** Cytoscape's style properties. */
export type Look = { readonly [property: string]: string | number };

export const listOf = (values: readonly number[]): string => values.map((value) => value.toFixed(4)).join(" ");

/** @param corners relative to the node's centre, as flat coordinates */
export function polygonLook(corners: readonly number[]): Look {
	const extentOf = (axis: number): number => Math.max(...corners.filter((_, i) => i % 2 === axis).map(Math.abs)) || 1;
	const [halfWidth, halfHeight] = [extentOf(0), extentOf(1)];
	const points = corners.map((value, index) => value / (index % 2 === 0 ? halfWidth : halfHeight));
	return { shape: "polygon", "shape-polygon-points": listOf(points), width: halfWidth * 2, height: halfHeight * 2 };
}

const lidAngles = Array.from({ length: 13 }, (_, step) => (step * Math.PI) / 12);
const cylinderTop = lidAngles.flatMap((angle) => [-9.2 * Math.cos(angle), -7.2 - 2.8 * Math.sin(angle)]);
const roundedPolygon = (corners: readonly number[]): Look => ({ ...polygonLook(corners), "border-join": "round" });

/** Cytoscape cannot draw the paths of `nodeOutlines`. A test compares these shapes with them. */
const outlines: { readonly [shape in NodeShape]: Look } = {
	circle: { shape: "ellipse", width: 20, height: 20 },
	square: { shape: "round-rectangle", width: 18.4, height: 18.4, "corner-radius": 1.9 },
	diamond: roundedPolygon([0, -11.5, 11.5, 0, 0, 11.5, -11.5, 0]),
	hexagon: roundedPolygon([0, -10.6, 9.3, -5.3, 9.3, 5.3, 0, 10.6, -9.3, 5.3, -9.3, -5.3]),
	octagon: roundedPolygon([-4, -9.6, 4, -9.6, 9.6, -4, 9.6, 4, 4, 9.6, -4, 9.6, -9.6, 4, -9.6, -4]),
	cylinder: roundedPolygon([...cylinderTop, ...cylinderTop.map((value) => -value)]),
};

/** @param scale as for the shape's path */
export function outlineLook(shape: NodeShape, scale: number): Look {
	const { width, height, "corner-radius": cornerRadius, ...form } = outlines[shape];
	return {
		...form,
		width: Number(width) * scale,
		height: Number(height) * scale,
		...(cornerRadius !== undefined && { "corner-radius": Number(cornerRadius) * scale }),
	};
}
