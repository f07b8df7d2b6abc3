/** A set of node indices, stored as a lookup table because it is queried for every event. */
import type { NodeFilter } from "../../shared/check/check.ts";

export class NodeMask {
	/** Null matches every node, and also events without a node. */
	readonly #members: Uint8Array | null;

	constructor(nodes: NodeFilter, nodeCount: number) {
		this.#members = nodes === null ? null : new Uint8Array(nodeCount);
		for (const node of nodes ?? []) (this.#members as Uint8Array)[node] = 1;
	}

	/** @param node a node index, or -1 for an event without a node */
	has(node: number): boolean {
		return this.#members === null || this.#members[node] === 1;
	}
}
