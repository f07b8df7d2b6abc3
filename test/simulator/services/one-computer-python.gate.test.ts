/** Python programs as processes of the lab `one-computer`: the terminal, cores, faults and limits. */
import { describe, expect, test } from "vitest";
import { coreUsed, jobRecorded } from "../../../src/os/jobs/fact-names.ts";
import { lineTyped } from "../../../src/os/shell/fact-names.ts";
import { OneComputer, oneComputerPlan } from "../../support/services/one-computer.ts";
import {
	downloadBytes,
	entriesOf,
	machineOfFirstJob,
	waitUntil,
	withFiles,
} from "../../support/services/own-programs.ts";

const ticks = `import sys, time
for n in range(int(sys.argv[1])):
    print("tick", n)
    with open("log.txt", "a") as log:
        log.write(f"{n}\\n")
    time.sleep(1)
`;
const sleeper = "import time\ntime.sleep(9999)\n";
const ask = 'name = input("Name? ")\nprint("Hello,", name)\n';
const pool = (body: string, call: string): string => `import os, time
from multiprocessing import Pool
def work(n):
    ${body}
if __name__ == "__main__":
    ${call}
`;
const numbers = (count: number, prefix = ""): string =>
	Array.from({ length: count }, (_, index) => `${prefix}${index}`).join("\n");
const lastEntry = (computer: OneComputer) => entriesOf(computer).at(-1);

function finish(computer: OneComputer): string | null | undefined {
	waitUntil(computer, () => !computer.isBusy);
	return lastEntry(computer)?.answer;
}

function start(computer: OneComputer, line: string, printed: string): void {
	computer.send(line);
	waitUntil(computer, () => lastEntry(computer)?.printed?.includes(printed) === true);
}

