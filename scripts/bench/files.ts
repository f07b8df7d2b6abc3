/**
 * Read and write throughput of the file service, per simulated second and per CPU second: nine storage nodes, eight
 * concurrent users, replication against Reed-Solomon.
 */
import { InlineExecutor } from "../../src/core/inline-executor.ts";
import { Kernel } from "../../src/core/kernel.ts";
import { registry } from "../../src/os/registry.ts";
import { kindId, offsetOf, readUs, recordAtWord } from "../../src/shared/events/event-record.ts";
import { compileLab } from "../../src/shared/lab/compile.ts";
import { type BenchResult, rounded } from "./result.ts";

const virtualSeconds = 2;
/** Covers leader election and the registration of storage nodes. */
const warmUpSeconds = 3;
/** Storage layout: replication, or `code` for Reed-Solomon erasure coding. */
type Layout = "3 copies" | "1 copy" | "code";

function labText(layout: Layout): string {
	const layoutConfig = layout === "code" ? "layout: code" : `copies: ${layout === "1 copy" ? 1 : 3}`;
	return `
format: 1
id: files-bench
title: Files
shows: How much a second a file system takes and gives.
duration: ${warmUpSeconds + virtualSeconds}s
nodes:
  - name: names-{n}
    count: 3
    services:
      - { service: files-steward, config: { ${layoutConfig}, blockBytes: 262144, packetBytes: 65536, chunkBytes: 4096, round: 500ms, trash: 1s } }
      - { service: store, config: { electionTimeout: 300ms, heartbeat: 100ms } }
  - name: drives-{n}
    count: 9
    disk: { drives: 2, capacity: 512MiB, bandwidth: 200MB/s }
    services: [{ service: files-blocks, config: { scrub: 10s } }]
  - name: users
    services: [{ service: files-user, config: { workers: 8, files: 32, bytes: 1000000, think: 1ms, saveRatio: 0.5, removeRatio: 0 } }]
switches: [{ name: switch }]
links:
  - { between: [names-*, switch], latency: 100us, bandwidth: 1Gbit/s, queue: 64MiB }
  - { between: [drives-*, switch], latency: 100us, bandwidth: 1Gbit/s, queue: 64MiB }
  - { between: [users, switch], latency: 100us, bandwidth: 200Mbit/s, queue: 256MiB }
`;
}

/** Totals after the warm-up. The file service calls a write "save" and a read "open". */
interface Throughput {
	readonly writtenMb: number;
	readonly readMb: number;
	readonly cpuSeconds: number;
}

const measuredId = kindId("measured");
const measuredOffsets = { name: offsetOf("measured", "name"), value: offsetOf("measured", "value") };

function measureThroughput(layout: Layout): Throughput {
	const { plan } = compileLab({
		text: labText(layout),
		fileName: "files-bench.yaml",
		services: registry.values(),
		overrides: {},
	});
	const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
	const bytes = { "files-user.savedBytes": 0, "files-user.openedBytes": 0 };
	kernel.log.observe({
		kindIds: new Set([measuredId]),
		onEvent(words, start) {
			const name = plan.names[words[start + measuredOffsets.name] as number] as keyof typeof bytes;
			if (name in bytes && readUs(words, start + recordAtWord) >= warmUpSeconds * 1_000_000)
				bytes[name] += readUs(words, start + measuredOffsets.value);
		},
	});
	kernel.advance({ untilUs: warmUpSeconds * 1_000_000 });
	const startCpu = process.cpuUsage();
	kernel.advance({ untilUs: plan.untilUs });
	const { user, system } = process.cpuUsage(startCpu);
	return {
		writtenMb: bytes["files-user.savedBytes"] / 1e6,
		readMb: bytes["files-user.openedBytes"] / 1e6,
		cpuSeconds: (user + system) / 1e6,
	};
}

export async function benchFiles(): Promise<BenchResult> {
	const threeCopies = measureThroughput("3 copies");
	const oneCopy = measureThroughput("1 copy");
	const erasureCoded = measureThroughput("code");
	const results = [["3 copies", threeCopies] as const, ["1 copy", oneCopy] as const, ["code", erasureCoded] as const];
	const totalMb = ({ writtenMb, readMb }: Throughput): number => writtenMb + readMb;
	return {
		name: "files",
		metrics: {
			threeCopiesOverOneVirtual: rounded(totalMb(threeCopies) / totalMb(oneCopy)),
			codeOverThreeCopiesVirtual: rounded(totalMb(erasureCoded) / totalMb(threeCopies)),
			codeOverThreeCopiesCpu: rounded(
				totalMb(erasureCoded) / erasureCoded.cpuSeconds / (totalMb(threeCopies) / threeCopies.cpuSeconds),
			),
		},
		target: "none: shows read and write throughput, and the cost of replication and erasure coding",
		isTargetMet: totalMb(threeCopies) > 0,
		note: results
			.map(([layout, throughput]) => {
				const perVirtual = `${rounded(throughput.writtenMb / virtualSeconds)} MB saved and ${rounded(throughput.readMb / virtualSeconds)} MB opened per simulated second`;
				return `${layout}: ${perVirtual}, ${rounded(totalMb(throughput) / throughput.cpuSeconds)} MB per CPU second`;
			})
			.join("; "),
	};
}
