// Also runs under Wine.
import { readdirSync, readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parseLastJson, type RunJson, runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
const sessionPath = folder.file("run.quorate");
let eventCount = 0;
beforeAll(async () => {
	const finished = await runCli([
		"run",
		"front-door",
		"--executor",
		"inline",
		"--until",
		"300ms",
		"--save",
		sessionPath,
		"--json",
	]);
	eventCount = parseLastJson<RunJson>(finished).events;
});

describe("quorate export", () => {
	test("writes a header and one object per event, to stdout or to a file", async () => {
		const piped = await runCli(["export", sessionPath, "--format", "jsonl"]);
		const out = folder.file("run.jsonl");
		const toFile = await runCli(["export", sessionPath, "--format", "jsonl", "--out", out]);
		expect([piped.code, toFile.code]).toEqual([0, 0]);
		expect(readFileSync(out, "utf8")).toBe(piped.out);
		const lines = piped.out
			.trimEnd()
			.split("\n")
			.map((line) => JSON.parse(line) as object);
		expect(lines.length).toBe(eventCount + 1);
		expect(lines[0]).toMatchObject({
			quorate: { lab: "front-door", session: "run", whole: true, sessionEvents: eventCount },
		});
	});

	test("writes a binary format to standard output", async () => {
		const { code, out } = await runCli(["export", sessionPath, "--format", "pcapng"]);
		expect([code, out.slice(0, 4)]).toEqual([0, "\n\r\r\n"]);
	});

	test("overwrites only with --force, and leaves no partial file", async () => {
		const out = folder.file("kept.csv");
		const args = ["export", sessionPath, "--format", "csv", "--to", "10ms", "--out", out];
		expect((await runCli(args)).code).toBe(0);
		const rejected = await runCli(args);
		expect(rejected.code).toBe(2);
		expect(rejected.err).toMatch(/kept\.csv already exists/);
		expect((await runCli([...args, "--force"])).code).toBe(0);
		expect((await runCli([...args.slice(0, -1), folder.file("no/such/x.csv")])).code).toBe(2);
		expect(readdirSync(folder.path).filter((name) => name.endsWith(".partial"))).toEqual([]);
	});

	test("rejects an unknown or missing format", async () => {
		const [unknown, missing] = await Promise.all([
			runCli(["export", sessionPath, "--format", "xml"]),
			runCli(["export", sessionPath]),
		]);
		expect([unknown.code, missing.code]).toEqual([2, 2]);
		expect(unknown.err).toMatch(/--format must be one of jsonl, csv, .*html, replay; found "xml"/);
		expect(missing.err).toMatch(/--format/);
	});
});
