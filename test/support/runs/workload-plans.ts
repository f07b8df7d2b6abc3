/** The plans of the fixed runs for Maelstrom's log and transaction workloads. The server crashes once. */
import type { Plan } from "../../../src/shared/plan/plan.ts";
import { attachFiles } from "../../../src/shared/program/attached-files.ts";
import { kafkaPrograms } from "../programs/kafka-programs.ts";
import { labPlan } from "./lab-run.ts";

export function workloadPlan(settings: string, server: string): Plan {
	const lab = `
format: 1
id: workload
title: Workload
shows: Two clients test a program.
duration: 1s
nodes:
  - { name: n0, role: server, services: [{ service: ./server.js }] }
  - name: c{n}
    count: 2
    services:
      - service: maelstrom-client
        config: { ${settings}, rate: 120, writesPerKey: 4, timeLimit: 600ms, recovery: 100ms, timeout: 50ms }
links:
  - { between: [c*, n0], latency: 1ms }
story:
  - 400ms crash n0
  - 450ms restart n0
`;
	return labPlan("workload", {}, attachFiles(lab, new Map([["server.js", server]])));
}

export const kafkaPlan = (): Plan =>
	workloadPlan("workload: kafka, crashClients: 200ms", kafkaPrograms["single-node.js"]);

/** The server returns each request unchanged, so every read finds nothing. */
export const transactionPlan = (): Plan =>
	workloadPlan("workload: txn-list-append", 'export default (node) => node.on("txn", ({ txn }) => ({ txn }));');
