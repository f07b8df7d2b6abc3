/** The bank's outline, and the gauge of each branch's balance. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeGauge, placeId } from "../../../shared/view/gauges.ts";
import type { Gauge, ServiceOutline } from "../../../shared/view/outline.ts";
import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Bank } from "./model.ts";
import { placeShelves, usesMarkers } from "./shelves.ts";
import { snapshotOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	const branches = nodesWith(plan, "snapshot");
	return {
		places: branches.map((node) => placeGauge("coins", node, { legend: labels.legend })),
		shelves: placeShelves(branches),
		markedNames: usesMarkers(plan) ? ["snapshot.marker"] : [],
	};
}

/** Every bar starts half full. */
export function readGauges({ accounts, openingTotal }: Bank): readonly Gauge[] {
	const max = Math.max(1, (2 * openingTotal) / accounts.length);
	return accounts.flatMap(({ node, balance }) =>
		balance === null
			? []
			: { place: placeId("coins", node), value: balance, max, texts: labels.coins(balance), tone: "plain" },
	);
}
