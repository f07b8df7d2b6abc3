/** Compaction: a test for each rule of the thesis. A longer sequence is test/simulator/scenarios/raft/snapshot.txt. */
import { describe, expect, test } from "vitest";
import { RaftCluster } from "../../../test/support/services/raft-cluster.ts";
import type { MessageOf } from "./types.ts";

const three = ["a", "b", "c"];
const bytes = (length: number): Uint8Array => Uint8Array.from({ length }, (_, i) => i % 251);

function piece(own: Partial<MessageOf<"snapshot">> = {}): MessageOf<"snapshot"> {
	const members = { voters: three, learners: [] };
	return {
		kind: "snapshot",
		term: 3,
		round: 1,
		index: 4,
		lastTerm: 2,
		members,
		offset: 0,
		data: bytes(0),
		done: true,
		...own,
	};
}

function hear(cluster: RaftCluster, message: MessageOf<"snapshot">): unknown {
	cluster.deliver({ from: "a", to: "b", message });
	return cluster.inFlight.pop()?.message;
}

test("a snapshot replaces the entries before it and contains the members at that index; later entries stay (thesis 5.1)", () => {
	const cluster = RaftCluster.withLeader([...three, "d"], {}, three);
	cluster.change("a", { kind: "learner", node: "d" });
	cluster.deliverAll();
	const { raft } = cluster.server("a");
	cluster.propose("a", "x");
	cluster.deliverAll();
	cluster.change("a", { kind: "voter", node: "d" });
	const snapshot = raft.compact(3, bytes(9));
	expect(snapshot).toMatchObject({ index: 3, term: 1, members: { voters: three, learners: ["d"] } });
	expect(cluster.formatLog("a")).toBe("[..3] 1:members");
	expect(raft.log.termAt(3), "the term of the last removed entry is still known").toBe(1);
	expect(() => raft.compact(4, bytes(0)), "only applied entries can be compacted").toThrow("only applied entries");
});

describe("InstallSnapshot", () => {
	test("a follower that needs a removed entry receives the snapshot, piece by piece (thesis 5.3)", () => {
		const cluster = RaftCluster.withLeader(three);
		cluster.propose("a", "x");
		cluster.deliverAmong(["a", "b"]);
		const a = cluster.server("a");
		a.raft.compact(2, bytes(300_000));
		const offsets: number[] = [];
		for (let beats = 0; beats < 4; beats++) {
			cluster.timeOut("a");
			cluster.deliverAll(({ message }) => {
				if (message.kind === "snapshot") offsets.push(message.offset);
				return true;
			});
		}
		expect(offsets).toEqual([0, 131_072, 262_144]);
		expect(cluster.server("c").stored.snapshot).toMatchObject({ index: 2, term: 1, data: bytes(300_000) });
		expect(cluster.server("c").raft.commit).toBe(2);
	});

	test("a lost piece is repeated after the next heartbeat (thesis 5.3)", () => {
		const cluster = RaftCluster.withLeader(three);
		cluster.propose("a", "x");
		cluster.deliverAmong(["a", "b"]);
		cluster.server("a").raft.compact(2, bytes(200_000));
		let pieces = 0;
		for (let beats = 0; beats < 8; beats++) {
			cluster.timeOut("a");
			// Every second piece is lost.
			cluster.deliverAll(
				({ message }) => message.kind !== "snapshot" || message.data.length === 0 || ++pieces % 2 === 0,
			);
		}
		expect(cluster.server("c").stored.snapshot.data).toEqual(bytes(200_000));
	});

	test("pieces are not repeated while heartbeats are unanswered, nor for a duplicated answer", () => {
		const cluster = RaftCluster.withLeader(three, { electionUs: 1_000 });
		cluster.propose("a", "x");
		cluster.deliverAmong(["a", "b"]);
		cluster.server("a").raft.compact(2, bytes(300_000));
		const offsets: number[] = [];
		cluster.onReady = (_, { messages }) => {
			for (const { message } of messages)
				if (message.kind === "snapshot" && message.data.length > 0) offsets.push(message.offset);
		};
		for (let roundTrips = 0; roundTrips < 5; roundTrips++) {
			for (let beats = 0; beats < 3; beats++) cluster.timeOut("a");
			cluster.deliverBetween("a", "c");
			cluster.inFlight.push(...cluster.inFlight.filter(({ from }) => from === "c"));
			cluster.deliverBetween("c", "a");
		}
		expect(offsets).toEqual([0, 131_072, 262_144]);
		expect(cluster.server("c").raft.commit).toBe(2);
	});

	test("pieces of different snapshots, or in the wrong order, are not joined (thesis figure 5.3)", () => {
		const cluster = new RaftCluster(three);
		expect(hear(cluster, piece({ data: bytes(10), done: false }))).toMatchObject({ kind: "snapshotReply", offset: 10 });
		expect(
			hear(cluster, piece({ offset: 20, data: bytes(10), done: true })),
			"a piece between is missing",
		).toMatchObject({ offset: 10 });
		expect(hear(cluster, piece({ index: 5, offset: 10, data: bytes(10), done: true })), "of another").toMatchObject({
			offset: 0,
		});
		expect(cluster.server("b").raft.commit).toBe(0);
	});

	test("the snapshot replaces a log with different entries (thesis figure 5.3)", () => {
		const cluster = new RaftCluster(three, {}, () => 0, three, { b: [1, 1, 1, 1, 1, 1] });
		expect(hear(cluster, piece())).toMatchObject({ kind: "appendReply", ok: true, index: 4 });
		expect([cluster.formatLog("b"), cluster.server("b").raft.commit, cluster.server("b").stored.entries]).toEqual([
			"[..4]",
			4,
			[],
		]);
	});

	test("entries after the snapshot stay if the log contains its last entry (thesis figure 5.3)", () => {
		const cluster = new RaftCluster(three, {}, () => 0, three, { b: [1, 1, 2, 2, 3] });
		expect(hear(cluster, piece())).toMatchObject({ kind: "appendReply", ok: true, index: 4 });
		const { raft } = cluster.server("b");
		expect([raft.log.snapshotIndex, raft.log.lastIndex, raft.commit]).toEqual([0, 5, 4]);
	});
});
