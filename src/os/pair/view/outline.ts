/** Folds the many customers of a failover pair, and power controls that it does not use. Pure. */

import type { Plan } from "../../../shared/plan/plan.ts";
import type { ServiceOutline } from "../../../shared/view/outline.ts";
import { foldServices, instancesOf, nodesWith } from "../../../shared/view/plan-nodes.ts";
import { readString } from "../../../shared/view/values.ts";
import { placeShelves } from "./shelves.ts";
import { pairOutlineStrings as labels } from "./strings.ts";

const separateCustomersMax = 2;

export function outline(plan: Plan): ServiceOutline {
	const hasManyCustomers = nodesWith(plan, "pair-customer").length > separateCustomersMax;
	const usesPower = instancesOf(plan, "pair").some(({ config }) => readString(config, "guard") === "stonith");
	const customers = hasManyCustomers ? foldServices(plan, ["pair-customer"], labels.customers) : [];
	const power = usesPower ? [] : foldServices(plan, ["power-switch", "bmc"], labels.power);
	return { groups: [...customers, ...power], shelves: placeShelves(plan) };
}
