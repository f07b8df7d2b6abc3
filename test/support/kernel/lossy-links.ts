/** A link model that drops, duplicates and reorders messages, for fault searches. */
import type { LinkModel } from "../../../src/shared/plan/plan.ts";

/** @param lossRatio 0 to 1; also the reorder ratio, and twice the duplicate ratio */
export function lossyLinkModel(lossRatio: number): Partial<LinkModel> {
	return {
		floorUs: 1_000,
		jitter: { kind: "uniform", maxUs: 1_000 },
		lossRatio,
		duplicateRatio: lossRatio / 2,
		reorderRatio: lossRatio,
		reorderUs: 5_000,
	};
}
