/**
 * The file system. Its drives also fail permanently, fill up, are replaced, and lose or corrupt blocks. At the end
 * every block must be fully replicated, no replica orphaned, and every file readable.
 */

import type { Config } from "../../../support/runs/cluster-run.ts";
import { findInconsistencies, metadataPrefixes } from "../../../support/services/files-consistency.ts";
import { filesPlan } from "../../../support/services/files-run.ts";
import { parseProbeAnswer } from "../../../support/services/probe.ts";
import { type ClusterUnderTest, type EndedRun, faultKinds, type ServiceUnderTest } from "../cluster.ts";

const healUs = 1_500_000;
/**
 * Allows for lease expiry, the election of a new steward (the metadata server), re-replication and garbage collection.
 */
const untilUs = healUs + 3_200_000;
const metadataNodes = ["k1", "k2", "k3"];

function machineNames(count: number): readonly string[] {
	return Array.from({ length: count }, (_, index) => `m${index + 1}`);
}

/** Reports missing and orphaned replicas. */
function replicaProblems({ inspect }: EndedRun, machines: readonly string[]): readonly string[] {
	const stewards = metadataNodes
		.map((node) => inspect(node, "files-steward"))
		.filter(({ term }) => (term as number) > 0);
	const activeSteward = stewards.sort((a, b) => (b.term as number) - (a.term as number))[0];
	if (activeSteward === undefined) return ["no active steward at the end"];
	const status = activeSteward.standing as { readonly missing: number; readonly listed: number };
	const replicaCounts = machines.map(
		(machine) => (inspect(machine, "files-blocks").copies as readonly unknown[] | undefined)?.length ?? 0,
	);
	const storedCount = replicaCounts.reduce((sum, count) => sum + count, 0);
	return [
		...(status.missing > 0 ? [`replicas missing at the end: ${status.missing}`] : []),
		...(storedCount === status.listed
			? []
			: [`replica count differs from the metadata: ${storedCount} stored, ${status.listed} listed`]),
	];
}

function findProblems(run: EndedRun, machines: readonly string[]): readonly string[] {
	const [databaseDump] = run.facts.exchangesWith("probe");
	const openResults = run.facts.exchangesWith("user").map(({ line, answer }) => `${line}: ${answer ?? "no answer"}`);
	return [
		...replicaProblems(run, machines),
		...findInconsistencies(parseProbeAnswer(databaseDump?.answer ?? "")),
		...openResults.filter((answer) => !/exactly as it was saved|: file not found|blocks are lost/.test(answer)),
	];
}

/** Corrupts or deletes blocks on the drives of one node. */
const damageCommands = (count: number) =>
	["rot 1", "rot 3", "scrap 0", "scrap 1"].map(
		(line) => (node: string) => (machineNames(count).includes(node) ? ([[0, `ask ${node} "${line}"`]] as const) : []),
	);

/** @param blocksConfig overrides for the configuration of the block servers */
export function filesUnderFaults(seed: number, blocksConfig: Config = {}): ClusterUnderTest {
	// An erasure-coded block needs nine nodes.
	const isCoded = seed % 8 === 0;
	const machines = machineNames(isCoded ? 10 : 4);
	const { plan, registry } = filesPlan({
		machines: machines.length,
		hasProbe: true,
		untilUs,
		capacityBytes: seed % 6 === 1 ? 30_000 : 1_000_000,
		lossRatio: (seed % 4) * 0.01,
		tornRatio: (seed % 3) * 0.3,
		readErrorRatio: (seed % 4) * 0.02,
		user: {
			workers: 2,
			files: 3,
			bytes: 6_000,
			think: "90ms",
			codeRatio: isCoded ? 0.5 : 0,
			patience: "700ms",
			lasts: `${healUs}us`,
		},
		blocks: blocksConfig,
		steward: { copies: 2 + (seed % 2), writeLease: "900ms" },
		story: [
			...metadataNodes.map((node) => [healUs, `set link probe ${node} lossRatio 0`] as const),
			[untilUs - 450_000, `ask probe "${metadataPrefixes.join(" ")}"`],
			...[0, 1, 2].map((file) => [untilUs - 400_000, `ask user "open folder/file-${file}"`] as const),
		],
	});
	return {
		plan,
		registry,
		nodes: [...machines, ...metadataNodes],
		linkOnlyTargets: ["user"],
		kinds: faultKinds,
		wipeable: machines,
		wipesMax: machines.length,
		adminCommands: [
			...damageCommands(machines.length),
			(node) => (machines.includes(node) ? [[0, `fail drive ${node} 0`]] : []),
		],
		fromUs: 500_000,
		healUs,
		faultDurationUsMax: 900_000,
		checkEndState: (run) => findProblems(run, machines),
	};
}

export const filesService: ServiceUnderTest = {
	name: "files",
	excludedFaults: "wiped disks on the three metadata nodes (docs/reference/os/raft.md)",
	cluster: (seed) => filesUnderFaults(seed),
};
