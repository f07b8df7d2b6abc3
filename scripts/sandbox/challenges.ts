/** The tests under which the limits are measured: those of Gossip Glomers, and two larger ones. */
import type { TestFlags } from "../../src/main/cli/test/test-flags.ts";

const nemesis = "partition";
const broadcast = { workload: "broadcast", timeLimit: "20", rate: "10" };
const efficiency = { ...broadcast, nodeCount: "25", rate: "100", latency: "100" };
const fast = { nodeCount: "2", concurrency: "2n", timeLimit: "20", rate: "1000" };
const kafka = { ...fast, workload: "kafka" };
const registers = { ...fast, workload: "txn-rw-register", availability: "total" };

export const challenges: { readonly [name: string]: Omit<TestFlags, "at"> } = {
	"1": { workload: "echo", nodeCount: "1", timeLimit: "10" },
	"2": { workload: "unique-ids", nodeCount: "3", timeLimit: "30", rate: "1000", availability: "total", nemesis },
	"3a": { ...broadcast, nodeCount: "1" },
	"3b": { ...broadcast, nodeCount: "5" },
	"3c": { ...broadcast, nodeCount: "5", nemesis },
	"3d": efficiency,
	"3d-partition": { ...efficiency, nemesis },
	"3e": efficiency,
	"4": { workload: "g-counter", nodeCount: "3", timeLimit: "20", rate: "100", nemesis },
	"5a": { ...kafka, nodeCount: "1" },
	"5b": kafka,
	"5c": kafka,
	"6a": { ...registers, nodeCount: "1", consistencyModels: "read-uncommitted" },
	"6b": { ...registers, consistencyModels: "read-uncommitted", nemesis },
	"6c": { ...registers, consistencyModels: "read-committed", nemesis },
	"lin-kv": { workload: "lin-kv", nodeCount: "3", concurrency: "10n", rate: "100", nemesisInterval: "3", nemesis },
};
