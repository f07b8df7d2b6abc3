/**
 * The cost of users' programs: a step and a node's memory beside those of the built-in service `ping`, and the test of
 * an exercise.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import {
	type HeartbeatOptions,
	heartbeatText,
	type LabCost,
	runLab,
	runProgram,
	withTempFolder,
	writeHeartbeatLab,
} from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const root = join(import.meta.dirname, "..", "..");
const cli = join(root, "out", "main", "cli.js");

/** Does what the service `ping` does, with the same config. */
const pingProgram = `export default function (node) {
	const { peers, period, timeout } = node.config;
	const tally = { answered: 0, lost: 0 };
	node.on("ping", ({ number }) => ({ number }));
	node.every(period, async () => {
		const result = await node.call(peers[0], "ping", { number: tally.answered }, timeout);
		tally[result.ok ? "answered" : "lost"]++;
	});
}
`;
/** A request and its reply take three steps: the timer, the request and the reply. */
const stepsPerMessage = 1.5;
const memoryNodeCount = 30;
const exercise = { name: "broadcast", seeds: 2_000 };

type Kind = "service" | "program";

async function runRing(
	folder: string,
	kind: Kind,
	{ nodes, duration }: Pick<HeartbeatOptions, "nodes" | "duration">,
): Promise<LabCost> {
	const options = { nodes, duration, period: "10ms", shape: "ring" } as const;
	const path = writeHeartbeatLab(folder, options);
	if (kind === "program") {
		writeFileSync(join(folder, "ping.js"), pingProgram);
		writeFileSync(path, heartbeatText(options).replaceAll("service: ping", "service: ./ping.js"));
	}
	const cost = await runLab([path, "--executor", "inline"]);
	if (!cost.allChecksPassed || cost.messages === 0) throw new Error(`the ring with a ${kind} does not work`);
	return cost;
}

/** Includes the kernel's part. The difference of two runs leaves out the start. */
async function measureStepUs(folder: string, kind: Kind): Promise<number> {
	const short = await runRing(folder, kind, { nodes: 3, duration: "20s" });
	const long = await runRing(folder, kind, { nodes: 3, duration: "200s" });
	return ((long.wallMs - short.wallMs) * 1_000) / ((long.messages - short.messages) * stepsPerMessage);
}

/** The difference of two clusters leaves out the engine's code, which all nodes share. */
async function measureNodeMb(folder: string, kind: Kind): Promise<number> {
	const small = await runRing(folder, kind, { nodes: 3, duration: "10s" });
	const large = await runRing(folder, kind, { nodes: memoryNodeCount, duration: "1s" });
	return (large.peakBytes - small.peakBytes) / 1e6 / (memoryNodeCount - 3);
}

export function benchPrograms(): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		const serviceUs = await measureStepUs(folder, "service");
		const programUs = await measureStepUs(folder, "program");
		return {
			name: "programs",
			metrics: {
				serviceStepUs: rounded(serviceUs),
				programStepUs: rounded(programUs),
				programOverService: rounded(programUs / serviceUs),
				programNodeMb: rounded(await measureNodeMb(folder, "program")),
			},
			target: "none: shows the cost of the sandbox",
			isTargetMet: true,
			note: "inline; every node pings its neighbour",
		};
	});
}

export async function benchExercise(): Promise<BenchResult> {
	const { name, seeds } = exercise;
	const solution = join(root, "test", "programs", "exercises", "solutions", `${name}.js`);
	const startMs = performance.now();
	const { code, lastLine, cpuMs } = await runProgram(cli, [
		"test",
		solution,
		"--exercise",
		name,
		"--seeds",
		String(seeds),
		"--threads",
		"2",
		"--json",
	]);
	const seconds = rounded((performance.now() - startMs) / 1_000);
	if (code !== 0) throw new Error(`the test ended with ${code}: ${lastLine}`);
	return {
		name: "exercise",
		metrics: { seconds, cpuSeconds: rounded(cpuMs / 1_000) },
		target: "none: shows the time of a long test on two cores",
		isTargetMet: true,
		note: `${seeds} seeds of the reference solution of ${name}`,
	};
}
