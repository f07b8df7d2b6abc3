/**
 * Serialises a session's layout (node positions, lane order, and whether Try this is dismissed) to JSON. Nodes are keyed
 * by name, so the layout survives edits of the lab. Invalid entries are ignored.
 */

import { initialOrder, type LaneOrder } from "../../../../../drawing/event-timeline/lanes.ts";
import type { Point } from "../../../../../drawing/geometry/points.ts";
import type { Plan } from "../../../../../shared/plan/plan.ts";
import { planIndexOf } from "../../../../../shared/plan/plan-index.ts";

export interface SavedLayout {
	readonly positions: ReadonlyMap<number, Point>;
	readonly lanes: LaneOrder;
	readonly isExperimentDismissed?: boolean;
}

const layoutVersion = 1;
const coordinateMax = 100_000;

export function writeLayout({ positions, lanes, isExperimentDismissed }: SavedLayout, plan: Plan): string {
	const names = planIndexOf(plan).vertexNames;
	const nameOf = (vertex: number): string => names[vertex] ?? "";
	return JSON.stringify({
		version: layoutVersion,
		places: Object.fromEntries(
			[...positions].map(([vertex, { x, y }]) => [nameOf(vertex), [Math.round(x), Math.round(y)]]),
		),
		order: lanes.order.map(nameOf),
		hidden: [...lanes.hidden].map(nameOf),
		isExperimentDismissed,
	});
}

function isPosition(value: unknown): value is readonly [number, number] {
	return (
		Array.isArray(value) &&
		value.length === 2 &&
		value.every((part) => typeof part === "number" && Math.abs(part) <= coordinateMax)
	);
}

function parseObject(text: string): { readonly [key: string]: unknown } | undefined {
	try {
		const value: unknown = JSON.parse(text);
		return typeof value === "object" && value !== null && !Array.isArray(value)
			? (value as { readonly [key: string]: unknown })
			: undefined;
	} catch {
		return undefined; // not JSON: use the default layout
	}
}

export function readLayout(text: string, plan: Plan): SavedLayout | undefined {
	const value = parseObject(text);
	if (value?.version !== layoutVersion) return undefined;
	const { vertexOf } = planIndexOf(plan);
	const resolveNodes = (names: unknown): number[] =>
		(Array.isArray(names) ? names : [])
			.flatMap((name) => (typeof name === "string" ? (vertexOf(name) ?? []) : []))
			.filter((node) => node < plan.nodes.length);
	const positions = new Map<number, Point>();
	for (const [name, position] of Object.entries((value.places ?? {}) as object)) {
		const vertex = vertexOf(name);
		if (vertex !== undefined && isPosition(position)) positions.set(vertex, { x: position[0], y: position[1] });
	}
	const order = [...new Set([...resolveNodes(value.order), ...initialOrder(plan.nodes.length).order])];
	const hidden = new Set(resolveNodes(value.hidden));
	return {
		positions,
		lanes: { order, hidden: hidden.size < plan.nodes.length ? hidden : new Set() },
		...(value.isExperimentDismissed === true && { isExperimentDismissed: true }),
	};
}
