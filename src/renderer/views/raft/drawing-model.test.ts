import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/fact-table.ts";
import { buildLogModel } from "./drawing-model.ts";

const propsFor = factTableBuilder({ a: ["store"], b: ["store"], c: ["store"] });
const log = (...tail: readonly number[]) => ({ after: 0, links: tail.map((term) => [term, 0]), tail: [...tail] });

test("classifies entries, and a conflicting entry at a committed index stays open", () => {
	const { rows, logIndexes } = buildLogModel(
		propsFor([
			["a", "raft.appended", log(1, 1, 2, 2)],
			["a", "raft.server", { role: "leader", term: 2, vote: "a", leader: "a", votes: ["a", "b"], quorum: 2 }],
			["a", "raft.committed", { index: 3, chain: 0, term: 2 }],
			["b", "raft.appended", log(1, 1)],
			["b", "raft.committed", { index: 2, chain: 0, term: 1 }],
			["c", "raft.appended", log(1, 1, 1)],
		]),
		5,
	);
	expect(logIndexes).toEqual([1, 2, 3, 4, 5]);
	expect(rows.map(({ entries }) => entries.join(" "))).toEqual([
		"confirmed confirmed confirmed open none",
		"confirmed confirmed missing missing none",
		"confirmed confirmed open missing none",
	]);
	expect(rows.map(({ isLeader }) => isLeader)).toEqual([true, false, false]);
});

test("every server has a row before it has published anything, and three of four running are a majority", () => {
	const propsOfFour = factTableBuilder({ a: ["store"], b: ["store"], c: ["store"], d: ["store"] });
	const model = buildLogModel(propsOfFour([], { down: ["a"] }), 2);
	expect(model.rows.map(({ entries }) => entries.join(" "))).toEqual(Array(4).fill("none none"));
	expect(model).toMatchObject({ runningCount: 3, hasMajority: true });
	expect(buildLogModel(propsOfFour([], { down: ["a", "b"] }), 2).hasMajority).toBe(false);
});
