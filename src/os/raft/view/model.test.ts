/** Tests the Raft view model. */
import { expect, test } from "vitest";
import { tinyPlan } from "../../../../test/support/kernel/tiny-plan.ts";
import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { findLeader, raftFacts, readServerRows } from "./model.ts";

const server = { services: ["store"] };
const names: readonly string[] = raftFacts;
const plan = { ...tinyPlan({ nodes: { a: server, b: server }, links: [] }, new Map([["store", {} as never]])), names };
let index = 0;
const fact = (node: number, name: string, value: FactEntry["value"], atUs = 0): FactEntry => ({
	node,
	name: names.indexOf(name),
	key: "",
	index: index++,
	atUs,
	value,
});
const readRows = (facts: readonly FactEntry[], { atUs = 0, down = -1 } = {}) =>
	readServerRows({
		plan,
		atUs,
		facts,
		statusOf: (node) => (node === down ? "down" : "up"),
		nameOf: ({ name }) => plan.names[name] ?? "",
	});

const facts = [
	fact(0, "raft.recovered", { index: 0, chain: 0, links: [] }),
	fact(1, "raft.recovered", {
		index: 4,
		chain: 9,
		links: [
			[2, 1],
			[3, 2],
		],
	}),
	fact(0, "raft.server", { role: "leader", term: 3, vote: "a", leader: "a", votes: ["a", "b"], quorum: 2 }),
	fact(0, "raft.appended", { after: 6, links: [[3, 7]], tail: [2, 3, 3] }),
	fact(0, "raft.committed", { index: 6, chain: 1, term: 3 }),
	fact(0, "raft.marks", { followers: [["b", 6, 7]] }),
	fact(1, "raft.waiting", { inUs: 90_000 }, 1_000),
];

test("shows the recovered log tail until entries are appended", () => {
	const [a, b] = readRows(facts);
	expect(a).toMatchObject({
		lastIndex: 7,
		terms: [2, 3, 3],
		commitIndex: 6,
		role: "leader",
		voters: ["a", "b"],
		quorum: 2,
	});
	expect(b).toMatchObject({ lastIndex: 6, terms: [2, 3], commitIndex: 0 });
	expect(findLeader(readRows(facts))?.name).toBe("a");
});

test("measures lag against the longest log, not the visible range", () => {
	expect(readRows(facts).map(({ entriesBehind }) => entriesBehind)).toEqual([0, 1]);
	const shortLogs = [
		fact(0, "raft.recovered", { index: 0, chain: 0, links: [[1, 1]] }),
		fact(1, "raft.recovered", { index: 0, chain: 0, links: [] }),
	];
	expect(readRows(shortLogs).map(({ lastIndex, entriesBehind }) => [lastIndex, entriesBehind])).toEqual([
		[1, 0],
		[0, 1],
	]);
});

test("a follower shows its match and next index and counts down to its election", () => {
	expect(readRows(facts, { atUs: 31_000 })[1]).toMatchObject({ progress: { match: 6, next: 7 }, electionInUs: 60_000 });
	expect(readRows(facts, { atUs: 500_000 })[1]?.electionInUs).toBe(0);
	expect(readRows(facts)[0]?.progress).toBeNull();
});

test("a crashed server keeps its log but loses its role and commit index", () => {
	expect(readRows(facts, { down: 0 })[0]).toMatchObject({ role: "", lastIndex: 7, commitIndex: 0 });
	const restarted = [...facts, fact(0, "raft.recovered", { index: 0, chain: 0, links: [[3, 7]] })];
	expect(readRows(restarted)[0]).toMatchObject({ role: "", lastIndex: 1, commitIndex: 0 });
});

test("entries stay committed on a crashed server, and on a follower that has not learnt of the commit", () => {
	const lastCommitted = (all: readonly FactEntry[], down = -1) =>
		readRows(all, { down }).map((row) => row.lastCommitted);
	expect(lastCommitted(facts)).toEqual([6, 6]);
	expect(lastCommitted(facts, 0)).toEqual([6, 6]);
	expect(lastCommitted(facts, 1)).toEqual([6, 6]);
	const diverged = fact(1, "raft.appended", { after: 5, links: [[2, 8]], tail: [2, 2] });
	expect(lastCommitted([...facts, diverged])).toEqual([6, 5]);
});

test("a match or next index that later events have overtaken is left out", () => {
	const stored = [...facts, fact(1, "raft.appended", { after: 6, links: [[3, 7]], tail: [2, 3, 3] })];
	expect(readRows(stored)[1]?.progress).toMatchObject({ match: 6, next: null });
	const commit = fact(0, "raft.committed", { index: 7, chain: 7, term: 3 });
	expect(readRows([...stored, commit])[1]?.progress).toMatchObject({ match: null, next: null });
	// A follower without the new entry cannot have acknowledged it.
	expect(readRows([...facts, commit])[1]?.progress).toMatchObject({ match: 6 });
});
