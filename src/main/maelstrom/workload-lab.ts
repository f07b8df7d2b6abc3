/** Builds the lab and the test for a Maelstrom workload from the options of `quorate test`. */
import { stringify } from "yaml";
import { clientService, type WorkloadName } from "../../os/maelstrom/config.ts";
import { workloadInvariants } from "../../os/maelstrom/invariants.ts";
import type { TopologyName } from "../../os/maelstrom/topology.ts";
import { testEventsMaxDefault, testSpec } from "../../shared/batch/test-spec.ts";
import { attachFiles, type SourceFiles } from "../../shared/program/attached-files.ts";
import { type SearchSpec, searchLimits } from "../../shared/search/search-spec.ts";
import { formatDurationUs, usPerSecond } from "../../shared/units.ts";
import { prepareSearch, type SearchSetup } from "../batch/search-setup.ts";
import type { LabText } from "../run/lab-catalog.ts";

export const latencyDistributions = ["constant", "uniform", "exponential"] as const;

export interface WorkloadOptions {
	readonly workload: WorkloadName;
	readonly nodeCount: number;
	readonly clientCount: number;
	readonly timeLimitUs: number;
	readonly ratePerSecond: number;
	/** The mean, between servers and to the services. */
	readonly latencyUs: number;
	readonly latencyDistribution: (typeof latencyDistributions)[number];
	readonly topology: TopologyName;
	/** Null: the workload's default. */
	readonly availabilityRatio: number | null;
	/** Null without the partition nemesis. */
	readonly partitionIntervalUs: number | null;
}

/** The service of the nodes under test, and the files that it needs. */
export interface ServerProgram {
	readonly service: string;
	readonly files: SourceFiles;
}

const serviceNames = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"] as const;

/**
 * Stands for Maelstrom's latency of zero. With less, a program that retries without a pause would take millions of
 * steps per second.
 */
const loopbackUs = 100;

export const workloadCheckIds = {
	validReplies: "valid-replies",
	progress: "progress",
	consistent: "consistent",
} as const;

const rules: { readonly [name in WorkloadName]: string } = {
	echo: "Every reply has the payload of its request.",
	"unique-ids": "No ID is returned twice.",
	broadcast: "In the end, every node has every acknowledged message.",
	"g-set": "In the end, every node has every acknowledged element.",
	"g-counter": "In the end, every node has the sum of the acknowledged adds.",
	"pn-counter": "In the end, every node has the sum of the acknowledged adds.",
	"lin-kv": "The store behaves like a single copy (linearizability).",
	kafka: "Each message keeps one offset, and consumers miss no message.",
	"txn-rw-register": "The transactions keep the consistency models.",
	"txn-list-append": "The transactions keep the consistency models.",
};

/** Leaves time for `init` handlers that call a service. */
const startUs = ({ latencyUs }: WorkloadOptions): number => 500_000 + 10 * latencyUs;
/** Maelstrom's values. */
const timeoutUs = ({ workload, latencyUs }: WorkloadOptions): number =>
	workload === "lin-kv" ? Math.max(usPerSecond, 10 * latencyUs) : 5 * usPerSecond;
const recoveryUs = ({ workload }: WorkloadOptions): number =>
	(workload === "echo" || workload === "unique-ids" ? 1 : 10) * usPerSecond;

function durationUs(options: WorkloadOptions): number {
	// The final requests of lin-kv are a sequence.
	const finalUs = timeoutUs(options) * (options.workload === "lin-kv" ? 6 : 1);
	return startUs(options) + options.timeLimitUs + recoveryUs(options) + finalUs;
}

function serverLink({ latencyUs, latencyDistribution }: WorkloadOptions): object {
	if (latencyDistribution === "constant" || latencyUs === 0)
		return { latency: formatDurationUs(Math.max(loopbackUs, latencyUs)) };
	const jitterUs = latencyDistribution === "uniform" ? 2 * latencyUs : latencyUs;
	return {
		latency: formatDurationUs(loopbackUs),
		jitter: `${latencyDistribution} ${formatDurationUs(jitterUs)}`,
		fifo: false,
	};
}

