/** The engine of Python processes below the runtime: steps, clocks, limits, and taking turns with an instance. */
import { describe, expect, test } from "vitest";
import { processFuelPerUs } from "../../../src/core/sandbox/process-api.ts";
import { createSlotTable, SharedMemoryBudget } from "../../../src/main/sandbox/memory-budget.ts";
import { processLimits } from "../../../src/main/sandbox/process/process-limits.ts";
import { BareProcess, type BareProgram, createBareEngine } from "../../support/programs/bare-processes.ts";

const engine = createBareEngine();
const run = (code: string, more: Partial<BareProgram> = {}): BareProcess =>
	new BareProcess(engine, { code, ...more }).run();
const finished = { kind: "end", stop: null };
const budgetOf = (slotCount: number) => new SharedMemoryBudget(createSlotTable(slotCount), [0]);

describe("steps", () => {
	test.each([
		"while True: pass",
		"size = 8\n10 ** 10 ** size",
		're.match("(a+)+$", "a" * 50 + "b")',
		"sum(range(10 ** 15))",
	])("%j runs in short slices", (code) => {
		const process = new BareProcess(engine, { code }).run(10);
		process.sandbox.close();
		expect(process.steps.map(({ pause }) => pause.kind)).toEqual(Array(10).fill("slice"));
		for (const { fuel } of process.steps) expect(fuel / processLimits.sliceFuel).toBeCloseTo(1, 1);
	});

	test("a read ends the step, and each of thousands gets its own input", () => {
		const process = run("say(all(ask() == n for n in range(5000)))");
		expect(process.steps).toHaveLength(5_001);
		expect(process.effects).toEqual(["True"]);
	});

	test("an input of 30 MB and an effect of 3 MB pass whole", () => {
		const reply = (): string => JSON.stringify([0, 0, "0123456789".repeat(3_000_000)]);
		const process = run("text = ask()\nsay(len(text))\nsay(text[-3_000_000:])", { reply });
		expect(process.pause).toEqual(finished);
		expect(process.effects[0]).toBe("30000000");
		expect(process.effects[1] === "0123456789".repeat(300_000)).toBe(true);
	});

	test("a step after the end, or without the input that it needs, is a bug", () => {
		expect(() => run("pass").sandbox.step(null)).toThrow(/has ended/);
		const { sandbox } = new BareProcess(engine, { code: "ask()" }).run(1);
		expect(() => sandbox.step(null)).toThrow(/gets an input/);
		sandbox.close();
		sandbox.close();
	});
});

describe("clocks", () => {
	const clocks = "say(time.time(), time.monotonic(), time.process_time())";
	const readClocks = ({ effects }: BareProcess): number[][] => effects.map((effect) => effect.split(" ").map(Number));

	test("start at the date of nodes, and follow the fuel", () => {
		const process = run(`${clocks}\nsum(range(200_000))\n${clocks}`);
		const [before = [], after = []] = readClocks(process);
		const seconds = process.steps.reduce((sum, { fuel }) => sum + fuel, 0) / processFuelPerUs / 1e6;
		expect(before[0]).toBeCloseTo(Date.UTC(2026, 0, 1) / 1_000 + 3, 1);
		expect(seconds).toBeGreaterThan(0.2);
		for (const [index, reading] of after.entries()) expect(reading - (before[index] as number)).toBeCloseTo(seconds, 1);
	});

	test("a sleep ends the step and advances all but the CPU clock; a reply never turns them back", () => {
		const process = run(`${clocks}\nsay('["sleep",5000000]')\n${clocks}\nask()\n${clocks}\nask()\n${clocks}`, {
			reply: (index) => `[${index * 60_000_000},${index * 60_000_000 + 2_000_000},0]`,
		});
		expect(process.steps[0]).toMatchObject({ effects: { length: 1 }, pause: { kind: "sleep", durationUs: 5_000_000 } });
		const seconds = readClocks(process).map(([, monotonic = 0, cpu = 0]) => [monotonic, cpu].map(Math.round));
		expect(seconds).toEqual([2, 7, 7, 61].map((monotonic) => [monotonic, 0]));
	});

	test("a forged sleep is cut, or is an ordinary effect", () => {
		const forged = ['["sleep",-1]', '["sleep",1e999]', '["sleep",0.5]', '["sleep"]', '["sleep",1]\n'];
		const process = run(`for text in ${JSON.stringify(forged)}: say(text)
for _ in range(100): say('["sleep",' + "9" * 400 + "]")
say("awake")`);
		expect(process.effects).toEqual([...forged, "awake"]);
		expect(process.steps[0]?.pause).toEqual({ kind: "sleep", durationUs: processLimits.sleepUsMax });
		expect(process.pause).toEqual(finished);
	});
});

