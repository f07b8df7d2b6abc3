/** The capabilities that a host needs to simulate a plan. Viewing a recording needs none. */
import type { Capability } from "../../application/contract/capabilities.ts";
import { programNeeds } from "../../application/contract/material-needs.ts";
import { registry } from "../../os/registry.ts";
import { findProgramEntry, type Plan } from "../../shared/plan/plan.ts";
import { runsProcess, serviceNamesOf } from "../../shared/projection/program-nodes.ts";

export function planNeeds(plan: Plan): readonly Capability[] {
	const needs = new Set(plan.nodes.flatMap((node) => programNeeds(findProgramEntry(node) ?? "")));
	if (serviceNamesOf(plan).some((name) => registry.get(name)?.needsOwnThread === true)) needs.add("nodeThreads");
	if (plan.nodes.some(runsProcess)) needs.add("processes");
	return [...needs];
}
