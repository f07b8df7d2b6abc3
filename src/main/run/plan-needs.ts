/** The capabilities that a host needs to simulate a plan. Viewing a recording needs none. */
import type { Capability } from "../../contract/capabilities.ts";
import { programNeeds } from "../../contract/material-needs.ts";
import { registry } from "../../os/registry.ts";
import { parseLoggedRule } from "../../shared/command/logged-command.ts";
import { isOneComputer } from "../../shared/plan/node-noun.ts";
import { findProgramEntry, type Plan, type ScheduledCommand } from "../../shared/plan/plan.ts";
import { runsProcess, serviceNamesOf } from "../../shared/projection/program-nodes.ts";
import { pythonUseOf } from "../../shared/shell/python-use.ts";
import { instancesOf } from "../../shared/view/plan-nodes.ts";
import { readNames } from "../../shared/view/values.ts";

/** Judged by the lines alone, so a script counts whatever it contains. */
function typesPython(plan: Plan, commands: readonly ScheduledCommand[]): boolean {
	if (!isOneComputer(plan)) return false;
	const scripted = instancesOf(plan, "shell").flatMap(({ config }) => [
		...readNames(config, "lines"),
		...readNames(config, "routine"),
	]);
	const asked = [...plan.story, ...commands].flatMap(({ line }) => {
		const template = parseLoggedRule(line, plan)?.template;
		return template?.kind === "ask" ? [template.line] : [];
	});
	return [...asked, ...scripted].some((text) => pythonUseOf(text) !== "none");
}

/** @param commands those that a run has got besides its scenario */
export function planNeeds(plan: Plan, commands: readonly ScheduledCommand[] = []): readonly Capability[] {
	const needs = new Set(plan.nodes.flatMap((node) => programNeeds(findProgramEntry(node) ?? "")));
	if (serviceNamesOf(plan).some((name) => registry.get(name)?.needsOwnThread === true)) needs.add("nodeThreads");
	if (plan.nodes.some(runsProcess)) needs.add("processes");
	if (typesPython(plan, commands)) needs.add("python");
	return [...needs];
}
