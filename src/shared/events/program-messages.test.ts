import * as fc from "fast-check";
import { expect, test } from "vitest";
import { anyCharacter } from "../../../test/support/any-text.ts";
import { encode, type PlainValue } from "../codec.ts";
import {
	describeReplyFields,
	messageLabel,
	messageTypeCharsMax,
	readCallIds,
	readMessageBody,
	readMessageFields,
	readMessageType,
} from "./program-messages.ts";

test("any type becomes a short, printable, non-empty label", async () => {
	await fc.assert(
		fc.property(fc.string({ unit: anyCharacter, maxLength: 200, size: "max" }), (type) => {
			const label = readMessageType(encode([type, "{}"]));
			expect(label).toMatch(/^[^\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]+$/u);
			expect(label.length).toBeLessThanOrEqual(messageTypeCharsMax);
		}),
		{ seed: 1 },
	);
});

test("a body of any other shape is shown as it is", () => {
	const bodies: readonly PlainValue[] = [null, 3, [], ["a"], [1, 2], { a: 1 }];
	for (const body of bodies)
		expect([readMessageType(encode(body)), readMessageFields(encode(body))]).toEqual(["message", body]);
	expect(readMessageBody(encode(["a", "{broken"]))).toBe("{broken");
	expect(readMessageType(new Uint8Array(0))).toBe("message");
});

test("integers beyond 53 bits keep their digits", () => {
	const body = encode([
		"a",
		'{"type":"a","id":1234567890123456789,"msg_id":9007199254740993,"small":1000000000000000}',
	]);
	expect(readMessageFields(body)).toEqual({ id: "1234567890123456789", msg_id: "9007199254740993", small: 1e15 });
	expect(readCallIds(body)).toEqual({ id: "9007199254740993", inReplyTo: undefined });
});

test("a program message of unknown type is not labelled with the shared name", () => {
	const plan = { names: ["ping", "program.message"] };
	expect([
		messageLabel({ name: 0 }, plan),
		messageLabel({ name: 1 }, plan),
		messageLabel({ name: 1, type: "read" }, plan),
	]).toEqual(["ping", "message", "read"]);
});

test("a reply's fields begin with a flag that may refuse, leave out its ids, and are bounded", () => {
	const reply = { type: "vote_ok", in_reply_to: 4, term: 3, granted: false };
	expect(describeReplyFields(reply, String)).toEqual(["granted: false", "term: 3"]);
	const long = describeReplyFields({ "a\u202eb": "x".repeat(999), b: 1, c: 2, d: 3, isLast: true }, String);
	expect(long).toEqual(["isLast: true", `a b: "${"x".repeat(22)}…`, "b: 1", "…"]);
	expect(describeReplyFields("no object", String)).toEqual([]);
});
