/** `quorate test` with Maelstrom's logs and its nemeses kill and pause, and the report of failed transactions. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeEach, describe, expect, test, vi } from "vitest";
import type { TestReport } from "../../../src/main/cli/test/test-report.ts";
import { type CliOutput, enterFolder, parseLastJson, runCli } from "../../support/hosts/command-line.ts";
import { programs } from "../../support/programs/maelstrom-programs.ts";
import { transactionPrograms } from "../../support/programs/transaction-programs.ts";
import { echoModule } from "../../support/programs/wasm-echo.ts";
import { TempFolder } from "../../support/temp-folder.ts";

/** Logs the type of each request, followed by control characters. */
const loggingEcho = `require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
	const { src, dest, body } = JSON.parse(line);
	console.error("got " + body.type + "\\u001b[2J\\u009b\\u202e");
	const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, echo: body.echo, extra: "\\u009b" };
	console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});`;

/** Its IDs repeat after a restart. */
const forgetfulIds = `let count = 0;
require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
	const { src, dest, body } = JSON.parse(line);
	const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, id: dest + "-" + count++ };
	console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});`;

const folder = new TempFolder();
afterAll(() => folder.remove());
const own = { "echo.cjs": loggingEcho, "ids.cjs": forgetfulIds, "echo.wasm": echoModule() };
for (const [name, content] of Object.entries({ ...programs, ...transactionPrograms, ...own }))
	writeFileSync(folder.file(name), content);

beforeEach(() => {
	vi.stubEnv("QUORATE_COMMAND", "quorate");
	return enterFolder(folder.path);
});

