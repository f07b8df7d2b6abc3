/**
 * Jobs that resume from checkpoints. Nodes k1 to k3 hold the database and the file metadata; three others run jobs and
 * store checkpoints on two drives each, or in the database. A user starts jobs from a shell. At the end every job must
 * have finished with the right result, no step may have taken effect twice, and no checkpoint may remain.
 */
import {
	checkFinalState,
	jobsPlan,
	jobsRecoveryUsMax,
	jobsRegistry,
	workerNodes,
	wrongAnswers,
} from "../../../support/services/jobs-faults.ts";
import { type ClusterUnderTest, faultKinds, type ServiceUnderTest } from "../cluster.ts";

const healUs = 1_900_000;
const untilUs = healUs + jobsRecoveryUsMax + 1_000_000;

function shellCommands(seed: number, hasFiles: boolean) {
	const moveTarget = workerNodes[seed % workerNodes.length] as string;
	return [
		[300_000, "run primes 400000"],
		[450_000, "run collatz 8000"],
		[900_000, "run primes 300000"],
		...(seed % 5 === 0 ? ([[600_000, `move 1 ${moveTarget}`]] as const) : []),
		...(seed % 7 === 0 ? ([[1_100_000, "kill 2"]] as const) : []),
		...(hasFiles ? ([[untilUs - 1_000_000, "ls"]] as const) : []),
	] as const;
}

function cluster(seed: number): ClusterUnderTest {
	const hasFiles = seed % 4 !== 0;
	const plan = jobsPlan({
		lines: shellCommands(seed, hasFiles),
		story: [],
		jobs: { checkpointSteps: seed % 4, stragglerFactor: seed % 3 === 0 ? 3 : 6 },
		hasFiles,
		untilUs,
		lossRatio: (seed % 4) * 0.01,
		tornRatio: (seed % 3) * 0.3,
		readErrorRatio: (seed % 5) * 0.02,
		capacityBytes: seed % 6 === 1 ? 20_000 : 1_000_000,
	});
	const metadataNodes = ["k1", "k2", "k3"];
	return {
		plan,
		registry: jobsRegistry,
		nodes: [...workerNodes, ...metadataNodes],
		linkOnlyTargets: ["user"],
		kinds: faultKinds,
		wipeable: workerNodes,
		wipesMax: workerNodes.length,
		adminCommands: ["rot 2", "scrap 0", "scrap 1"].map(
			(line) => (node: string) => (hasFiles && !metadataNodes.includes(node) ? [[0, `ask ${node} "${line}"`]] : []),
		),
		fromUs: 350_000,
		healUs,
		faultDurationUsMax: 900_000,
		checkEndState: ({ facts }) => [
			...checkFinalState(facts.exchangesWith("probe")[0]?.answer ?? ""),
			...wrongAnswers(facts.exchangesWith("user")),
		],
	};
}

export const jobsService: ServiceUnderTest = {
	name: "jobs",
	excludedFaults: "wiped disks on the three database nodes (docs/reference/os/raft.md)",
	runsMax: 1,
	cluster,
};
