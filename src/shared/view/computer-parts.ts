/** Finds the laptop, the name servers and the machines of a lab that behaves as one computer. Pure. */

import type { Plan } from "../plan/plan.ts";
import type { ComputerOutline } from "./computer.ts";
import { instancesOf, nodesWith } from "./plan-nodes.ts";
import { readString } from "./values.ts";

const nodesSetTo = (plan: Plan, service: string, [setting, value]: readonly [string, string]): readonly number[] =>
	instancesOf(plan, service).flatMap(({ node, config }) => (readString(config, setting) === value ? [node] : []));

function findParts(plan: Plan): ComputerOutline | undefined {
	const [laptop] = nodesSetTo(plan, "shell", ["unix", "on"]);
	const assigned = nodesSetTo(plan, "jobs", ["placement", "assigned"]);
	if (laptop === undefined && assigned.length === 0) return undefined;
	// Beside a steward, `jobs` hands out tasks instead of running them.
	const stewards = new Set(nodesWith(plan, "files-steward"));
	const workers = new Set(assigned.filter((node) => !stewards.has(node)));
	const holders = new Set(nodesWith(plan, "files-blocks"));
	const isMachine = (node: number): boolean => node !== laptop && (workers.has(node) || holders.has(node));
	const machines = plan.nodes.flatMap(({ cores }, node) =>
		isMachine(node) ? [{ node, cores: workers.has(node) ? cores : 0 }] : [],
	);
	const nameServers = nodesWith(plan, "store", "files-steward").filter((node) => node !== laptop && !isMachine(node));
	return machines.length === 0 ? undefined : { laptop, nameServers, machines };
}

const cache = new WeakMap<Plan, ComputerOutline | undefined>();

/** Undefined unless the lab has machines, and a Unix shell or assigned tasks. */
export function computerOf(plan: Plan): ComputerOutline | undefined {
	if (!cache.has(plan)) cache.set(plan, findParts(plan));
	return cache.get(plan);
}
