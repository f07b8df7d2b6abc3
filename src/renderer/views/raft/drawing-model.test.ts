import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { buildLogModel, type LogRow } from "./drawing-model.ts";

const propsFor = factTableBuilder({ a: ["store"], b: ["store"], c: ["store"] });
const log = (...tail: readonly number[]) => ({ after: 0, links: tail.map((term) => [term, 0]), tail: [...tail] });
/** `2?` is an uncommitted entry of term 2. */
const describe = ({ entries }: LogRow): string =>
	entries.map((entry) => (entry === null ? "-" : `${entry.term}${entry.isCommitted ? "" : "?"}`)).join(" ");

test("entries have their terms, and a conflicting entry at a committed index stays uncommitted", () => {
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
	expect(rows.map(describe)).toEqual(["1 1 2 2? -", "1 1 - - -", "1 1 1? - -"]);
	expect(rows[0]).toMatchObject({ role: "leader", term: 2, votedFor: "a" });
});

test("every server has a row before it has published anything, and three of four running are a majority", () => {
	const propsOfFour = factTableBuilder({ a: ["store"], b: ["store"], c: ["store"], d: ["store"] });
	const model = buildLogModel(propsOfFour([], { down: ["a"] }), 2);
	expect(model.rows.map(describe)).toEqual(Array(4).fill("- -"));
	expect(model).toMatchObject({ runningCount: 3, hasMajority: true });
	expect(buildLogModel(propsOfFour([], { down: ["a", "b"] }), 2).hasMajority).toBe(false);
});
