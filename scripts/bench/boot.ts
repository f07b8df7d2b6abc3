/**
 * Start-up time of 200 node threads compared with 200 bare workers. A node is ready once it has run its first handler.
 */
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import type { BootInput } from "../../src/core/executor.ts";
import { ThreadsExecutor } from "../../src/main/threads/nodes/threads-executor.ts";
import { registry } from "../../src/os/registry.ts";
import { compileLab } from "../../src/shared/lab/compile.ts";
import type { NodePlan, Plan } from "../../src/shared/plan/plan.ts";
import { builtThreads } from "../../test/support/threads/built-threads.ts";
import { heartbeatText } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const threadCount = 200;
const targetRatio = 1.3;

interface Cost {
	readonly wallMs: number;
	/** Summed over all threads. */
	readonly cpuMs: number;
}

function stopwatch(): () => Cost {
	const startedMs = performance.now();
	const startedCpu = process.cpuUsage();
	return () => {
		const { user, system } = process.cpuUsage(startedCpu);
		return { wallMs: performance.now() - startedMs, cpuMs: (user + system) / 1_000 };
	};
}

async function bootBare(): Promise<Cost> {
	const words = new Int32Array(new SharedArrayBuffer(8));
	const stop = stopwatch();
	const workers = Array.from(
		{ length: threadCount },
		() => new Worker(new URL("./bare-worker.mjs", import.meta.url), { workerData: words.buffer }),
	);
	for (let readyCount = Atomics.load(words, 0); readyCount < threadCount; readyCount = Atomics.load(words, 0))
		Atomics.wait(words, 0, readyCount);
	const cost = stop();
	Atomics.store(words, 1, 1);
	Atomics.notify(words, 1);
	await Promise.all(workers.map((worker) => once(worker, "exit")));
	return cost;
}

function firstBootInput({ nodes }: Plan, node: number): BootInput {
	const sequences = { message: 0, timer: 0, span: 0, disk: 0, draw: 0, step: 0 };
	return {
		node,
		plan: nodes[node] as NodePlan,
		incarnation: 1,
		atUs: 0,
		lamport: 0,
		sequences,
		clock: null,
		factorMilli: 1_000,
		drives: [],
		haltAtStep: -1,
		haltReason: "hung",
	};
}

async function bootNodes(): Promise<Cost> {
	const text = heartbeatText({ nodes: threadCount, period: "1s", shape: "ring", duration: "1s" });
	const { plan } = compileLab({ text, fileName: "heartbeats.yaml", services: registry.values() });
	const stop = stopwatch();
	const executor = new ThreadsExecutor({ files: builtThreads });
	executor.open(plan, 1);
	const nodes = plan.nodes.map((_, node) => node);
	for (const node of nodes) executor.boot(firstBootInput(plan, node));
	executor.runWindow(nodes, 1, Number.POSITIVE_INFINITY);
	const cost = stop();
	if (nodes.some((node) => executor.result(node).handlerCount !== 1)) throw new Error("a node did not boot");
	executor.close();
	await executor.closed;
	return cost;
}

export async function benchBoot(): Promise<BenchResult> {
	const bare = await bootBare();
	const nodes = await bootNodes();
	const metrics = {
		wall: rounded(nodes.wallMs / bare.wallMs),
		cpu: rounded(nodes.cpuMs / bare.cpuMs),
		cpuMsPerNodeThread: rounded(nodes.cpuMs / threadCount),
	};
	const formatCost = ({ wallMs, cpuMs }: Cost): string => `${Math.round(wallMs)} ms wall, ${Math.round(cpuMs)} ms cpu`;
	return {
		name: "boot",
		metrics,
		target: `${threadCount} node threads within ${targetRatio}x of ${threadCount} bare workers`,
		isTargetMet: metrics.wall <= targetRatio,
		note: `nodes ${formatCost(nodes)}; bare ${formatCost(bare)}`,
	};
}
