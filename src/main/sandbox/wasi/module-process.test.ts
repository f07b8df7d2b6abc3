import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
	callImport,
	runModuleSteps,
	type StepOptions,
	sleepCode,
} from "../../../../test/support/programs/module-steps.ts";
import { buildModule, type ModuleSource } from "../../../../test/support/programs/wasm-builder.ts";
import type { GuestInput } from "../../../os/program/protocol.ts";
import { wasiSignatures } from "../wasm/wasi-signatures.ts";

const [badDescriptor, again, fault] = [8, 6, 21];
const smallFuel = { loadFuel: 12_000_000 };

const run = (code: string, options: StepOptions = {}, source: Partial<ModuleSource> = {}) =>
	runModuleSteps(buildModule({ ...source, functions: { _start: code, ...source.functions } }), options);
const stopOf = (...values: Parameters<typeof run>) => run(...values).steps.at(-1)?.stop;

/** Stores the import's result at address 100. */
const keepResult = (call: string): string => `i32.const 100 ${call.replace(/drop$/, "i32.store")}`;
const resultOf = (call: string): number => run(keepResult(call)).memory(100, 4).readUInt32LE();

const vector = (address: number, length: number): string =>
	`i32.const 0 i32.const ${address} i32.store i32.const 4 i32.const ${length} i32.store`;
const write = (descriptor: number, address: number, length: number): string =>
	`${vector(address, length)} ${callImport("fd_write", descriptor, 0, 1, 8)}`;
const read = (address: number, length: number): string =>
	`${vector(address, length)} ${callImport("fd_read", 0, 0, 1, 8)}`;
const line = (text: string, atUs = 0): GuestInput => [atUs, atUs, ["stdin", text]];
const timer = (monoUs: number, wallUs = monoUs): GuestInput => [monoUs, wallUs, ["timer", 1]];

describe("streams", () => {
	test("a line is sent when it is complete, even if a write ends inside a character", () => {
		const code = `${write(1, 1024, 2)} ${write(2, 1024, 6)} ${write(1, 1026, 4)}`;
		expect(run(code, {}, { data: { 1024: "a€\nb" } }).steps[0]?.effects).toEqual([
			["mode", "stdio"],
			["log", "info", "a€"],
			["stdout", "a€", ""],
			["log", "info", "b"],
		]);
	});

	test("a read returns one line at most, and keeps what does not fit", () => {
		const code = `${sleepCode(5_000_000)} ${read(600, 3)} ${read(610, 9)} ${read(620, 9)}`;
		const { memory } = run(code, { inputs: [line("first"), line("second"), timer(5_000)] });
		const texts = [600, 610, 620].map((address) => memory(address, 9).toString().replaceAll("\0", ""));
		expect(texts).toEqual(["fir", "st\n", "second\n"]);
	});

	test("an empty stdin blocks, unless the module has asked otherwise", () => {
		expect(stopOf(read(600, 9))).toBeNull();
		const setFlag = callImport("fd_fdstat_set_flags", 0, 4);
		const { memory } = run(
			`${setFlag} ${callImport("fd_fdstat_get", 0, 200)} ${vector(600, 9)} ${keepResult(callImport("fd_read", 0, 0, 1, 8))}`,
		);
		expect([memory(202, 2).readUInt16LE(), memory(100, 4).readUInt32LE()]).toEqual([4, again]);
	});
});

