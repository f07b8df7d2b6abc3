/** The files that `quorate assignment` writes, and those that it replaces. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import { openHandIn } from "../../../src/main/teaching/assignment/hand-in-file.ts";
import { enterFolder, runCli } from "../../support/hosts/command-line.ts";
import { pingLesson } from "../../support/teaching/assignment.ts";
import { TempFolder } from "../../support/temp-folder.ts";

let folder: TempFolder;
let leaveFolder: () => void;
const runAssignment = (line: string) => runCli(["assignment", ...line.split(" ")]);
const read = (name: string): string => readFileSync(folder.file(name), "utf8");
const newCommand = "new one.md two.md --title Quiz --seeds 1 --points two/who=3 --out term/week";
const workCommand = "work term/week/quiz.assignment.json --name Ada --answers a.yaml --out mine";

beforeEach(async () => {
	folder = new TempFolder();
	leaveFolder = enterFolder(folder.path);
	for (const name of ["one.md", "two.md"]) writeFileSync(folder.file(name), pingLesson);
	expect(await runAssignment(newCommand)).toMatchObject({ code: 0 });
});
afterEach(() => {
	leaveFolder();
	folder.remove();
});

function readHandIn(name: string) {
	const { session, handIn } = openHandIn(folder.file(`mine/${name}`));
	session?.close();
	return handIn;
}

test("two lesson files in one folder make an assignment, and the output folder is created", async () => {
	expect(JSON.parse(read("term/week/quiz.key.json"))).toMatchObject({
		parts: [{ cases: [{ id: "one" }] }, { cases: [{ id: "two" }] }],
	});
	expect(await runAssignment("new one.md --out two.md")).toMatchObject({
		code: 2,
		err: expect.stringContaining("is not a folder"),
	});
});

test("a hand-in names at most as many students as the largest group, which is 1 by default", async () => {
	const workAsPair = () =>
		runCli(["assignment", "work", "term/week/quiz.assignment.json", "--name", "Ada Holt, Ben Ruiz", "--number", "1,2"]);
	expect(await workAsPair()).toMatchObject({ code: 2, err: expect.stringContaining("is for one person") });
	expect(await runAssignment(`${newCommand} --group-size 2 --force`)).toMatchObject({ code: 0 });
	expect(await workAsPair()).toMatchObject({ code: 0 });
});

test("handing in again replaces the file and backs up the earlier one", async () => {
	for (const number of [1, 2]) {
		writeFileSync(folder.file("a.yaml"), `one:\n  why: Reason #${number}: latency\n`);
		expect(await runAssignment(workCommand)).toMatchObject({ code: 0 });
	}
	const names = readdirSync(folder.file("mine")).sort();
	expect(names).toEqual(["Quiz - Ada.quorate", "Quiz - Ada.quorate.backup-1"]);
	const [latest, earlier] = names.map(readHandIn);
	expect(JSON.stringify(latest)).toContain("Reason #2: latency");
	expect(JSON.stringify(earlier)).toContain("Reason #1: latency");
	expect(latest?.work).toBe(earlier?.work);
});

test("--force backs up every earlier key, and a hand-in for an earlier assignment is not replaced", async () => {
	writeFileSync(folder.file("a.yaml"), "one:\n  why: latency\n");
	expect(await runAssignment(workCommand)).toMatchObject({ code: 0 });
	const keys: string[] = [];
	while (keys.length < 2) {
		keys.push(read("term/week/quiz.key.json"));
		expect(await runAssignment(`${newCommand} --force`)).toMatchObject({ code: 0 });
	}
	expect([1, 2].map((number) => read(`term/week/quiz.key.backup-${number}.json`))).toEqual(keys);
	expect(await runAssignment(workCommand)).toMatchObject({
		code: 2,
		err: expect.stringContaining("is not your hand-in"),
	});
});

test("a deadline keeps its time zone, and a corrected one reaches the students without losing their hand-ins", async () => {
	const keyFile = "term/week/quiz.key.json";
	const deadlineIn = (file: string): unknown => JSON.parse(read(`term/week/${file}.assignment.json`)).deadline;
	writeFileSync(folder.file("a.yaml"), "one:\n  who: 2\n");
	await runAssignment(workCommand);
	expect(await runAssignment(`correct ${keyFile} --deadline 2027-01-15T23:59-05:00`)).toMatchObject({ code: 0 });
	expect(deadlineIn("quiz")).toBe("2027-01-15T23:59-05:00");
	const stated = "Deadline: 15 January 2027, 23:59 (UTC-05:00)";
	expect((await runAssignment("work term/week/quiz.assignment.json --name Ada")).out).toContain(stated);
	const { out } = await runCli(["mark", "mine", "--key", keyFile, "--out", "marks.csv"]);
	expect([out.includes(stated), out.includes("1 student (1 marked)"), out.includes("LATE")]).toEqual([
		true,
		true,
		false,
	]);
	await runAssignment(`correct ${keyFile} --deadline none`);
	expect(deadlineIn("quiz")).toBeUndefined();
	await runAssignment("new one.md --title Other --seeds 1 --deadline 2027-07-01T12:00 --out term/week");
	expect(new Date(String(deadlineIn("other")))).toEqual(new Date(2027, 6, 1, 12));
});

test("a deadline in the past gets a remark, and correcting it leaves the solvers off", async () => {
	const correct = "correct quiz.key.json --deadline";
	const remark = { code: 0, err: expect.stringContaining("is in the past") };
	expect(
		await runAssignment("new one.md --title Quiz --seeds 1 --no-solvers --deadline 2001-01-15T12:00"),
	).toMatchObject(remark);
	expect(await runAssignment(`${correct} 2002-01-15T12:00`)).toMatchObject(remark);
	expect(await runAssignment(`${correct} 2999-01-15T12:00`)).toMatchObject({ code: 0, err: "" });
	expect(JSON.parse(read("quiz.assignment.json"))).toMatchObject({ version: 14, areSolversOff: true });
});

test("an option for one path refuses two different paths, but accepts the same one twice", async () => {
	const lines = {
		"--key": "mark term --key a.json --key=term/week/quiz.key.json --out marks.csv",
		"--answers": `assignment ${workCommand} --answers b.yaml`,
		"--save": "run ping --save a.quorate --save b.quorate",
	};
	for (const [option, line] of Object.entries(lines))
		expect(await runCli(line.split(" "))).toMatchObject({
			code: 2,
			err: expect.stringContaining(`${option} is given twice`),
		});
	expect(await runAssignment("new one.md --seeds 1 --out same --out ./same")).toMatchObject({ code: 0 });
});
