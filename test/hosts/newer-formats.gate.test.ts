// Also runs under Wine.
/** Each file of docs/reference/versions.md, as a later release might write it. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { identifyBatch } from "../../src/main/batch/identity.ts";
import { JournalWriter } from "../../src/main/batch/journal.ts";
import { findParts } from "../../src/main/batch/merge.ts";
import { Drafts } from "../../src/main/lab-service/editor/drafts.ts";
import { WriteLock } from "../../src/main/lab-service/library/write-lock.ts";
import { openSession } from "../../src/main/session-store/reader.ts";
import { SessionWriter } from "../../src/main/session-store/writer.ts";
import { openHandIn } from "../../src/main/teaching/assignment/hand-in-file.ts";
import { TeacherStore } from "../../src/main/teaching/marking/teacher-store.ts";
import { ProgressDatabase } from "../../src/main/teaching/progress/progress-database.ts";
import { readProgressFile } from "../../src/main/teaching/progress/progress-file.ts";
import { z } from "../../src/shared/encoding/schema.ts";
import { detachFiles } from "../../src/shared/program/attached-files.ts";
import { readAssignment, readKey } from "../../src/teaching/assignment/assignment.ts";
import { handInField } from "../../src/teaching/assignment/hand-in.ts";
import { readCourse } from "../../src/teaching/course/course.ts";
import { labPlan, labText } from "../support/runs/lab-run.ts";
import { edit } from "../support/teaching/forged-hand-in.ts";
import { TempFolder } from "../support/temp-folder.ts";

function write(path: string, content: string | Uint8Array): string {
	writeFileSync(path, content);
	return path;
}

/** Copies a session that has a program, and edits the copy. */
function editedSession(folder: TempFolder, sql = "SELECT 1"): string {
	const content = readFileSync(new URL("../fixtures/sessions/format-3/module.quorate", import.meta.url));
	const path = write(folder.file("run.quorate"), content);
	edit(path, sql);
	return path;
}

const setNewerVersion = "PRAGMA user_version = 99";
const setJson = (column: string, path: string): string =>
	`UPDATE session SET ${column} = json_set(${column}, '$.${path}', 99)`;

function throwFlag(path: string): never {
	const { session, flags } = openHandIn(path);
	session?.close();
	throw new Error(flags[0]?.reason);
}

function openNewerHandIn(folder: TempFolder): void {
	const path = editedSession(folder);
	const writer = SessionWriter.open(path);
	writer.annotations.setField(handInField, { version: 99, quorate: "9.0.0" });
	writer.close();
	throwFlag(path);
}

function readNewerDatabase(database: ProgressDatabase | TeacherStore, userVersion: number): void {
	database.write(() => {});
	edit(database.path, `PRAGMA user_version = ${userVersion}`);
	database.read(() => {});
}

async function readNewerDraft(folder: TempFolder): Promise<void> {
	mkdirSync(folder.file(".drafts"));
	write(folder.file(".drafts/draft-later.json"), '{"format":"quorate-draft","version":99}');
	const ownLabs = { pathOf: () => null, openPath: () => expect.unreachable() };
	await new Drafts({ libraryFolder: folder.path, ownLabs, lock: new WriteLock(folder.path) }).read("later", null);
}

function resumeNewerJournal(folder: TempFolder): void {
	const identity = identifyBatch("sweep", { labText: "lab", options: [] });
	const header = { format: 1, identity, part: 1, parts: 1, total: 1, details: null } as const;
	const path = write(folder.file("runs.progress.jsonl"), JSON.stringify({ ...header, format: 99 }));
	new JournalWriter(path, header, { schema: z.string(), canReplace: false }).close();
}

function mergeNewerJournal(folder: TempFolder): void {
	write(folder.file("runs.part-1-of-1.jsonl"), '{"format":99}');
	findParts(folder.file("runs"), "sweep");
}

function readNewerProgressFile(folder: TempFolder): void {
	const path = write(folder.file("ada.json"), '{"format":"quorate-progress","version":99}');
	readProgressFile({ path, name: "ada.json" });
}

test.each<[file: string, name: string, versionMax: number, read: (folder: TempFolder) => unknown]>([
	["session", "session format", 6, (folder) => openSession(editedSession(folder, setNewerVersion))],
	[
		"event log",
		"event format",
		5,
		(folder) => openSession(editedSession(folder, setJson("header", "eventSchemaVersion"))),
	],
	[
		"plan",
		"sandbox version",
		4,
		(folder) => openSession(editedSession(folder, setJson("plan", "programs[0].sandboxVersion"))),
	],
	[
		"lab with programs",
		"sandbox version",
		4,
		() => detachFiles('id: a\n# sandbox version 99\n--- # program files\n{"a.js":""}'),
	],
	["progress file", "progress format", 7, readNewerProgressFile],
	["progress database", "schema version", 1, (folder) => readNewerDatabase(new ProgressDatabase(folder.path), 99)],
	["assignment", "assignment format", 14, () => readAssignment('{"format":"quorate-assignment","version":99}', "a")],
	["key", "key format", 14, () => readKey('{"format":"quorate-key","version":99}', "a")],
	["course", "course format", 6, () => readCourse('{"format":"quorate-course","version":99}', "a")],
	["hand-in", "hand-in format", 7, openNewerHandIn],
	["hand-in's session", "session format", 6, (folder) => throwFlag(editedSession(folder, setNewerVersion))],
	// The first database held marks format 2.
	["marks database", "marks format", 9, (folder) => readNewerDatabase(new TeacherStore(folder.file("marks.db")), 98)],
	["draft", "draft format", 1, readNewerDraft],
	["journal to resume", "journal format", 1, resumeNewerJournal],
	["journal to merge", "journal format", 1, mergeNewerJournal],
])("the refusal of a newer %s names its %s and the newest readable one", async (_, name, versionMax, read) => {
	const folder = new TempFolder();
	onTestFinished(() => folder.remove());
	await expect(async () => read(folder)).rejects.toThrow(
		`has ${name} 99; this version of Quorate reads ${name}s up to ${versionMax}`,
	);
});

test("the refusal of a newer lab names its format and the newest readable one", () => {
	const text = `format: 99\n${labText("ping").replace(/^format: .*\n/m, "")}`;
	expect(() => labPlan("ping", {}, text)).toThrow("this version of Quorate reads lab formats up to 1; found 99");
});
