/** Building blocks shared by the clusters under test. */
import type { LinkModel } from "../../../../src/shared/plan/plan.ts";
import { plainDisk, type TinyNode } from "../../../support/kernel/tiny-plan.ts";

/** Links that lose, duplicate and reorder messages, at rates that depend on the seed. */
export function disturbedLinks(seed: number): Partial<LinkModel> {
	const lossRatio = (seed % 5) * 0.01;
	return {
		jitter: { kind: "uniform", maxUs: 2_000 },
		lossRatio,
		duplicateRatio: lossRatio,
		reorderRatio: lossRatio,
		reorderUs: 5_000,
	};
}

/** Slows the syncs of one node, to widen the gap between a write and its sync. */
export function withSlowDisk(
	nodes: { readonly [name: string]: TinyNode },
	name: string,
	syncUs: number,
): { readonly [name: string]: TinyNode } {
	const node = nodes[name] as TinyNode;
	return { ...nodes, [name]: { ...node, disk: { ...plainDisk, ...node.disk, syncUs } } };
}
