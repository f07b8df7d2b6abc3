/** A small lab for tests of the search itself, and the means to search it on the test's thread. */

import type { Fault } from "../../../src/engine/faults/fault.ts";
import { runsOfSeed } from "../../../src/engine/faults/seed-runs.ts";
import { executeInline } from "../../../src/engine/run/headless-run.ts";
import type { LabText } from "../../../src/engine/run/lab-text.ts";
import type { SearchSetup } from "../../../src/engine/search/search-setup.ts";
import { checkedRun } from "../../../src/engine/search/seed-search.ts";
import { batchTasks } from "../../../src/main/batch/batch-tasks.ts";
import type { SearchOptions } from "../../../src/main/batch/search.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { serviceTables } from "../../../src/os/registry.ts";

export const inlinePool = {
	threads: 1,
	run: (task: keyof typeof batchTasks, input: never) => batchTasks[task](input),
} as SearchOptions["pool"];

export const labOf = (text: string): LabText => ({ text, fileName: "lab.yaml", guide: "" });

/** Four nodes that ping each other in a ring. */
export const meshLab = labOf(`
id: mesh
title: Mesh
shows: Pings.
duration: 3s
nodes:
  - { name: a, services: [{ service: ping, config: { peer: b, period: 130ms, timeout: 100ms } }] }
  - { name: b, services: [{ service: ping, config: { peer: c, period: 110ms, timeout: 100ms } }] }
  - { name: c, services: [{ service: ping, config: { peer: d, period: 170ms, timeout: 100ms } }] }
  - { name: d, services: [{ service: ping, config: { peer: a, period: 190ms, timeout: 100ms } }] }
links:
  - { between: [a, b], latency: 20ms }
  - { between: [a, c], latency: 20ms }
  - { between: [a, d], latency: 20ms }
  - { between: [b, c], latency: 20ms }
  - { between: [c, d], latency: 20ms }
checks: [{ id: few-errors, expression: "errors of ping <= 1", shows: At most one ping fails. }]
`);

/** The faults of each run of a seed. */
export function drawnFaults(setup: SearchSetup, seed: number): readonly (readonly Fault[])[] {
	const lists: (readonly Fault[])[] = [];
	for (const planned of runsOfSeed({ ...setup.space, plan: setup.plan }, seed)) {
		executeInline(engineContext, checkedRun(serviceTables, setup, seed, planned));
		lists.push(planned.faults());
	}
	return lists;
}