function clientConfig(options: WorkloadOptions): object {
	const { workload } = options;
	return {
		workload,
		rate: options.ratePerSecond,
		startAfter: formatDurationUs(startUs(options)),
		timeLimit: formatDurationUs(options.timeLimitUs),
		recovery: formatDurationUs(recoveryUs(options)),
		timeout: formatDurationUs(timeoutUs(options)),
		availability: options.availabilityRatio ?? (workload === "echo" ? 1 : 0),
		...(workload === "broadcast" && { topology: options.topology }),
	};
}

const rounded = (ratio: number): number => Math.round(ratio * 100) / 100;

/** The servers form a ring between the column of clients and that of services. */
function serverPosition(index: number, count: number): readonly [number, number] {
	const angle = (2 * Math.PI * (index + (count % 2 === 0 ? 0.5 : 0))) / count;
	return count === 1 ? [0.5, 0.5] : [rounded(0.5 + 0.2 * Math.sin(angle)), rounded(0.5 - 0.5 * Math.cos(angle))];
}

/** The text does not depend on the nemesis, so that a failure can be repeated by listing its faults. */
export function workloadLab(options: WorkloadOptions, { service, files }: ServerProgram): LabText {
	const { workload, nodeCount } = options;
	const servers = Array.from({ length: nodeCount }, (_, index) => `n${index}`);
	const { validReplies, progress, consistent } = workloadInvariants;
	const instantDisk = { write: "1us", read: "1us", sync: "1us" };
	const lab = {
		id: `maelstrom-${workload}`,
		title: `Maelstrom: ${workload}`,
		shows: `Clients test a program with the workload ${workload}.`,
		duration: formatDurationUs(durationUs(options)),
		nodes: [
			...servers.map((name, index) => ({
				name,
				role: "server",
				position: serverPosition(index, nodeCount),
				services: [{ service }],
			})),
			{
				name: "c{n}",
				count: options.clientCount,
				role: "client",
				positions: { from: [0, 0], to: [0, 1] },
				services: [{ service: clientService, config: clientConfig(options) }],
			},
			...serviceNames.map((name, index) => ({
				name,
				role: "store",
				position: [1, rounded(index / (serviceNames.length - 1))],
				disk: instantDisk,
				services: [{ service: name }],
			})),
		],
		links: [
			...(nodeCount > 1 ? [{ between: ["n*", "n*"], ...serverLink(options) }] : []),
			{ between: ["n*", serviceNames], ...serverLink(options) },
			{ between: ["c*", "n*"], latency: formatDurationUs(loopbackUs) },
		],
		checks: [
			{ id: workloadCheckIds.validReplies, expression: `holds ${validReplies.name}`, shows: validReplies.shows },
			{ id: workloadCheckIds.progress, expression: `holds ${progress.name}`, shows: progress.shows },
			{ id: workloadCheckIds.consistent, expression: `holds ${consistent.name}`, shows: rules[workload] },
		],
	};
	const text = stringify(lab, { aliasDuplicateObjects: false, lineWidth: 0 });
	return { text: attachFiles(text, files), fileName: `workload ${workload}`, guide: "" };
}

/** Enough for flooding each value, and for gossip between all pairs of nodes ten times a second. */
function eventsMaxDefault(options: WorkloadOptions): number {
	const { nodeCount, ratePerSecond, timeLimitUs } = options;
	const operations = (ratePerSecond * timeLimitUs) / usPerSecond;
	const gossip = (60 * nodeCount * nodeCount * durationUs(options)) / usPerSecond;
	return 100_000 * Math.ceil((testEventsMaxDefault + 100 * nodeCount * operations + gossip) / 100_000);
}

/** @throws QuorateError `usage`, `lab-invalid`, `command-invalid` */
export function prepareWorkloadTest(
	options: WorkloadOptions,
	program: ServerProgram,
	overrides: Partial<SearchSpec>,
): SearchSetup {
	const { partitionIntervalUs } = options;
	const spec = testSpec(
		{ nodes: ["role:server"], faultsMax: searchLimits.faults, testEventsMax: eventsMaxDefault(options) },
		overrides,
	);
	const setup = prepareSearch(workloadLab(options, program), spec);
	const fromUs = startUs(options);
	const requestGapUs = usPerSecond / options.ratePerSecond;
	const faults =
		partitionIntervalUs === null
			? { kinds: [] }
			: { kinds: ["partition" as const], partitionNemesis: { intervalUs: partitionIntervalUs, requestGapUs } };
	return { ...setup, space: { ...setup.space, ...faults, fromUs, healUs: fromUs + options.timeLimitUs } };
}
