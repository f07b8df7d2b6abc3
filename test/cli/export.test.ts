import { existsSync, readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { CliProcess, quorate } from "../support/cli-process.ts";
import { parseLastJson, type RunJson } from "../support/command-line.ts";
import { TempFolder } from "../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
const sessionPath = folder.file("run.quorate");
let eventCount = 0;
beforeAll(async () => {
	const finished = await quorate([
		"run",
		"front-door",
		"--executor",
		"inline",
		"--until",
		"3s",
		"--save",
		sessionPath,
		"--json",
	]);
	eventCount = parseLastJson<RunJson>(finished).events;
});

describe("quorate export", () => {
	test("writes a header and one object per event, to stdout or to a file", async () => {
		const piped = await quorate(["export", sessionPath, "--format", "jsonl"]);
		const out = folder.file("run.jsonl");
		const toFile = await quorate(["export", sessionPath, "--format", "jsonl", "--out", out]);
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

	test.each(["csv", "shiviz", "trace", "otlp", "pcapng", "svg-topology", "svg-timeline", "html"])(
		"writes %s",
		async (format) => {
			const { code, out } = await quorate(["export", sessionPath, "--format", format, "--to", "1s"]);
			expect(code).toBe(0);
			expect(out.length).toBeGreaterThan(1_000);
		},
	);

	test("overwrites only with --force, and leaves no partial file", async () => {
		const out = folder.file("kept.csv");
		const args = ["export", sessionPath, "--format", "csv", "--to", "10ms", "--out", out];
		expect((await quorate(args)).code).toBe(0);
		const rejected = await quorate(args);
		expect(rejected.code).toBe(2);
		expect(rejected.err).toMatch(/kept\.csv already exists/);
		expect((await quorate([...args, "--force"])).code).toBe(0);
		expect((await quorate([...args.slice(0, -1), folder.file("no/such/x.csv")])).code).toBe(2);
		expect(existsSync(`${out}.partial`)).toBe(false);
	});

	test("exits quietly when the pipe is closed", async () => {
		const cli = new CliProcess(["export", sessionPath, "--format", "jsonl"]);
		cli.child.stdout?.once("data", () => cli.child.stdout?.destroy());
		const { code, err } = await cli.finished;
		expect({ code, err }).toEqual({ code: 0, err: "" });
	});

	test("rejects an unknown or missing format", async () => {
		const [unknown, missing] = await Promise.all([
			quorate(["export", sessionPath, "--format", "xml"]),
			quorate(["export", sessionPath]),
		]);
		expect([unknown.code, missing.code]).toEqual([2, 2]);
		expect(unknown.err).toMatch(/--format must be one of jsonl, csv, .*html; found "xml"/);
		expect(missing.err).toMatch(/--format/);
	});
});