const run = (line: string): Promise<CliOutput> =>
	runCli((line.match(/"[^"]*"|\S+/g) ?? []).map((word) => word.replaceAll('"', "")));
const report = async (line: string): Promise<TestReport> => parseLastJson<TestReport>(await run(`${line} --json`));
const repeat = ({ command }: TestReport): Promise<TestReport> => report(command!.replace("quorate ", ""));
const count = (text: string, pattern: RegExp): number => text.split("\n").filter((line) => pattern.test(line)).length;
const asProcess = (file: string): string => `--bin "${process.execPath}" ${file}`;

describe("logs", () => {
	test.each([
		["the sandbox", "echo.cjs"],
		["a process", asProcess("echo.cjs")],
	])(
		"the tutorial's first command shows each line of stderr once, without control characters: %s",
		async (_, program) => {
			const result = await run(`test -w echo ${program} --nodes n1 --time-limit 1 --log-stderr --log-net-send --json`);
			const { status, statistics } = parseLastJson<TestReport>(result);
			expect(status).toBe("passed");
			expect(count(result.err, /^ +\d+\.\d{6} n1 log: got init/)).toBe(1);
			expect(count(result.err, / n1 log: got echo/)).toBe(statistics!.operations);
			expect(count(result.err, / send to .*: \{/)).toBe(statistics!.messages.all);
			expect(result.out + result.err).not.toMatch(/[^\P{Cc}\n]|\u202e/u);
		},
	);

	test("a lost message is logged only as sent, and each copy of a duplicate as received", async () => {
		const faults = '--at "0s cut n0 n1" --at "0s set link n0 n2 duplicate 100%"';
		const line = `test no-retries.js -w broadcast --node-count 3 --time-limit 1 --rate 20 ${faults}`;
		const { err } = await run(`${line} --log-net-send --log-net-recv`);
		const sentCount = count(err, / n0 send to n1: \{.*"gossip"/);
		expect(sentCount).toBeGreaterThan(0);
		expect(count(err, / n1 recv from n0/)).toBe(0);
		expect(count(err, / n2 recv from n0: \{.*"gossip"/)).toBe(2 * sentCount);
	});

	test("with several seeds, the log is that of the reported run, whose digest it does not change", async () => {
		const line = "test no-retries.js -w broadcast --node-count 2 --time-limit 2 --nemesis partition --threads 1";
		const logged = await run(`${line} --log-net-recv --json`);
		const failure = parseLastJson<TestReport>(logged);
		expect(logged.err.match(/^Log of seed .*/gm)).toEqual([`Log of seed ${failure.seed}:`]);
		expect(count(logged.err, / fault: partition /)).toBe(failure.faults.length);
		expect(count(logged.err, / send to /)).toBe(0);
		expect((await repeat(failure)).digest).toBe(failure.digest);
	});
});

describe("kill and pause", () => {
	test.each([
		["JavaScript", "echo.cjs"],
		["a module", "--bin echo.wasm"],
		["processes", asProcess("echo.cjs")],
	])("a run has every kind, names them after a pass, and verifies: %s", async (_, program) => {
		const nemesis = process.platform === "win32" ? "partition,kill" : "pause,partition,kill";
		const options = `-w echo --node-count 2 --time-limit 2 --rate 20 --nemesis ${nemesis} --seeds 1`;
		const { status, survived, digest } = await report(`test ${program} ${options} --save all.quorate --force`);
		expect(status).toBe("passed");
		expect(survived.map(({ kind }) => kind).sort()).toEqual(nemesis.replace("kill", "crash").split(",").sort());
		expect((await run("verify all.quorate")).out).toContain(`digest ${digest}`);
	});

	test("a killed node gets init again, and the printed command implies the same availability", async () => {
		const result = await run(
			"test echo.cjs -w echo --nodes a,b --time-limit 5 --nemesis kill --seeds 1 --log-stderr --json",
		);
		const passed = parseLastJson<TestReport>(result);
		expect(count(result.err, / log: got init/)).toBe(2 + passed.survived[0]!.count);
		expect(passed.statistics!.availability).toBeLessThan(1);
		expect(await repeat(passed)).toMatchObject({ status: "passed", digest: passed.digest });
	});

	test("a failure is shrunk to the one kill that it needs, and repeats", async () => {
		const options = "-w unique-ids --node-count 3 --time-limit 20 --rate 20 --nemesis-interval 2 --threads 1";
		const failure = await report(`test ids.cjs ${options} --nemesis partition,kill,pause`);
		expect(failure).toMatchObject({ status: "failed", faults: [expect.stringMatching(/^\S+ crash n\d for \S+$/)] });
		expect(await repeat(failure)).toMatchObject({ explanation: failure.explanation, digest: failure.digest });
	});
});

describe("transactions", () => {
	const options =
		"-w txn-list-append --node-count 2 --concurrency 2n --time-limit 2 --rate 500 --latency 1 --key-count 3";

	test("a failure names its anomaly, prints each sentence once, and is drawn on request", async () => {
		const line = `test write-skew.js ${options} --consistency-models serializable`;
		const { anomaly, picture } = await report(`${line} --picture cycle.svg`);
		expect({ name: anomaly?.name, picture }).toEqual({ name: "G2-item", picture: "cycle.svg" });
		expect(readFileSync("cycle.svg", "utf8")).toMatch(/<svg[\s\S]*G2-item/);
		const { code, out } = await run(line);
		expect(code).toBe(1);
		expect(out).toMatch(/reason +.*serializable.*G2-item\)\.\n +transactions +T1, /);
		expect(out.slice(out.indexOf("  reason"), out.indexOf("  followed")).split("\n")).toEqual([
			"  reason        the transactions violate the model serializable: write skew (G2-item).",
			"  transactions  T1, from c1 to n0, 2.182755 s to 2.186957 s, committed: append 1 to key 111; read key 111: [2, 6, 10, 14, 1]; read key 29: [1, 5]",
			"                T2, from c3 to n0, 2.182955 s to 2.191157 s, committed: append 3 to key 29; append 7 to key 29; read key 111: [2, 6, 10, 14]",
			"  why           1. T1 read [1, 5] from key 29 and missed T2's append of 3, so it must come before T2.",
			"                2. T2 read [2, 6, 10, 14] from key 111 and missed T1's append of 1, so it must come before T1.",
			"                They cannot both come first.",
			"",
		]);
		for (const sentence of [...anomaly!.edges.map((edge) => edge.sentence), anomaly!.conclusion])
			expect(out.split(sentence)).toHaveLength(2);
		expect(out).toMatch(/again .*--consistency-models serializable --key-count 3.*\n +picture +Add --picture/);
		expect(await run(`${line} --picture cycle.svg`)).toMatchObject({ code: 2, out: "" });
		expect(await run(`${line} --picture cycle.png`)).toMatchObject({ code: 2, out: "" });
	});

	test.skipIf(process.platform === "win32")("an unusable path for the picture is refused before the test", async () => {
		mkdirSync("folder.svg");
		for (const path of ["folder.svg", "serial.js/cycle.svg"]) {
			const result = await run(`test write-skew.js ${options} --force --picture ${path}`);
			expect(result).toMatchObject({ code: 2, out: "", err: expect.stringContaining("a folder") });
		}
	});

	test("a pass writes no picture, and says what it does not prove", async () => {
		const registers = options.replace("list-append", "rw-register");
		const { code, out, err } = await run(`test serial.js ${registers} --picture none.svg`);
		expect({ code, isWritten: existsSync("none.svg") }).toEqual({ code: 0, isWritten: false });
		expect(err).toContain("No picture was written");
		expect(out).toMatch(/note +Registers hide the order/);
	});
});
