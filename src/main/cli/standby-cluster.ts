/**
 * Starts the cluster thread of `run` before the rest of the CLI is loaded, so that both load at the same time. Must not
 * import the simulator itself. Thread: main.
 */
import { parseArgs } from "node:util";
import { startStandbyCluster } from "../simulation/cluster-client.ts";
import type { ExecutorName } from "../simulation/cluster-protocol.ts";

const options = {
	executor: { type: "string" },
	speed: { type: "string" },
	"heap-mb": { type: "string" },
	help: { type: "boolean", short: "h" },
} as const;

/**
 * Guesses the executor of `run` without reading the lab. A wrong guess only wastes the thread.
 * @param args the arguments after `run`
 * @returns null if the run probably cannot use a waiting thread
 */
export function expectedExecutor(args: readonly string[]): ExecutorName | null {
	const { values } = parseArgs({ args: [...args], options, strict: false });
	if (args.length === 0 || values.help !== undefined) return null;
	const isPaced = values.speed !== undefined && values.speed !== "max";
	if (values.executor === undefined ? isPaced : values.executor === "threads") return "threads";
	// A thread gets its heap limit at its start.
	return values["heap-mb"] === undefined ? "inline" : null;
}

/** The thread does not keep the process alive if no run takes it. @param args the arguments after `run` */
export function prepareCluster(args: readonly string[]): void {
	const executor = expectedExecutor(args);
	if (executor !== null) startStandbyCluster(executor);
}
