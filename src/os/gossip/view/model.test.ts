/** Tests the gossip view model. */
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { rumourKnown, rumourLearned, spreadExpected } from "../fact-names.ts";
import { readRumour, readRumours } from "./model.ts";

const propsFor = factTableBuilder({ a: ["gossip"], b: ["gossip"], c: ["gossip"] });
const begun = [
	"a",
	spreadExpected,
	{ mode: "push", roundUs: 100, interest: 0, members: 3, knowing: [1, 2, 2.8], pushRounds: 2.7 },
	50,
] as const;

test("counts each member's round from the start of the rumour", () => {
	const facts = [begun, ["a", rumourLearned, 0, 50], ["c", rumourLearned, 2, 270]] as const;
	const rumour = readRumour({ ...propsFor(facts), atUs: 290 });
	expect(rumour?.members.map(({ round }) => round)).toEqual([0, null, 2]);
	expect(rumour).toMatchObject({ round: 2, informedCounts: [1, 1, 2], allInformedRound: null, mode: "push" });
});

test("a member that relearns the rumour after a crash counts from the rumour's start, not its own", () => {
	const facts = [
		begun,
		["a", rumourLearned, 0, 50],
		["c", rumourLearned, 1, 160],
		["b", rumourLearned, 0, 870],
	] as const;
	const rumour = readRumour({ ...propsFor(facts), atUs: 5_000 });
	expect(rumour).toMatchObject({ allInformedRound: 8, round: 49 });
	expect(rumour?.informedCounts).toEqual([1, 2, 2, 2, 2, 2, 2, 2, 3]);
});

test("returns null before the rumour starts", () => {
	expect(readRumour(propsFor([]))).toBeNull();
});

test("the curve is bounded if a file claims an absurdly short round", () => {
	const facts = [
		["a", spreadExpected, { ...begun[2], roundUs: 1e-9 }, 50],
		["c", rumourLearned, 2, 270],
	] as const;
	expect(readRumour({ ...propsFor(facts), atUs: 290 })?.informedCounts).toHaveLength(100_001);
});

test("several rumours are followed separately, and one that only crashed members knew is left out", () => {
	const known = (origin: string, startedUs: number, round: number) =>
		({ key: `${origin} ${startedUs}`, origin, startedUs, round, roundUs: 100 }) as const;
	const facts = [
		begun,
		["a", rumourKnown, known("a", 50, 0), 50],
		["b", rumourKnown, known("a", 50, 2), 210],
		["b", rumourKnown, known("b", 250, 0), 250],
		["c", rumourKnown, known("c", 260, 0), 260],
	] as const;
	const rumours = readRumours({ ...propsFor(facts, { down: ["c"] }), atUs: 320 });
	expect(rumours.map(({ origin, round, members }) => [origin, round, members.map(({ round }) => round)])).toEqual([
		["b", 1, [null, 0, null]],
		["a", 3, [0, 2, null]],
	]);
});
