/** `--attach` and `--downloads`, and the sessions that they make. */

import {
	copyFileSync,
	existsSync,
	lstatSync,
	mkdirSync,
	readdirSync,
	readFileSync,
	symlinkSync,
	writeFileSync,
} from "node:fs";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { Database } from "../../../src/main/database/database.ts";
import { sha256Hex } from "../../../src/main/files/hash.ts";
import { attachmentBytesMax } from "../../../src/shared/plan/attachments.ts";
import { binaryFile, downloadsIn, hashStartOf } from "../../support/hosts/attachments.ts";
import { enterFolder, parseLastJson, type RunJson, runCli } from "../../support/hosts/command-line.ts";
import { labText } from "../../support/runs/lab-run.ts";
import { testNeeding } from "../../support/system-needs.ts";
import { edit } from "../../support/teaching/forged-hand-in.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const budget = binaryFile(40_000);
let folder: TempFolder;
let leaveFolder: () => void;

beforeEach(() => {
	folder = new TempFolder();
	leaveFolder = enterFolder(folder.path);
	writeFileSync("budget.pdf", budget);
});
afterEach(() => {
	leaveFolder();
	folder.remove();
});

const at = (time: string, line: string): readonly string[] => ["--at", `${time} ask laptop ${JSON.stringify(line)}`];
const roundTrip = ["--attach", "budget.pdf", ...at("3s", "save budget.pdf"), ...at("4s", "download budget.pdf")];
const run = (...args: readonly string[]) =>
	runCli(["run", "one-computer", "--variant", "no-faults", "--until", "6s", ...args]);
const read = (path: string): string => sha256Hex(readFileSync(path));

function storedPaths(path: string): readonly unknown[] {
	const database = Database.open(path, "read");
	try {
		return database
			.prepare("SELECT path FROM files WHERE run = -1")
			.all()
			.map((row) => row.path);
	} finally {
		database.close();
	}
}

test("the largest file returns byte for byte, with one digest under both executors", async () => {
	const largest = binaryFile(attachmentBytesMax);
	writeFileSync("budget.pdf", largest);
	const digests = [];
	for (const executor of ["inline", "threads"]) {
		const options = [
			"--until",
			"12s",
			"--executor",
			executor,
			"--downloads",
			executor,
			"--save",
			`${executor}.quorate`,
		];
		const output = await run(...roundTrip, ...options, "--json");
		expect(output.code, output.err).toBe(0);
		expect(read(`${executor}/budget.pdf`)).toBe(sha256Hex(largest));
		digests.push(parseLastJson<RunJson>(output).digest);
	}
	expect(digests[1]).toBe(digests[0]);
	expect((await runCli(["verify", "threads.quorate"])).code).toBe(0);
	expect((await runCli(["verify", "inline.quorate", "--executor", "threads"])).code).toBe(0);
});

test("an empty file, and one whose name needs quotes, are saved too", async () => {
	mkdirSync("data");
	writeFileSync("data/my notes.txt", "");
	const lines = [...at("3s", "save 'my notes.txt'"), ...at("4s", 'download "my notes.txt"')];
	const { code } = await run("--attach", "data/my notes.txt", ...lines, "--downloads", "out", "--save", "a.quorate");
	expect([code, readFileSync("out/my notes.txt", "utf8")]).toEqual([0, ""]);
	expect((await runCli(["verify", "a.quorate"])).code).toBe(0);
});

test("a line of the lab's own scenario takes an attached file", async () => {
	const scenario = 'scenario:\n  - 3s ask laptop "save budget.pdf"\n  - 4s ask laptop "download budget.pdf"\n\nchecks:';
	writeFileSync("lab.yaml", labText("one-computer").replace(/^scenario:.*?^checks:/ms, scenario));
	await runCli(["run", "lab.yaml", "--until", "6s", "--attach", "budget.pdf", "--downloads", "out"]);
	expect(read("out/budget.pdf")).toBe(sha256Hex(budget));
});

test.each([
	["is missing", ["gone.txt"], "File not found: gone.txt"],
	["is a folder", ["other"], "other is a folder"],
	["is too large", ["large.bin"], "large.bin has 1,601 KB, but a file can have at most 1,600 KB"],
	["has the name of another", ["budget.pdf", "other/budget.pdf"], "have the same name"],
])("a file that %s is refused before the run", async (_, paths, message) => {
	mkdirSync("other");
	writeFileSync("other/budget.pdf", "another budget");
	writeFileSync("large.bin", new Uint8Array(attachmentBytesMax + 1));
	const { code, err } = await run(...paths.flatMap((path) => ["--attach", path]), "--save", "a.quorate");
	expect([code, existsSync("a.quorate")]).toEqual([2, false]);
	expect(err).toContain(message);
});

