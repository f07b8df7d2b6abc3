/** What the texts about a run call its nodes. Pure. */
import { asMap } from "../encoding/plain-value.ts";
import type { NodePlan, Plan, ServiceInstance } from "./plan.ts";

export interface NodeNoun {
	readonly one: string;
	readonly many: string;
}

export const plainNodeNoun: NodeNoun = { one: "node", many: "nodes" };
const machineNoun: NodeNoun = { one: "machine", many: "machines" };
export const nodeNouns: readonly NodeNoun[] = [plainNodeNoun, machineNoun];

/** Labels ask for each of hundreds of nodes. */
const results = new WeakMap<Plan["nodes"], boolean>();

/** @param shell a use of the service `shell` */
export const isUnixShell = (shell: Pick<ServiceInstance, "config">): boolean => asMap(shell.config).unix === "on";

export function runsUnixShell({ services = [] }: Partial<Pick<NodePlan, "services">>): boolean {
	return services.some((use) => use.service === "shell" && isUnixShell(use));
}

/** A lab whose user has a Unix shell presents one computer, which consists of machines. */
export function isOneComputer({ nodes }: Pick<Plan, "nodes">): boolean {
	const isOne = results.get(nodes) ?? nodes.some(runsUnixShell);
	results.set(nodes, isOne);
	return isOne;
}

export const nodeNounOf = (plan: Pick<Plan, "nodes">): NodeNoun => (isOneComputer(plan) ? machineNoun : plainNodeNoun);
