/**
 * Raft commit throughput per simulated, wall and CPU second, with 3, 5 and 7 servers and closed-loop clients.
 */
import { InlineExecutor } from "../../src/core/inline-executor.ts";
import { Kernel } from "../../src/core/kernel.ts";
import { registry } from "../../src/os/registry.ts";
import { compileLab } from "../../src/shared/lab/compile.ts";
import { type BenchResult, rounded } from "./result.ts";

const virtualSeconds = 10;
/** Covers leader election. */
const warmUpSeconds = 2;

function labText(servers: number): string {
	return `
format: 1
id: raft-bench
title: Writes
shows: How many writes a second a group of servers agrees on.
duration: ${warmUpSeconds + virtualSeconds}s
nodes:
  - name: server-{n}
    count: ${servers}
    services: [{ service: store, config: { electionTimeout: 300ms, heartbeat: 100ms } }]
  - name: clients
    services: [{ service: store-load, config: { clients: 64, keys: 64, think: 0us, readRatio: 0, swapRatio: 0, requests: 10000000 } }]
links:
  - { between: [server-*, server-*], latency: 500us, jitter: uniform 200us }
  - { between: [clients, server-*], latency: 500us, jitter: uniform 200us }
`;
}

interface Measurement {
	readonly commits: number;
	readonly wallSeconds: number;
	readonly cpuSeconds: number;
	readonly events: number;
}

function measureCommits(servers: number): Measurement {
	const { plan } = compileLab({ text: labText(servers), fileName: "raft-bench.yaml", services: registry.values() });
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const commitIndex = (): number =>
		Math.max(...plan.nodes.slice(0, servers).map((_, node) => kernel.inspect(node)?.store?.commit as number));
	kernel.advance({ untilUs: warmUpSeconds * 1_000_000 });
	const commitsBefore = commitIndex();
	const eventsBefore = kernel.log.eventCount;
	const startedCpu = process.cpuUsage();
	const startedMs = performance.now();
	kernel.advance({ untilUs: plan.untilUs });
	const { user, system } = process.cpuUsage(startedCpu);
	const wallSeconds = (performance.now() - startedMs) / 1_000;
	return {
		commits: commitIndex() - commitsBefore,
		wallSeconds,
		cpuSeconds: (user + system) / 1e6,
		events: kernel.log.eventCount - eventsBefore,
	};
}

export function benchRaft(): Promise<BenchResult> {
	measureCommits(3);
	const results = [3, 5, 7].map((servers) => ({ servers, ...measureCommits(servers) }));
	const baseline = results[0] as (typeof results)[number];
	const commitsPerCpuSecond = ({ commits, cpuSeconds }: Measurement): number => commits / cpuSeconds;
	return Promise.resolve({
		name: "raft",
		metrics: Object.fromEntries(
			results.flatMap((result) => [
				[`commits per simulated second, ${result.servers} servers over 3`, rounded(result.commits / baseline.commits)],
				[
					`commits per CPU second, ${result.servers} servers over 3`,
					rounded(commitsPerCpuSecond(result) / commitsPerCpuSecond(baseline)),
				],
			]),
		),
		target: "none: shows scaling with cluster size",
		isTargetMet: results.every(({ commits }) => commits > 0),
		note: results
			.map(
				({ servers, commits, wallSeconds, cpuSeconds, events }) =>
					`${servers} servers: ${Math.round(commits / virtualSeconds)} commits per simulated second, ${Math.round(commits / wallSeconds)} per wall second (${Math.round(commits / cpuSeconds)} per CPU second), ${rounded(events / commits)} events per commit`,
			)
			.join("; "),
	});
}
