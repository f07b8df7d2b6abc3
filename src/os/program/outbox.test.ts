import { expect, test } from "vitest";
import type { NodeContext } from "../../core/node-api.ts";
import { Outbox } from "./outbox.ts";

test.each([
	["", 250_000, "the node sent more than 250,000 messages"],
	["x".repeat(999_000), 250, "the node sent more than 250,000,000 characters"],
])("a node that keeps sending is refused at a fixed count (%#)", (text, accepted, reason) => {
	let sentCount = 0;
	const outbox = new Outbox({
		self: { name: "a" },
		nodes: [{ name: "a" }],
		send: () => sentCount++,
	} as unknown as NodeContext);
	let refusal: string | null = null;
	for (let attempt = 0; attempt <= accepted; attempt++) refusal = outbox.send("a", { type: "x", text });
	expect([sentCount, refusal]).toEqual([accepted, expect.stringContaining(reason)]);
});