describe("limits", () => {
	test.each([
		["growing = [bytes(100_000) for _ in range(10_000)]", "memory", /128 MiB .* one process/],
		["[0] * 200_000_000", "memory", /128 MiB/],
		["os.write(3, bytes(40_000_000))", "output", /32 MiB at once/],
		[
			"a, b = (functools.reduce(lambda rest, _: [rest], range(400_000)) for _ in 'ab'); a == b",
			"stack",
			/nested too deeply/,
		],
		["os.abort()", "exception", /sys\.exit/],
		["1 / 0", "exception", /^ZeroDivisionError/],
	])("%s stops with the reason %s at its line", (code, reason, message) => {
		const stop = { reason, message: expect.stringMatching(message), stack: expect.stringContaining("a.py:2") };
		expect(run(`\n${code}`).pause).toEqual({ kind: "end", stop });
		expect(run("say(1)").effects).toEqual(["1"]);
	});

	const recursions = {
		plain: "def f(n): return n and 1 + f(n - 1)",
		"through a cache": "@functools.cache\ndef f(n): return n and 1 + f(n - 1)",
		"through map": "def f(n): return n and 1 + max(map(f, [n - 1]))",
	};

	test.each(Object.entries(recursions))("recursion, %s, goes as deep as in CPython", (_, definition) => {
		const process = run(`${definition}
def attempt(depth):
    try: say(f(depth))
    except RecursionError: say("too deep")
attempt(990)
attempt(2500)
sys.setrecursionlimit(100_000)
attempt(6000)
attempt(200_000)`);
		expect(process.effects).toEqual(["990", "too deep", "6000", "too deep"]);
	});

	test("too little real memory ends the run, and is no stop of the program", () => {
		const small = createBareEngine({ residentBytesMax: 1 });
		const process = new BareProcess(small, { code: "kept = bytes(50_000_000)\nask()" });
		expect(() => process.run()).toThrow(expect.objectContaining({ code: "sandbox-full" }));
		process.sandbox.close();
	});
});

describe("taking turns", () => {
	/** Shows its addresses, clocks and random bytes, and waits both deep in C calls and with a grown heap. */
	const witness = (index: number): BareProgram => ({
		seed: index,
		code: `
@functools.cache
def descend(n): return 1 + descend(n - 1) if n else ask()
kept = []
for round in range(3):
    kept.append(bytes([${index}]) * ${index * 700_000} + os.urandom(8))
    say(descend(${index * 100} + round), id(object()), time.time(), sum(range(60_000)), hash(tuple(kept)), hasattr(json, "mark"))
    json.mark = descend.cache_clear()
    say('["sleep",${index}]')`,
	});
	const indexes = [1, 2, 3, 4, 5, 6];

	test.each([1, 4, 100])("with %i slots, steps are those of a process that runs alone", (slotCount) => {
		const alone = indexes.map((index) => new BareProcess(engine, witness(index)).run().steps);
		const crowded = createBareEngine({ memories: budgetOf(slotCount) });
		const processes = indexes.map((index) => new BareProcess(crowded, witness(index)));
		while (processes.some(({ pause }) => pause?.kind !== "end")) {
			for (const process of processes) process.run(1);
			// Others come and go: one is killed deep in its calls, and one stops at a limit.
			new BareProcess(crowded, witness(7)).run(1).sandbox.close();
			new BareProcess(crowded, { code: "os.abort()" }).run();
		}
		expect(processes.map(({ pause }) => pause)).toEqual(indexes.map(() => finished));
		expect(processes.map(({ steps }) => steps)).toEqual(alone);
	});

	test("400 waiting processes need only one slot", () => {
		const memories = budgetOf(1);
		const crowded = createBareEngine({ memories });
		const start = (index: number): BareProcess =>
			new BareProcess(crowded, { code: `n = ${index}\nask()\nsay(n)` }).run(1);
		const processes = Array.from({ length: 400 }, (_, index) => start(index));
		expect(processes.flatMap((process) => process.run().effects)).toEqual(processes.map((_, index) => `${index}`));
	});

	test("without any slot, the run ends", () => {
		const process = new BareProcess(createBareEngine({ memories: budgetOf(0) }), { code: "pass" });
		expect(() => process.run()).toThrow(expect.objectContaining({ code: "sandbox-full" }));
	});
});
