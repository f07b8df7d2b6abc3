/** Changes of members: a test for each rule of the thesis. Longer sequences are in test/simulator/scenarios/raft. */
import { describe, expect, test } from "vitest";
import { RaftCluster } from "../../../test/support/services/raft-cluster.ts";
import type { MemberChange } from "./membership.ts";

const three = ["a", "b", "c"];
const four = [...three, "d"];

/** `d` runs, but is no member. */
const withStranger = (): RaftCluster => RaftCluster.withLeader(four, {}, three);

describe("one server at a time", () => {
	test("a change is valid as soon as it is in the log, even before it is committed (thesis 4.1)", () => {
		const cluster = withStranger();
		cluster.change("a", { kind: "voter", node: "d" });
		const { raft } = cluster.server("a");
		expect([raft.members.voters, raft.quorum, raft.commit]).toEqual([four, 3, 1]);
		cluster.deliverBetween("a", "b");
		cluster.deliverBetween("b", "a");
		expect([raft.commit, cluster.server("b").raft.quorum], "two of four are not a majority").toEqual([1, 3]);
		cluster.deliverBetween("a", "c");
		cluster.deliverBetween("c", "a");
		expect(raft.commit).toBe(2);
	});

	test("a change is refused until the last one is committed (thesis 4.1)", () => {
		const cluster = withStranger();
		cluster.change("a", { kind: "learner", node: "d" });
		expect(cluster.change("a", { kind: "remove", node: "c" })).toBe(
			"another change of the members is not committed yet",
		);
		cluster.deliverAll();
		expect(cluster.change("a", { kind: "remove", node: "c" })).toBeNull();
	});

	test("no change is possible before the leader has committed an entry of its own term (correction of 2015)", () => {
		const cluster = withStranger();
		cluster.elect("b", ["c"]);
		expect(cluster.change("b", { kind: "voter", node: "d" })).toBe(
			"the leader has not committed an entry of its own term yet",
		);
		cluster.deliverAmong(["b", "c"]);
		expect(cluster.change("b", { kind: "voter", node: "d" })).toBeNull();
	});

	test("a change that is removed from the log is undone (thesis 4.1)", () => {
		const cluster = withStranger();
		cluster.change("a", { kind: "remove", node: "c" });
		cluster.inFlight = [];
		expect(cluster.server("a").raft.members.voters).toEqual(["a", "b"]);
		cluster.elect("b", ["c"]);
		cluster.deliverAll();
		cluster.timeOut("b");
		cluster.deliverAll();
		expect(cluster.server("a").raft.members.voters).toEqual(three);
	});

	test("only the leader changes members, and the last voter cannot be removed", () => {
		const cluster = RaftCluster.withLeader(["a"]);
		expect(cluster.change("a", { kind: "remove", node: "a" })).toBe("the last voter cannot be removed");
		expect(cluster.change("a", { kind: "voter", node: "a" })).toBe("this would change nothing");
		expect(withStranger().change("b", { kind: "voter", node: "d" })).toBe("this server is not the leader");
	});
});

test("a learner receives the log, but does not count for elections and commits (thesis 4.2.1)", () => {
	const cluster = withStranger();
	cluster.change("a", { kind: "learner", node: "d" });
	cluster.deliverAll();
	cluster.timeOut("a");
	cluster.deliverAll();
	expect(cluster.formatLog("d")).toBe(cluster.formatLog("a"));
	expect([cluster.server("a").raft.quorum, cluster.server("d").raft.wakeUs]).toEqual([2, Number.POSITIVE_INFINITY]);
	cluster.propose("a", "x");
	cluster.deliverAmong(["a", "d"]);
	expect(cluster.server("a").raft.commit, "a copy at the learner does not count").toBe(2);
	cluster.nowUs += 100;
	cluster.timeOut("b");
	expect(cluster.inFlight.some(({ to }) => to === "d")).toBe(false);
});

