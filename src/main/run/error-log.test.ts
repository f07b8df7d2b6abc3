import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { QuorateError } from "../../shared/errors.ts";
import { ErrorLog } from "./error-log.ts";

let folder: string;
let path: string;

beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-errors-"));
	path = join(folder, "quorate-errors.log");
});

afterEach(() => rmSync(folder, { recursive: true, force: true }));

test("an internal error is logged once with its stack and cause, and the advice names the log", () => {
	const log = new ErrorLog(folder);
	const error = new TypeError("x is not a function", { cause: new RangeError("too deep") });
	const view = log.toView(error);
	expect(view.code).toBe("internal");
	expect(view.advice).toContain(path);
	expect(log.toView(error)).toEqual(view);
	expect(log.toView(log.toUserError(error))).toEqual(view);
	const text = readFileSync(path, "utf8");
	expect(text.match(/TypeError: x is not a function\n {4}at .*error-log\.test\.ts/g)).toHaveLength(1);
	expect(text).toMatch(/caused by: RangeError: too deep/);
});

test("an expected error is not logged", () => {
	const log = new ErrorLog(folder);
	for (const error of [
		new QuorateError("usage", "no such lab"),
		new QuorateError("too-busy", "wait"),
		Object.assign(new Error("full"), { code: "ENOSPC" }),
	])
		expect(log.toView(error).code).not.toBe("internal");
	expect(readdirSync(folder)).toEqual([]);
});

test("a large log is rotated", () => {
	writeFileSync(path, "x".repeat(1_000_001));
	new ErrorLog(folder).toView(new Error("one more"));
	expect(readFileSync(path, "utf8").length).toBeLessThan(20_000);
	expect(readFileSync(`${path}.old`, "utf8")).toHaveLength(1_000_001);
});

test("falls back to the second folder if the first is not writable", () => {
	const file = join(folder, "no folder");
	writeFileSync(file, "");
	expect(new ErrorLog(file, folder).toView(new Error("lost?")).advice).toContain(path);
	expect(readFileSync(path, "utf8")).toContain("lost?");
	expect(new ErrorLog(file, file).toView(new Error("lost")).advice).toBe("The error log could not be written.");
});
