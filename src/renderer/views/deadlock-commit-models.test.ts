/** Tests the view models of deadlock and atomic commit. */
import { describe, expect, test } from "vitest";
import { factTableBuilder } from "../../../test/support/fact-table.ts";
import {
	transactionBegun,
	transactionDecided,
	transactionDone,
	transactionPrecommitted,
	transactionVoted,
} from "../../os/commit/fact-names.ts";
import { deadlockFound, resourceHeld, resourceWanted } from "../../os/deadlock/fact-names.ts";
import { commitFacts, readCommit, summariseCommit } from "./commit/model.ts";
import { deadlockFacts, findCycles, readDeadlockMembers, readDetectedCycles } from "./deadlock/model.ts";

describe("deadlock", () => {
	const propsFor = factTableBuilder({ a: ["deadlock"], b: ["deadlock"], c: ["deadlock"], d: ["deadlock"] });
	const held = (resource: number, holder: number | null) => ({ resource, holder });

	test("distinguishes members in a cycle from members waiting on it; a pending grant is not an edge", () => {
		const props = propsFor([
			["a", resourceHeld, held(0, 1)],
			["b", resourceHeld, held(1, 0)],
			["c", resourceHeld, held(2, 2)],
			["a", resourceWanted, { member: 0, resource: 0 }],
			["b", resourceWanted, { member: 1, resource: 1 }],
			["c", resourceWanted, { member: 2, resource: 0 }],
			["d", resourceWanted, { member: 3, resource: 3 }],
		]);
		expect(
			readDeadlockMembers(props).map(({ waitsFor, heldResources, isInCycle }) => [waitsFor, heldResources, isInCycle]),
		).toEqual([
			[1, [1], true],
			[0, [0], true],
			[1, [2], false],
			[null, [], false],
		]);
	});

	test("a lock granted to a member that has not yet received the grant is not an edge", () => {
		const [a] = readDeadlockMembers(
			propsFor([
				["b", resourceHeld, held(1, 0)],
				["a", resourceWanted, { member: 0, resource: 1 }],
			]),
		);
		expect(a).toMatchObject({ requestedResource: 1, waitsFor: null, isInCycle: false });
	});

	test("finds each cycle once, regardless of the starting node", () => {
		expect(findCycles([1, 2, 0, 0, null])).toEqual([[0, 1, 2]]);
		expect(findCycles([3, 0, 1, 1])).toEqual([[0, 3, 1]]);
		expect(findCycles([1, 0, 3, 2])).toEqual([
			[0, 1],
			[2, 3],
		]);
		expect(findCycles([1, 2, 1])).toEqual([[1, 2]]);
		expect(findCycles([1, null, 0])).toEqual([]);
	});

	test("lists the latest detection first and counts all detections", () => {
		const { cycles, count } = readDetectedCycles(
			propsFor([
				["d", deadlockFound, { member: 3, length: 3, hops: 3, expected: 3, count: 4 }, 10],
				["b", deadlockFound, { member: 1, length: 2, hops: 2, expected: 2, count: 1 }, 20],
			]),
		);
		expect([cycles.map(({ detectedBy, length }) => [detectedBy, length]), count]).toEqual([
			[
				["b", 2],
				["d", 3],
			],
			5,
		]);
	});
});

describe("commit", () => {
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

	test("in-doubt members are blocked only while the coordinator is down", () => {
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
			committed: 1,
			aborted: 1,
		});
	});
});

test("malformed fact values are ignored without throwing", () => {
	const propsFor = factTableBuilder({ a: ["deadlock", "commit"] });
	for (const value of [null, "x", [1], { holder: 7, resource: 9, transaction: "?", outcome: 3 }]) {
		const props = propsFor([...deadlockFacts, ...commitFacts].map((name) => ["a", name, value] as const));
		expect(readDeadlockMembers(props)[0]).toMatchObject({ requestedResource: null, isInCycle: false });
		expect(readCommit(props).transactions).toEqual([]);
	}
});