describe("a leader that is removed", () => {
	test("continues without counting itself until its removal is committed, then steps down (thesis 4.2.2)", () => {
		const cluster = RaftCluster.withLeader(four);
		const { raft } = cluster.server("a");
		expect(cluster.change("a", { kind: "remove", node: "a" })).toBeNull();
		cluster.deliverBetween("a", "b");
		cluster.deliverBetween("b", "a");
		expect([raft.role, raft.commit], "if it counted, it and b would be two of three").toEqual(["leader", 1]);
		cluster.deliverBetween("a", "c");
		cluster.deliverBetween("c", "a");
		expect([raft.role, raft.commit, raft.wakeUs]).toEqual(["follower", 2, Number.POSITIVE_INFINITY]);
	});

	test("can still win an election until its removal is committed, and may be the only one that can (thesis 4.2.2)", () => {
		const cluster = RaftCluster.withLeader(["a", "b"]);
		cluster.change("a", { kind: "remove", node: "a" });
		cluster.inFlight = [];
		cluster.restart("a");
		expect(cluster.server("a").raft.wakeUs).toBeLessThan(Number.POSITIVE_INFINITY);
		cluster.elect("a");
		cluster.deliverAll();
		expect(cluster.server("a").raft.role).toBe("follower");
		expect(cluster.server("b").raft.members.voters).toEqual(["b"]);
	});
});

test("a removed server that does not know it cannot disturb the others (thesis 4.2.3)", () => {
	for (const preVote of [true, false]) {
		const cluster = RaftCluster.withLeader(three, { preVote });
		cluster.change("a", { kind: "remove", node: "c" });
		cluster.deliverAmong(["a", "b"]);
		for (let times = 0; times < 5; times++) {
			cluster.timeOut("a");
			cluster.deliverAmong(["a", "b"]);
			cluster.server("c").raft.tick(cluster.nowUs + 1_000);
			cluster.flush("c");
			cluster.deliverAll();
		}
		expect(cluster.server("a").raft, `pre-vote ${preVote}`).toMatchObject({ role: "leader", term: 1 });
	}
});

describe("a server whose disk was wiped", () => {
	/** `a` changes the members, and all receive the change. */
	const change = (cluster: RaftCluster, ...changes: readonly MemberChange[]): void => {
		for (const each of changes) {
			expect(cluster.change("a", each)).toBeNull();
			cluster.deliverAll();
			cluster.timeOut("a");
			cluster.deliverAll();
		}
	};

	test("has no vote until it is added with its present disk", () => {
		const cluster = RaftCluster.withLeader(three);
		change(cluster, { kind: "remove", node: "c" }, { kind: "voter", node: "c" });
		cluster.wipe("c");
		cluster.timeOut("a");
		cluster.deliverAll();
		expect(cluster.formatLog("c"), "its log says that it was added with its first disk").toBe(cluster.formatLog("a"));
		expect(cluster.server("c").raft).toMatchObject({ hasLostDisk: true, wakeUs: Number.POSITIVE_INFINITY });
		change(cluster, { kind: "remove", node: "c" }, { kind: "voter", node: "c", disk: 2 });
		expect(cluster.server("c").raft.hasLostDisk).toBe(false);
		cluster.elect("c", ["b"]);
		cluster.wipe("b");
		cluster.wipe("c");
		expect(cluster.server("c").raft.hasLostDisk, "that was its second disk").toBe(true);
	});

	test("does not help a leader of an earlier term to commit", () => {
		const cluster = new RaftCluster(three);
		cluster.elect("a", ["b"]);
		const late = cluster.inFlight.filter(({ from, to }) => from === "a" && to === "c");
		cluster.inFlight = [];
		cluster.elect("b", ["c"]);
		cluster.deliverAmong(["b", "c"]);
		expect([cluster.server("b").raft.commit, cluster.formatLog("c")]).toEqual([1, "2:noop"]);
		cluster.wipe("c");
		for (const letter of late) cluster.deliver(letter);
		cluster.deliverAmong(["a", "c"]);
		expect([cluster.server("a").raft.commit, cluster.formatLog("c")], "c has lost term 2").toEqual([0, "1:noop"]);
	});
});