describe("the terminal", () => {
	test("output appears while the program runs", () => {
		const computer = withFiles({ "ticks.py": ticks });
		expect(computer.type("python ticks.py 3")).toBe(numbers(3, "tick "));
		const shown = computer.facts.of(lineTyped).flatMap(({ value }) => value.printed ?? []);
		expect(shown).toEqual(["tick 0\n", "tick 0\ntick 1\n", "tick 0\ntick 1\ntick 2\n"]);
	});

	test("a long output keeps its end, and its remark leads to all of it", () => {
		const computer = withFiles({ "long.py": "for n in range(3000): print(n)\n1 / 0\n" });
		const { answer, status } = computer.run("./long.py");
		expect(answer).toMatch(/^\[Earlier output is cut\. .* add > out\.txt .* download out\.txt\.\]\n2\d{3}\n/);
		expect(answer).toMatch(/\n2999\nTraceback .*\nZeroDivisionError: division by zero$/s);
		expect(status).toBe(1);
		expect(computer.type("./long.py > out.txt")).toMatch(/^Traceback/);
		expect(new TextDecoder().decode(downloadBytes(computer, "out.txt"))).toBe(`${numbers(3_000)}\n`);
		expect(computer.problems).toEqual([]);
	});

	test("input() reads the next typed line, however long the user thinks", () => {
		const computer = withFiles({ "ask.py": ask });
		start(computer, "python ask.py", "Name? ");
		computer.wait(45);
		expect(lastEntry(computer)?.readsInput).toBe(true);
		computer.send("rm ask.py");
		expect(finish(computer)).toBe("Name? rm ask.py\nHello, rm ask.py");
		expect(computer.type("ls")).toBe("ask.py");
		expect(computer.problems).toEqual([]);
	});

	test("lines that were typed ahead go to the program first, and then to the shell", () => {
		const computer = withFiles({ "ask.py": ask });
		for (const line of ["python ask.py", "Ada", "echo next"]) computer.send(line);
		computer.wait(0.1);
		finish(computer);
		expect(entriesOf(computer).slice(1)).toMatchObject([
			{ answer: "Name? Ada\nHello, Ada" },
			{ state: "input" },
			{ answer: "next" },
		]);
		expect(computer.problems).toEqual([]);
	});

	test.each([
		["^D", /^Name\? Traceback.*EOFError: EOF when reading a line$/s],
		["^C", /^Name\? \n\^C$/],
	])("%s ends the wait for input, and the next line is a command again", (key, answer) => {
		const computer = withFiles({ "ask.py": ask });
		start(computer, "python ask.py", "Name? ");
		computer.wait(0.5);
		computer.send(key);
		expect(finish(computer)).toMatch(answer);
		expect(computer.type("echo Ada | python3 ask.py")).toBe("Name? Hello, Ada");
	});

	test("bytes pass through programs in a pipeline", () => {
		const content = Uint8Array.from({ length: 70_000 }, (_, index) => (index * 31) % 256);
		const reverse = "import sys\nsys.stdout.buffer.write(sys.stdin.buffer.read()[::-1])\n";
		const computer = withFiles({ a: content, "reverse.py": reverse });
		expect(computer.type("cat a | ./reverse.py | cat > b")).toBe("");
		expect(downloadBytes(computer, "b")).toEqual(content.toReversed());
		expect(computer.problems).toEqual([]);
	});

	test("a program in the background prints between the user's lines, each line once", () => {
		const computer = withFiles({ "ticks.py": ticks });
		expect(computer.type("python ticks.py 5 &")).toBe("[1]");
		computer.wait(2);
		expect(computer.type("ps")).toMatch(/\n +1 +1 +- +python ticks\.py 5$/);
		computer.run("wait");
		const results = entriesOf(computer).filter(({ isResult }) => isResult);
		expect(results.length).toBeGreaterThan(2);
		const printed = results.map(({ answer }) => answer).join("\n");
		expect(printed).toBe(`${numbers(5, "tick ")}\n[1] Done  python ticks.py 5`);
		expect(computer.problems).toEqual([]);
	});

	test("the background prints above a program that reads the terminal, and below it afterwards", () => {
		const computer = withFiles({ "ticks.py": ticks, "ask.py": ask });
		computer.run("python ticks.py 9 &");
		computer.send("python ask.py");
		computer.wait(6);
		computer.send("Ada");
		computer.run("wait");
		const entries = entriesOf(computer);
		const { key } = entries.find(({ answer }) => answer?.endsWith("Hello, Ada")) ?? {};
		const aboveOf = (text: string) => entries.find(({ isResult, answer }) => isResult && answer?.includes(text))?.above;
		expect([aboveOf("tick 2"), aboveOf("tick 8")]).toEqual([key, undefined]);
	});
});

