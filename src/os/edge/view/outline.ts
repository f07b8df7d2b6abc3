/** The buffers of players. Name servers and other viewers are folded beside a player. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import { placeGauge } from "../../../shared/view/gauges.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { foldServices, nodesWith } from "../../../shared/view/plan-nodes.ts";
import { edgeOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	const players = nodesWith(plan, "player");
	if (players.length === 0) return {};
	return {
		groups: [
			...foldServices(plan, ["name-service"], labels.names),
			...foldServices(plan, ["audience"], labels.viewers),
		],
		places: players.map((node) => placeGauge("buffer", node, { legend: labels.legend })),
	};
}
