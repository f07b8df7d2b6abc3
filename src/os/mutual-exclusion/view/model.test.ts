/** Tests the mutual exclusion view model. */

import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { shortName } from "../../../shared/view/node-shelves.ts";
import { computeMessageCost, readContenders, waitingQueue } from "./model.ts";

const propsFor = factTableBuilder({ a: ["mutual-exclusion"], b: ["mutual-exclusion"], c: ["mutual-exclusion"] });
const request = { algorithm: "ricart-agrawala", asks: ["x", "y"], request: 1 };
const exit = (entries: number, messagesInAll: number) => ({
	algorithm: "ricart-agrawala",
	members: 3,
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
	expect(readContenders(propsFor(facts)).map(({ state, sinceUs, voters }) => [state, sinceUs, voters.length])).toEqual([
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
		["a", "mutex.consent", reply("c", "refused", 2), 220],
		["a", "mutex.consent", reply("d", "given", 2), 230],
		["b", "mutex.consent", reply("e", "given", 2), 240],
	]);
	expect(readContenders(props)[0]?.voters).toEqual([
		{ name: "b", consent: "asked-back", eventIndex: 4 },
		{ name: "c", consent: "refused", eventIndex: 5 },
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
