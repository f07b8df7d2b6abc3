import { expect, test } from "vitest";
import { tinyPlan } from "../../../../../../test/support/kernel/tiny-plan.ts";
import { encode } from "../../../../../shared/codec.ts";
import type { DecodedEvent } from "../../../../../shared/events/event-record.ts";
import { eventTitle } from "./event-title.ts";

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
	expect(eventTitle(makeEvent("factStated", {}, { key: "k" }), plan)).toBe("a published what.was");
	expect(eventTitle(makeEvent("messageSent", { to: 1, sequence: 7, inReplyTo: 0 }, ["x", "y"]), plan)).toBe(
		"a#7 sent to b: what.was",
	);
	expect(eventTitle(makeEvent("measured", { value: 3 }, undefined), plan)).toBe("a measured what.was = 3");
});
