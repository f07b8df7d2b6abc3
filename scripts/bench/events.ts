/**
 * Events per second with the inline and threads executors as nodes and messages grow, and the simulation speed of a
 * small cluster that exchanges heartbeats.
 */
import { runLab, withTempFolder, writeHeartbeatLab } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const executors = ["inline", "threads"] as const;

export async function benchEvents(): Promise<BenchResult> {
	const metrics: { [name: string]: number } = {};
	const notes: string[] = [];
	await withTempFolder(async (folder) => {
		const labs: readonly (readonly [string, readonly string[]])[] = [
			["ping", ["ping", "--set", "period=1ms", "--set", "latency=1ms", "--until", "20s"]],
			["front-door", ["front-door"]],
			...[5, 50, 200].map(
				(nodes) =>
					[
						`ring-${nodes}`,
						[writeHeartbeatLab(folder, { nodes, period: "20ms", shape: "ring", duration: `${1_000 / nodes}s` })],
					] as const,
			),
			...[1, 4].map(
				(factor) =>
					[
						`ring-50, ${factor} x messages`,
						[writeHeartbeatLab(folder, { nodes: 50, period: `${20 / factor}ms`, shape: "ring", duration: "10s" })],
					] as const,
			),
		];
		for (const [name, args] of labs) {
			const rates = { inline: 0, threads: 0 };
			for (const executor of executors) {
				const { events, wallMs } = await runLab([...args, "--executor", executor]);
				rates[executor] = (events / wallMs) * 1_000;
			}
			metrics[`${name}: inline over threads`] = rounded(rates.inline / rates.threads);
			metrics[`${name}: inline events per second`] = Math.round(rates.inline);
			notes.push(
				`${name} ${Math.round(rates.inline / 1_000)}k/s inline, ${Math.round(rates.threads / 1_000)}k/s threads`,
			);
		}
	});
	return {
		name: "events",
		metrics,
		target: "none: shows scaling with nodes and messages",
		isTargetMet: true,
		note: notes.join("; "),
	};
}

export async function benchVirtualSpeed(): Promise<BenchResult> {
	const measureSpeed = async (
		shape: "star" | "all",
	): Promise<readonly [speed: number, eventsPerSimulatedSecond: number]> => {
		const cost = await withTempFolder((folder) =>
			runLab([
				writeHeartbeatLab(folder, { nodes: 5, period: "50ms", shape, duration: "1200s" }),
				"--executor",
				"inline",
			]),
		);
		return [cost.virtualUs / 1_000 / cost.wallMs, cost.events / (cost.virtualUs / 1_000_000)];
	};
	const [starSpeed, starEventRate] = await measureSpeed("star");
	const [allToAllSpeed, allToAllEventRate] = await measureSpeed("all");
	return {
		name: "virtual-speed",
		metrics: { virtualOverWall: rounded(starSpeed), virtualOverWallAllToAll: rounded(allToAllSpeed) },
		target: "over 1000 simulated seconds per second, inline, with one node pinging four others every 50 ms",
		isTargetMet: starSpeed > 1_000,
		note: `${Math.round(starEventRate)} events per simulated second; all to all through a switch (no target): ${Math.round(allToAllEventRate)}`,
	};
}
