/** Tests the deadlock view model. */
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { deadlockFound, resourceHeld, resourceWanted } from "../fact-names.ts";
import { findCycles, readDeadlockMembers, readDetectedCycles } from "./model.ts";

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
