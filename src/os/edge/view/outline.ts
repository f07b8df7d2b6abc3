/** Name servers and other viewers are folded beside a player. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { foldServices, runsAny } from "../../../shared/view/plan-nodes.ts";
import { edgeOutlineStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	if (!runsAny(plan, "player")) return {};
	return {
		groups: [
			...foldServices(plan, ["name-service"], labels.names),
			...foldServices(plan, ["audience"], labels.viewers),
		],
	};
}