describe("time", () => {
	const readClock = (clock: number, address: number): string => callImport("clock_time_get", clock, 0n, address);

	test("a sleep sets one timer, which input neither ends nor sets again", () => {
		const { steps } = run(sleepCode(7_000_001), { inputs: [line("x", 2_000), timer(7_001)] });
		expect(steps.map(({ effects }) => effects.filter(([kind]) => kind !== "mode"))).toEqual([
			[["after", 1, 7_001]],
			[],
			[],
		]);
		expect(steps.map(({ stop }) => stop !== null)).toEqual([false, false, true]);
	});

	test("a tiny sleep lasts a millisecond", () => {
		expect(run(sleepCode(1)).steps[0]?.effects.at(-1)).toEqual(["after", 1, 1_000]);
	});

	test("input ends a poll for stdin and a deadline, and the next wait cancels the timer", () => {
		const subscribe = "i32.const 304 i64.const 77 i64.store i32.const 312 i32.const 1 i32.store";
		const poll = sleepCode(9_000_000).replace("i32.const 448 i32.const 1", "i32.const 384 i32.const 2");
		const { steps, memory } = run(`${subscribe} ${poll} ${read(600, 9)} ${read(600, 9)}`, { inputs: [line("x", 5)] });
		expect([memory(500, 4).readUInt32LE(), memory(384, 8).readBigUInt64LE()]).toEqual([1, 77n]);
		expect(steps[1]?.effects).toEqual([["cancel", 1]]);
	});

	test("the wall clock follows a step back to before the run, and the monotonic clock does not", () => {
		const code = `${readClock(0, 600)} ${readClock(1, 608)} ${sleepCode(1e6)} ${readClock(0, 616)} ${readClock(1, 624)}`;
		const { memory } = run(code, { inputs: [timer(1_000, -5_000_000)] });
		const at = (address: number): bigint => memory(address, 8).readBigUInt64LE();
		expect(new Date(Number(at(600) / 1_000_000n)).toISOString()).toBe("2026-01-01T00:00:00.000Z");
		expect([at(616) - at(600), at(624) - at(608)]).toEqual([-5_000_000_000n, 1_000_000n]);
	});

	test("the wall clock's nanoseconds differ between readings and between nodes", () => {
		const readings = [0, 1, 2].flatMap((pid) => {
			const { memory } = run(`${readClock(0, 600)} ${readClock(0, 608)}`, { info: { pid } });
			return [600, 608].map((address) => memory(address, 8).readBigUInt64LE());
		});
		expect(new Set(readings).size).toBe(6);
	});
});

describe("isolation", () => {
	test("random bytes depend only on the seed and the process", () => {
		const infos = [{}, {}, { pid: 1 }, { seed: [1, 2, 3, 5] }];
		const draws = infos.map((info) =>
			run(callImport("random_get", 600, 16), { info })
				.memory(600, 16)
				.toString("hex"),
		);
		expect(draws.map((draw) => draws.indexOf(draw))).toEqual([0, 0, 2, 3]);
	});

	test("there is no environment, file or socket", () => {
		const data = { 600: "dirtydirty" };
		expect([...run(callImport("environ_sizes_get", 600, 604), {}, { data }).memory(600, 8)]).toEqual(Array(8).fill(0));
		for (const descriptor of [0, 3]) {
			expect(resultOf(callImport("path_open", descriptor, 0, 600, 1, 1, -1n, -1n, 0, 700))).toBe(badDescriptor);
			expect(resultOf(callImport("sock_accept", descriptor, 0, 600))).toBe(badDescriptor);
		}
	});

	test("a log file is the node's log, and cannot be read", () => {
		const data = { 600: "tmp/a.log", 1024: "hello\n" };
		const open = (flags: number) => callImport("path_open", 3, 0, 600, 9, flags, -1n, -1n, 0, 700);
		const code = `${open(1)} ${callImport("fd_close", 4)} ${open(1)} ${write(4, 1024, 6)} ${keepResult(open(0))}`;
		const { steps, memory } = run(code, {}, { data });
		expect([memory(700, 4).readUInt32LE(), memory(100, 4).readUInt32LE()]).toEqual([4, badDescriptor]);
		expect(steps[0]?.effects.slice(1)).toEqual([["log", "info", "hello"]]);
		expect(resultOf(callImport("fd_read", 4, 0, 1, 8))).toBe(badDescriptor);
	});

	test("an address outside the memory is an error number", () => {
		expect(resultOf(callImport("random_get", 65_532, 4))).toBe(0);
		expect(resultOf(callImport("random_get", 65_533, 4))).toBe(fault);
		expect(resultOf(callImport("random_get", -1, 2))).toBe(fault);
		expect(resultOf(`i32.const 1 memory.grow drop ${callImport("random_get", 65_533, 4)}`)).toBe(0);
	});

	test("no arguments of any import make the host fail", async () => {
		const numbers = fc.oneof(fc.nat(3), fc.nat(70_000), fc.integer({ min: 65_500, max: 65_540 }), fc.integer());
		const calls = fc
			.tuple(fc.constantFrom(...Object.entries(wasiSignatures)), fc.array(numbers, { minLength: 9, maxLength: 9 }))
			.filter(([[name]]) => name !== "proc_exit")
			.map(([[name, signature], values]) => {
				const types = [...(signature.split(":")[0] as string)];
				return callImport(
					name,
					...types.map((type, index) => (type === "I" ? BigInt(values[index]!) : values[index]!)),
				);
			});
		const contents = fc.array(numbers, { minLength: 32, maxLength: 32 });
		const inputs = [line("a"), timer(1e9), line("b", 1e9)];
		await fc.assert(
			fc.property(fc.array(calls, { minLength: 30, maxLength: 30 }), contents, (code, words) => {
				const data = { 0: new Uint8Array(Int32Array.from(words).buffer) };
				expect(run(code.join("\n"), { inputs }, { data }).steps.length).toBeGreaterThan(0);
			}),
			{ numRuns: 150 },
		);
	});
});

