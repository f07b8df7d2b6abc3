/**
 * Runs each service under the random faults of one seed; faults.slow.test.ts tries more, and `npm run faults -- SERVICE
 * --seeds 2000` many. Services with a safety rule removed show that the search can find bugs.
 */
import { afterEach, describe, expect, test, vi } from "vitest";
import type { NodeContext, ServiceRegistry } from "../../../src/core/node-api.ts";
import { RaftState } from "../../../src/os/raft/state.ts";
import { registry } from "../../../src/os/registry.ts";
import type { ClusterUnderTest, ServiceUnderTest } from "../faults/cluster.ts";
import { findFailures, problemKind, search, serviceNamesIn } from "../faults/search.ts";
import { commitUnderFaults } from "../faults/services/commit.ts";
import { databaseCluster } from "../faults/services/database.ts";
import { filesUnderFaults } from "../faults/services/files.ts";
import { pairUnderFaults } from "../faults/services/pair.ts";
import { paxosCluster } from "../faults/services/paxos.ts";
import { quorumUnderFaults } from "../faults/services/quorum-store.ts";
import { changingMembership } from "../faults/services/raft.ts";
import { cacheCluster, queueCluster } from "../faults/services/shop.ts";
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

test.each(servicesUnderTest)("$name violates no invariant under faults", (service) => {
	expect(findFailures(service, [1])).toEqual([]);
});

/** Clusters vary with the seed. These seeds reach all their services. */
const clusterSeeds = [1, 2, 3, 4, 5, 6, 7, 8];

test("each service is either tested or listed with a reason", () => {
	const tested = new Set(servicesUnderTest.flatMap((service) => serviceNamesIn(service, clusterSeeds)));
	const misclassified = [...registry.keys()].filter((service) => tested.has(service) === service in servicesNotTested);
	expect(misclassified, "Add a cluster to test/simulator/faults/services.ts, or the reason why there is none").toEqual(
		[],
	);
});

describe("the search finds a violation in", () => {
	afterEach(() => {
		vi.restoreAllMocks();
	});

	/**
	 * Whether one of 100 seeds violates the invariant.
	 * @param firstSeed one that is known to, so that the search is long only after a change to the generator
	 */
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
			"Paxos acceptors that forget their promises in a crash",
			"paxos.agreement",
			(seed) => paxosCluster(seed, { acceptor: { promises: "memory" } }),
			31,
		],
		[
			"Paxos acceptors that answer before their disks have synced",
			"paxos.agreement",
			(seed) => withoutOutputCommit(paxosCluster(seed)),
			5,
		],
		[
			"Paxos proposers that ignore the values in their promises",
			"paxos.agreement",
			(seed) => paxosCluster(seed, { proposer: { mistake: "own-value" } }),
		],
		[
			"voters that answer before their disks have synced",
			"pair.oneLeader",
			(seed) => withoutOutputCommit(pairUnderFaults(seed, "quorum")),
			42,
		],
		[
			"voters that do not notice a wiped disk",
			"pair.oneLeader",
			(seed) => withoutWipeDetection(pairUnderFaults(seed, "quorum")),
			9,
		],
		[
			"Paxos Commit that does not notice a wiped disk",
			"commit.atomic",
			(seed) => withoutWipeDetection(commitUnderFaults(seed, { protocol: "paxos" })),
			5,
		],
		[
			"Raft servers that do not notice a wiped disk",
			"raft.leaderCompleteness",
			(seed) => withoutWipeDetection(changingMembership(seed)),
			10,
		],
		[
			"stores of shopping carts that do not notice a wiped disk",
			"quorum.readsSeeWrites",
			(seed) => withoutWipeDetection(quorumUnderFaults(seed)),
			10,
		],
		[
			"shopping carts that are not synced",
			"quorum.nothingLost",
			(seed) => quorumUnderFaults(seed, { sync: "off" }),
			62,
		],
		[
			"a database in which one replica confirms a write",
			"db.noLostWrite",
			(seed) => databaseCluster(seed, { server: { acknowledge: "one-replica" } }),
			12,
		],
		[
			"a database that promotes a replica that is not in sync",
			"db.noLostWrite",
			(seed) => databaseCluster(seed, { monitor: { promote: "most-advanced" } }),
			14,
		],
		[
			"a database that does not confirm its reads",
			"db.linearizable",
			(seed) => databaseCluster(seed, { server: { confirmReads: "off" } }),
			30,
		],
		[
			"a database that repeats retried writes",
			"db.linearizable",
			(seed) => databaseCluster(seed, { server: { deduplicate: "off" } }),
			3,
		],
		[
			"a database that answers before its disks have synced",
			"db.linearizable",
			(seed) => withoutOutputCommit(databaseCluster(seed)),
		],
		["a cache without leases", "cache.freshReads", (seed) => cacheCluster(seed, { leases: "off" })],
		["a TTL above the limit", "cache.boundedStaleness", (seed) => cacheCluster(seed, { staleLimit: "100ms" }), 3],
		["workers that acknowledge first", "queue.noLostMessage", (seed) => queueCluster(seed, { acknowledge: "before" })],
		["workers that are not idempotent", "queue.noDuplicate", (seed) => queueCluster(seed, { idempotent: "off" })],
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
		expect(findsViolation("raft.leaderCompleteness", changingMembership, 213)).toBe(true);
	});
});
