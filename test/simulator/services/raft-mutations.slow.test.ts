/**
 * Mutation tests: breaks one Raft rule at a time and shows that the property that depends on it then fails, on random
 * walks of the pure core (checked against the servers' logs), in store runs under faults (checked by the lab
 * invariants) or in a scripted scenario. The mutations replace rules of src/os/raft/safety.ts, shrink the quorum,
 * overwrite log entries or lose persisted state.
 */
import { afterEach, expect, test, vi } from "vitest";
import { entriesAppended, type Link } from "../../../src/os/raft/fact-names.ts";
import { raftInvariants } from "../../../src/os/raft/invariants.ts";
import { RaftLog } from "../../../src/os/raft/log.ts";
import type * as Safety from "../../../src/os/raft/safety.ts";
import type { RaftOptions } from "../../../src/os/raft/types.ts";
import { emptyCluster } from "../../support/kernel/empty-cluster.ts";
import { RaftCluster } from "../../support/services/raft-cluster.ts";
import { type Mutations, walk } from "../../support/services/raft-walk.ts";
import { type StoreLab, serverNames, storePlan, storeRegistry } from "../../support/services/store-run.ts";
import type { FaultKind } from "../faults/cluster.ts";
import { runUnderFaults } from "../faults/run.ts";
import { problemKind } from "../faults/search.ts";

type Rules = typeof Safety;

/** Replacements for rules. */
const mutated = vi.hoisted((): { rules: Partial<Rules> } => ({ rules: {} }));

vi.mock("../../../src/os/raft/safety.ts", async (load) => {
	const real = await load<Rules>();
	const names = Object.keys(real) as (keyof Rules)[];
	const activeRule = (name: keyof Rules) => (mutated.rules[name] ?? real[name]) as (...args: unknown[]) => unknown;
	return Object.fromEntries(names.map((name) => [name, (...args: unknown[]) => activeRule(name)(...args)]));
});

afterEach(() => {
	mutated.rules = {};
	vi.restoreAllMocks();
});

/** Whether a property is the first to fail on one of the random walks. */
function failsOnWalks(
	property: string,
	walkCount: number,
	options: Partial<RaftOptions> = {},
	walkOptions: Mutations & { readonly steps?: number } = {},
): boolean {
	for (let seed = 1; seed <= walkCount; seed++)
		if (walk(seed, { ...options, unsafe: true }, walkOptions)?.startsWith(`${property}:`)) return true;
	return false;
}

const timing = { electionTimeout: "60ms", heartbeat: "20ms" };
/** The same majority rule, but an explicit `quorum` turns off the servers' own assertions. */
const withoutAssertions = { ...timing, quorum: 2 };
const load = { clients: 4, think: "5ms", keys: 2, patience: "600ms" };

/** @returns the invariants that a run of the store with faults violates */
function violatedInvariants(seed: number, lab: StoreLab, kinds: readonly FaultKind[]): readonly string[] {
	const plan = storePlan({ untilUs: 2_400_000, lossRatio: 0.02, load, ...lab });
	const cluster = { plan, registry: storeRegistry, nodes: serverNames(3), kinds, fromUs: 30_000, healUs: 2_000_000 };
	return runUnderFaults({ cluster, seed }).problems.map(problemKind);
}

/** Whether one of the runs violates the invariant. */
function failsInRuns(
	invariant: string,
	runCount: number,
	store: NonNullable<StoreLab["store"]>,
	kinds: readonly FaultKind[],
): boolean {
	for (let seed = 1; seed <= runCount; seed++)
		if (violatedInvariants(seed, { store }, kinds).includes(invariant)) return true;
	return false;
}

const networkFaults: readonly FaultKind[] = ["isolate", "partition", "loss", "oneWay"];
const allFaults: readonly FaultKind[] = ["crash", "powerCut", ...networkFaults];

test("election safety fails, and is detected, when a server votes more than once in a term (thesis 3.4)", () => {
	mutated.rules = { isFreeToVoteFor: () => true };
	expect(failsOnWalks("election safety", 50)).toBe(true);
	expect(failsInRuns("raft.electionSafety", 60, withoutAssertions, allFaults)).toBe(true);
});