test("the notes say which option is missing, and which file has no line", async () => {
	const lines = [...at("3s", "save other.txt"), ...at("4s", "echo hi > a.txt"), ...at("5s", "download a.txt")];
	const { err } = await run("--attach", "budget.pdf", ...lines);
	expect(err).toContain("a line saves other.txt, which needs --attach other.txt");
	expect(err).toContain('budget.pdf is attached, but no line says "save budget.pdf"');
	expect(err).toContain("to get a.txt, run again with --downloads FOLDER");
});

describe("a download", () => {
	beforeEach(() => void mkdirSync("out"));

	test("replaces a file only with --force", async () => {
		writeFileSync("out/budget.pdf", "mine");
		const refused = await run(...roundTrip, "--downloads", "out");
		expect([refused.code, readFileSync("out/budget.pdf", "utf8")]).toEqual([2, "mine"]);
		expect(refused.err).toContain("--force");
		expect((await run(...roundTrip, "--downloads", "out", "--force")).code).toBe(0);
		expect(read("out/budget.pdf")).toBe(sha256Hex(budget));
	});

	test("gets a number if the run has downloaded that name before", async () => {
		const again = [...at("4500ms", "echo new > budget.pdf"), ...at("5s", "download budget.pdf")];
		await run(...roundTrip, ...again, "--downloads", "out");
		expect([read("out/budget.pdf"), readFileSync("out/budget 2.pdf", "utf8")]).toEqual([sha256Hex(budget), "new\n"]);
	});

	testNeeding("symlinks", "never follows a link", async () => {
		symlinkSync(folder.file("outside.txt"), "out/budget.pdf");
		expect((await run(...roundTrip, "--downloads", "out")).code).toBe(2);
		expect((await run(...roundTrip, "--downloads", "out", "--force")).code).toBe(0);
		expect([existsSync("outside.txt"), lstatSync("out/budget.pdf").isFile()]).toEqual([false, true]);
	});

	test("stays in its folder on every system", async () => {
		const lines = ["..\\up.txt", "NUL.txt", "c:x"].flatMap((name, index) => [
			...at(`${3_000 + index}ms`, `echo hi > '${name}'`),
			...at(`${4_000 + index}ms`, `download '${name}'`),
		]);
		await run(...lines, "--until", "8s", "--downloads", "out");
		expect(readdirSync("out").sort()).toEqual([".._up.txt", "_NUL.txt", "c_x"]);
	});

	test("never replaces a session or its journal", async () => {
		await run("--save", "out/a.quorate", "--until", "1s");
		const before = read("out/a.quorate");
		const lines = ["a.quorate", "a.quorate-journal"].flatMap((name) => [
			...at("3s", `echo hi > ${name}`),
			...at("4s", `download ${name}`),
		]);
		expect((await run(...lines, "--downloads", "out", "--force")).code).toBe(2);
		expect([readdirSync("out"), read("out/a.quorate")]).toEqual([["a.quorate"], before]);
	});
});

