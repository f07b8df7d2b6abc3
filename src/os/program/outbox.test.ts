import { expect, test } from "vitest";
import type { NodeContext } from "../../core/node-api.ts";
import { Outbox } from "./outbox.ts";

const longText = "x".repeat(999_000);

/** Sends until the first refusal, or until 10% beyond the reserve. */
function sendRepeatedly(text: string, pauseUs: number): [count: number, refusal: string] {
	let sentCount = 0;
	const context = { self: { name: "a" }, nodes: [{ name: "a" }], send: () => sentCount++ };
	const outbox = new Outbox({ ...context, monoUs: () => sentCount * pauseUs } as unknown as NodeContext);
	let refusal: string | null = null;
	while (refusal === null && sentCount < (text === "" ? 275_000 : 275)) refusal = outbox.send("a", { type: "x", text });
	return [sentCount, refusal ?? ""];
}

test.each([
	["", 0, 250_000, 'the node sent more than 250,000 messages in a short time (the latest: "x" to a).'],
	[longText, 0, 250, "the node sent more than 250,000,000 characters in a short time"],
] as const)("a node that keeps sending is refused at a fixed count (%#)", (text, pauseUs, count, reason) => {
	expect(sendRepeatedly(text, pauseUs)).toEqual([count, expect.stringContaining(reason)]);
});

test("a node may send at a steady rate for any length of time", () => {
	expect(sendRepeatedly("", 1_000)).toEqual([275_000, ""]);
});
