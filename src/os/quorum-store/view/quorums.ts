/** Which replicas have too few of a cart's other replicas in reach to update it. Pure. */

import { findSeparations } from "../../../shared/view/reachability.ts";
import { readString } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { configOf, readQuorums, storeService } from "./model.ts";
import { listDrawnCarts } from "./outline.ts";

/** The first such cart of each node. An update reads and then writes, so it needs the larger quorum. */
export function findCartsWithoutQuorum(props: CaptionProps): ReadonlyMap<number, string> {
	const { plan, statusOf } = props;
	const carts = new Map<number, string>();
	if (readString(configOf(plan, storeService), "sloppy") === "on") return carts;
	const { read, write } = readQuorums(plan);
	const isSeparated = findSeparations(props);
	for (const { key, owners } of listDrawnCarts(plan)) {
		const running = owners.filter((node) => statusOf(node) === "up");
		for (const node of running) {
			const inReach = running.filter((other) => other === node || !isSeparated(node, other));
			if (inReach.length < Math.max(read, write) && !carts.has(node)) carts.set(node, key);
		}
	}
	return carts;
}
