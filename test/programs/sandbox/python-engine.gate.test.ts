/** The Python engine below the service: limits, isolation between starts, and programs that block. */
import { describe, expect, test } from "vitest";
import { readPythonFile } from "../../../scripts/sandbox/python/build.ts";
import type { SandboxResult } from "../../../src/core/sandbox/sandbox-api.ts";
import type { OpenSandbox } from "../../../src/core/sandbox/sandbox-engine.ts";
import { createSlotTable, SharedMemoryBudget } from "../../../src/main/sandbox/memory-budget.ts";
import { PythonEngine, type PythonEngineOptions } from "../../../src/main/sandbox/python/python-engine.ts";
import { PythonInstance } from "../../../src/main/sandbox/python/python-instance.ts";
import { pythonLimits, pythonMessages } from "../../../src/main/sandbox/python/python-limits.ts";
import { PythonProcess } from "../../../src/main/sandbox/python/python-process.ts";
import { scriptsOf } from "../../../src/os/program/scripts.ts";

const entry = new URL("../../../src/main/sandbox/module-thread.ts", import.meta.url);
const createEngine = (options: Partial<PythonEngineOptions> = {}) =>
	new PythonEngine({ entry, readFile: readPythonFile, ...options });
/** A tenth of the fuel, because the tests use it up many times. */
const limits = { ...pythonLimits, stepFuel: 5_000_000 };
const busyLimits = { ...limits, work: { ...limits.work, reserveFuel: 1_000_000 } };
const engine = createEngine({ limits });

const scriptsFor = (code: string) => scriptsOf({ entry: "a.py", modules: [{ path: "a.py", code, imports: {} }] });
const startInput = (seed = 1): string => {
	const info = { entry: "a.py", id: "n1", nodes: ["n1"], addresses: ["n1"], config: {}, seed: [seed, 2, 3, 4], pid: 1 };
	return JSON.stringify([0, 0, ["start", info], 5_000]);
};
const messageInput = (type: string, body = {}): string =>
	JSON.stringify([2_000_000, 2_000_000, ["message", "n1", type, null, body], 5_000]);
const logOf = ({ output }: SandboxResult): string[] =>
	output.map((json) => JSON.parse(json)).flatMap(([kind, , text]) => (kind === "log" ? [text] : []));

/** One program serves all cases, so that it is compiled once. Each case is one line, with the functions above it. */
const cases = {
	loop: "catch_forever()",
	sum: "sum(range(10 ** 15))",
	power: "10 ** 10 ** size",
	regex: 're.match("(a+)+$", "a" * 50 + "b")',
	allocating: "any({str(i): [i] * (i % 300)} is None for i in itertools.count())",
	growing: "list(bytes(100_000) for _ in itertools.count())",
	huge: "[0] * (size * 25_000_000)",
	flood: "any(posix.write(3, bytes(100_000)) < 0 for _ in itertools.count())",
	nested: 'sys.setrecursionlimit(10 ** 6), json.loads("[" * 200_000)',
	sorting: "sys.setrecursionlimit(10 ** 6), (f := lambda n: sorted([n], key=f))(1)",
	abort: "posix.abort()",
	chain: "print(bool(functools.reduce(lambda rest, n: (n, rest), range(20_000))))",
	block: "posix.read(3, 100)",
	spend: "sum(range(10_000))",
	mark: 'setattr(json, "secret", bytes(4_000_000))',
	look: 'print(hasattr(json, "secret"), id(object()), posix.urandom(4).hex())',
	clocks: "print(int(time.time()), time.gmtime(951_782_400)[:8], time.mktime((2000, 2, 29, 0, 0, 0, 0, 0, 0)))",
} as const;
type Case = keyof typeof cases;

const header = `import functools, itertools, json, posix, re, sys, time
size = 8
def catch_forever():
    while True:
        try: sum(range(10 ** 15))
        except BaseException: pass
def main(node):
    node.show(lambda: {"marked": setattr(json, "secret", 1)})
`;
const handlers = Object.entries(cases).map(([name, code]) => `    node.on("${name}")(lambda: [${code}] and None)\n`);
const scripts = scriptsFor(header + handlers.join(""));
const lineOf = (name: Case): number => header.split("\n").length + Object.keys(cases).indexOf(name);

function start(from = engine, seed = 1): OpenSandbox {
	const sandbox = from.open(scripts, { sandboxCount: 32, nowUs: () => 0 });
	expect(sandbox.call(startInput(seed))).toMatchObject({ stop: null, output: ['["mode","api"]'] });
	return sandbox;
}

function runCase(name: Case, from = engine, seed = 1): SandboxResult {
	const sandbox = start(from, seed);
	const result = sandbox.call(messageInput(name));
	sandbox.close();
	return result;
}

