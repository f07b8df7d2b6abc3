/** The Raft store. Half of the runs include membership changes and may wipe one disk. */
import { answerReceived, requestSent } from "../../../../src/os/store/fact-names.ts";
import { type StoreLab, serverNames, storePlan, storeRegistry } from "../../../support/services/store-run.ts";
import { type ClusterUnderTest, type EndedRun, faultKinds, type ServiceUnderTest } from "../cluster.ts";
import type { PublishedFact } from "../fact-list.ts";

const healUs = 900_000;
/** From this time on, every request must be answered promptly. */
const settledUs = healUs + 700_000;
const untilUs = settledUs + 500_000;

/** Removes the server and adds it again. The commands go to all servers, because only the leader accepts them. */
function readmit(name: string, names: readonly string[]): readonly (readonly [number, string])[] {
	return names.flatMap((target) => [
		[0, `ask ${target} "remove ${name}"`] as const,
		[60_000, `ask ${target} "voter ${name}"`] as const,
	]);
}

/** At the end every request must be answered, exactly one server must lead, and all servers must have the same data. */
function findProblems({ facts, inspect }: EndedRun, names: readonly string[]): readonly string[] {
	const requestId = ({ node, value }: PublishedFact<typeof answerReceived | typeof requestSent>): string =>
		`${node} ${value.id}`;
	const answered = new Set(facts.of(answerReceived).map(requestId));
	const lateRequests = facts.of(requestSent).filter(({ atUs }) => atUs > settledUs);
	const unanswered = lateRequests.filter((call) => !answered.has(requestId(call)));
	const states = names.map((name) => inspect(name, "store"));
	const leaderCount = states.filter(({ role }) => role === "leader").length;
	const endStates = new Set(
		states.map(({ term, commit, lastIndex, version }) => `${term} ${commit} ${lastIndex} ${version}`),
	);
	return [
		...(lateRequests.length === 0 ? ["no requests were sent after healing"] : []),
		...(unanswered.length === 0
			? []
			: [`unanswered requests after healing: ${unanswered.length} of ${lateRequests.length}`]),
		...(leaderCount === 1 ? [] : [`leader count at the end is not 1: ${leaderCount}`]),
		...(endStates.size === 1 ? [] : [`server states differ at the end: ${[...endStates].join("; ")}`]),
	];
}

const loadConfig = { clients: 2, think: "12ms", keys: 2, patience: "600ms", lasts: `${untilUs - 200_000}us` };

function errorRates(seed: number): StoreLab {
	return {
		untilUs,
		lossRatio: (seed % 5) * 0.02,
		tornRatio: (seed % 3) * 0.3,
		readErrorRatio: (seed % 4) * 0.05,
		syncUs: seed % 3 === 0 ? 6_000 : 1_000,
	};
}

/** Fixed membership and no wiped disks. The cluster must recover fully. */
function fixedMembership(seed: number): ClusterUnderTest {
	const names = serverNames(seed % 4 === 1 ? 5 : 3);
	const store = { electionTimeout: "60ms", heartbeat: "20ms", compactEntries: 5 + (seed % 7) * 10 };
	const plan = storePlan({ ...errorRates(seed), servers: names.length, store, load: loadConfig });
	return {
		plan,
		registry: storeRegistry,
		nodes: names,
		kinds: faultKinds,
		fromUs: 100_000,
		healUs,
		checkEndState: (run) => findProblems(run, names),
	};
}

/**
 * One of three servers is removed and added again, and may later lose its disk. It catches up one entry at a time and
 * syncs slowly, so the next fault often finds it with a partial log.
 */
export function changingMembership(seed: number): ClusterUnderTest {
	const names = serverNames(3);
	const readmitted = names[seed % names.length] as string;
	const store = { electionTimeout: "150ms", heartbeat: "40ms", batchEntries: 1 };
	const story = readmit(readmitted, names).map(([afterUs, line]) => [400_000 + afterUs, line] as const);
	const plan = storePlan({ ...errorRates(seed), store, load: loadConfig, story });
	const nodes = plan.nodes.map((node) =>
		node.name === readmitted ? { ...node, disk: { ...node.disk, syncUs: 5_000 } } : node,
	);
	return {
		plan: { ...plan, nodes },
		registry: storeRegistry,
		nodes: names,
		kinds: faultKinds,
		wipesMax: 1,
		wipeable: [readmitted],
		adminCommands: [(name) => readmit(name, names)],
		fromUs: 550_000,
		healUs: untilUs - 200_000,
	};
}

export const raftService: ServiceUnderTest = {
	name: "raft",
	excludedFaults: "wiped disks on more than a minority, and Byzantine servers (docs/reference/os/raft.md)",
	cluster: (seed) => (seed % 2 === 0 ? changingMembership(seed) : fixedMembership(seed)),
};
