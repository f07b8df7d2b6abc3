/** The gauge of each synchronised clock's difference from the time server's. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeGauge, placeId } from "../../../shared/view/gauges.ts";
import type { Gauge, ServiceOutline } from "../../../shared/view/outline.ts";
import { instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import { readDurationUs } from "../../../shared/view/values.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { comparisonDefaults } from "../../time-sync/fact-names.ts";
import { readSyncedClocks } from "./model.ts";
import { placeShelves } from "./shelves.ts";
import { logicalClocksOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	return {
		shelves: placeShelves(plan),
		places: nodesWith(plan, "time-sync")
			.slice(1)
			.map((node) => ({ ...placeGauge("clock", node, { legend: labels.legend }), hidesSkew: true })),
	};
}

/** The limit is in the middle of the bar. Exceeding it is only a warning while a clock may still settle. */
export function readGauges(props: CaptionProps): readonly Gauge[] {
	const [server, ...clocks] = readSyncedClocks(props);
	const serverErrorUs = server?.errorUs ?? null;
	const members = instancesOf(props.plan, "time-sync");
	return clocks.flatMap(({ node, errorUs, limitUs }) => {
		if (errorUs === null || serverErrorUs === null) return [];
		const limit = readDurationUs(
			members.find((member) => member.node === node)?.config,
			"limit",
			comparisonDefaults.limit,
		);
		const value = Math.abs(errorUs - serverErrorUs);
		const tone = value <= limit ? "plain" : limitUs === null ? "warning" : "bad";
		return {
			place: placeId("clock", node),
			value,
			max: 2 * limit,
			limit,
			texts: labels.difference(errorUs - serverErrorUs),
			tone,
		};
	});
}