describe("limits", () => {
	test.each([
		["loop", "fuel"],
		["sum", "fuel"],
		["power", "fuel"],
		["regex", "fuel"],
		["allocating", "fuel"],
		["growing", "memory"],
		["huge", "memory"],
		["flood", "output"],
		["nested", "stack"],
		["sorting", "stack"],
		["abort", "exception"],
	] as const)("%s stops with the reason %s at its line", (name, reason) => {
		const { stop } = runCase(name);
		expect(stop?.reason).toBe(reason);
		expect(stop?.stack).toMatch(new RegExp(`a\\.py:${lineOf(name)}\\b`));
	});

	test.each(["allocating", "flood"] as const)("the line of %s is known wherever the fuel ends", (name) => {
		const program = engine.load(scripts);
		const instance = new PythonInstance(program.image.module);
		const fuels = Array.from({ length: 100 }, (_, index) => 20_000 + 7 * index);
		const withoutLine = fuels.filter((fuel) => {
			const process = new PythonProcess(instance, { image: program.image, limits });
			process.start(startInput(), () => "");
			return !process.step(messageInput(name), fuel).stop?.stack.includes(`a.py:${lineOf(name)}`);
		});
		expect(withoutLine).toEqual([]);
	});

	test("the line is known even if the runtime cannot describe the stop", () => {
		const code =
			"import sys\ndef spin():\n    while True: pass\ndel sys.quorate_describe\nsorted([1], key=lambda _: spin())\n";
		const own = createEngine({ programs: [engine.load(scripts)], limits: { ...limits, startFuel: 1_000_000 } });
		const { stop } = own.open(scriptsFor(code), { sandboxCount: 1, nowUs: () => 0 }).call(startInput());
		expect(stop?.stack.match(/a\.py:\d+/g)).toEqual(["a.py:3", "a.py:5", "a.py:5"]);
	});

	test("freeing a long chain does not exhaust the stack", () => {
		expect(logOf(runCase("chain"))).toEqual(["True"]);
	});

	test("a program that stays below the limit of a step is stopped when it is busy all the time", () => {
		const sandbox = start(createEngine({ programs: [engine.load(scripts)], limits: busyLimits }));
		const stops = Array.from({ length: 30 }, () => sandbox.call(messageInput("spend")).stop?.reason);
		expect([stops[0], stops.at(-1)]).toEqual([undefined, "work"]);
	});

	test("a limit that is reached while compiling is the program's stop, and names its file", () => {
		const code = `def main(node):\n    x = ${"-".repeat(5_000)}1\n`;
		const { stop } = engine.open(scriptsFor(code), { sandboxCount: 1, nowUs: () => 0 }).call(startInput());
		expect(stop).toMatchObject({
			reason: "stack",
			message: pythonMessages.load,
			stack: expect.stringContaining("a.py:1"),
		});
	});
});

describe("isolation", () => {
	test("a start overwrites every byte of its instance", () => {
		const { image } = engine.load(scripts);
		const [used, fresh] = [new PythonInstance(image.module), new PythonInstance(image.module)];
		used.restore(image.bytes);
		used.memory.at(0, used.memory.size).fill(0xa5);
		for (const instance of [used, fresh]) new PythonProcess(instance, { image, limits }).start(startInput(), () => "");
		expect(used.memory.at(0, used.memory.size).equals(fresh.memory.at(0, fresh.memory.size))).toBe(true);
	});

	test.each([2, 100])("a start is the same after a program that grew or was stopped, with %i slots", (slotCount) => {
		const memories = new SharedMemoryBudget(createSlotTable(slotCount), [0]);
		const own = createEngine({ programs: [engine.load(scripts)], limits, memories });
		const first = runCase("look", own);
		expect(logOf(first)[0]).toMatch(/^False \d+ [0-9a-f]{8}$/);
		for (const name of ["mark", "nested"] as const) {
			runCase(name, own);
			expect(runCase("look", own)).toEqual(first);
		}
		expect(memories.usedCount).toBe(slotCount === 2 ? 1 : 2);
		expect(logOf(runCase("look", own, 2))).not.toEqual(logOf(first));
	});

	test("a peek leaves no trace", () => {
		const sandbox = start();
		expect(sandbox.peek(JSON.stringify([0, 0, ["show"]])).output).toEqual(['["shown",{"marked":null}]']);
		expect(sandbox.call(messageInput("look"))).toEqual(runCase("look"));
		sandbox.close();
	});

	test("more programs than memories are the computer's failure, not a stop", () => {
		const memories = new SharedMemoryBudget(createSlotTable(1), [0]);
		const own = createEngine({ programs: [engine.load(scripts)], memories });
		start(own);
		expect(() => start(own)).toThrow(expect.objectContaining({ code: "sandbox-full" }));
	});
});

test("the clock is the node's, and the calendar is in UTC", () => {
	const seconds = Date.UTC(2026, 0, 1) / 1_000 + 2;
	expect(logOf(runCase("clocks"))).toEqual([`${seconds} (2000, 2, 29, 0, 0, 0, 1, 60) 951782400.0`]);
});

test("a program that did not block while starting gets an error instead of blocking later", () => {
	expect(runCase("block").output.join()).toMatch(/"failed","OSError/);
});

test("a program that blocks keeps its stack between steps, and stops at its line", () => {
	const code =
		"import sys\nfor count, line in enumerate(sys.stdin):\n    while count == 2: pass\n    print(count, file=sys.stderr)\n";
	for (let round = 0; round < 2; round++) {
		const sandbox = engine.open(scriptsFor(code), { sandboxCount: 1, nowUs: () => 0 });
		expect(sandbox.call(startInput()).output).toEqual(['["mode","stdio"]']);
		const steps = [0, 1, 2].map(() => sandbox.call(JSON.stringify([0, 0, ["stdin", "{}"], 5_000])));
		expect(steps.flatMap(logOf)).toEqual(["0", "1"]);
		expect(steps[2]?.stop).toMatchObject({ reason: "fuel", stack: expect.stringContaining("a.py:3") });
	}
});
