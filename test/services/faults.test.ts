/**
 * Runs each service under random faults with a few seeds; `npm run faults -- SERVICE --seeds 2000` runs many. Services
 * with a safety rule removed show that the search can find bugs.
 */
import { afterEach, describe, expect, test, vi } from "vitest";
import type { InvariantResult } from "../../src/core/invariants.ts";
import type { NodeContext, ServiceRegistry } from "../../src/core/node-api.ts";
import { RaftState } from "../../src/os/raft/state.ts";
import { registry } from "../../src/os/registry.ts";
import type { ClusterUnderTest, ServiceUnderTest } from "../faults/cluster.ts";
import { FaultTally } from "../faults/fault-tally.ts";
import { problemKind, reproCommand, search, shrink } from "../faults/search.ts";
import { commitUnderFaults } from "../faults/services/commit.ts";
import { filesUnderFaults } from "../faults/services/files.ts";
import { pairUnderFaults } from "../faults/services/pair.ts";
import { quorumUnderFaults } from "../faults/services/quorum-store.ts";
import { changingMembership } from "../faults/services/raft.ts";
import { servicesNotTested, servicesUnderTest } from "../faults/services.ts";

/** A proxy of `real` with some properties overridden. */
function withOverrides<T extends object>(real: T, values: Partial<T>): T {
	return new Proxy(real, {
		get(target, key) {
			if (key in values) return values[key as keyof T];
			const value: unknown = Reflect.get(target, key, target);
			return typeof value === "function" ? value.bind(target) : value;
		},
	});
}

const defaultSeedCount = 8;
/** More seeds where fault timing matters most, fewer where runs are slow. */
const seedCounts: { readonly [service: string]: number } = {
	commit: 25,
	pair: 25,
	raft: 16,
	files: 4,
	films: 4,
	carts: 4,
	jobs: 4,
};

const tally = new FaultTally();
const tested = new Set<string>();
/** Invariants that were decided in at least one run. */
const decided = new Set<string>();
function onInvariantResults(results: readonly InvariantResult[]): void {
	for (const { name, undecided } of results) if (undecided === "") decided.add(name);
}

test.each(servicesUnderTest)("$name violates no invariant under faults", (service) => {
	const failures: string[] = [];
	for (let seed = 1; seed <= (seedCounts[service.name] ?? defaultSeedCount); seed++) {
		for (const { services } of service.cluster(seed).plan.nodes)
			for (const servicePlan of services) tested.add(servicePlan.service);
		const failure = search(service, seed, { observers: [tally], onInvariantResults });
		if (failure !== null)
			failures.push(`${failure.problems.join(", ")}\n${reproCommand(service.name, shrink(service, failure))}`);
	}
	expect(failures).toEqual([]);
});

test("each service is either tested or listed with a reason", () => {
	const misclassified = [...registry.keys()].filter((service) => tested.has(service) === service in servicesNotTested);
	expect(misclassified, "Add a cluster to test/faults/services.ts, or the reason why there is none").toEqual([]);
});

test("each invariant was decided in at least one run", () => {
	const invariants = [...tested].flatMap((service) => registry.get(service)?.invariants ?? []);
	expect(invariants.map(({ name }) => name).filter((name) => !decided.has(name))).toEqual([]);
});

test("faults of every kind happened in these runs", () => {
	expect(tally.rarerThan(10)).toEqual([]);
});

describe("the search finds a violation in", () => {
	afterEach(() => {
		vi.restoreAllMocks();
	});

	/** Whether one of 100 seeds violates the invariant. */
	function findsViolation(invariant: string, cluster: (seed: number) => ClusterUnderTest, firstSeed = 1): boolean {
		const service: ServiceUnderTest = { name: invariant, excludedFaults: "", cluster };
		for (let seed = firstSeed; seed < firstSeed + 100; seed++) {
			if (search(service, seed)?.problems.some((problem) => problemKind(problem) === invariant)) return true;
		}
		return false;
	}

	/** Lets services send before their writes are synced. */
	function withoutOutputCommit(cluster: ClusterUnderTest): ClusterUnderTest {
		const changed: ServiceRegistry = new Map(
			[...cluster.registry].map(([name, definition]) => [name, { ...definition, outputCommit: false }]),
		);
		return { ...cluster, registry: changed };
	}

	/** Pins the incarnation and the disk generation to 1, so that services cannot detect a wiped disk. */
	function withoutWipeDetection(cluster: ClusterUnderTest): ClusterUnderTest {
		const asFirstBoot = (ctx: NodeContext): NodeContext =>
			withOverrides(ctx, {
				incarnation: 1,
				drives: ctx.drives.map((drive) => withOverrides(drive, { generation: 1 })),
			});
		const changed: ServiceRegistry = new Map(
			[...cluster.registry].map(([name, definition]) => [
				name,
				{ ...definition, start: (ctx, config) => definition.start(asFirstBoot(ctx), config) },
			]),
		);
		return { ...cluster, registry: changed };
	}

	test.each<[what: string, invariant: string, cluster: (seed: number) => ClusterUnderTest, firstSeed?: number]>([
		[
			"Paxos Commit that answers before its disk has synced",
			"commit.atomic",
			(seed) => withoutOutputCommit(commitUnderFaults(seed, { protocol: "paxos" })),
		],
		[
			"voters that answer before their disks have synced",
			"pair.oneLeader",
			(seed) => withoutOutputCommit(pairUnderFaults(seed, "quorum")),
			41,
		],
		[
			"voters that do not notice a wiped disk",
			"pair.oneLeader",
			(seed) => withoutWipeDetection(pairUnderFaults(seed, "quorum")),
		],
		[
			"Paxos Commit that does not notice a wiped disk",
			"commit.atomic",
			(seed) => withoutWipeDetection(commitUnderFaults(seed, { protocol: "paxos" })),
		],
		[
			"Raft servers that do not notice a wiped disk",
			"raft.leaderCompleteness",
			(seed) => withoutWipeDetection(changingMembership(seed)),
		],
		[
			"stores of shopping carts that do not notice a wiped disk",
			"quorum.readsSeeWrites",
			(seed) => withoutWipeDetection(quorumUnderFaults(seed)),
		],
		[
			"shopping carts that are not synced",
			"quorum.nothingLost",
			(seed) => quorumUnderFaults(seed, { sync: "off" }),
			51,
		],
		["files that are not synced", "files.acknowledgedStands", (seed) => filesUnderFaults(seed, { sync: "off" })],
	])("%s", (_, invariant, cluster, firstSeed) => {
		expect(findsViolation(invariant, cluster, firstSeed)).toBe(true);
	});

	test("Raft servers that vote again after a wipe because they were removed and added before it", () => {
		/** Whether the committed entries say that the server was not a voter at some time. */
		const wasRemoved = ({ log, commit, self }: RaftState): boolean =>
			Array.from({ length: commit }, (_, index) => log.entryAt(index + 1)?.body).some(
				(body) => body?.kind === "members" && !body.members.voters.includes(self),
			);
		vi.spyOn(RaftState.prototype, "hasLostDisk", "get").mockImplementation(function (this: RaftState) {
			return this.disk > 1 && !wasRemoved(this);
		});
		// Also hides the new disk generation from the leader.
		vi.spyOn(RaftState.prototype, "send").mockImplementation(function (this: RaftState, to, message) {
			this.outbox.push({ to, message });
		});
		expect(findsViolation("raft.leaderCompleteness", changingMembership, 201)).toBe(true);
	});
});
