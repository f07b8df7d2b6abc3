import { expect, test } from "vitest";
import { errorCodes, QuorateError } from "../errors.ts";
import { errorFromView, errorViewOf } from "./errors.ts";

const secret = "/home/teacher/Quorate/key.yaml";

test.each([
	["a system error", Object.assign(new Error(`EACCES: permission denied, open '${secret}'`), { code: "EACCES", path: secret })],
	["a TypeError", new TypeError(`${secret} is not a function`)],
	["a string", secret],
	["an object shaped like a QuorateError", { code: "usage", message: secret, kept: secret, advice: secret }],
	["undefined", undefined],
	["null", null],
])("an unexpected error (%s) is serialised without its details", (_, thrown) => {
	const view = errorViewOf(thrown);
	expect(view.code).toBe("internal");
	expect(JSON.stringify(view)).not.toMatch(/teacher|EACCES|TypeError|\bat \b|\.ts/);
});

test.each(["ENOSPC", "EDQUOT", "EFBIG"])("a full disk (%s) is reported as disk-full, without details", (code) => {
	const view = errorViewOf(Object.assign(new Error(`${code}: write ${secret}`), { code }));
	expect(view.code).toBe("disk-full");
	expect(JSON.stringify(view)).not.toContain("teacher");
	expect([view.kept, view.advice]).not.toContain("");
});

test("a QuorateError is serialised with its code and texts, truncated to the limit", () => {
	const details = { kept: "All of it.", advice: "Try again." };
	for (const error of [new QuorateError("too-busy", "wait", details), new QuorateError("session-locked", "locked", details)])
		expect(errorFromView(errorViewOf(error))).toMatchObject({ name: "QuorateError", code: error.code, message: error.message, ...details });
	const long = "x".repeat(10_000);
	const view = errorViewOf(new QuorateError("usage", long, { kept: long, advice: long }));
	expect([view.message.length, view.kept.length, view.advice.length]).toEqual([4_096, 4_096, 4_096]);
});

test("every code is listed once", () => {
	expect(new Set(errorCodes).size).toBe(errorCodes.length);
});
