/** A leader readmits a wiped server. Random walks with wipes are in test/simulator/services/raft-walk.slow.test.ts. */
import { expect, test } from "vitest";
import { RaftCluster } from "../../../test/support/services/raft-cluster.ts";

const three = ["a", "b", "c"];

function heartbeats(cluster: RaftCluster, count: number, { leader = "a", among = three } = {}): void {
	for (let beat = 0; beat < count; beat++) {
		cluster.timeOut(leader);
		cluster.deliverAmong(among);
	}
}

/** `a` leads, and has heard of the new disk of `c`. */
function withWipedFollower(readmits = true): RaftCluster {
	const cluster = RaftCluster.withLeader(three, { readmits });
	cluster.propose("a", "x");
	cluster.deliverAll();
	cluster.wipe("c");
	heartbeats(cluster, 1);
	return cluster;
}

test("a wiped voter becomes a learner, and then a voter with its new disk", () => {
	const cluster = withWipedFollower();
	heartbeats(cluster, 1);
	expect(cluster.server("a").raft.members).toMatchObject({ voters: ["a", "b"], learners: ["c"] });
	expect(cluster.server("c").raft.hasLostDisk).toBe(true);
	heartbeats(cluster, 5);
	expect(cluster.formatLog("c")).toBe("1:noop 1:x 1:members 1:members");
	expect(cluster.server("c").raft.members).toMatchObject({ voters: three, learners: [], disks: { c: 2 } });
	cluster.elect("b", ["c"]);
});

test("without the option, it waits for an operator", () => {
	const cluster = withWipedFollower(false);
	heartbeats(cluster, 5);
	expect(cluster.formatLog("c")).toBe("1:noop 1:x");
});

test("it gets no vote before it has caught up (thesis 4.2.1)", () => {
	const cluster = withWipedFollower();
	heartbeats(cluster, 10, { among: ["a", "b"] });
	expect(cluster.server("a").raft.members.voters).toEqual(["a", "b"]);
	heartbeats(cluster, 3);
	expect(cluster.server("c").raft.hasLostDisk).toBe(false);
});

test("a new leader completes the readmission", () => {
	const cluster = withWipedFollower();
	heartbeats(cluster, 1, { among: ["a", "b"] });
	cluster.restart("a");
	cluster.elect("b", ["a"]);
	heartbeats(cluster, 4, { leader: "b" });
	expect(cluster.server("c").raft.hasLostDisk).toBe(false);
});

test("a server that is wiped again meanwhile is readmitted with its latest disk", () => {
	const cluster = withWipedFollower();
	heartbeats(cluster, 1);
	cluster.wipe("c");
	heartbeats(cluster, 6);
	expect(cluster.server("c").raft).toMatchObject({ hasLostDisk: false, members: { disks: { c: 3 } } });
});

test("a learner of the operator's stays one, even after a wipe", () => {
	const cluster = RaftCluster.withLeader(three, { readmits: true });
	cluster.change("a", { kind: "learner", node: "c" });
	cluster.wipe("c");
	heartbeats(cluster, 6);
	expect(cluster.server("a").raft.members).toMatchObject({ voters: ["a", "b"], learners: ["c"] });
});

test("a leader and a new disk commit nothing while a vote of the old disk can still elect another leader", () => {
	const cluster = RaftCluster.withLeader(three, { readmits: true, preVote: false, checkQuorum: false });
	cluster.nowUs += 200;
	cluster.timeOut("b");
	cluster.deliverBetween("b", "c");
	const lateVotes = cluster.inFlight.filter(({ from }) => from === "c");
	cluster.wipe("c");
	cluster.propose("a", "x");
	heartbeats(cluster, 6, { among: ["a", "c"] });
	for (const vote of lateVotes) cluster.deliver(vote);
	expect(cluster.server("b").raft.role).toBe("leader");
	expect(cluster.formatLog("b")).toBe("1:noop 2:noop");
	expect(cluster.server("a").raft.commit).toBe(1);
});
