/** Finds the nodes that run users' programs. Pure. */
import type { NodePlan, Plan } from "../plan.ts";
import { type ProgramConfig, programService } from "../program/program.ts";

/** The stand-in for a program that runs as a real process. */
const processService = "process";

export const runsProcess = ({ services }: NodePlan): boolean => services.some(({ service }) => service === processService);

const runsProgram = ({ services }: NodePlan): boolean =>
	services.some(({ service, config }) => service === programService && (config as Partial<ProgramConfig> | null)?.isJudge !== true);

/** Ascending. Excludes judges, which belong to the lab. */
export function programNodesOf({ nodes }: Pick<Plan, "nodes">): readonly number[] {
	return nodes.flatMap((node, index) => (runsProgram(node) || runsProcess(node) ? [index] : []));
}
