import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { catchQuorateError, record } from "../../../test/support/sessions/recorded-run.ts";
import { syntheticSession } from "../../../test/support/sessions/synthetic-run.ts";
import { acquireFileLock } from "../database/file-lock.ts";
import { openSession } from "./reader.ts";
import { SessionWriter } from "./writer.ts";

let folder = "";
let path = "";
beforeEach(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-replacing-"));
	path = join(folder, "run.quorate");
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const replace = (bytesMax?: number): void =>
	SessionWriter.create(path, syntheticSession(), { replaces: true, bytesMax }).close();

function eventCount(): number {
	const session = openSession(path);
	session.close();
	return session.head().eventCount;
}

describe("replacing a session", () => {
	test("removes the old session's files and no others", () => {
		record(path, "full", 10);
		for (const suffix of ["-wal", "-journal"]) writeFileSync(path + suffix, "");
		writeFileSync(join(folder, "notes.txt"), "mine");
		replace();
		expect(readdirSync(folder).sort()).toEqual(["notes.txt", "run.quorate"]);
		expect(eventCount()).toBe(0);
	});

	test("creates the session if there is no old one", () => {
		replace();
		expect(readdirSync(folder)).toEqual(["run.quorate"]);
	});

	test("keeps the old session if creation fails", () => {
		record(path, "full", 10);
		const before = readFileSync(path);
		expect(catchQuorateError(() => replace(8_192))).toMatchObject({
			code: "disk-full",
			kept: "Nothing was saved there.",
		});
		expect(readdirSync(folder)).toEqual(["run.quorate"]);
		expect(readFileSync(path).equals(before)).toBe(true);
	});

	test("rejects a file that is not a session", () => {
		writeFileSync(path, "a shopping list");
		expect(catchQuorateError(replace)).toMatchObject({ code: "usage", kept: "The file was not changed." });
		expect(readdirSync(folder)).toEqual(["run.quorate"]);
	});

	test("does not even open a locked file, because closing it would release this process's locks", () => {
		writeFileSync(path, "not even a session: it was never looked at");
		const lock = acquireFileLock(path);
		try {
			expect(catchQuorateError(replace).code).toBe("session-locked");
		} finally {
			lock.release();
		}
	});
});
