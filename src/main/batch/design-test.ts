/** Plans the runs of a design's test, and says what a failure shows about the design. Pure. */

import { Choices } from "../../core/fault-search/choices.ts";
import type { Fault } from "../../core/fault-search/fault.ts";
import { serviceProfiles } from "../../os/profiles.ts";
import { registry } from "../../os/registry.ts";
import { repairKindOf } from "../../shared/command/command.ts";
import { commandSentence } from "../../shared/command/command-sentence.ts";
import { verticesOf } from "../../shared/command/command-targets.ts";
import { joinWithAnd } from "../../shared/command/wording.ts";
import { listMachines, type Machine, totalCost } from "../../shared/design/machines.ts";
import { placeFault, randomDelayUsOf } from "../../shared/design/placements.ts";
import { readTask } from "../../shared/design/task.ts";
import { designLimits } from "../../shared/lab/schema.ts";
import type { NodePlan, Plan } from "../../shared/plan/plan.ts";
import { faultLine, scheduledFaultLine, type WrittenFault } from "../../shared/search/fault-kinds.ts";
import type { DesignSummary, SearchFailure } from "../../shared/search/search-spec.ts";

type Run = readonly WrittenFault[];

export interface DesignTest {
	readonly summary: DesignSummary;
	readonly machines: readonly Machine[];
	/** The faults for each seed, from the first: none, then each fault of the task in each place, then random ones. */
	readonly runs: readonly Run[];
}

/** @param faults for each fault of the task, its runs */
function drawRun(faults: readonly (readonly Run[])[], choices: Choices, delayUsMax: number): Run {
	const possible = faults.filter((runs) => runs.length > 0);
	if (possible.length === 0) return [];
	const delayUs = Math.min(delayUsMax, choices.wholeMsUs(delayUsMax));
	return choices.pick(choices.pick(possible)).map((fault) => ({ ...fault, atUs: fault.atUs + delayUs }));
}

/** @param labText from `composeDesign` @throws QuorateError as `placeFault` does */
export function planDesignTest(labText: string, plan: Plan, firstSeed: number): DesignTest {
	const task = readTask(labText);
	const { budget, faults, randomRuns = designLimits.randomRunsDefault } = task.rules;
	const machines = listMachines(task.topology, { task, services: [...registry.values()] });
	const placed = faults.map(({ commands }) => placeFault(commands, { plan, machines }));
	const listed = [[], ...placed.flat()];
	const random = Array.from({ length: randomRuns }, (_, index) =>
		drawRun(placed, new Choices(firstSeed + listed.length + index), randomDelayUsOf(task)),
	);
	const summary = { cost: totalCost(machines), budget, runsByFault: placed.map(({ length }) => length), randomRuns };
	return { summary, machines, runs: [...listed, ...random] };
}

const runs = ({ services }: NodePlan, service: string): boolean => services.some((each) => each.service === service);

const titleOf = (service: string): string =>
	`“${serviceProfiles.find(({ name }) => name === service)?.title ?? service}”`;

/** The nodes that the faults crash. Empty if the failure also needs another kind of fault, or a run decides them. */
function crashedNodes(faults: readonly Fault[], plan: Plan): readonly NodePlan[] {
	const vertices: number[] = [];
	for (const { command } of faults) {
		if (command.kind !== "crash" || command.nodes.some(({ standing }) => standing !== null)) return [];
		vertices.push(...verticesOf(command.nodes));
	}
	return plan.nodes.filter((_, vertex) => vertices.includes(vertex));
}

/** Only counts what is left. Why that is too little is for `quorate why` to find out. */
function diagnose(faults: readonly Fault[], plan: Plan, { machines }: DesignTest): string {
	const crashed = crashedNodes(faults, plan);
	const [first] = crashed;
	if (first === undefined) return "";
	const services = [...new Set(crashed.flatMap((node) => node.services.map(({ service }) => service)))];
	const hostsOf = (service: string): readonly NodePlan[] => plan.nodes.filter((node) => runs(node, service));
	const sole = crashed.length === 1 ? services.filter((service) => hostsOf(service).length === 1) : [];
	if (sole.length > 0) {
		const remark = sole.length === services.length && machines.find(({ name }) => name === first.name)?.part?.sole;
		const reason = remark || `No other machine runs ${joinWithAnd(sole.map(titleOf))}.`;
		return `${reason} So ${first.name} is a single point of failure.`;
	}
	const shares = Map.groupBy(services, (service) => {
		const hosts = hostsOf(service);
		const left = hosts.filter((node) => !crashed.includes(node)).length;
		return left === 0 ? "no machine that runs" : `${left} of the ${hosts.length} machines that run`;
	});
	const clauses = [...shares].map(([share, group]) => `${share} ${joinWithAnd(group.map(titleOf))}`);
	return `${crashed.length === 1 ? "The crash leaves" : "The crashes leave"} ${clauses.join(", and ")}.`;
}

/** @param isShrunk the failure is known to need each of the faults */
export function describeDesignFailure(
	test: DesignTest,
	{ faults, plan, isShrunk }: { readonly faults: readonly Fault[]; readonly plan: Plan; readonly isShrunk: boolean },
): NonNullable<SearchFailure["design"]> {
	return {
		faults: faults.map((fault, index) => {
			const isRepaired = faults
				.slice(index + 1)
				.some(({ command }) => command.kind === repairKindOf(fault.command.kind));
			return (
				commandSentence({ atUs: fault.atUs, line: faultLine(fault) }, plan, isRepaired) ?? scheduledFaultLine(fault)
			);
		}),
		diagnosis: isShrunk ? diagnose(faults, plan, test) : "",
	};
}
