/** Tests the atomic commit view model. */
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import {
	transactionBegun,
	transactionDecided,
	transactionDone,
	transactionPrecommitted,
	transactionVoted,
} from "../fact-names.ts";
import { readCommit, summariseCommit } from "./model.ts";

const propsFor = factTableBuilder({ boss: ["commit"], a: ["commit"], b: ["commit"] });
const forTransaction = (transaction: number, rest: object = {}) => ({
	key: String(transaction),
	transaction,
	...rest,
});
const facts = [
	["boss", transactionBegun, forTransaction(1, { protocol: "two-phase" }), 0],
	["a", transactionVoted, forTransaction(1, { yes: true }), 100],
	["b", transactionVoted, forTransaction(1, { yes: true }), 150],
	["b", transactionPrecommitted, forTransaction(1), 200],
	["boss", transactionBegun, forTransaction(2, { protocol: "two-phase" }), 210],
	["a", transactionDecided, forTransaction(2, { outcome: "abort" }), 300],
	["b", transactionDecided, forTransaction(2, { outcome: "commit" }), 310],
	["a", transactionVoted, forTransaction(2, { yes: true }), 320],
	["boss", transactionDone, forTransaction(2, { messages: 8, expected: 8 }), 400],
] as const;

test("a member's state is its latest fact, and a decision is final", () => {
	const { transactions, protocol } = readCommit({ ...propsFor(facts), atUs: 1_000 });
	expect(protocol).toBe("two-phase");
	expect(transactions.map(({ number, cells }) => [number, cells.map(({ state }) => state)])).toEqual([
		[2, ["asking", "abort", "commit"]],
		[1, ["asking", "votedYes", "precommitted"]],
	]);
	expect(transactions[0]).toMatchObject({ violatesAtomicity: true, messageCount: 8 });
});

test("in-doubt members are blocked while the coordinator is down", () => {
	const up = readCommit({ ...propsFor(facts), atUs: 1_000 });
	expect(up.transactions[1]?.cells.map(({ inDoubtUs, isBlocked }) => [inDoubtUs, isBlocked])).toEqual([
		[null, false],
		[900, false],
		[850, false],
	]);
	const down = readCommit({ ...propsFor(facts, { down: ["boss"] }), atUs: 1_000 });
	expect(summariseCommit(down)).toEqual({
		blockedCount: 2,
		blockedUs: 900,
		nonAtomic: [2],
		committed: 0,
		aborted: 0,
	});
});
