/** Tests the elections view model. */
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { electionSettled, electionWon, leaderFollowed } from "../fact-names.ts";
import { countFollowers, readElectionMembers, readRounds } from "./model.ts";

const propsFor = factTableBuilder({ a: ["elections"], b: ["elections"], c: ["elections"] });
const settled = (round: number, sent: number, leader: string) => ({
	key: String(round),
	round,
	sent,
	leader,
	algorithm: "bully",
	members: 3,
	expected: 5,
	most: 8,
});
const facts = [
	["a", leaderFollowed, { round: 1, isElecting: false, leader: "c" }],
	["b", leaderFollowed, { round: 2, isElecting: true, leader: "" }],
	["c", leaderFollowed, { round: 1, isElecting: false, leader: "c" }],
	["a", electionSettled, settled(1, 2, "c")],
	["c", electionSettled, settled(1, 3, "c")],
	["a", electionSettled, settled(2, 4, "a")],
	["b", electionSettled, settled(2, 1, "b")],
] as const;

test("each member shows its latest leader, and a crashed member shows none", () => {
	expect(
		readElectionMembers(propsFor(facts)).map(({ leader, isElecting, isLeader }) => [leader, isElecting, isLeader]),
	).toEqual([
		["c", false, false],
		["", true, false],
		["c", false, true],
	]);
	const electors = readElectionMembers(propsFor(facts, { down: ["c"] }));
	expect(electors[2]).toMatchObject({ leader: "", isLeader: false, eventIndex: -1 });
	expect(countFollowers(electors)).toEqual([{ name: "c", followers: 1 }]);
});

test("a round sums the messages of all members and can have two winners", () => {
	expect(readRounds(propsFor(facts)).map(({ round, messageCount, winners }) => [round, messageCount, winners])).toEqual(
		[
			[2, 5, ["a", "b"]],
			[1, 5, ["c"]],
		],
	);
});

test("two members that claim victory both count, even if the others report only one leader", () => {
	const won = [
		["a", electionWon, 1],
		["b", electionWon, 1],
		["b", electionSettled, settled(1, 2, "a")],
	] as const;
	expect(readRounds(propsFor(won))[0]?.winners).toEqual(["a", "b"]);
});
