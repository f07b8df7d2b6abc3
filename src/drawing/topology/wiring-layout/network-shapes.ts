/** The shapes that follow from the links alone, for a lab that places nothing. Pure. */
import { shapeForRole } from "../../node-state.ts";
import type { TopologyModel } from "../topology-model.ts";
import { findCycles } from "./cycles.ts";
import { countCrossings, hierarchyPositions } from "./hierarchy-positions.ts";
import type { Shape, Unit } from "./placement.ts";
import { radialPositions } from "./radial-positions.ts";
import { hintedPositions } from "./unit-positions.ts";

/** The lab's columns, from the clients to the servers, have 0. */
const penalties = { preferred: -10, afterColumns: 1, turned: 1 };

/** From the top, and from the left. Columns come first if they are as clear and begin with clients. */
function hierarchyShapes(model: TopologyModel): readonly Shape[] {
	const { items, edges, neighbours } = model;
	const isSwitch = (item: number): boolean => items[item]?.kind === "switch";
	const isLine = neighbours.every(({ length }) => length <= 2);
	if ([...items.keys()].filter(isSwitch).length < 2 || isLine || items.some(({ region }) => region >= 0)) return [];
	const positions = hierarchyPositions(model);
	if (positions === undefined) return [];
	const savedCrossings = countCrossings(model, hintedPositions(model)) - countCrossings(model, positions);
	// Rows with many links both across and within them are a mesh, and no hierarchy.
	if (savedCrossings < 0 && edges.some(({ a, b }) => positions[a]?.y === positions[b]?.y)) return [];
	const hasClients = items.some(({ role }) => shapeForRole(role) === "circle");
	const penalty = hasClients && savedCrossings <= 0 ? penalties.afterColumns : penalties.preferred;
	const upright = positions.map((position, item): Unit => ({ ...position, side: isSwitch(item) ? "right" : "below" }));
	const turned = positions.map(({ x, y }, item): Unit => ({ x: y, y: x, side: isSwitch(item) ? "above" : "right" }));
	return [
		{ units: upright, penalty },
		{ units: turned, penalty: penalty + penalties.turned },
	];
}

/** None for a ring that stands alone, or for several rings, which the common shapes draw well. */
export function networkShapes(model: TopologyModel): readonly Shape[] {
	if (model.items.some(({ hint }) => hint !== undefined)) return [];
	const [cycle, otherCycle] = findCycles(model);
	if (cycle === undefined) return hierarchyShapes(model);
	if (otherCycle !== undefined || cycle.length === model.items.length) return [];
	const units = radialPositions(model, cycle);
	return units === undefined ? [] : [{ units, penalty: penalties.preferred }];
}
