/** The partition in force. A new one replaces it, so only the earlier one tells a fault from a partial repair. Pure. */
import type { DecodedEvent } from "./event-record.ts";
import { decodeOrNull } from "./preview.ts";

type Sides = readonly (readonly unknown[])[];

/** Whether the same nodes are on fewer sides, and no side was split. */
function joinsSides(before: Sides, after: Sides): boolean {
	const sideOf = new Map(after.flatMap((nodes, side) => nodes.map((node) => [node, side] as const)));
	const staysWhole = (nodes: Sides[number]): boolean =>
		nodes.every((node) => sideOf.has(node) && sideOf.get(node) === sideOf.get(nodes[0]));
	return after.length < before.length && sideOf.size === before.flat().length && before.every(staysWhole);
}

export class PartitionChanges {
	#sides: Sides = [];

	/**
	 * Accepts any event, in log order.
	 * @returns whether it is a partition that only joins sides of the previous one
	 */
	take({ kind, body }: Pick<DecodedEvent, "kind" | "body">): boolean {
		if (kind === "partitionHealed" || kind === "networkHealed") this.#sides = [];
		if (kind !== "networkPartitioned") return false;
		const before = this.#sides;
		const sides = decodeOrNull(body);
		this.#sides = Array.isArray(sides) ? sides.filter((side) => Array.isArray(side)) : [];
		return joinsSides(before, this.#sides);
	}
}
