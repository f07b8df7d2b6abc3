/** Builds the lab and the test for a Maelstrom workload from the options of `quorate test`. */

import { stringify } from "yaml";
import type { LabText } from "../../engine/run/lab-text.ts";
import { prepareSearch, type SearchSetup } from "../../engine/search/search-setup.ts";
import { clientService, keyPoolWorkloads, type WorkloadName } from "../../os/maelstrom/config.ts";
import { workloadInvariants } from "../../os/maelstrom/invariants.ts";
import { finalPatienceUs } from "../../os/maelstrom/kafka/driver.ts";
import type { TopologyName } from "../../os/maelstrom/topology.ts";
import type { ConsistencyModel } from "../../os/maelstrom/transactions/models.ts";
import { latestProtocolVersion } from "../../os/program/stdio-protocol.ts";
import { testEventsMaxDefault, testSpec } from "../../shared/batch/test-spec.ts";
import { attachFiles, type SourceFiles } from "../../shared/program/attached-files.ts";
import type { FaultKind } from "../../shared/search/fault-kinds.ts";
import { type SearchSpec, searchLimits } from "../../shared/search/search-spec.ts";
import { formatDurationUs, usPerSecond } from "../../shared/units.ts";
import { engineContext } from "../run/engine-context.ts";

export const latencyDistributions = ["constant", "uniform", "exponential"] as const;

/** The client's settings for transactions and `kafka`. Absent ones have the client's defaults. */
export interface DataSettings {
	readonly consistencyModels?: readonly ConsistencyModel[];
	readonly keys?: number;
	readonly transactionLength?: number;
	readonly writesPerKey?: number;
}

export interface WorkloadOptions {
	readonly workload: WorkloadName;
	/** The names of the nodes under test. */
	readonly nodes: readonly string[];
	readonly clientCount: number;
	readonly timeLimitUs: number;
	readonly ratePerSecond: number;
	/** The mean, between servers and to the services. */
	readonly latencyUs: number;
	readonly latencyDistribution: (typeof latencyDistributions)[number];
	readonly topology: TopologyName;
	/** Null: the workload's default. */
	readonly availabilityRatio: number | null;
	readonly dataSettings: DataSettings;
	readonly nemesis: { readonly kinds: readonly FaultKind[]; readonly intervalUs: number } | null;
}

/** The service of the nodes under test, and the files that it needs. */
export interface ServerProgram {
	readonly service: string;
	readonly files: SourceFiles;
}

export const serviceNames = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"] as const;

export const numberedNodes = (count: number): readonly string[] =>
	Array.from({ length: count }, (_, index) => `n${index}`);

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
	"txn-rw-register": "The transactions are isolated as the consistency model requires.",
	"txn-list-append": "The transactions are isolated as the consistency model requires.",
};

/** Leaves time for `init` handlers that call a service. */
const startUs = ({ latencyUs }: WorkloadOptions): number => 500_000 + 10 * latencyUs;
/** Maelstrom's values. */
const timeoutUs = ({ workload, latencyUs }: WorkloadOptions): number =>
	workload === "lin-kv" ? Math.max(usPerSecond, 10 * latencyUs) : 5 * usPerSecond;
const recoveryUs = ({ workload }: WorkloadOptions): number =>
	(workload === "echo" || workload === "unique-ids" ? 1 : 10) * usPerSecond;

const usesKeyPool = ({ workload }: WorkloadOptions): boolean => keyPoolWorkloads.some((name) => name === workload);

/** The time for the final requests, which are a sequence in some workloads. */
function finalUs(options: WorkloadOptions): number {
	switch (options.workload) {
		case "lin-kv":
			return 6 * timeoutUs(options);
		case "kafka":
			// The poll of all keys may time out before the smaller ones begin.
			return finalPatienceUs + 3 * timeoutUs(options);
		case "txn-rw-register":
		case "txn-list-append":
			return 3 * timeoutUs(options);
		default:
			return timeoutUs(options);
	}
}

const durationUs = (options: WorkloadOptions): number =>
	startUs(options) + options.timeLimitUs + recoveryUs(options) + finalUs(options);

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
		...options.dataSettings,
	};
}

const rounded = (ratio: number): number => Math.round(ratio * 100) / 100;

