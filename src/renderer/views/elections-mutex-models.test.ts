/** Tests the view models of elections and mutual exclusion. */
import { describe, expect, test } from "vitest";
import { factTableBuilder } from "../../../test/support/fact-table.ts";
import { electionSettled, electionWon, leaderFollowed } from "../../os/elections/fact-names.ts";
import { countFollowers, electionFacts, readElectionMembers, readRounds } from "./elections/model.ts";
import { computeMessageCost, mutexFacts, readContenders, shortName, waitingQueue } from "./mutual-exclusion/model.ts";

describe("elections", () => {
	const propsFor = factTableBuilder({ a: ["elections"], b: ["elections"], c: ["elections"] });
	const settled = (round: number, sent: number, leader: string) => ({
		key: String(round),
		round,
		sent,
		leader,
		algorithm: "bully",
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
		expect(
			readRounds(propsFor(facts)).map(({ round, messageCount, winners }) => [round, messageCount, winners]),
		).toEqual([
			[2, 5, ["a", "b"]],
			[1, 5, ["c"]],
		]);
	});
});

test("two members that claim victory both count, even if the others report only one leader", () => {
	const propsFor = factTableBuilder({ a: ["elections"], b: ["elections"] });
	const settled = { key: "1", round: 1, sent: 2, leader: "a", algorithm: "ring", expected: 5, most: 8 };
	const won = [
		["a", electionWon, 1],
		["b", electionWon, 1],
		["b", electionSettled, settled],
	] as const;
	expect(readRounds(propsFor(won))[0]?.winners).toEqual(["a", "b"]);
});

describe("mutual exclusion", () => {
	const propsFor = factTableBuilder({ a: ["mutual-exclusion"], b: ["mutual-exclusion"], c: ["mutual-exclusion"] });
	const request = { algorithm: "ricart-agrawala", asks: ["x", "y"] };
	const exit = (entries: number, messagesInAll: number) => ({
		algorithm: "ricart-agrawala",
		messages: 4,
		entries,
		messagesInAll,
		least: 4,
		most: 4,
	});
	const facts = [
		["c", "mutex.wanted", request, 100],
		["a", "mutex.wanted", request, 200],
		["b", "mutex.wanted", request, 250],
		["b", "mutex.entered", null, 300],
		["b", "mutex.left", exit(3, 12), 400],
		["c", "mutex.left", exit(1, 8), 50],
		["c", "mutex.wanted", request, 410],
		["b", "mutex.wanted", request, 420],
		["b", "mutex.entered", null, 430],
	] as const;

	test("a member's state follows its latest fact", () => {
		expect(
			readContenders(propsFor(facts)).map(({ state, sinceUs, voters }) => [state, sinceUs, voters.length]),
		).toEqual([
			["waiting", 200, 2],
			["inside", 430, 2],
			["waiting", 410, 2],
		]);
	});

	test("the queue is ordered by waiting time and excludes crashed members", () => {
		expect(waitingQueue(readContenders(propsFor(facts))).map(({ name }) => name)).toEqual(["a", "c"]);
		expect(waitingQueue(readContenders(propsFor(facts, { down: ["a"] }))).map(({ name }) => name)).toEqual(["c"]);
	});

	test("shows consents for the current request only", () => {
		const requestFact = (request: number) => ({ algorithm: "maekawa", asks: ["b", "c", "d", "e"], request });
		const reply = (key: string, consent: string, request: number) => ({ key, consent, request });
		const props = propsFor([
			["a", "mutex.wanted", requestFact(1), 100],
			["a", "mutex.consent", reply("b", "given", 1), 110],
			["a", "mutex.consent", reply("e", "given", 1), 110],
			["a", "mutex.wanted", requestFact(2), 200],
			["a", "mutex.consent", reply("b", "asked-back", 2), 210],
			["a", "mutex.consent", reply("c", "nonsense", 2), 220],
			["a", "mutex.consent", reply("d", "given", 2), 230],
			["b", "mutex.consent", reply("e", "given", 2), 240],
		]);
		expect(readContenders(props)[0]?.voters).toEqual([
			{ name: "b", consent: "asked-back", eventIndex: 4 },
			{ name: "c", consent: "none", eventIndex: 5 },
			{ name: "d", consent: "given", eventIndex: 6 },
			{ name: "e", consent: "none", eventIndex: -1 },
		]);
	});

	test("shortName strips only a prefix common to all names", () => {
		expect(shortName("node-12", ["node-1", "node-12"])).toBe("12");
		expect(shortName("web-1", ["web-1", "db-1"])).toBe("web-1");
		expect(shortName("alice", ["alice", "alina"])).toBe("alice");
	});

	test("the cost of an entry is the mean over all members", () => {
		const props = propsFor(facts);
		expect(computeMessageCost(props, readContenders(props))).toMatchObject({
			algorithm: "ricart-agrawala",
			entryCount: 4,
			meanMessages: 5,
			expectedMessages: [4, 4],
		});
		expect(computeMessageCost(propsFor([]), [])).toMatchObject({ meanMessages: null, expectedMessages: null });
	});
});

test("malformed fact values are ignored without throwing", () => {
	const propsFor = factTableBuilder({ a: ["elections", "mutual-exclusion"] });
	for (const value of [null, "x", [1], { round: "?", leader: 3, asks: [4], most: "x" }]) {
		const props = propsFor([...electionFacts, ...mutexFacts].map((name) => ["a", name, value] as const));
		expect(readElectionMembers(props)).toHaveLength(1);
		expect(readRounds(props)[0]?.winners).toEqual([]);
		expect(computeMessageCost(props, readContenders(props)).meanMessages).toBeNull();
	}
});
