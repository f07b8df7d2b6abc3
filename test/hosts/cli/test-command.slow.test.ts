/**
 * `quorate test` and `quorate exercise`, with programs in the sandbox. The rules of the workloads are tested in
 * src/os/maelstrom.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { Terminal } from "../../../src/main/cli/terminal.ts";
import type { TestReport } from "../../../src/main/cli/test/test-report.ts";
import { Pace } from "../../../src/main/processes/pace.ts";
import { type CliOutput, enterFolder, parseLastJson, type RunJson, runCli } from "../../support/hosts/command-line.ts";
import { programs } from "../../support/programs/maelstrom-programs.ts";
import { counterCode, levelsLesson, writeExercise } from "../../support/teaching/exercise.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
for (const [name, source] of Object.entries(programs)) writeFileSync(folder.file(name), source);

beforeEach(() => {
	vi.stubEnv("QUORATE_COMMAND", "quorate");
	vi.stubEnv("QUORATE_LIBRARY", folder.file("library"));
	return enterFolder(folder.path);
});

const cli = (...args: readonly string[]): Promise<CliOutput> => runCli(args);
const run = (line: string): Promise<CliOutput> =>
	cli(...(line.match(/"[^"]*"|'[^']*'|\S+/g) ?? []).map((word) => word.replace(/^["']|["']$/g, "")));
const report = async (line: string): Promise<TestReport & { readonly code: number | null }> => {
	const result = await run(`${line} --json`);
	return { ...parseLastJson<TestReport>(result), code: result.code };
};

const partitions =
	"-w broadcast --node-count 3 --time-limit 4 --nemesis partition --nemesis-interval 1 --seeds 3 --threads 1";

test("a failure under partitions is shrunk, explained, saved, and repeated by the printed command", async () => {
	const found = await report(`test no-retries.js ${partitions} --save failed.quorate`);
	expect(found).toMatchObject({
		code: 1,
		status: "failed",
		faults: [expect.stringMatching(/partition \{n\d\} \{n\d n\d\} for/)],
		saved: "failed.quorate",
	});
	expect(found.explanation).toMatch(/^n\d never got \d+, which n\d acknowledged at /);
	const [repeated, saved] = await Promise.all([
		run(found.command!.replace("quorate ", "")),
		run("run --again failed.quorate --json"),
	]);
	expect(repeated.code).toBe(1);
	expect(repeated.out).toContain(found.explanation);
	expect(repeated.out).toContain(found.digest);
	expect(parseLastJson<RunJson>(saved).digest).toBe(found.digest);
});

test("Ctrl-C after the first report keeps the failure, its exit code and a command that repeats it", async () => {
	const notes: string[] = [];
	const note = vi.spyOn(Terminal.prototype, "note").mockImplementation((text) => {
		if (notes.push(text) === 1) process.emit("SIGINT", "SIGINT");
	});
	onTestFinished(() => note.mockRestore());
	const found = await report(`test no-retries.js ${partitions}`);
	note.mockRestore();
	expect(found).toMatchObject({ code: 1, status: "failed", summary: expect.stringMatching(/^Seed 1 fails\. /) });
	expect(notes[0]).toContain(found.summary);
	expect(notes[0]).toContain(found.command);
	expect(await report(found.command!.replace("quorate ", ""))).toMatchObject({ code: 1, digest: found.digest });
});

test("an early violation is reported, saved and repeated with a short time limit", async () => {
	const options = "-w unique-ids --node-count 2 --time-limit 8 --rate 100";
	const found = await report(`test counter.js ${options} --save short.quorate`);
	expect(found).toMatchObject({ code: 1, command: expect.stringContaining("--time-limit 1 ") });
	expect(found.statistics!.operations).toBeLessThan(200);
	const repeated = await report(found.command!.replace("quorate ", ""));
	expect(repeated).toMatchObject({ digest: found.digest, explanation: found.explanation, command: found.command });
	expect((await run("verify short.quorate")).out).toContain(`digest ${found.digest}`);
});

test("a passing test saves its last run, and partitions do not reach the clients", async () => {
	const passed = await report(`test broadcast.js ${partitions} --availability total --save last.quorate`);
	expect(passed).toMatchObject({ code: 0, status: "passed", seedsTried: 3, seed: 3, statistics: { availability: 1 } });
	expect(passed.faults.length).toBeGreaterThan(0);
	expect(passed.survived).toEqual([{ kind: "partition", count: expect.any(Number) }]);
	expect(passed.explanation).toBe(`The program survived ${passed.survived[0]!.count} partitions.`);
	expect((await run("verify last.quorate")).out).toContain(`digest ${passed.digest}`);
});

test("the statistics count messages per operation, and the latency applies only between servers", async () => {
	const { statistics } = await report(
		"test no-retries.js -w broadcast --node-count 3 --time-limit 2 --rate 200 --latency 100 --concurrency 2n",
	);
	const { operations, messages, messagesPerOperation, latency, stableLatency } = statistics!;
	expect(messages.all - messages.servers).toBe(2 * (operations + 3));
	// Half of the operations are broadcasts, each with a message to two peers.
	expect(messagesPerOperation!.servers).toBeCloseTo(1, 0);
	expect(latency!.maxUs).toBeLessThan(1_000);
	expect(stableLatency!.medianUs).toBeGreaterThan(50_000);
	expect(stableLatency!.maxUs).toBeLessThanOrEqual(100_000);
});

test.each([
	["lin-kv", "lin-kv-proxy.js", 0, /^Passed 1 seed/m],
	["lin-kv", "seq-kv-proxy.js", 1, /reason +the answers for key \d do not fit a single copy.*\n +requests +c\d: /],
	["unique-ids", "timestamps.js", 0, /availability 100%/],
])("%s with %s, a Maelstrom program that uses a service", async (workload, file, exitCode, text) => {
	const { code, out } = await run(
		`test ${file} -w ${workload} --node-count 2 --time-limit 2 --rate 50 --latency 5 --latency-dist exponential`,
	);
	expect(out).toMatch(text);
	expect(code).toBe(exitCode);
});

test("a program's error has its file, line and log, and no command prints its escape sequences", async () => {
	const tested = await run("test throws.js -w echo --node-count 1 --time-limit 1 --save error.quorate");
	expect(tested.out).toMatch(
		/throws\.js:4: Error: .*broken.*\n +while handling echo from c1[\s\S]*log of n0 +.*about to fail/,
	);
	const others = await Promise.all(
		["replay error.quorate", "run --again error.quorate", "info error.quorate"].map(run),
	);
	for (const { out, err } of [tested, ...others]) expect(out + err).not.toMatch(/[^\P{Cc}\n]/u);
	expect(tested.code).toBe(others[1]!.code);
});

test("a program that answers answers forever is stopped at the limit of events, and saved up to there", async () => {
	const { code, out } = await run(
		"test flood.js -w echo --node-count 2 --time-limit 1 --max-events 3000 --save flood.quorate",
	);
	expect(out).toMatch(/stopped after 3,000 events[\s\S]*saved +flood\.quorate/);
	expect(code).toBe(4);
});

describe("--bin", () => {
	const options = ["-w", "unique-ids", "--node-count", "2", "--time-limit", "0.3", "--rate", "20"];

	test("real processes use the services, and their session verifies without them", async () => {
		const result = await cli(
			"test",
			"--bin",
			process.execPath,
			"timestamps.js",
			...options,
			"--save",
			"real.quorate",
			"--json",
		);
		const { status, digest } = parseLastJson<TestReport>(result);
		expect({ code: result.code, status }).toEqual({ code: 0, status: "passed" });
		expect((await run("verify real.quorate")).out).toContain(`digest ${digest}`);
	});

	test("a run that falls behind its processes is not decided, and says why", async () => {
		// Real time jumps by 5 s while the clients send requests.
		const stepOf = Pace.prototype.step;
		const step = vi.spyOn(Pace.prototype, "step").mockImplementation(function (this: Pace, { atUs, wallMs }) {
			return stepOf.call(this, { atUs, wallMs: wallMs + (atUs > 600_000 ? 5_000 : 0) });
		});
		const result = await cli("test", "--bin", process.execPath, "timestamps.js", ...options, "--seeds", "2", "--json");
		step.mockRestore();
		const { checks, ...others } = parseLastJson<TestReport>(result);
		expect({ code: result.code, ...others }).toMatchObject({
			code: 4,
			status: "undecided",
			summary: expect.stringMatching(/^Seed 1 is not decided: simulation time fell .* behind/),
			survived: [],
			lag: { behindUs: expect.toSatisfy((us) => us > 4_900_000) },
		});
		expect(new Set(checks.map(({ result }) => result))).toEqual(new Set(["undecided"]));
	});

	test("a process that exits at its start is not blamed on faults that were due later", async () => {
		const nemesis = ["-w", "broadcast", "--node-count", "2", "--time-limit", "2", "--nemesis", "partition"];
		const result = await cli("test", "--json", "--bin", process.execPath, ...nemesis, "--", "-e", "syntax error");
		expect(parseLastJson<TestReport>(result)).toMatchObject({
			summary: "Seed 1 fails: the program has an error.",
			cause: { faults: [] },
			command: expect.not.stringContaining("--at"),
		});
	});

	test("a process that exits is reported with its stderr, and its arguments are in the printed command", async () => {
		const { code, out } = await cli(
			"test",
			"--bin",
			process.execPath,
			...options,
			"--",
			"-e",
			"console.error('out of coffee'); process.exit(3)",
		);
		expect(out).toMatch(/exited with status 3\n.*stderr:\n +out of coffee\n[\s\S]*again .* --seed 1 -- -e /);
		expect(code).toBe(1);
	});
});

describe("exercises", () => {
	test("the starter files are written once, and a file of any name is tested in their place", async () => {
		const [listed, written] = await Promise.all([run("exercise"), run("exercise broadcast work")]);
		expect(listed.out).toMatch(/^broadcast +Broadcast across partitions$/m);
		expect(readFileSync(folder.file("work/quorate.d.ts"), "utf8")).toContain('declare module "quorate"');
		const command = /To test your program: quorate (.*)/.exec(written.out)![1]!;
		expect((await run(`${command} --threads 1`)).code).toBe(1);
		writeFileSync(folder.file("work/broadcast.js"), "// mine");
		const [again, solved] = await Promise.all([
			run("exercise broadcast work"),
			report("test gossip.ts --exercise broadcast --seeds 2 --threads 1"),
		]);
		expect(again.out).not.toContain("wrote");
		expect(readFileSync(folder.file("work/broadcast.js"), "utf8")).toBe("// mine");
		expect(solved).toMatchObject({ code: 0, status: "passed", seedsTried: 2 });
	});

	test("after a failure, the levels are reported, and the printed command repeats the failure of one", async () => {
		const lesson = levelsLesson.replace(
			":::level[Crashes]",
			':::level[One restart]{#restart faults=none commands="1s restart server"}\nOnce.\n:::\n\n:::level[Crashes]',
		);
		writeExercise(folder.path, { "lesson.md": lesson, "mine.js": counterCode.forgetful });
		const command = "test rising/mine.js --exercise rising/lesson.md --threads 1";
		const { code, out } = await run(command);
		expect(code).toBe(1);
		expect(out).toMatch(
			/Passed 1 of 3 levels: 20% of the points\.\n +passed +No faults \(20%\)\n +failed +One restart \(20%\)\n.*\n.*got 1 after/,
		);
		expect(out).toContain("Each level is a separate test");
		expect(out).toMatch(/^Seed \d+ fails\. .*\n +reason .*\n +again .*\nLooking for /m);
		const again = /again: quorate (.*--level restart.*)/.exec(out)![1]!;
		expect(await report(`${again} --threads 1`)).toMatchObject({
			code: 1,
			levels: null,
			cause: { faults: [expect.stringContaining("1s restart server")] },
		});
		// Fewer seeds than the exercise's say nothing about the points.
		expect(await report(`${command} --seeds 1`)).toMatchObject({ levels: null });
		expect(await run(`${command} --level none`)).toMatchObject({
			code: 2,
			err: expect.stringContaining("Its levels are: no-faults, restart, crashes."),
		});
	});

	test("a search takes its defaults from the lab, and an option replaces one", async () => {
		const lab = join(import.meta.dirname, "../../../resources/lessons/exercise-at-most-once");
		const { out } = await cli("search", lab, "--faults", "cut", "--threads", "1");
		const seeds = /^ +seeds: (\d+)/m.exec(readFileSync(join(lab, "lab.yaml"), "utf8"))![1];
		expect(out).toContain(`Searching ${seeds} seeds. Faults: cut.`);
	});

	test("an option of the workloads is refused", async () => {
		expect(await run("test gossip.ts --exercise broadcast --rate 5")).toMatchObject({
			code: 2,
			err: expect.stringContaining("--rate cannot be used with --exercise"),
		});
	});
});
