import { expect, test } from "vitest";
import { observeRun } from "../../support/runs/lab-outcome.ts";
import { labPlan } from "../../support/runs/lab-run.ts";

const lab = (dataNodes: number): string => `
id: drain
title: Drain
shows: A node is emptied.
duration: 9s
switches: [{ name: lan }]
nodes:
  - { name: names, services: [{ service: files-steward }, { service: store }] }
  - { name: "data-{n}", count: ${dataNodes}, services: [{ service: files-blocks }] }
  - { name: laptop, role: laptop, services: [{ service: shell }] }
links:
  - { between: [lan, [names, data-*, laptop]], latency: 1ms }
story:
  - 1s crash data-*
  - 1s restart data-1 data-2 data-3
  - 3s ask laptop "save a.txt 10KB"
  - 4s restart data-${dataNodes}
  - 6s ask names "drain data-1"
  - 6020ms ask names "drains"
  - 8900ms ask names "drains"
`;

test.each([
	[4, "data-1: being emptied, 1 copy left", "data-1: finished; it can be switched off"],
	[
		3,
		expect.stringContaining("stuck"),
		"data-1: stuck with 1 copy left: every other available node already has a copy; add or restart a node",
	],
])("with %i data nodes, drains reports progress and the outcome", (dataNodes, ...expected) => {
	expect(observeRun(labPlan("drain", {}, lab(dataNodes))).answers.slice(-2)).toEqual(expected);
});
