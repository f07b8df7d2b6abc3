/** Runs a lab through the CLI in a child process and reports its cost. */
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cliOf, thisCheckout } from "./baseline.ts";

export interface LabCost {
	readonly wallMs: number;
	readonly virtualUs: number;
	readonly events: number;
	readonly messages: number;
	readonly digest: string;
	readonly peakBytes: number;
	/** Summed over all threads; unaffected by other load on the machine. */
	readonly cpuMs: number;
	readonly allChecksPassed: boolean;
}

export interface ChildOptions {
	readonly isOnOneCore?: boolean;
	/** The version that runs a lab. */
	readonly checkout?: string;
}

/** Pins a command to one core where `taskset` is available. */
export function onOneCore(command: readonly string[]): readonly string[] {
	return existsSync("/usr/bin/taskset") ? ["/usr/bin/taskset", "-c", "0", ...command] : command;
}

/** Runs a Node script. @returns its exit code, output and its last line, peak memory and CPU time */
export async function runProgram(
	program: string,
	args: readonly string[],
	{ isOnOneCore = false }: ChildOptions = {},
): Promise<{ code: number | null; out: string; lastLine: string; peakBytes: number; cpuMs: number }> {
	const command = [process.execPath, join(import.meta.dirname, "with-peak.mjs"), program, ...args];
	const [executable, ...executableArgs] = isOnOneCore ? onOneCore(command) : command;
	const child = spawn(executable as string, executableArgs, { stdio: ["ignore", "pipe", "inherit", "pipe"] });
	const [out, cost] = [child.stdout, child.stdio[3]].map((stream) => {
		const chunks: string[] = [];
		(stream as NodeJS.ReadableStream).setEncoding("utf8").on("data", (chunk: string) => chunks.push(chunk));
		return chunks;
	}) as [string[], string[]];
	const code = await new Promise<number | null>((resolve) => child.on("close", resolve));
	return {
		code,
		out: out.join(""),
		lastLine: out.join("").trimEnd().split("\n").pop() ?? "",
		...(JSON.parse(cost.join("")) as { peakBytes: number; cpuMs: number }),
	};
}

/** @param args arguments of `quorate run`; `--json` and `--speed max` are added */
export async function runLab(args: readonly string[], options: ChildOptions = {}): Promise<LabCost> {
	const { code, lastLine, peakBytes, cpuMs } = await runProgram(
		cliOf(options.checkout ?? thisCheckout),
		["run", ...args, "--speed", "max", "--json"],
		options,
	);
	if (![0, 1, 4, 5].includes(code ?? -1)) throw new Error(`quorate run ${args.join(" ")} ended with ${code}`);
	const result = JSON.parse(lastLine) as {
		wallMs: number;
		virtualUs: number;
		events: number;
		messages: { sent: number };
		digest: string;
		checks: { ok: boolean }[];
	};
	const { wallMs, virtualUs, events, digest } = result;
	return {
		wallMs,
		virtualUs,
		events,
		digest,
		messages: result.messages.sent,
		peakBytes,
		cpuMs,
		allChecksPassed: result.checks.every(({ ok }) => ok),
	};
}

/** Runs `work` in a temporary folder and deletes it afterwards. */
export async function withTempFolder<Result>(work: (folder: string) => Promise<Result>): Promise<Result> {
	const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));
	try {
		return await work(folder);
	} finally {
		rmSync(folder, { recursive: true, force: true });
	}
}

export interface HeartbeatOptions {
	readonly nodes: number;
	readonly period: string;
	/**
	 * Who pings whom. `ring`: each node its neighbour; `star`: the first node all others; `all`: every pair, through a
	 * switch.
	 */
	readonly shape: "ring" | "star" | "all";
	readonly duration: string;
}

/** YAML of a lab whose nodes only ping each other. */
export function heartbeatText({ nodes, period, shape, duration }: HeartbeatOptions): string {
	const names = Array.from({ length: nodes }, (_, index) => `n-${index + 1}`);
	const peersOf = (index: number): string[] => {
		if (shape === "ring") return [names[(index + 1) % nodes] as string];
		return shape === "star" && index > 0 ? [] : names.filter((_, other) => other !== index);
	};
	const linkConfig = "latency: 1ms, jitter: uniform 500us";
	const linksByShape = {
		ring: () => names.map((name, index) => `  - { between: [${name}, ${names[(index + 1) % nodes]}], ${linkConfig} }`),
		star: () => names.slice(1).map((name) => `  - { between: [${names[0]}, ${name}], ${linkConfig} }`),
		all: () => [`  - { between: [n-*, hub], ${linkConfig} }`],
	};
	return [
		"format: 1",
		"id: heartbeats",
		"title: Heartbeats",
		"shows: How fast a cluster runs that does nothing but keep in touch.",
		`duration: ${duration}`,
		...(shape === "all" ? ["switches:", "  - name: hub"] : []),
		"nodes:",
		...names.flatMap((name, index) => [
			`  - name: ${name}`,
			"    role: node",
			"    services:",
			`      - { service: ping, config: { peers: [${peersOf(index).join(", ")}], period: ${period}, timeout: 1s } }`,
		]),
		"links:",
		...linksByShape[shape](),
		"",
	].join("\n");
}

/** Writes the lab to `folder`. @returns its path */
export function writeHeartbeatLab(folder: string, options: HeartbeatOptions): string {
	const path = join(folder, `heartbeats-${options.nodes}-${options.period}-${options.shape}.yaml`);
	writeFileSync(path, heartbeatText(options));
	return path;
}
