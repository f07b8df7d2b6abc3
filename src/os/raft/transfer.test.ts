/** Transfer of leadership: a test for each rule of the thesis. */
import { expect, test } from "vitest";
import { RaftCluster } from "../../../test/support/services/raft-cluster.ts";

const three = ["a", "b", "c"];
const isTold = (cluster: RaftCluster): boolean => cluster.inFlight.some(({ message }) => message.kind === "timeoutNow");

function handingOver(to = "b"): RaftCluster {
	const cluster = RaftCluster.withLeader(three);
	expect(cluster.server("a").raft.transfer(to)).toBe(true);
	cluster.flush("a");
	return cluster;
}

test("the successor receives TimeoutNow only when it has the complete log (thesis 3.10)", () => {
	const cluster = RaftCluster.withLeader(three);
	cluster.propose("a", "x");
	cluster.server("a").raft.transfer("b");
	cluster.flush("a");
	expect(isTold(cluster)).toBe(false);
	cluster.deliverBetween("a", "c");
	cluster.deliverBetween("c", "a");
	expect(isTold(cluster), "committed, but not at the successor").toBe(false);
	cluster.deliverBetween("a", "b");
	cluster.deliverBetween("b", "a");
	expect(isTold(cluster)).toBe(true);
});

test("during the transfer the leader refuses new commands (thesis 3.10)", () => {
	expect(handingOver().propose("a", "x")).toBe(false);
});

test("the successor starts an election without a pre-vote, and gets votes although the leader still works (thesis 3.10)", () => {
	const cluster = handingOver();
	cluster.deliverAll(({ message }) => {
		expect(message.kind).not.toBe("preVote");
		return true;
	});
	expect([cluster.leaders(), cluster.server("b").raft.term]).toEqual([["b"], 2]);
});

test("if the successor does not win within an election timeout, the leader continues (thesis 3.10)", () => {
	const cluster = handingOver();
	const untilUs = cluster.nowUs + 100;
	cluster.inFlight = cluster.inFlight.filter(({ message }) => message.kind !== "timeoutNow");
	while (cluster.nowUs < untilUs) {
		expect(cluster.propose("a", "x")).toBe(false);
		cluster.timeOut("a");
		cluster.deliverAll(({ message }) => message.kind !== "timeoutNow");
	}
	expect(cluster.propose("a", "x")).toBe(true);
});

test("only a leader can hand over leadership, and only to another voter (thesis 3.10)", () => {
	const cluster = RaftCluster.withLeader([...three, "d"], {}, three);
	cluster.change("a", { kind: "learner", node: "d" });
	cluster.deliverAll();
	expect(["a", "d", "b"].map((to) => cluster.server("a").raft.transfer(to))).toEqual([false, false, true]);
	expect(cluster.server("b").raft.transfer("c")).toBe(false);
});
