/**
 * One tile stands for all spares of a group that are off. It takes the place of the next one, so that a click, a key or a
 * tool reaches it like a node, and the others are hidden. Pure.
 */

import { required } from "../../shared/errors.ts";
import type { NodeView } from "../../shared/events/snapshot.ts";
import { groupBy } from "../../shared/group-by.ts";
import { isOneComputer } from "../../shared/plan/node-noun.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { endOf, interpolate, type Point, startOf } from "../geometry/points.ts";
import { drawingLabels } from "../labels.ts";
import { shapeForRole } from "../node-state.ts";
import { isEvenLine } from "./wiring-layout/rings.ts";

/** The spares that have not been switched on, ascending. */
export const offSparesIn = ({ nodes }: { readonly nodes: readonly Pick<NodeView, "status">[] }): readonly number[] =>
	nodes.flatMap(({ status }, node) => (status === "off" ? [node] : []));

export function tileTextOf(plan: Plan, node: number): string {
	if (isOneComputer(plan)) return drawingLabels.addSpare.machine;
	return drawingLabels.addSpare[shapeForRole(plan.nodes[node]?.role ?? "") === "circle" ? "client" : "server"];
}

/** Equal for the spares that share a tile, whose names differ only in their last number. */
export function spareGroupOf({ nodes }: Plan, node: number): string {
	const { name, role, region } = required(nodes[node], "a spare");
	return `${region} ${role} ${name.replace(/\d+(?=\D*$)/, "")}`;
}

/** The text of each tile, by the spare that it switches on. */
export function findSpareTiles(plan: Plan, offSpares: readonly number[]): ReadonlyMap<number, string> {
	return new Map(
		groupBy(offSpares, (node) => spareGroupOf(plan, node)).map(([next]) => [next, tileTextOf(plan, next)]),
	);
}

/** A lab spaces a group's positions for all its nodes. Those that are drawn take the whole line, or it would be lopsided. */
export function spreadPositions(plan: Plan, hiddenSpares: readonly number[]): ReadonlyMap<number, Point> {
	const groups = new Set(hiddenSpares.map((node) => spareGroupOf(plan, node)));
	const entries = [...groups].flatMap((group) => {
		const members = [...plan.nodes.keys()].filter((node) => spareGroupOf(plan, node) === group);
		const line = members.flatMap((node) => {
			const position = plan.nodes[node]?.position;
			return position === undefined ? [] : { x: position[0], y: position[1] };
		});
		const drawn = members.filter((node) => !hiddenSpares.includes(node));
		if (line.length < members.length || drawn.length < 2 || !isEvenLine(line)) return [];
		return drawn.map(
			(node, index) => [node, interpolate(startOf(line), endOf(line), index / (drawn.length - 1))] as const,
		);
	});
	return new Map(entries);
}
