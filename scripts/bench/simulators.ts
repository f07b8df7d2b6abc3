/**
 * Compares the `front-door` workload with SimPy and SimGrid, if installed (on Debian: python3-simpy and
 * libsimgrid-dev). All run on one core.
 */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { type BenchOptions, baselineRatioMax } from "./baseline.ts";
import { onOneCore, runLab, withTempFolder } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const servers = 50;
const visitors = 1_000_000;
const ratePerSecond = 8_750;
const sources = join(import.meta.dirname, "simulators");

/**
 * CLI arguments for fifty single-core servers at 70% utilisation, of which web-3 crashes and restarts. The arrival rate
 * does not depend on `visitorCount`.
 */
export function frontDoorArgs(visitorCount: number): readonly string[] {
	const settings = [`servers=${servers}`, `visitors=${visitorCount}`, `ratePerSecond=${ratePerSecond}`];
	const seconds = Math.ceil(visitorCount / ratePerSecond) + 1;
	return [
		"front-door",
		"--detail",
		"summary",
		"--until",
		`${seconds}s`,
		...settings.flatMap((setting) => ["--set", setting]),
	];
}

interface Simulator {
	readonly name: string;
	readonly command: readonly string[];
}

function succeeds(program: string, args: readonly string[]): boolean {
	return spawnSync(program, args, { stdio: "ignore" }).status === 0;
}

function installedSimulators(folder: string): readonly Simulator[] {
	const python = ["/usr/bin/python3", "python3"].find((path) => succeeds(path, ["-c", "import SimPy.Simulation"]));
	const binary = join(folder, "front-door-simgrid");
	const isBuilt = succeeds("g++", ["-O2", "-o", binary, join(sources, "front_door_simgrid.cpp"), "-lsimgrid"]);
	return [
		...(python === undefined ? [] : [{ name: "SimPy", command: [python, join(sources, "front_door_simpy.py")] }]),
		...(isBuilt
			? [{ name: "SimGrid", command: [binary, "--cfg=contexts/stack-size:16", "--log=s4u_actor.thres:error"] }]
			: []),
	];
}

/** @returns the CPU time that the simulator reports for itself */
function measureCpuMs({ name, command }: Simulator): number {
	const [program, ...args] = onOneCore([...command, String(servers), String(visitors), String(ratePerSecond)]);
	const { stdout } = spawnSync(program as string, args, { encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] });
	const [answered, cpuSeconds] = stdout.trim().split(" ").map(Number);
	if (answered !== visitors || cpuSeconds === undefined)
		throw new Error(`${name} answered ${answered} visitors of ${visitors}`);
	return cpuSeconds * 1_000;
}

export async function benchSimulators({ baseline }: BenchOptions): Promise<BenchResult> {
	return withTempFolder(async (folder) => {
		const simulators = installedSimulators(folder);
		const args = [...frontDoorArgs(visitors), "--executor", "inline"];
		const { cpuMs, peakBytes } = await runLab(args, { isOnOneCore: true });
		const metrics: { [name: string]: number } = {
			cpuSeconds: rounded(cpuMs / 1_000),
			peakMb: Math.round(peakBytes / 1e6),
		};
		for (const simulator of simulators) metrics[`cpuOver${simulator.name}`] = rounded(cpuMs / measureCpuMs(simulator));
		if (baseline !== null) {
			const before = await runLab(args, { isOnOneCore: true, checkout: baseline });
			metrics.cpuOverBaseline = rounded(cpuMs / before.cpuMs);
		}
		return {
			name: "simulators",
			metrics,
			target: baseline === null ? "none without --baseline" : `at most ${baselineRatioMax} times the baseline`,
			isTargetMet: metrics.cpuOverBaseline === undefined || metrics.cpuOverBaseline <= baselineRatioMax,
			note:
				simulators.length === 0
					? "neither SimPy nor SimGrid is installed"
					: `${visitors} visitors on ${servers} servers`,
		};
	});
}