describe("limits", () => {
	test.each([
		["an endless loop", "", /ran too long without waiting/],
		["a loop that reads the clock", callImport("clock_time_get", 1, 0n, 600), /reads the clock again and again/],
		["a loop that yields", callImport("sched_yield"), /yields again and again/],
		["a loop that polls stdin", `${callImport("fd_fdstat_set_flags", 0, 4)} ${read(600, 9)}`, /tries to read stdin/],
		["a loop that draws random bytes", callImport("random_get", 0, 65_536), /ran too long/],
		["a loop that logs", write(2, 1_024, 60_000), /ran too long/],
	])("%s runs out of fuel, and is explained", (_, body, explanation) => {
		const stop = stopOf(`loop ${body} br 0 end`, { limits: smallFuel });
		expect(stop).toMatchObject({ reason: "fuel", message: expect.stringMatching(explanation) });
	});

	test("each step has its own fuel, and the first has more", () => {
		const count = "i32.const 0 global.set 0 loop global.get 0 i32.const 1 i32.add global.set 0 global.get 0";
		const code = `loop ${count} i32.const 3000 i32.lt_u br_if 0 end ${read(600, 9)} br 0 end`;
		const stops = (stepFuel: number) =>
			run(code, { inputs: [line("a"), line("b")], limits: { stepFuel } }, { globals: "i" }).steps.map(
				({ stop }) => stop?.reason,
			);
		expect(stops(5_000)).toEqual([undefined, undefined, undefined]);
		expect(stops(2_000)).toEqual([undefined, "fuel"]);
	});

	test("depth, memory, output and unread input are limited", () => {
		expect(stopOf("call $_start")?.reason).toBe("stack");
		const grow = "loop i32.const 1 memory.grow drop br 0 end";
		expect(stopOf(grow, { limits: { memoryBytes: 2 * 1_048_576 } })?.message).toMatch(/more than 2 MiB/);
		const lines = { data: { 1024: "\n" } };
		expect(stopOf(`loop ${write(1, 1024, 1)} br 0 end`, { limits: { outputCount: 50 } }, lines)?.reason).toBe("output");
		const inputs = [line("12345"), line("12345"), line("12345")];
		const endlessLine = `loop ${write(1, 2_000, 40)} ${read(600, 9)} br 0 end`;
		expect(stopOf(endlessLine, { inputs, limits: { outputBytes: 100 } })?.reason).toBe("output");
		expect(stopOf(sleepCode(1e9), { inputs, limits: { unreadBytes: 15 } })?.message).toMatch(/stopped reading stdin/);
	});
});

test.each([
	["", "the program exited with status 0, but a node must keep reading stdin"],
	[
		`${write(2, 1024, 4)} i32.const 3 call $proc_exit`,
		"the program exited with status 3. Its last line on stderr was: oops",
	],
	["unreachable", "the program aborted"],
	["i32.const 1 i32.const 0 i32.div_u drop", "the program divided by zero"],
	["i32.const -4 i32.load drop", expect.stringContaining("an address outside its memory")],
])("the end of a module is described (%#)", (code, message) => {
	expect(stopOf(code, {}, { data: { 1024: "oops" } })).toEqual({ reason: "exception", message, stack: "" });
});
