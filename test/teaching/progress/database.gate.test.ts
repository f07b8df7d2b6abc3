// Also runs under Wine.
import { readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Database } from "../../../src/main/database/database.ts";
import { ProgressStore } from "../../../src/main/teaching/progress/progress-store.ts";
import { answer, Computer, computerWithAda, draft, newWriter } from "./fixtures.ts";

function execute(path: string, sql: string): void {
	const database = Database.open(path, "create");
	database.execute(sql);
	database.close();
}

test("reading creates no file, and writing leaves one file in rollback-journal mode", () => {
	const computer = new Computer();
	expect([computer.store.list(), computer.log("ada"), readdirSync(computer.folder)]).toEqual([[], [], []]);
	computer.store.create({ learner: "ada", people: [] });
	expect(readdirSync(computer.folder)).toEqual([".progress.db"]);
	// Header bytes 18 and 19 are 2 in WAL mode.
	expect([...readFileSync(computer.databasePath).subarray(18, 20)]).toEqual([1, 1]);
});

test("a draft replaces the previous draft only if that draft is the last log entry and has the same writer and block", () => {
	const computer = computerWithAda();
	const writer = newWriter();
	computer.append("ada", [draft("a")], { writer });
	computer.append("ada", [draft("other tab")]);
	computer.append("ada", [draft("ab"), draft("abc"), draft("x", "how"), draft("abcd")], { writer });
	expect(computer.log("ada")).toEqual([
		answer("first"),
		draft("other tab"),
		draft("abc"),
		draft("x", "how"),
		draft("abcd"),
	]);
});

test.each([
	["20,000 actions", Array.from({ length: 20_000 }, () => answer(""))],
	["4,000,000 characters", Array.from({ length: 500 }, () => answer("x".repeat(8_000)))],
])("an append that would take the log past %s is rejected entirely", (limit, actions) => {
	const computer = computerWithAda();
	expect(() => computer.append("ada", actions)).toThrow(limit);
	expect(computer.log("ada")).toEqual([answer("first")]);
});

test.each<[string, (path: string) => void, string]>([
	["text", (path) => writeFileSync(path, "my notes\n".repeat(100)), "is damaged"],
	["a truncated database", (path) => truncateSync(path, 8_192), "is damaged"],
	["an invalid row", (path) => execute(path, "UPDATE entries SET action = '{}'"), "is damaged"],
	[
		"another program's database",
		(path) => execute(path, "PRAGMA application_id = 0; PRAGMA user_version = 0"),
		"is damaged",
	],
	["a newer schema", (path) => execute(path, "PRAGMA user_version = 999"), "has schema version 999"],
])("a database file that contains %s causes an error and is left unchanged", (_, damage, message) => {
	const computer = computerWithAda();
	damage(computer.databasePath);
	const bytesBefore = readFileSync(computer.databasePath);
	expect(() => computer.log("ada")).toThrow(message);
	expect(() => computer.append("ada", [answer("second")])).toThrow(message);
	expect(readFileSync(computer.databasePath).equals(bytesBefore)).toBe(true);
	rmSync(computer.databasePath);
	expect(computer.store.create({ learner: "bo", people: ["Bo"] }).learner.people).toEqual(["Bo"]);
});

test("when the library folder cannot be created, the error says that saved work is unchanged", () => {
	const store = new ProgressStore(computerWithAda().databasePath);
	expect(() => store.create({ learner: "bo", people: [] })).toThrow(
		expect.objectContaining({ code: "not-here", kept: "What was saved before is unchanged." }),
	);
});

test("removing a learner erases their name and answers from the database file", () => {
	const computer = computerWithAda();
	expect(readFileSync(computer.databasePath, "latin1")).toContain("first");
	computer.store.remove({ learner: "ada" });
	expect(readFileSync(computer.databasePath, "latin1")).not.toMatch(/Ada|first/);
});
