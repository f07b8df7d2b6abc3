/** Reads without a log entry: a test for each rule of the thesis. */
import { describe, expect, test } from "vitest";
import { RaftCluster } from "../../../test/support/services/raft-cluster.ts";
import type { ReadPermit } from "./types.ts";

const three = ["a", "b", "c"];

/** Records all permissions to read. */
function noted(cluster: RaftCluster): ReadPermit[] {
	const permits: ReadPermit[] = [];
	cluster.onReady = (_name, { reads }) => permits.push(...reads.map(({ id, index }) => ({ id, index })));
	return permits;
}

function ask(cluster: RaftCluster, name: string, id: number, byLease = false): void {
	cluster.server(name).raft.read(id, byLease, cluster.nowUs);
	cluster.flush(name);
}

describe("by a round of heartbeats", () => {
	test("a read waits until a majority has acknowledged a later broadcast, and sees at least what was committed when it arrived (thesis 6.4)", () => {
		const cluster = RaftCluster.withLeader(three);
		const permits = noted(cluster);
		ask(cluster, "a", 1);
		expect(
			cluster.inFlight.map(({ to, message }) => [to, message.kind]),
			"at once, not at the next heartbeat",
		).toEqual([
			["b", "append"],
			["c", "append"],
		]);
		expect(permits).toEqual([]);
		cluster.deliverBetween("a", "b");
		cluster.deliverBetween("b", "a");
		expect(permits).toEqual([{ id: 1, index: 1 }]);
	});

	test("acknowledgements of earlier broadcasts do not count for a read (thesis 6.4)", () => {
		const cluster = RaftCluster.withLeader(three);
		const permits = noted(cluster);
		cluster.timeOut("a");
		ask(cluster, "a", 1);
		const [early, late] = cluster.inFlight.filter(({ to }) => to === "b");
		cluster.inFlight = [];
		cluster.deliver(early as NonNullable<typeof early>);
		cluster.deliverBetween("b", "a");
		expect(permits).toEqual([]);
		cluster.deliver(late as NonNullable<typeof late>);
		cluster.deliverBetween("b", "a");
		expect(permits).toEqual([{ id: 1, index: 1 }]);
	});

	test("a leader answers no read before it has committed an entry of its own term (thesis 6.4)", () => {
		const cluster = RaftCluster.withLeader(three);
		cluster.propose("a", "x");
		cluster.deliverAll();
		cluster.elect("b", ["c"]);
		const permits = noted(cluster);
		// b does not know that x is committed, so its answer would be outdated.
		expect(cluster.server("b").raft.commit).toBe(1);
		ask(cluster, "b", 1);
		cluster.deliver({ from: "c", to: "b", message: { kind: "appendReply", term: 2, round: 99, ok: true, index: 2 } });
		expect(permits, "c does not have the leader's entry").toEqual([]);
		cluster.deliverAll();
		expect(permits).toEqual([{ id: 1, index: 3 }]);
	});

	test("a follower and a leader that was replaced refuse the read (thesis 6.4)", () => {
		const cluster = RaftCluster.withLeader(three);
		const permits = noted(cluster);
		ask(cluster, "b", 1);
		ask(cluster, "a", 2);
		cluster.inFlight = [];
		cluster.elect("b", ["c"]);
		cluster.deliverAll();
		expect(permits).toEqual([
			{ id: 1, index: -1 },
			{ id: 2, index: -1 },
		]);
	});
});

describe("by the lease", () => {
	/** The leader's last broadcast was acknowledged now. Can it answer alone after this time? */
	function answersAlone(driftBoundRatio: number, afterUs: number): boolean {
		const cluster = RaftCluster.withLeader(three, { driftBoundRatio });
		cluster.timeOut("a");
		cluster.deliverAll();
		const permits = noted(cluster);
		cluster.nowUs += afterUs;
		ask(cluster, "a", 1, true);
		return permits.length > 0;
	}

	test("it lasts while the servers that acknowledged it would not vote, minus the maximum drift of clocks (thesis 6.4.1)", () => {
		expect([answersAlone(0, 99), answersAlone(0, 100)]).toEqual([true, false]);
		expect([answersAlone(0.1, 89), answersAlone(0.1, 90)]).toEqual([true, false]);
	});

	test("it ends for good when leadership is handed over, because the successor can receive that message much later (thesis 6.4.1)", () => {
		const cluster = RaftCluster.withLeader(three);
		const { raft } = cluster.server("a");
		raft.transfer("b");
		cluster.flush("a");
		const permits = noted(cluster);
		ask(cluster, "a", 1, true);
		expect(permits).toEqual([]);
		const word = cluster.inFlight.find(({ message }) => message.kind === "timeoutNow");
		const untilUs = cluster.nowUs + 150;
		while (cluster.nowUs < untilUs) {
			cluster.timeOut("a");
			cluster.deliverAll(({ message }) => message.kind !== "timeoutNow");
		}
		cluster.deliver(word as NonNullable<typeof word>);
		cluster.deliverAmong(["b", "c"]);
		expect(cluster.leaders(), "of two terms").toEqual(["a", "b"]);
		permits.length = 0;
		ask(cluster, "a", 2, true);
		expect(permits).toEqual([]);
	});
});