/** The servers form a ring between the column of clients and that of services. */
function serverPosition(index: number, count: number): readonly [number, number] {
	const angle = (2 * Math.PI * (index + (count % 2 === 0 ? 0.5 : 0))) / count;
	return count === 1 ? [0.5, 0.5] : [rounded(0.5 + 0.2 * Math.sin(angle)), rounded(0.5 - 0.5 * Math.cos(angle))];
}

function links(options: WorkloadOptions): readonly object[] {
	// The patterns would miss a server called `a`, and take `carol` for a client.
	const isNumbered = options.nodes.every((name) => /^n\d+$/.test(name));
	const servers = isNumbered ? "n*" : options.nodes;
	const clients = isNumbered ? "c*" : Array.from({ length: options.clientCount }, (_, index) => `c${index + 1}`);
	return [
		...(options.nodes.length > 1 ? [{ between: [servers, servers], ...serverLink(options) }] : []),
		{ between: [servers, serviceNames], ...serverLink(options) },
		{ between: [clients, servers], latency: formatDurationUs(loopbackUs) },
	];
}

/** The text does not depend on the nemesis, so that a failure can be repeated by listing its faults. */
export function workloadLab(options: WorkloadOptions, { service, files }: ServerProgram): LabText {
	const { workload, nodes: servers } = options;
	const { validReplies, progress, consistent } = workloadInvariants;
	// Real processes have no files, and always get the latest protocol.
	const server = { service, ...(files.size > 0 && { config: { protocolVersion: latestProtocolVersion } }) };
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
				position: serverPosition(index, servers.length),
				services: [server],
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
		links: links(options),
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
	const { ratePerSecond, timeLimitUs } = options;
	const nodeCount = options.nodes.length;
	const operations = (ratePerSecond * timeLimitUs) / usPerSecond;
	const gossip = (60 * nodeCount * nodeCount * durationUs(options)) / usPerSecond;
	// A poll or a transaction can take a request to a service for each of its keys and values, and retries.
	const storeEvents = usesKeyPool(options) ? 300 : 0;
	return 100_000 * Math.ceil((testEventsMaxDefault + (100 * nodeCount + storeEvents) * operations + gossip) / 100_000);
}

/** With fewer requests, a corrected program may show no progress when the shortened test is repeated. */
const shortenedRequestsMin = 50;

/** In whole seconds. @returns null unless it at least halves the time limit */
function shorterTimeLimitUs(options: WorkloadOptions, failedUs: number): number | null {
	const failedSeconds = Math.floor((failedUs - startUs(options)) / usPerSecond) + 1;
	const timeLimitUs = usPerSecond * Math.max(failedSeconds, Math.ceil(shortenedRequestsMin / options.ratePerSecond));
	return 2 * timeLimitUs <= options.timeLimitUs ? timeLimitUs : null;
}

/** @throws QuorateError `usage`, `lab-invalid`, `command-invalid` */
export function prepareWorkloadTest(
	options: WorkloadOptions,
	program: ServerProgram,
	overrides: Partial<SearchSpec>,
): SearchSetup {
	const { nemesis } = options;
	const spec = testSpec(
		{ nodes: ["role:server"], faultsMax: searchLimits.faults, testEventsMax: eventsMaxDefault(options) },
		overrides,
	);
	const setup = prepareSearch(engineContext, workloadLab(options, program), spec);
	const fromUs = startUs(options);
	const requestGapUs = usPerSecond / options.ratePerSecond;
	const bootDelayUs = Math.max(...setup.plan.nodes.map((node) => node.bootDelayUs));
	const faults =
		nemesis === null
			? { kinds: [] }
			: { kinds: nemesis.kinds, nemesis: { intervalUs: nemesis.intervalUs, requestGapUs, bootDelayUs } };
	const space = { ...setup.space, ...faults, fromUs, healUs: fromUs + options.timeLimitUs };
	const shorten = (failedUs: number): SearchSetup | null => {
		// The user's own faults would outlast the requests.
		const timeLimitUs = spec.story.length === 0 ? shorterTimeLimitUs(options, failedUs) : null;
		return timeLimitUs === null ? null : prepareWorkloadTest({ ...options, timeLimitUs }, program, overrides);
	};
	return { ...setup, space, isWorkload: true, shorten };
}
