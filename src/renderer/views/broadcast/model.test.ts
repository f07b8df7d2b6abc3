/** Tests the broadcast view model. */
import { expect, test } from "vitest";
import { boardOf } from "../../../../test/support/board-of.ts";
import { messageDelivered, messagePosted } from "../../../os/broadcast/fact-names.ts";
import { broadcastFacts, talkOf } from "./model.ts";

const propsFor = boardOf({ a: ["broadcast"], b: ["broadcast"], c: ["broadcast"] });
const posted = (sender: number, number: number, text: string) => ({ key: `${sender} ${number}`, sender, number, text, members: 3, vector: [0, 0, 0] });
const delivered = (sender: number, number: number) => ({ key: `${sender} ${number}`, sender, number });
const facts = [
	["a", messagePosted, posted(0, 1, "why")],
	["b", messageDelivered, delivered(0, 1)],
	["b", messagePosted, posted(1, 1, "re: why")],
	["a", messageDelivered, delivered(1, 1)],
	["c", messageDelivered, delivered(1, 1)],
	["c", messageDelivered, delivered(0, 1)],
] as const;

test("lists each member's delivered and own messages in local order", () => {
	expect(talkOf(propsFor(facts)).readers.map((receiver) => receiver.given.map(({ text }) => text))).toEqual([
		["why", "re: why"],
		["why", "re: why"],
		["re: why", "why"],
	]);
});

test("a reply is too early only where its question has not been delivered", () => {
	const { readers } = talkOf(propsFor(facts));
	expect(readers.map(({ tooEarly }) => tooEarly)).toEqual([0, 0, 1]);
	expect(readers[2]?.given.map(({ tooEarlyFor }) => tooEarlyFor?.text ?? null)).toEqual(["why", null]);
});

test("concurrent posts may be delivered in any order", () => {
	const { readers } = talkOf(
		propsFor([
			["a", messagePosted, posted(0, 1, "x")],
			["b", messagePosted, posted(1, 1, "y")],
			["c", messageDelivered, delivered(1, 1)],
			["c", messageDelivered, delivered(0, 1)],
		]),
	);
	expect(readers[2]?.tooEarly).toBe(0);
});

test("a message whose post fact was evicted is never reported missing", () => {
	const { readers } = talkOf(
		propsFor([
			["a", messageDelivered, delivered(2, 7)],
			["a", messagePosted, posted(0, 1, "x")],
			["b", messageDelivered, delivered(0, 1)],
		]),
	);
	expect(readers[1]?.tooEarly).toBe(0);
});

test("expects one delivery per member except the sender", () => {
	expect(talkOf(propsFor(facts))).toMatchObject({ posted: 2, delivered: 4, deliveriesDue: 4 });
});

test("malformed fact values are ignored without throwing", () => {
	for (const value of [null, "x", [1], { vector: "?", text: 3 }])
		expect(talkOf(propsFor(broadcastFacts.map((name) => ["a", name, value] as const))).readers).toHaveLength(3);
});
