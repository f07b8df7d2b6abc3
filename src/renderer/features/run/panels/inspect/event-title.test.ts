import { expect, test } from "vitest";
import { tinyPlan } from "../../../../../../test/support/kernel/tiny-plan.ts";
import { encode } from "../../../../../shared/codec.ts";
import type { DecodedEvent } from "../../../../../shared/events/event-record.ts";
import { eventHeadline } from "./event-title.ts";

const plan = {
	...tinyPlan({ nodes: { a: { services: [] }, b: { services: [] } }, links: [] }, new Map()),
	names: ["what.was"],
};
const makeEvent = (kind: string, fields: object, body: unknown): DecodedEvent =>
	({
		kind,
		node: 0,
		atUs: 0,
		lamport: 0,
		index: 0,
		fields: { name: 0, ...fields },
		body: body === undefined ? new Uint8Array() : encode(body as never),
	}) as unknown as DecodedEvent;

test("the title omits only the event's body", () => {
	expect(eventHeadline(makeEvent("factStated", {}, { key: "k" }), plan).title).toBe("a published what.was");
	expect(eventHeadline(makeEvent("measured", { value: 3 }, undefined), plan).title).toBe("a measured what.was = 3");
});

test.each([
	["messageSent", { to: 1, inReplyTo: 0 }, "a sent a message to b", "what.was"],
	["messageSent", { to: 1, inReplyTo: 7 }, "a sent a reply to b", "what.was"],
	["messageDelivered", { from: 1 }, "a received a message from b", "what.was"],
	["messageDropped", { to: 1, reason: "nodeDown" }, "A message from a to b was lost", "The receiver is down."],
])("%s with %j has a sentence as its heading", (kind, fields, title, note) => {
	expect(eventHeadline(makeEvent(kind, fields, ["x", "y"]), plan)).toEqual({ title, note });
});
