/** Decides whether a service promises an invariant under a fault, from the fault models of its descriptor. Pure. */

import { required } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { FaultKind } from "../../shared/search/fault-kinds.ts";
import type { ServiceTables } from "../context.ts";
import { findUnsafeSettings } from "./unsafe-settings.ts";

export interface AimedFault {
	readonly kind: FaultKind;
	/** The nodes that it hits. */
	readonly nodes: readonly string[];
}

/** Whether the service promises the invariant under this fault, with its best settings. */
export function canTolerate(
	services: ServiceTables,
	invariant: string,
	{ kind, nodes }: AimedFault,
	plan: Plan,
): boolean {
	const { tolerates, exceptAt } = required(services.faultModels.get(invariant), `the fault model of ${invariant}`);
	const isExcepted = exceptAt?.kinds.includes(kind) && exceptAt.nodes(plan).some(({ name }) => nodes.includes(name));
	return tolerates.includes(kind) && isExcepted !== true;
}

/** Whether the service promises the invariant under this fault, with the settings of this plan. */
export function isInsideModel(services: ServiceTables, invariant: string, fault: AimedFault, plan: Plan): boolean {
	const isGivenUp = findUnsafeSettings(services, plan).some(
		({ givesUp, under }) => givesUp.includes(invariant) && (under?.includes(fault.kind) ?? true),
	);
	return canTolerate(services, invariant, fault, plan) && !isGivenUp;
}
