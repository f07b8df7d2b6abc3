/** The disc behind a round mesh, and the one line that a client's links into it share. Pure. */

import { required } from "../../../shared/errors.ts";
import { segmentCrosses } from "../../geometry/boxes.ts";
import { distance, interpolate, type Point } from "../../geometry/points.ts";
import { shapeForRole } from "../../node-state.ts";
import { centroid, mean, type TopologyModel } from "../topology-model.ts";
import { trimRoute } from "./link-routes.ts";
import type { PlacedItem } from "./placement.ts";
import { findMeshes } from "./rings.ts";

export interface Disc extends Point {
	readonly radius: number;
	/** Items. */
	readonly members: readonly number[];
}

/** The links from a client to the members of a mesh. */
export interface Fan {
	/** An item. */
	readonly client: number;
	readonly edges: readonly number[];
	/** From the client to the rim of the disc. */
	readonly trunk: readonly [Point, Point];
}

/** Members may be dragged off the rim by this share of the radius. */
const rimToleranceRatio = 0.35;
const fanSizeMin = 3;
/** Moves the ends of several clients' lines apart. */
const towardsClientRatio = 0.2;

export function findDiscs(model: TopologyModel, items: readonly PlacedItem[]): readonly Disc[] {
	return findMeshes(model).flatMap((members) => {
		const points = members.map((item) => required(items[item], "an item"));
		const centre = centroid(points);
		const radius = mean(points.map((point) => distance(point, centre)));
		const isRound = points.every((point) => Math.abs(distance(point, centre) - radius) < radius * rimToleranceRatio);
		return isRound ? [{ ...centre, radius, members }] : [];
	});
}

/** On the rim, in the nearest gap between two members to which the client has a free line. */
function portOf(disc: Disc, client: PlacedItem, items: readonly PlacedItem[]): Point {
	const members = disc.members.map((item) => required(items[item], "an item"));
	const ports = members.map((member, index) => {
		const gap = interpolate(member, required(members.at(index - 1), "a member"), 0.5);
		const towards = interpolate(gap, client, towardsClientRatio);
		return interpolate(disc, towards, disc.radius / distance(disc, towards));
	});
	ports.sort((a, b) => distance(a, client) - distance(b, client));
	const obstacles = items.flatMap((item) => (item === client ? [item.label] : [item.body, item.label]));
	return (
		ports.find((port) => !obstacles.some((box) => segmentCrosses(client, port, box))) ?? required(ports[0], "a port")
	);
}

export function findFans(model: TopologyModel, items: readonly PlacedItem[], discs: readonly Disc[]): readonly Fan[] {
	return items.flatMap((item, client) =>
		discs.flatMap((disc): Fan[] => {
			if (item.kind !== "node" || shapeForRole(item.role) !== "circle") return [];
			if (disc.members.includes(client) || distance(item, disc) < disc.radius * (1 + rimToleranceRatio)) return [];
			const edges = model.edges.flatMap(({ a, b }, edge) =>
				(a === client && disc.members.includes(b)) || (b === client && disc.members.includes(a)) ? [edge] : [],
			);
			const port = portOf(disc, item, items);
			const [start = item] = trimRoute([item, port], item, item);
			return edges.length < fanSizeMin ? [] : [{ client, edges, trunk: [start, port] }];
		}),
	);
}
