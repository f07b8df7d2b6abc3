// Also runs under Wine.
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import { answer, Computer, copySampleLibrary, samplePath } from "./fixtures.ts";

const pairId = "9c0f376a69fe80f151022f31775b93fa";
const adaId = "c36ad92f0c871ae2ab9a5a2d6146a7d9";
const work = "0c1a29e9b8e066d3";
const practiceFile = readFileSync(samplePath("practice.progress.json"), "utf8");
const assignmentFile = readFileSync(samplePath("assignment.progress.json"), "utf8");
const legacyFilePath = ({ folder }: Computer, learner: string): string => join(folder, ".learners", `${learner}.json`);
const laterPracticeFile = practiceFile
	.replace("if the others", "if they booked")
	.replace(/"savedMs": \d+/, '"savedMs": 1800000000000');

function createMigratedComputer(): Computer {
	const computer = new Computer();
	copySampleLibrary(computer.folder);
	expect(computer.transfer.migrate()).toEqual([]);
	return computer;
}

test("migration preserves the names, step, answers and draft of practice work, and leaves the old file unchanged", () => {
	const computer = createMigratedComputer();
	expect(computer.store.list()[1]).toMatchObject({
		people: ["Zoë", "Bo"],
		lesson: "commit",
		lessons: [{ step: 4, isDone: false }],
	});
	expect(Object.fromEntries(foldLog(computer.log(pairId)).blocks)).toMatchObject({
		"earlier-safe": { attempts: [{ text: "A majority has it." }] },
		silent: { attempts: [{ chosen: [1] }] },
		alone: { attempts: [], draft: { text: "It is wrong if the others" } },
	});
	expect(readFileSync(legacyFilePath(computer, pairId), "utf8")).toBe(practiceFile);
});

test("a migrated task keeps its commands and sessions, even after an export to another computer", () => {
	const otherComputer = new Computer();
	expect(otherComputer.import(createMigratedComputer().transfer.exportFile(adaId)).works).toMatchObject([
		{ work, student: { name: "Ada", number: "1001" }, isActive: true },
	]);
	const { blocks, sessions, isDone } = foldLog(otherComputer.log(adaId, work));
	expect(blocks.get("majority")?.restored?.run?.commands).toMatchObject([{ line: "crash coordinator" }]);
	expect(blocks.get("alone")?.restored?.run?.commands).toMatchObject([
		{ line: "crash coordinator" },
		{ line: "restart coordinator" },
	]);
	expect([sessions.length, isDone]).toEqual([2, true]);
});

test("migrating a second time or importing the same learners' format 1 files changes nothing", () => {
	const computer = createMigratedComputer();
	computer.append(pairId, [answer("new", "alone")]);
	const readState = () => [computer.store.list(), computer.log(pairId), computer.log(adaId, work)];
	const stateBefore = readState();
	computer.transfer.migrate();
	expect([computer.import(practiceFile).id, computer.import(assignmentFile).id]).toEqual([pairId, adaId]);
	expect(readState()).toEqual(stateBefore);
});

test("work that the old release saves after a migration is picked up by the next migration", () => {
	const computer = createMigratedComputer();
	writeFileSync(legacyFilePath(computer, pairId), laterPracticeFile.replace('"isGiven": false', '"isGiven": true'));
	computer.transfer.migrate();
	expect(foldLog(computer.log(pairId)).blocks.get("alone")?.attempts).toMatchObject([
		{ text: "It is wrong if they booked" },
	]);
});

test("migrating again does not restore reset lessons or removed learners", () => {
	const computer = createMigratedComputer();
	computer.store.reset({ learner: pairId });
	computer.transfer.migrate();
	expect(computer.log(pairId)).toEqual([]);
	computer.store.remove({ learner: pairId });
	expect(existsSync(legacyFilePath(computer, pairId))).toBe(false);
	writeFileSync(legacyFilePath(computer, pairId), laterPracticeFile);
	computer.transfer.migrate();
	expect(computer.store.list()).toMatchObject([{ id: adaId }]);
});

test("migration reports an unreadable progress file, and continues despite that file and damaged session files", () => {
	const computer = new Computer();
	copySampleLibrary(computer.folder);
	writeFileSync(legacyFilePath(computer, pairId), practiceFile.slice(0, 100));
	for (const name of readdirSync(computer.folder))
		if (name.endsWith(".quorate")) writeFileSync(join(computer.folder, name), "damaged");
	expect(computer.transfer.migrate()).toEqual([
		{ file: join(".learners", `${pairId}.json`), problem: expect.stringContaining("incomplete") },
	]);
	expect(foldLog(computer.log(adaId, work)).blocks.get("majority")?.restored).toEqual({ run: null });
});

test("progress that was imported without its session files regains its runs when it returns to the original computer", () => {
	const school = createMigratedComputer();
	const home = new Computer();
	const { id } = home.import(assignmentFile);
	expect(home.import(assignmentFile).id).toBe(id);
	expect(home.log(id, work)).toMatchObject([{ kind: "restore", answers: { majority: { isGiven: true, run: null } } }]);
	expect(school.import(home.transfer.exportFile(id)).id).toBe(adaId);
	expect(foldLog(school.log(adaId, work)).blocks.get("majority")?.restored?.run?.commands).toHaveLength(1);
});

test.each([
	["belongs to another student's work", assignmentFile.replace(work, "f".repeat(16))],
	["was created after the file", assignmentFile.replace(/"savedMs": \d+/, '"savedMs": 1700000000000')],
	["ends before the answer", assignmentFile.replaceAll(/"atUs": \d+/g, '"atUs": 19000000')],
])("an import does not restore a run from a session with the expected name if that session %s", (_, file) => {
	const computer = new Computer();
	copySampleLibrary(computer.folder);
	const { id, works } = computer.import(file);
	expect(computer.log(id, works[0]?.work)).toMatchObject([{ kind: "restore", answers: { majority: { run: null } } }]);
});