describe("cores", () => {
	const edits = { "count: 6\n    spare: 2": "count: 1", "cores: 2": "cores: 1", "a5 a6 b5 b6 c5 c6": "a1" };
	const withThreeCores = (): OneComputer => new OneComputer({ plan: oneComputerPlan(edits) });
	const busyCores = ({ facts }: OneComputer): number => {
		const latest = new Map(facts.of(coreUsed).map(({ node, value }) => [`${node} ${value.key}`, value]));
		return [...latest.values()].filter((value) => "job" in value).length;
	};

	test.each(["^C", "kill 1"])("%s ends an endless pool, and frees its cores", (line) => {
		const computer = withFiles({ "spin.py": pool("while True: time.sleep(0.3)", "Pool().map(work, range(23))") });
		computer.send(line === "^C" ? "python spin.py" : "python spin.py &");
		waitUntil(computer, () => busyCores(computer) === 24);
		computer.send(line);
		waitUntil(computer, () => busyCores(computer) === 0, 2);
		expect(computer.type("top")).toBe("24 cores, 0 busy");
	});

	test("a program that never ends is no I/O error, and neither is waiting for its core", () => {
		const computer = withFiles({ "spin.py": sleeper }, withThreeCores());
		for (let count = 0; count < 3; count++) computer.run("python spin.py &");
		computer.run("wc spin.py &");
		computer.wait(50);
		computer.run("kill 2");
		computer.run("wait 4");
		expect(computer.answers.filter(({ isResult }) => isResult).map(({ state }) => state)).toEqual([
			"interrupted",
			"done",
		]);
	});

	test("programs that occupy every core still get their pools' results", () => {
		const program = pool("return n * n", "time.sleep(4); print(sum(Pool(4).map(work, range(10))))");
		const computer = withFiles({ "sum.py": program }, withThreeCores());
		for (let count = 0; count < 3; count++) computer.run("python sum.py &");
		computer.wait(3);
		expect(computer.type("top")).toMatch(/^3 cores, 3 busy/);
		computer.run("wait");
		const printed = computer.answers.flatMap(({ isResult, answer }) => (isResult ? answer.split("\n") : []));
		expect(printed.filter((line) => line === "285")).toHaveLength(3);
		computer.wait(1);
		expect(busyCores(computer)).toBe(0);
	});

	test("a long process keeps reporting its core, so that the drawing can show it after a crash", () => {
		const computer = withFiles({ "spin.py": sleeper });
		computer.run("python spin.py &");
		computer.wait(30);
		expect(computer.facts.count(coreUsed, computer.kernel.nowUs - 5_000_000)).toBeGreaterThan(0);
	});

	test("a job that ends by itself is recorded as done", () => {
		const computer = withFiles({ "sum.py": pool("return n", "print(Pool(3).map(work, range(3)))") });
		expect(computer.type("python sum.py")).toBe("[0, 1, 2]");
		computer.wait(3);
		const states = new Map(computer.facts.of(jobRecorded).map(({ value }) => [value.id, value.state]));
		expect([...states.values()]).toEqual(["done", "done", "done", "done"]);
	});
});

describe("every line is printed once, and every file changed once", () => {
	test.each([
		"crash MACHINE",
		"crash MACHINE for 500ms",
		"pause MACHINE for 7s",
		"partition {MACHINE} {names-*} for 9s",
		"partition {MACHINE} {laptop names-*} for 9s",
		"crash @rack-a",
		"crash names-a names-b for 12s",
		"cut laptop hall for 8s",
		"set link laptop hall duplicateRatio 0.5",
	])("after %s", (fault) => {
		const computer = withFiles({ "ticks.py": ticks });
		start(computer, "python ticks.py 12", "tick 2");
		computer.command(fault.replace("MACHINE", machineOfFirstJob(computer)));
		expect(finish(computer)).toBe(numbers(12, "tick "));
		expect(computer.type("cat log.txt")).toBe(numbers(12));
		expect(computer.problems).toEqual([]);
	});

	test("after move", () => {
		const computer = withFiles({ "ticks.py": ticks });
		start(computer, "python ticks.py 8 &", "tick 1");
		expect(computer.type("move 1 c3")).toBe("process 1 moves from a1 to c3");
		waitUntil(computer, () => machineOfFirstJob(computer) === "c3", 3);
		computer.run("wait");
		expect(computer.type("cat log.txt")).toBe(numbers(8));
	});

	test("a repeat reads the file that the first run read, even after rm", () => {
		const program = 'import time\nsize = len(open("book").read())\nprint("read")\ntime.sleep(70)\nprint(size)\n';
		const computer = withFiles({ "size.py": program, book: "x".repeat(50_000) });
		start(computer, "python size.py &", "read");
		computer.run("rm book");
		computer.wait(55);
		computer.command(`crash ${machineOfFirstJob(computer)}`);
		computer.run("wait");
		const printed = computer.answers.flatMap(({ isResult, answer }) => (isResult ? answer : []));
		expect(printed).toEqual(["read", "50000", "[1] Done  python size.py"]);
	});

	test("the appends of 23 tasks and of the user lose nothing", () => {
		const body = 'with open("log.txt", "a") as log: log.write(f"{n}\\n")';
		const computer = withFiles({ "add.py": pool(body, "Pool().map(work, range(69))") });
		computer.run("python add.py &");
		for (let number = 69; number < 75; number++) computer.run(`echo ${number} >> log.txt`);
		computer.run("wait");
		expect(computer.type("sort -n log.txt")).toBe(numbers(75));
		expect(computer.problems).toEqual([]);
	});

	test("python >> FILE keeps what the program itself has written there", () => {
		const computer = withFiles({ "ticks.py": ticks });
		computer.run("python ticks.py 1 >> log.txt");
		expect(computer.type("cat log.txt")).toBe("0\ntick 0");
		expect(computer.problems).toEqual([]);
	});
});

