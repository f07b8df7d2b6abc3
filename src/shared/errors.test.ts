import { expect, test } from "vitest";
import { deserialiseError, errorCodes, QuorateError, required, serialiseError } from "./errors.ts";

const secret = "/home/teacher/Quorate/key.yaml";

test.each([
	[
		"a system error",
		Object.assign(new Error(`EACCES: permission denied, open '${secret}'`), { code: "EACCES", path: secret }),
	],
	["a TypeError", new TypeError(`${secret} is not a function`)],
	["a string", secret],
	["an object shaped like a QuorateError", { code: "usage", message: secret, kept: secret, advice: secret }],
	["undefined", undefined],
	["null", null],
])("an unexpected error (%s) is serialised without its details", (_, thrown) => {
	const serialised = serialiseError(thrown);
	expect(serialised.code).toBe("internal");
	expect(JSON.stringify(serialised)).not.toMatch(/teacher|EACCES|TypeError|\bat \b|\.ts/);
});

test.each(["ENOSPC", "EDQUOT", "EFBIG"])("a full disk (%s) is reported as disk-full, without details", (code) => {
	const serialised = serialiseError(Object.assign(new Error(`${code}: write ${secret}`), { code }));
	expect(serialised.code).toBe("disk-full");
	expect(JSON.stringify(serialised)).not.toContain("teacher");
	expect([serialised.kept, serialised.advice]).not.toContain("");
});

test("a QuorateError is serialised with its code and texts, truncated to the limit", () => {
	const details = { kept: "All of it.", advice: "Try again." };
	for (const error of [
		new QuorateError("too-busy", "wait", details),
		new QuorateError("session-locked", "locked", details),
	])
		expect(deserialiseError(serialiseError(error))).toMatchObject({
			name: "QuorateError",
			code: error.code,
			message: error.message,
			...details,
		});
	const long = "x".repeat(10_000);
	const serialised = serialiseError(new QuorateError("usage", long, { kept: long, advice: long }));
	expect([serialised.message.length, serialised.kept.length, serialised.advice.length]).toEqual([4_096, 4_096, 4_096]);
});

test("another thread gets the full texts, the position and the stack; a user gets neither position nor stack", () => {
	const error = new QuorateError("internal", "x".repeat(10_000), { position: 7 });
	const copy = deserialiseError(serialiseError(error, "thread"));
	expect([copy.message, copy.position, copy.stack, copy.isLogged]).toEqual([error.message, 7, error.stack, false]);
	expect(Object.keys(serialiseError(copy))).toEqual(["code", "message", "kept", "advice"]);
});

test("every code is listed once", () => {
	expect(new Set(errorCodes).size).toBe(errorCodes.length);
});

test.each([0, "", false])("required returns the falsy value %j", (value) => {
	expect(required(value, "the value")).toBe(value);
});

test.each([null, undefined])("required reports %s as a broken invariant", (value) => {
	expect(() => required(value, "the leader")).toThrow("invariant broken: the leader is missing");
});
