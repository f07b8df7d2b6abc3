/** Plans the runs of a design's test. Pure. */

import { listMachines, type Machine, totalCost } from "../../shared/design/machines.ts";
import { placeFault, randomDelayUsOf } from "../../shared/design/placements.ts";
import { readTask } from "../../shared/design/task.ts";
import { type DesignFile, designLimits } from "../../shared/lab/design-section.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { WrittenFault } from "../../shared/search/fault-kinds.ts";
import type { DesignSummary } from "../../shared/search/search-spec.ts";
import type { ServiceTables } from "../context.ts";
import { Choices } from "../faults/choices.ts";

type Run = readonly WrittenFault[];

export interface DesignTest {
	readonly summary: DesignSummary;
	readonly rules: DesignFile;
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
export function planDesignTest(services: ServiceTables, labText: string, plan: Plan, firstSeed: number): DesignTest {
	const task = readTask(labText);
	const { budget, faults, randomRuns = designLimits.randomRunsDefault } = task.rules;
	const machines = listMachines(task.topology, { task, services: [...services.registry.values()] });
	const placed = faults.map(({ commands }) => placeFault(commands, { plan, machines }));
	const listed = [[], ...placed.flat()];
	const random = Array.from({ length: randomRuns }, (_, index) =>
		drawRun(placed, new Choices(firstSeed + listed.length + index), randomDelayUsOf(task)),
	);
	const summary = { cost: totalCost(machines), budget, runsByFault: placed.map(({ length }) => length), randomRuns };
	return { summary, rules: task.rules, machines, runs: [...listed, ...random] };
}