describe("beyond the tolerance", () => {
	test("a program that needs no file goes on without the name servers", () => {
		const computer = withFiles({ "nap.py": 'import time\nprint("a")\ntime.sleep(30)\nprint("b")\n' });
		start(computer, "python nap.py", "a");
		computer.command("crash names-a names-b");
		expect(finish(computer)).toBe("a\nb");
	});

	test.each([
		["the name servers", "crash names-a names-b"],
		["any machine", "crash a1 a2 a3 a4 b1 b2 b3 b4 c1 c2 c3 c4"],
	])("without %s, the output so far ends with an I/O error", (_, fault) => {
		const computer = withFiles({ "ticks.py": ticks });
		start(computer, "python ticks.py 9", "tick 1");
		computer.command(fault);
		expect(finish(computer)).toMatch(/^tick 0\ntick 1\n(tick 2\n)?python: Input\/output error$/);
		expect(lastEntry(computer)?.state).toBe("ioError");
		computer.command(fault.replace("crash", "restart"));
		expect(computer.type("head -1 log.txt")).toBe("0");
		expect(computer.problems).toEqual([]);
	});

	test("a program ends with the laptop", () => {
		const computer = withFiles({ "ticks.py": ticks });
		start(computer, "python ticks.py 99", "tick 1");
		computer.command("crash laptop for 1s");
		computer.wait(8);
		const log = computer.type("cat log.txt");
		computer.wait(5);
		expect([computer.type("cat log.txt"), computer.type("top")]).toEqual([log, "24 cores, 0 busy"]);
		expect(computer.problems).toEqual([]);
	});
});

describe("limits", () => {
	test.each([
		['while True: print("x" * 50000)', /\nKilled: The program has printed more than 4 MB\./],
		['open("big", "wb").write(bytes(2_000_000))', /File too large|1,600 KB|1600KB/],
		["x = bytearray(200_000_000)", /^Traceback .*"\/a\.py", line 1, .*\nKilled: .* 128 MiB/s],
		[`# ${"x".repeat(140_000)}`, /^python: a\.py: a program has at most 128KB/],
	])("program %# ends with a message", (program, message) => {
		const computer = withFiles({ "a.py": program });
		expect(computer.type("python a.py")).toMatch(message);
		expect(computer.type("echo next")).toBe("next");
		expect(computer.problems).toEqual([]);
	});

	test.each([
		"b'no json'",
		String.raw`b'\xff\n'`,
		`b'["stdout","*"]'`,
		`b'["call",["spawn",1]]'`,
		`b'["call",["write","/a","="]]'`,
	])("the forged effect %s ends only the program", (bytes) => {
		const program = `import _quorate_calls as calls\ncalls.write(3, ${bytes})\nprint("alive")\n`;
		const computer = withFiles({ "a.py": program });
		expect(computer.type("python a.py")).toMatch(/^Killed: .* descriptor 3, which belongs to the system\.$/);
		expect(computer.answers.at(-1)?.status).toBe(137);
		expect(computer.problems).toEqual([]);
	});

	test("a ninth program is refused", () => {
		const computer = withFiles({ "spin.py": sleeper });
		for (let count = 0; count < 8; count++) computer.run("python spin.py &");
		expect(computer.type("python spin.py")).toMatch(/8 Python programs are running; wait, or end one with kill$/);
		expect(computer.problems).toEqual([]);
	});
});
