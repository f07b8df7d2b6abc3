import { copyFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { InlineExecutor } from "../../../src/core/inline-executor.ts";
import { Kernel } from "../../../src/core/kernel.ts";
import { newSession, prepareLab } from "../../../src/main/run/options.ts";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { registry } from "../../../src/os/registry.ts";
import { CliProcess } from "../../support/hosts/cli-process.ts";
import { parseLastJson, type RunJson, runCli } from "../../support/hosts/command-line.ts";
import { DirectRecorder } from "../../support/sessions/direct-recorder.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

function readCommittedUs(path: string): number {
	const session = openSession(path);
	const { untilUs } = session.head();
	session.close();
	return untilUs;
}

const sessionPath = folder.file("ping.quorate");
let digest = "";
beforeAll(async () => {
	const finished = await runCli([
		"run",
		"ping",
		"--executor",
		"inline",
		"--at",
		"3s crash server-1",
		"--at",
		"5s restart server-1",
		"--save",
		sessionPath,
		"--json",
	]);
	digest = parseLastJson<RunJson>(finished).digest;
});

describe("a saved run", () => {
	test("is a single file after the run ends", () => {
		expect(readdirSync(folder.path)).toContain("ping.quorate");
		expect(readdirSync(folder.path).filter((name) => name.startsWith("ping.quorate-"))).toEqual([]);
	});

	test("verifies with either executor", async () => {
		const results = await Promise.all(
			["inline", "threads"].map((executor) => runCli(["verify", sessionPath, "--executor", executor])),
		);
		for (const { code, out } of results) {
			expect(code).toBe(0);
			expect(out).toContain(`events match; digest ${digest}`);
		}
	});

	test("is summarised by quorate info, as text and as JSON", async () => {
		const { code, out } = await runCli(["info", sessionPath]);
		expect(code).toBe(0);
		expect(out).toMatch(/lab {7}ping \(version 1\): Ping/);
		expect(out).toMatch(/finished/);
		expect(out).toMatch(/failed +every-ping-answered/);
		expect(out).toMatch(/3\.000000s {2}crash server-1 \(user\)/);
		const info = parseLastJson<{ branches: { digest: string; commands: unknown[] }[] }>(
			await runCli(["info", sessionPath, "--json"]),
		);
		expect(info.branches).toHaveLength(1);
		expect(info.branches[0]?.digest).toBe(digest);
		expect(info.branches[0]?.commands).toHaveLength(2);
	});

	test("replays in time order, one line per event", async () => {
		const { code, out, err } = await runCli(["replay", sessionPath]);
		const lines = out.trimEnd().split("\n");
		const { events } = parseLastJson<RunJson>(
			await runCli([
				"run",
				"ping",
				"--executor",
				"inline",
				"--at",
				"3s crash server-1",
				"--at",
				"5s restart server-1",
				"--json",
			]),
		);
		expect(code).toBe(0);
		expect(lines).toHaveLength(events);
		expect(err.trim()).toBe(`${events} of ${events} events`);
		const times = lines.map((line) => Number.parseFloat(line));
		expect(times).toEqual([...times].sort((a, b) => a - b));
		expect(lines[0]).toMatch(/^ +0\.000000s {2}client-1 {2}nodeBooted {10}client-1 started, incarnation 1$/);
	});

	test("replays only the events that match the filters", async () => {
		const replayLines = async (...args: string[]) =>
			(await runCli(["replay", sessionPath, ...args])).out.trimEnd().split("\n");
		const controlLines = await replayLines("--from", "3s", "--to", "5s", "--kind", "control", "--node", "server-1");
		expect(controlLines.map((line) => line.trim().split(/ {2,}/).slice(2).join(" | "))).toEqual([
			"nodeCrashed | server-1 crashed",
			"nodeRestarting | server-1 is starting and will be up at 5.1 s",
		]);
		const drops = await replayLines("--kind", "messageDropped", "--node", "server-*");
		expect(drops.every((line) => /messageDropped .*client-1#\d+ to server-1 lost: receiver down/.test(line))).toBe(
			true,
		);
		expect(drops).toHaveLength(3); // the pings at 3s, 4s and 5s; the last arrives before the node has booted
	});

	test.each([
		[["--kind", "messageDroped"], /did you mean messageDropped\?/],
		[["--node", "server-2"], /did you mean server-1\?/],
		[["--from", "soon"], /"soon" is not a duration/],
		[["--from", "5s", "--to", "3s"], /--to 3s is earlier than --from 5s/],
		[["--branch", "3"], /Branch not found: "3"/],
	])("is not replayed with the invalid options %j", async (args, message) => {
		const { code, err } = await runCli(["replay", sessionPath, ...args]);
		expect(code).toBe(2);
		expect(err).toMatch(message);
	});

	test("replays without an error when the pipe closes early", async () => {
		const cli = new CliProcess(["replay", sessionPath]);
		cli.child.stdout?.once("data", () => cli.child.stdout?.destroy());
		const { code, err } = await cli.finished;
		expect(code).toBe(0);
		expect(err).not.toMatch(/EPIPE|Error/);
	});
});

describe("saving to an existing file", () => {
	test("overwrites it only with --force", async () => {
		const path = folder.file("kept.quorate");
		copyFileSync(sessionPath, path);
		const before = readFileSync(path);
		const rejected = await runCli(["run", "ping", "--executor", "inline", "--save", path]);
		expect(rejected.code).toBe(2);
		expect(rejected.err).toMatch(
			/kept\.quorate already exists\n {2}The file was not changed\.\n {2}Use another name, or --force to replace it\./,
		);
		expect(readFileSync(path).equals(before)).toBe(true);
		const forced = await runCli([
			"run",
			"ping",
			"--executor",
			"inline",
			"--seed",
			"9",
			"--save",
			path,
			"--force",
			"--json",
		]);
		expect(forced.code).toBe(0);
		expect((await runCli(["info", path])).out).toMatch(/seed {6}9/);
	});

	test("never replaces a file that is not a session, even with --force", async () => {
		const path = folder.file("essay.quorate");
		writeFileSync(path, "two weeks of work");
		const { code, err } = await runCli(["run", "ping", "--executor", "inline", "--save", path, "--force"]);
		expect(code).toBe(2);
		expect(err).toMatch(/is not a Quorate session file/);
		expect(readFileSync(path, "utf8")).toBe("two weeks of work");
	});

	test("never replaces a session that is being recorded, even with --force", async () => {
		const path = folder.file("busy.quorate");
		const cli = new CliProcess([
			"run",
			"ping",
			"--executor",
			"inline",
			"--speed",
			"0.1x",
			"--save",
			path,
			"--at",
			"1ms pause server-1",
		]);
		await cli.waitForOutput(/server-1 paused/);
		const overwrite = await runCli(["run", "ping", "--executor", "inline", "--save", path, "--force"]);
		const forked = await runCli(["run", "--fork", path, "--from", "0s", "--until", "1s", "--executor", "inline"]);
		const info = await runCli(["info", path]);
		cli.child.kill("SIGINT");
		await cli.finished;
		expect(overwrite.code).toBe(2);
		expect(overwrite.err).toMatch(/is being written by another program/);
		expect(forked.code).toBe(2);
		expect(forked.err).toMatch(/is being written by another program/);
		expect(info.code).toBe(0);
		expect((await runCli(["verify", path])).code).toBe(0);
	});
});

describe("an interrupted run", () => {
	test("ends cleanly on Ctrl-C, with a report, exit code 130 and an intact file", async () => {
		const path = folder.file("interrupted.quorate");
		const cli = new CliProcess([
			"run",
			"ping",
			"--executor",
			"inline",
			"--speed",
			"1x",
			"--save",
			path,
			"--at",
			"10ms pause server-1",
		]);
		await cli.waitForOutput(/server-1 paused/);
		cli.child.kill("SIGINT");
		const { code, out } = await cli.finished;
		expect(code).toBe(130);
		expect(out).toMatch(/stopped early/);
		expect(existsSync(`${path}-wal`)).toBe(false);
		const verified = await runCli(["verify", path]);
		expect(verified.out).toMatch(/the run is not finished/);
		expect(verified.code).toBe(0);
	});

	test("leaves a file after kill -9 that opens, replays and verifies up to its last commit", async () => {
		const path = folder.file("killed.quorate");
		const options = ["--executor", "inline", "--speed", "2x", "--until", "1h", "--save", path];
		const cli = new CliProcess(["run", "front-door", ...options]);
		try {
			await cli.waitForOutput(/web-3 is down/);
			await expect.poll(() => readCommittedUs(path)).toBeGreaterThan(4_000_000);
		} finally {
			cli.child.kill("SIGKILL");
		}
		const { signal } = await cli.finished;
		expect(signal).toBe("SIGKILL");
		const copyWithoutWal = folder.file("alone.quorate");
		copyFileSync(path, copyWithoutWal);
		expect(await runCli(["info", copyWithoutWal])).toMatchObject({ code: 0, err: "" });
		const { branches } = parseLastJson<{ branches: { events: number; finished: boolean; untilUs: number }[] }>(
			await runCli(["info", path, "--json"]),
		);
		expect(branches[0]?.finished).toBe(false);
		expect(branches[0]?.untilUs).toBeGreaterThan(4_000_000);
		const replayed = await runCli(["replay", path]);
		expect(replayed.code).toBe(0);
		expect(replayed.out.trimEnd().split("\n")).toHaveLength(branches[0]?.events ?? 0);
		const verified = await runCli(["verify", path]);
		expect(verified.err).toBe("");
		expect(verified.code).toBe(0);
	});

	test("reports a full disk and keeps the committed events", async () => {
		const path = folder.file("full.quorate");
		// A shell file size limit simulates a full disk. At this speed it is reached after several writes.
		const cli = new CliProcess(["run", "front-door", "--executor", "inline", "--speed", "5x", "--save", path], {
			fileKbMax: 600,
		});
		const { code, err, out } = await cli.finished;
		expect(code).toBe(2);
		expect(err).toMatch(
			/^quorate: .*(Disk full|could not write).*\n {2}The run is saved up to the last successful write/,
		);
		expect(out).toMatch(/saved {5}.*full\.quorate \(incomplete/);
		const verified = await runCli(["verify", path]);
		expect(verified.code).toBe(0);
		expect(verified.out).toMatch(/the run is not finished/);
	});
});

describe("--fork", () => {
	test("adds a branch to the same file and leaves the main branch unchanged", async () => {
		const path = folder.file("forked.quorate");
		copyFileSync(sessionPath, path);
		const forked = await runCli([
			"run",
			"--fork",
			path,
			"--from",
			"4s",
			"--at",
			"6s pause server-1",
			"--executor",
			"inline",
			"--json",
		]);
		expect(forked.code).toBe(1);
		expect(parseLastJson<RunJson>(forked).digest).not.toBe(digest);
		const { branches } = parseLastJson<{
			branches: { parent: number; forkUs: number; digest: string; commands: { line: string; origin: string }[] }[];
		}>(await runCli(["info", path, "--json"]));
		expect(branches.map(({ parent, forkUs }) => [parent, forkUs])).toEqual([
			[-1, 0],
			[0, 4_000_000],
		]);
		expect(branches[0]?.digest).toBe(digest);
		expect(branches[1]?.commands.map(({ line, origin }) => [line, origin])).toEqual([
			["crash server-1", "lab"],
			["restart server-1", "lab"],
			["pause server-1", "user"],
		]);
		// Branches have the same names as in the window, in `info` and in exports.
		const info = (await runCli(["info", path])).out;
		expect(info).toMatch(/^ {2}branch 0 {2}main branch: /m);
		expect(info).toMatch(/^ {2}branch 1 {2}from main branch, at 4s, event /m);
		const page = folder.file("branch.html");
		await runCli(["export", path, "--branch", "1", "--format", "html", "--out", page]);
		expect(readFileSync(page, "utf8")).toMatch(/<dt>Branch<\/dt><dd>branch 1, from main branch, at 4\.0 s<\/dd>/);
		expect(readFileSync(page, "utf8")).toContain("This is a branch that I started at 4.0 s. I gave 3 commands.");
		const verified = await runCli(["verify", path]);
		expect(verified.out.trimEnd().split("\n")).toEqual([
			expect.stringMatching(/^main branch: PASS: /),
			expect.stringMatching(/^branch 1: PASS: /),
		]);
		expect(verified.code).toBe(0);
	});

	test("without new commands reproduces the main branch, also in a separate file", async () => {
		const path = folder.file("copy.quorate");
		const forked = await runCli([
			"run",
			"--fork",
			sessionPath,
			"--from",
			"4s",
			"--save",
			path,
			"--executor",
			"inline",
			"--json",
		]);
		expect(parseLastJson<RunJson>(forked).digest).toBe(digest);
		expect((await runCli(["verify", path])).out).toContain(digest);
	});

	test.each([
		[["--from", "20s"], /ends at 10s/],
		[["--from", "4s", "--at", "3s crash server-1"], /is earlier than the new branch/],
		[["--from", "4s", "--seed", "3"], /--seed cannot be used with --fork/],
		[["--from", "4s", "--until", "2s"], /is not possible: the run ends at 2s/],
		[[], /--from/],
	])("rejects %j with a message", async (args, message) => {
		const { code, err } = await runCli(["run", "--fork", sessionPath, ...args]);
		expect(code).toBe(2);
		expect(err).toMatch(message);
	});
});

describe("verify", () => {
	/** Writes a file with valid seals whose events come from another seed. */
	function forgeSession(name: string, detail: "full" | "summary"): string {
		const { plan, lab } = prepareLab({ lab: "ping" }, registry);
		const path = folder.file(name);
		const session = newSession({ plan, seed: 2, labText: lab.text, detail, executor: "inline", createdMs: 0 });
		const recorder = new DirectRecorder({ kind: "create", path, session });
		const kernel = new Kernel({ plan, seed: 1, executor: new InlineExecutor(registry) });
		kernel.log.addSink(recorder);
		kernel.advance({ untilUs: plan.untilUs });
		kernel.flush();
		recorder.close({ untilUs: plan.untilUs, finished: true, verdicts: [] });
		return path;
	}

	test("reports the first differing event as recorded and as re-run, and exits with 3", async () => {
		const { code, out } = await runCli(["verify", forgeSession("forged.quorate", "full"), "--json"]);
		expect(code).toBe(3);
		const { same, branches } = JSON.parse(out) as {
			same: boolean;
			branches: { difference: { index: number; exact: boolean; recorded: string; repeated: string } }[];
		};
		expect(same).toBe(false);
		const difference = branches[0]?.difference;
		// Both seeds boot the two nodes and send the first ping; its latency is the first random value.
		const [firstReplay, secondReplay] = ["1", "2"].map(async (seed) => {
			const path = folder.file(`seed-${seed}.quorate`);
			await runCli(["run", "ping", "--executor", "inline", "--seed", seed, "--save", path]);
			return (await runCli(["replay", path])).out.split("\n");
		}) as [Promise<string[]>, Promise<string[]>];
		const first = await firstReplay;
		const second = await secondReplay;
		const index = first.findIndex((line, at) => line !== second[at]);
		expect(difference).toMatchObject({ index, exact: true });
		expect(first[index]).toContain(difference?.recorded.split("  ")[1]);
		expect(second[index]).toContain(difference?.repeated.split("  ")[1]);
	});

	test("reports a range when the file does not store every event", async () => {
		const { code, out } = await runCli(["verify", forgeSession("forged-summary.quorate", "summary")]);
		expect(code).toBe(3);
		expect(out).toMatch(/between events \d[\d,]* and \d[\d,]* \(.*detail summary\)/);
	});

	/** Changes the lab id in the header. */
	function changeLabId(bytes: Buffer): Buffer {
		const copy = Buffer.from(bytes);
		copy.write("pong", copy.indexOf('"labId":"ping"') + '"labId":"'.length);
		return copy;
	}

	test.each([
		["truncated", (bytes: Buffer) => bytes.subarray(0, Math.floor(bytes.length / 2))],
		["tampered with", changeLabId],
		["not a session", () => Buffer.from("hello")],
	])("verify, replay and info reject a file that is %s", async (name, corrupt) => {
		const path = folder.file(`${name.replaceAll(" ", "-")}.quorate`);
		writeFileSync(path, corrupt(readFileSync(sessionPath)));
		const before = readFileSync(path);
		for (const command of ["verify", "replay", "info"]) {
			const { code, err } = await runCli([command, path]);
			expect(code, command).toBe(2);
			expect(err).toMatch(/^quorate: .*(is damaged|is incomplete|is not a Quorate session file)/);
		}
		expect(readFileSync(path).equals(before)).toBe(true);
	});
});