test("election safety fails, and is detected, when half of the votes are enough (thesis 3.4)", () => {
	mutated.rules = { majorityOf: (count) => Math.floor(count / 2) };
	expect(failsOnWalks("election safety", 100)).toBe(true);
	mutated.rules = {};
	expect(failsInRuns("raft.electionSafety", 60, { ...timing, quorum: 1, preVote: "off" }, networkFaults)).toBe(true);
});

test.each([false, true])(
	"election safety fails only if a crash loses a vote (thesis 3.8); vote lost: %s",
	(losesVote) => {
		const cluster = new RaftCluster(["a", "b", "c"], { preVote: false, unsafe: true });
		cluster.nowUs = 100;
		cluster.timeOut("a");
		cluster.timeOut("c");
		cluster.deliverBetween("a", "b");
		cluster.deliverBetween("b", "a");
		const b = cluster.server("b");
		if (losesVote) b.stored = { ...b.stored, hardState: { ...b.stored.hardState, vote: null } };
		cluster.restart("b");
		cluster.deliverBetween("c", "b");
		cluster.deliverBetween("b", "c");
		const leaders = cluster.leaders();
		expect(leaders).toEqual(losesVote ? ["a", "c"] : ["a"]);
		expect(leaders.map((name) => cluster.server(name).raft.term)).toEqual(leaders.map(() => 1));
	},
);

test("leader append-only fails, and is detected, when a leader replaces one of its own entries (thesis 3.5)", () => {
	expect(failsOnWalks("leader append-only", 50, {}, { leaderOverwrites: true })).toBe(true);
});

test("leader append-only fails, and is detected, when a leader writes the end of its log to the disk again (thesis 3.5)", () => {
	const { takeUnstable } = RaftLog.prototype;
	let callCount = 0;
	vi.spyOn(RaftLog.prototype, "takeUnstable").mockImplementation(function (this: RaftLog) {
		const unstable = takeUnstable.call(this);
		const last = unstable === null ? undefined : this.entryAt(unstable.after);
		if (unstable === null || last === undefined || ++callCount % 20 !== 0) return unstable;
		return { after: unstable.after - 1, entries: [last, ...unstable.entries] };
	});
	expect(violatedInvariants(1, { store: timing }, ["crash"])).toEqual(["raft.leaderAppendOnly"]);
});

test("log matching fails, and is detected, when a follower does not compare the previous entry (thesis 3.5)", () => {
	mutated.rules = { hasEntry: (log, { index }) => log.termAt(index) !== undefined };
	expect(failsOnWalks("log matching", 400)).toBe(true);
	const logMatching = raftInvariants.find(({ name }) => name === "raft.logMatching")?.start(emptyCluster);
	const appends = (node: string, links: readonly Link[]) =>
		logMatching?.onFact({ node, atUs: 0, name: entriesAppended, value: { after: 0, links } });
	expect(
		appends("a", [
			[1, 10],
			[3, 11],
		]),
	).toBeNull();
	expect(
		appends("b", [
			[2, 20],
			[3, 21],
		]),
	).toContain("a and b both have an entry 2 of term 3");
});

test("leader completeness fails, and is detected, when servers vote for candidates with shorter logs (thesis 3.6.1)", () => {
	mutated.rules = { isUpToDate: () => true };
	expect(failsOnWalks("leader completeness", 50)).toBe(true);
	expect(failsInRuns("raft.leaderCompleteness", 100, withoutAssertions, allFaults)).toBe(true);
});

test("leader completeness fails, and is detected, when an entry of an older term is committed by counting copies (thesis 3.6.2)", () => {
	mutated.rules = { isCommittedByCount: () => true };
	expect(failsOnWalks("leader completeness", 500, { batchEntries: 1, preVote: false }, { steps: 1_500 })).toBe(true);
});

test("leader completeness fails, and is detected, when an entry is lost in a crash (thesis 3.8)", () => {
	expect(failsOnWalks("leader completeness", 400, {}, { forgetEntries: true })).toBe(true);
	expect(failsInRuns("raft.leaderCompleteness", 12, { ...timing, sync: "off" }, ["crash", "powerCut"])).toBe(true);
});

