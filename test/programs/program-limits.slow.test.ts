/** What a program learns at a limit, and how long its log lasts. Earlier sandboxes keep their events. */
import { describe, expect, test } from "vitest";
import { packModule } from "../../src/main/sandbox/packed-module.ts";
import { parseLogEntry } from "../../src/shared/events/recorded-texts.ts";
import { toWasmText } from "../../src/shared/program/wasm-text.ts";
import { callImport } from "../support/programs/module-steps.ts";
import { echoModule } from "../support/programs/wasm-echo.ts";
import { type ProgramRunOptions, runApi, runProgram, withNode } from "./program-run.ts";

type Options = Omit<ProgramRunOptions, "files">;

const callEcho = (count: number): string =>
	withNode(`for (let i = 0; i < ${count}; i++) await node.call("n1", "echo", {});`);

const script = (onLine: string): string => `let count = 0;
require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
	const { src, dest, body } = JSON.parse(line);
	${onLine}
	console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + "_ok", in_reply_to: body.msg_id } }));
});`;

const runScript = (onLine: string, requestCount: number, options: Options = {}) =>
	runProgram({
		config: { protocolVersion: 2 },
		duration: "60s",
		...options,
		files: { "main.js": script(onLine), "client.js": callEcho(requestCount) },
	});

const runModule = (beforeReply: string, requestCount: number, options: Options = {}) =>
	runProgram({
		duration: "60s",
		...options,
		files: { "node.wasm": toWasmText(packModule(echoModule({ beforeReply }))), "client.js": callEcho(requestCount) },
	});

describe("the log", () => {
	const logFiveLines = "for (let i = 0; i < 5; i++) console.error(++count);";
	/** Writes one newline to stderr, five times. */
	const writeFiveLines = `i32.const 700 i32.const 708 i32.store i32.const 704 i32.const 1 i32.store
		i32.const 708 i32.const 10 i32.store ${`${callImport("fd_write", 2, 700, 1, 712)} `.repeat(5)}`;

	test("of a script that logs a few lines for each message is complete", () => {
		const expected = Array.from({ length: 5 * 1_201 }, (_, index) => String(index + 1));
		expect(runScript(logFiveLines, 1_200).log("n1")).toEqual(expected);
	});

	test("of such a module is complete too", () => {
		const log = runModule(writeFiveLines, 1_200).log("n1");
		expect(log.filter((line) => line === "")).toHaveLength(5 * 1_201);
	});

	test("of a program that logs more keeps the first lines of each step, and says so once", () => {
		const log = runScript("count++; for (let i = 0; i < 100; i++) console.error(count, i);", 99).log("n1");
		expect(log.filter((line) => line.startsWith("The log keeps"))).toHaveLength(1);
		expect(log.slice(-7)).toEqual(["99 5", "100 0", "100 1", "100 2", "100 3", "100 4", "100 5"]);
	});
});

test("a script may keep 20,000 retries of 2 KB each", () => {
	const body = `const retry = async (write) => { await node.sleep("1h"); node.log(write); };
		for (let step = 0; step < 20; step++, await node.sleep(10)) for (let i = 0; i < 1000; i++) retry("x".repeat(2000));`;
	expect(runApi(body).crashes).toEqual([]);
});

describe("a stop names what filled the limit", () => {
	const messageOf = (body: string, options: Parameters<typeof runApi>[1] = {}): string | undefined =>
		runApi(body, options).error?.message;
	const fill = "const bytes = new Uint8Array(4e6); const work = () => { for (let i = 0; i < 76; i++) bytes.fill(i); };";

	test("work: the messages or the timers", () => {
		const client = `node.every(20, () => node.send("n1", "gossip"));`;
		expect(messageOf(`${fill} node.on("gossip", work); node.every(5, () => {});`, { client })).toMatch(
			/busy all the time.* Its last \d+ steps came within .*s, and \d+% of their work was for "gossip" messages\.$/,
		);
		expect(messageOf(`${fill} node.on("gossip", () => {}); node.every(5, work);`, { client })).toMatch(/for timers\.$/);
	});

	test("memory: its growth and the waiting timers", () => {
		const body = `const kept = []; node.every(10, () => { kept.push(new ArrayBuffer(2 ** 22)); node.after("1h", () => {}); });`;
		const [, limit, before, half, ago, timers] =
			/than (\d+) MiB.* It had (\d+) MiB before this step, and (\d+) MiB (\d+) ms earlier\. (\d+) timers/
				.exec(messageOf(body) ?? "")
				?.map(Number) ?? [];
		// Each period adds 4 MiB and one timer.
		expect([Math.ceil(before! / 4), timers]).toEqual([limit! / 4, limit! / 4]);
		expect(ago).toBe(10 * ((before! - half!) / 4 + 1));
	});

	test.each([
		["small objects", "for (let i = 0; i < 5e4; i++) kept.push({});"],
		["lists of numbers", "for (let i = 0; i < 500; i++) kept.push(list.slice());"],
	])("memory, and not the fuel of collecting garbage, for a leak of %s", (_, leak) => {
		const body = `const kept = []; const list = Array(256).fill(0); node.every(10, () => { ${leak} });`;
		expect(messageOf(body)).toContain("more than 192 MiB");
	});

	test("output: its kind", () => {
		expect(messageOf(`node.log("a"); for (;;) node.after(1, () => {});`)).toMatch(
			/The step had 10,000 outputs, and 100% of their text was for timers\.$/,
		);
	});
});

describe("an obstacle", () => {
	const obstaclesOf = (run: ReturnType<typeof runProgram>): readonly string[] =>
		run.log().flatMap((line) => {
			const entry = parseLogEntry(line);
			return entry?.code === "sandboxObstacle" ? [entry.obstacle] : [];
		});

	test.each([
		['require("net")', ["node"]],
		['require("zlib")', ["node"]],
		['require("fs").existsSync(".")', ["node"]],
		['const load = require; load("helper")', ["node"]],
		['const load = require; load("./other.js")', ["node"]],
		['require("readline").createInterface({ input: {} })', ["node"]],
		["new ArrayBuffer(2e9)", ["memory"]],
		['try { require("net"); } catch {}', []],
		['throw new Error("a program in the sandbox cannot use files")', []],
		["misspelt()", []],
	])("of a script that runs %s is %j", (source, obstacles) => {
		expect(obstaclesOf(runScript(source, 1))).toEqual(obstacles);
	});

	const openFile = callImport("path_open", 3, 0, 700, 4, 0, -1n, -1n, 0, 712);

	test.each([
		["a file that it does without", openFile, ["files"]],
		["a socket", callImport("sock_accept", 5, 0, 712), ["files"]],
		["a seek in its log file", callImport("fd_seek", 4, 0n, 0, 712), ["files"]],
		["a seek in stdout", callImport("fd_seek", 1, 0n, 0, 712), []],
		["the end of the directories", callImport("fd_prestat_get", 4, 712), []],
		["yields without end", `loop ${callImport("sched_yield")} br 0 end`, ["signals"]],
		["a trap", "unreachable", []],
	])("of a module with %s is logged once, if it is one", (_, code, obstacles) => {
		expect(obstaclesOf(runModule(code, 3))).toEqual(obstacles);
	});

	test("is not logged for the script of an ordinary lab", () => {
		expect(runApi("new ArrayBuffer(2e9);").log()).toEqual([]);
	});
});
