/** Finds the nodes that run users' programs. Pure. */

import type { DecodedEvent } from "../events/event-record.ts";
import type { Spelling } from "../events/preview.ts";
import { programMessageIndex } from "../events/program-messages.ts";
import { findProgramEntry, type NodePlan, type Plan } from "../plan/plan.ts";
import { type ProgramConfig, programService } from "../program/program.ts";
import { isPythonPath, isWasmPath } from "../program/source-path.ts";

/** The stand-in for a program that runs as a real process. */
const processService = "process";

export const runsProcess = ({ services }: NodePlan): boolean =>
	services.some(({ service }) => service === processService);

/** A WebAssembly module has no state that Quorate can show, and no source in the lab. */
export const runsModule = (node: NodePlan | undefined): boolean =>
	node !== undefined && isWasmPath(findProgramEntry(node) ?? "");

const pythonSpelling: Spelling = (constant) => (constant === null ? "None" : constant ? "True" : "False");

export const spellingOf = (node: NodePlan | undefined): Spelling =>
	node !== undefined && isPythonPath(findProgramEntry(node) ?? "") ? pythonSpelling : String;

const runsProgram = ({ services }: NodePlan): boolean =>
	services.some(
		({ service, config }) => service === programService && (config as Partial<ProgramConfig> | null)?.isJudge !== true,
	);

export const runsJudge = (node: NodePlan): boolean =>
	!runsProgram(node) && node.services.some(({ service }) => service === programService);

/** Reading a key that has no value is routine for a program, although the drive logs it as a failure. */
export function isMissingProgramValue({ kind, node, fields }: DecodedEvent, { nodes }: Pick<Plan, "nodes">): boolean {
	return (
		kind === "diskFailed" &&
		fields.reason === "notFound" &&
		nodes[node]?.services.some(({ service }) => service === programService) === true
	);
}

/** Ascending. Excludes judges, which belong to the lab. */
export function programNodesOf(plan: Pick<Plan, "nodes" | "names">): readonly number[] {
	if (programMessageIndex(plan) < 0) return [];
	return plan.nodes.flatMap((node, index) => (runsProgram(node) || runsProcess(node) ? [index] : []));
}

/** Whether the lab has programs, and none of them can show a state. */
export function runsOnlyModules(plan: Pick<Plan, "nodes" | "names">): boolean {
	const nodes = programNodesOf(plan);
	return nodes.length > 0 && nodes.every((node) => runsModule(plan.nodes[node]));
}

/** The names of the services that the nodes run, once each. */
export const serviceNamesOf = ({ nodes }: Pick<Plan, "nodes">): readonly string[] => [
	...new Set(nodes.flatMap(({ services }) => services.map(({ service }) => service))),
];