test("state-machine safety fails, and is detected, when half of the copies are enough (thesis 3.6.3)", () => {
	mutated.rules = { majorityOf: (count) => Math.floor(count / 2) };
	expect(failsOnWalks("state-machine safety", 50)).toBe(true);
	mutated.rules = {};
	expect(failsInRuns("raft.stateMachineSafety", 60, { ...timing, quorum: 1 }, networkFaults)).toBe(true);
});

test("state-machine safety fails, and is detected, when members change before the leader has committed an entry of its own term (correction of 2015)", () => {
	// The example of Ongaro's report: only e receives a's change, only c receives b's, and the two majorities share no
	// server.
	const runScenario = (): RaftCluster => {
		const cluster = new RaftCluster(["a", "b", "c", "d", "e"], { preVote: false, unsafe: true }, () => 0, [
			"a",
			"b",
			"c",
			"d",
		]);
		cluster.elect("a");
		cluster.deliverAll();
		cluster.change("a", { kind: "voter", node: "e" });
		cluster.timeOut("a");
		cluster.deliverAmong(["a", "e"]);
		cluster.elect("b", ["c", "d"]);
		cluster.change("b", { kind: "remove", node: "a" });
		cluster.deliverAmong(["b", "c"]);
		cluster.restart("a");
		cluster.elect("a", ["d", "e"]);
		cluster.deliverAmong(["a", "d", "e"]);
		return cluster;
	};
	const withRule = runScenario();
	expect(withRule.server("b").raft.members.voters).toContain("a");
	expect(withRule.hasConflictingCommits("a", "b")).toBe(false);
	mutated.rules = {
		changeRejectionReason: ({ changeIndex, commit }) => (changeIndex > commit ? "another change is under way" : null),
	};
	const withoutRule = runScenario();
	expect(withoutRule.server("b").raft.members.voters).toEqual(["b", "c", "d"]);
	expect(withoutRule.hasConflictingCommits("a", "b")).toBe(true);
});

test("state-machine safety fails, and is detected, when two servers are added at once (thesis 4.1)", () => {
	const runScenario = (): RaftCluster => {
		const cluster = new RaftCluster(["a", "b", "c", "d", "e"], { preVote: false, unsafe: true }, () => 0, [
			"a",
			"b",
			"c",
		]);
		cluster.elect("a");
		cluster.deliverAll();
		for (const node of ["d", "e"]) cluster.change("a", { kind: "voter", node });
		cluster.timeOut("a");
		cluster.deliverAmong(["a", "d", "e"]);
		cluster.elect("b", ["c"]);
		cluster.deliverAmong(["b", "c"]);
		return cluster;
	};
	expect(runScenario().hasConflictingCommits("a", "b")).toBe(false);
	mutated.rules = {
		changeRejectionReason: ({ hasCommittedInTerm }) => (hasCommittedInTerm ? null : "nothing of its own"),
	};
	expect(runScenario().hasConflictingCommits("a", "b")).toBe(true);
});

test("an acknowledged write is lost, and this is detected, when a server replies before its disk is synced (thesis 3.8)", () => {
	expect(failsInRuns("store.linearizable", 12, { ...timing, sync: "off" }, ["crash", "powerCut"])).toBe(true);
});

test("an acknowledged write is lost, and this is detected, when a quorum of one lets both sides of a partition commit (thesis 3.5)", () => {
	expect(failsInRuns("store.linearizable", 12, { ...timing, quorum: 1 }, ["isolate", "partition"])).toBe(true);
});

test("an acknowledged write is lost, and this is detected, when servers vote for candidates with shorter logs (thesis 3.6.1)", () => {
	mutated.rules = { isUpToDate: () => true };
	expect(failsInRuns("store.linearizable", 100, withoutAssertions, allFaults)).toBe(true);
});

test("control: with no rule broken, random walks and store runs violate no invariant", () => {
	for (let seed = 1; seed <= 200; seed++) expect(walk(seed, { unsafe: true }), `walk ${seed}`).toBeNull();
	for (let seed = 1; seed <= 20; seed++)
		expect(violatedInvariants(seed, { store: withoutAssertions }, allFaults), `run ${seed}`).toEqual([]);
});
