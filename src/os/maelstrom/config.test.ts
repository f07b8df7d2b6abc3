import { expect, test } from "vitest";
import { labPlan } from "../../../test/support/runs/lab-run.ts";

const compile = (first: string, second: string) => () =>
	labPlan(
		"clients",
		{},
		`
format: 1
id: clients
title: Clients
shows: Two clients.
duration: 100s
nodes:
  - { name: n0, role: server, services: [{ service: lin-kv }] }
  - { name: c1, services: [{ service: maelstrom-client, config: { ${first} } }] }
  - { name: c2, services: [{ service: maelstrom-client, config: { ${second} } }] }
links:
  - { between: [c*, n0], latency: 1ms }
`,
	);

test("clients that share a pool of keys must agree on its size and on the writes to a key", () => {
	expect(compile("workload: kafka", "workload: echo")).toThrow("all clients need the same workload");
	expect(compile("workload: kafka", "workload: kafka, keys: 3")).toThrow(/keys of .* is 10, and keys of .* is 3/);
	expect(compile("workload: kafka", "workload: kafka, writesPerKey: 3")).toThrow("all clients need the same value");
	expect(compile("workload: kafka, generatorVersion: 1", "workload: kafka, generatorVersion: 2")).not.toThrow();
	expect(compile("workload: kafka", "workload: kafka, keys: 10, rate: 1")).not.toThrow();
	expect(compile("workload: lin-kv", "workload: lin-kv, keys: 5")).not.toThrow();
});