describe("a session", () => {
	test("stores an attachment once for all lines and branches", async () => {
		await run(...roundTrip, ...at("5s", "save ./budget.pdf"), "--save", "a.quorate");
		const other = binaryFile(1_000, 2);
		writeFileSync("other.bin", other);
		const lines = ["save budget.pdf", "save other.bin", "download other.bin"].flatMap((line) => at("5500ms", line));
		const attach = ["--attach", "budget.pdf", "--attach", "other.bin"];
		const branch = await runCli([
			"run",
			"--fork",
			"a.quorate",
			"--from",
			"5500ms",
			"--until",
			"9s",
			...attach,
			...lines,
			"--downloads",
			"out",
		]);
		expect(branch.err).toContain("a.quorate contains your files budget.pdf and other.bin");
		expect(readdirSync("out")).toEqual(["other.bin"]);
		expect(storedPaths("a.quorate")).toEqual([budget, other].map((bytes) => `attachments/${sha256Hex(bytes)}`));
		expect((await runCli(["verify", "a.quorate"])).code).toBe(0);
		await runCli(["run", "--again", "a.quorate", "--branch", "1", "--save", "again.quorate"]);
		expect(downloadsIn("again.quorate")).toEqual(downloadsIn("a.quorate", { branch: 1 }));
		expect(downloadsIn("again.quorate")).toHaveLength(2);
	});

	test("is refused if an attachment is changed, missing or too large, but its events can be salvaged", async () => {
		await run(...roundTrip, "--save", "a.quorate");
		const changes = [
			["UPDATE files SET content = x'00' WHERE run = -1", "does not match its checksum"],
			["DELETE FROM files WHERE run = -1", "is missing"],
			[`UPDATE files SET content = zeroblob(${attachmentBytesMax + 1}) WHERE run = -1`, "too large"],
		] as const;
		for (const [sql, reason] of changes) {
			copyFileSync("a.quorate", "b.quorate");
			edit("b.quorate", sql);
			const { code, err } = await runCli(["verify", "b.quorate"]);
			expect([code, err]).toEqual([2, expect.stringContaining(reason)]);
			const salvaged = await runCli(["export", "b.quorate", "--salvage", "--format", "html"]);
			expect(salvaged.code, salvaged.err).toBe(0);
		}
	});

	test("is explained by why, and no text for people has the hash", async () => {
		const faults = ["--at", "4500ms crash names-a names-b", "--at", "26s crash laptop"];
		const late = ["5s", "27s", "40s"].flatMap((time) => at(time, "save budget.pdf"));
		const outputs = [await run(...roundTrip, ...faults, ...late, "--until", "28s", "--save", "a.quorate")];
		for (const args of [
			["why"],
			["info"],
			["replay"],
			...["html", "svg-timeline", "shiviz"].map((format) => ["export", "--no-why", "--format", format]),
		])
			outputs.push(await runCli([...args, "a.quorate"]));
		const [, why, info, , report] = outputs;
		expect(why?.out).toContain("crash names-a names-b");
		expect(info?.out).toMatch(/files +budget\.pdf/);
		expect(report?.out).toContain("--attach budget.pdf");
		for (const { out, err } of outputs)
			expect(
				(out + err).split("\n").filter((line) => line.includes(hashStartOf(budget)) || line.includes("sha256:")),
			).toEqual([]);
	});

	test("names its files when it is exported with them", async () => {
		await run(...roundTrip, ...at("5s", "rm budget.pdf"), "--save", "a.quorate");
		const { err } = await runCli(["export", "a.quorate", "--format", "jsonl", "--out", "a.jsonl"]);
		expect(err).toContain("The export contains your file budget.pdf, even if you have removed it");
	});
});

test("a sweep and a search run with attached files, and their commands repeat them", async () => {
	const options = ["one-computer", "--variant", "no-faults", ...roundTrip, "--threads", "1"];
	const sweep = await runCli(["sweep", ...options, "--until", "6s", "--seeds", "1", "--out", "runs.csv"]);
	expect(sweep.code, sweep.err).toBe(0);
	expect(readFileSync("runs.csv", "utf8")).toContain(parseLastJson<RunJson>(await run(...roundTrip, "--json")).digest);

	const failing = ["--at", "4500ms crash names-a names-b", ...at("5s", "ls"), "--until", "27s", "--check", "no-error"];
	const search = await runCli(["search", ...options, ...failing, "--seeds", "1", "--save", "found.quorate"]);
	expect(search.code, search.err).toBe(1);
	expect(search.out).toContain("--attach budget.pdf");
	expect(search.out).not.toContain(hashStartOf(budget));
	expect((await runCli(["verify", "found.quorate"])).code).toBe(0);
});

test("a program's output keeps its lines, also in the background and if it never ends", async () => {
	writeFileSync("a.py", 'print("x" * 300)\nprint("  second\\x1b[2J")\ninput("Name? ")\n');
	const lines = [...at("3s", "save a.py"), ...at("4s", "python a.py &"), ...at("5s", "echo Ada | python a.py")];
	const args = ["--attach", "a.py", ...lines, ...at("9s", "python a.py"), "--until", "12s"];
	const { out, err } = await run(...args);
	const output = ["x".repeat(300), "  second", "Name? "].map((line) => " ".repeat(19) + line).join("\n");
	expect(out).toContain(`laptop answered:\n${output}\n`);
	expect(out).toContain(`laptop logged:\n${output}Traceback`);
	expect(err).toContain(`"python a.py" was still waiting for input when the run ended. It had printed:\n${output}`);
});
