/** The room for the racks, and the fold of the name servers. Pure. */

import type { Plan } from "../../../../shared/plan/plan.ts";
import { computerOf } from "../../../../shared/view/computer-parts.ts";
import type { ServiceOutline } from "../../../../shared/view/outline.ts";
import { computerStrings as labels } from "./strings.ts";

export function outline(plan: Plan): ServiceOutline {
	const computer = computerOf(plan);
	if (computer === undefined) return {};
	const { nameServers: nodes } = computer;
	const groups = nodes.length === 0 ? [] : [{ id: "computer:names", ...labels.nameServers, nodes, isFolded: true }];
	return { computer, groups };
}
