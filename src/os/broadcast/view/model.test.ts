/** Tests the broadcast view model. */
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { messageDelivered, messagePosted } from "../fact-names.ts";
import { readBroadcast } from "./model.ts";

const propsFor = factTableBuilder({ a: ["broadcast"], b: ["broadcast"], c: ["broadcast"] });
const posted = (sender: number, number: number, text: string) => ({
	key: `${sender} ${number}`,
	sender,
	number,
	text,
	members: 3,
	vector: [0, 0, 0],
});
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
	expect(
		readBroadcast(propsFor(facts)).receivers.map((receiver) => receiver.deliveries.map(({ text }) => text)),
	).toEqual([
		["why", "re: why"],
		["why", "re: why"],
		["re: why", "why"],
	]);
});

test("a reply is too early only where its question has not been delivered", () => {
	const { receivers } = readBroadcast(propsFor(facts));
	expect(receivers.map(({ violationCount }) => violationCount)).toEqual([0, 0, 1]);
	expect(receivers[2]?.deliveries.map(({ missingCause }) => missingCause?.text ?? null)).toEqual(["why", null]);
});

test("concurrent posts may be delivered in any order", () => {
	const { receivers } = readBroadcast(
		propsFor([
			["a", messagePosted, posted(0, 1, "x")],
			["b", messagePosted, posted(1, 1, "y")],
			["c", messageDelivered, delivered(1, 1)],
			["c", messageDelivered, delivered(0, 1)],
		]),
	);
	expect(receivers[2]?.violationCount).toBe(0);
});

test("a message whose post fact was evicted is never reported missing", () => {
	const { receivers } = readBroadcast(
		propsFor([
			["a", messageDelivered, delivered(2, 7)],
			["a", messagePosted, posted(0, 1, "x")],
			["b", messageDelivered, delivered(0, 1)],
		]),
	);
	expect(receivers[1]?.violationCount).toBe(0);
});

test("expects one delivery per member except the sender", () => {
	expect(readBroadcast(propsFor(facts))).toMatchObject({ postCount: 2, deliveryCount: 4, expectedDeliveries: 4 });
});
