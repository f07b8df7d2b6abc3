/** What the user of the lab `one-computer` sees, and what the machines do for it. */
import { describe, expect, test } from "vitest";
import { copyHeld } from "../../../src/os/files/fact-names.ts";
import { blockProcessed, coreUsed, jobTakenOver } from "../../../src/os/jobs/fact-names.ts";
import { OneComputer, oneComputerPlan } from "../../support/services/one-computer.ts";

const spares = "a5 a6 b5 b6 c5 c6";
const machineName = /\b([abc][1-6]|names-[abc]|rack-[abc])\b/;
const countOfBook = / 393216 book\.txt$/;

function withLines(...lines: readonly string[]): OneComputer {
	const computer = new OneComputer();
	for (const line of lines) expect(computer.run(line).state, line).toBe("done");
	return computer;
}

const withNotes = (): OneComputer => withLines("echo milk and eggs > notes.txt");
const withBook = (): OneComputer => withLines("lorem 384KB > book.txt");

/** The machines that have ever stored a block, from their own facts. */
function holdersOf({ facts }: OneComputer): readonly string[] {
	return [...new Set(facts.of(copyHeld).map(({ node }) => node))];
}

function lastResult({ answers }: OneComputer): string | undefined {
	return answers.findLast(({ isResult }) => isResult)?.answer;
}

describe("files", () => {
	test("a text has a copy in each rack, and survives the crash of two of them", () => {
		const computer = withNotes();
		const holders = holdersOf(computer).toSorted();
		expect(holders.map((name) => name[0])).toEqual(["a", "b", "c"]);
		expect(computer.type("whereis notes.txt")).toContain(holders.join(", "));
		computer.command(`crash ${holders[0]} ${holders[1]}`);
		expect(computer.type("cat notes.txt")).toBe("milk and eggs");
	});

	test.each([
		["all three copies", (computer: OneComputer) => holdersOf(computer).join(" ")],
		["two name servers", () => "names-a names-b"],
	])("without %s, the answer is an I/O error after 20 s, and the text returns after a repair", (_, choose) => {
		const computer = withNotes();
		const victims = choose(computer);
		computer.command(`crash ${victims}`);
		const { answer, state, tookUs = 0 } = computer.run("cat notes.txt");
		expect([answer, state]).toEqual(["cat: notes.txt: Input/output error", "ioError"]);
		expect(Math.floor(tookUs / 1_000_000)).toBe(20);
		computer.command(`restart ${victims}`);
		expect(computer.type("cat notes.txt")).toBe("milk and eggs");
		expect(computer.problems).toEqual([]);
	});

	test("mv moves no block, replaces its target, and keeps df right", () => {
		const computer = withLines("lorem 40KB > a", "mkdir d", "lorem 20KB > d/a");
		const copies = computer.facts.count(copyHeld);
		expect([computer.type("mv a d"), computer.type("ls"), computer.type("cat d/a | wc -c")]).toEqual([
			"",
			"d",
			"40960",
		]);
		expect(computer.facts.count(copyHeld)).toBe(copies);
		expect(computer.type("df")).toMatch(/16MB +40KB +16MB$/);
	});

	test("a file that is too large is refused, and the old one stays", () => {
		const computer = withLines("lorem 900KB > a", "echo old > b");
		expect(computer.type("cat a a > b")).toBe("cat: b: File too large; the maximum is 1600KB");
		expect(computer.type("cat b")).toBe("old");
	});

	test("a full disk changes nothing, and has room again after rm", () => {
		const computer = new OneComputer({ plan: oneComputerPlan({ "4MiB": "128KiB" }) });
		for (const line of ["echo old > b", "lorem 380KB > a"]) computer.run(line);
		expect(computer.type("lorem 380KB > b")).toMatch(/^lorem: b: No space left on device\n/);
		expect(computer.type("cat b")).toBe("old");
		computer.run("rm a");
		computer.wait(40);
		expect(computer.run("lorem 380KB > b").state).toBe("done");
		expect(computer.problems).toEqual([]);
	});

	test("ls lists more files than one answer of the store has", () => {
		const names = Array.from({ length: 205 }, (_, index) => `f${index}`);
		expect(withLines(`touch ${names.join(" ")}`).type("ls | wc -l")).toBe("205");
	});
});

describe("counting beside the blocks", () => {
	test("24 blocks are counted on 24 cores without crossing the network, much faster than after a pipe", () => {
		const computer = withBook();
		const beside = computer.run("wc book.txt");
		const piped = computer.run("cat book.txt | wc");
		expect(beside.answer.match(/\d+/g)).toEqual(piped.answer.match(/\d+/g));
		expect(computer.facts.of(blockProcessed).map(({ value }) => value.fetchedBytes)).toEqual(Array(24).fill(0));
		expect(8 * (beside.tookUs ?? 0)).toBeLessThan(piped.tookUs ?? 0);
	});

	test("the two tasks of a slow machine get backups beside other copies", () => {
		const computer = withBook();
		computer.command("slow b3 10x");
		const { answer, tookUs } = computer.run("wc book.txt");
		const backups = computer.facts.of(blockProcessed).filter(({ value }) => value.isBackup);
		expect(answer).toMatch(countOfBook);
		expect(backups.map(({ value }) => value.fetchedBytes)).toEqual([0, 0]);
		expect(tookUs).toBeLessThan(6_000_000);
	});

	test("a count that waits for a core is no error, and still has its file after rm", () => {
		const computer = new OneComputer({
			plan: oneComputerPlan({ "patience: 20s": "patience: 5s", "trash: 30s": "trash: 4s" }),
		});
		for (const line of ["lorem 384KB > book.txt", "primes 15000000 -j 24 &"]) computer.run(line);
		computer.wait(1);
		for (const line of ["wc book.txt &", "rm book.txt"]) computer.run(line);
		expect(computer.run("wait").tookUs).toBeGreaterThan(10_000_000);
		expect(lastResult(computer)).toMatch(countOfBook);
	});
});

describe("processes", () => {
	test("a process continues from its checkpoint after the crash of its machine", () => {
		const computer = withLines("primes 1000000 &");
		computer.wait(9);
		computer.command("crash a1");
		computer.run("wait");
		expect(lastResult(computer)).toBe("[1] Done  primes 1000000\nthere are 78498 primes up to 1000000");
		expect(computer.facts.of(jobTakenOver).map(({ value }) => [value.from, value.step])).toEqual([["a1", 6]]);
	});

	test.each(["@rack-a", "a1 b1"])("a process finishes on a backup while %s is a hundred times slower", (victims) => {
		const computer = withLines("primes 600000 &");
		computer.wait(6);
		computer.command(`slow ${victims} 100x`);
		computer.run("wait");
		expect(lastResult(computer)).toMatch(/Done/);
	});

	test("move lets a process continue on the chosen machine", () => {
		const computer = withLines("collatz 20000 &");
		computer.wait(2);
		expect(computer.type("move 1 a5")).toMatch(/^move: a5: no machine/);
		computer.run("move 1 c3");
		computer.wait(2);
		expect(computer.type("ps -l")).toMatch(/1 {2}c3 /);
		computer.run("wait");
		expect(lastResult(computer)).toMatch(/starts at 17647 and has 279 numbers$/);
	});

	test.each([
		["kill", (computer: OneComputer) => computer.run("kill -9 1")],
		["a crash of the laptop", (computer: OneComputer) => computer.command("crash laptop for 1s")],
	])("%s frees all cores", (_, end) => {
		const computer = withLines("primes 100000000 -j 100 &");
		computer.wait(2);
		expect(computer.type("top")).toMatch(/^24 cores, 24 busy\n/);
		end(computer);
		computer.wait(6);
		const latest = new Map(computer.facts.of(coreUsed).map(({ node, value }) => [`${node} ${value.key}`, value]));
		expect([...latest.values()].filter((core) => !("gone" in core))).toEqual([]);
		expect(computer.type("top")).toBe("24 cores, 0 busy");
	});

	test("Ctrl+C ends the running line and those behind it, but no process in the background", () => {
		const computer = withLines("primes 200000 &");
		for (const line of ["primes 100000000", "echo never > a"]) computer.send(line);
		computer.wait(1);
		computer.send("^C");
		computer.run("wait");
		expect(computer.answers.map(({ state }) => state)).toEqual(["done", "interrupted", "interrupted", "done", "done"]);
		expect([computer.type("ls"), computer.type("top")]).toEqual(["", "24 cores, 0 busy"]);
	});

	test("spares enlarge top and df, and speed up a process with many tasks", () => {
		const computer = new OneComputer();
		const measure = (): readonly [string, string, number] => [
			computer.type("top"),
			computer.type("df").split(/\s+/)[3] as string,
			computer.run("primes 3599999 -j 72").tookUs as number,
		];
		const before = measure();
		computer.command(`restart ${spares}`);
		computer.wait(3);
		const after = measure();
		expect([before.slice(0, 2), after.slice(0, 2)]).toEqual([
			["24 cores, 0 busy", "16MB"],
			["36 cores, 0 busy", "24MB"],
		]);
		expect(after[2]).toBeLessThan(0.8 * before[2]);
	});

	test("top learns of a crash from messages, and so a few seconds late", () => {
		const computer = withLines("top");
		computer.command("crash b2");
		expect(computer.type("top")).toBe("24 cores, 0 busy");
		computer.wait(5);
		expect(computer.type("top")).toBe("22 cores, 0 busy");
	});
});

test("only the commands that look inside name a machine, even after faults", () => {
	const computer = withLines("echo hello > a", "primes 2000000 &");
	computer.command(`crash ${holdersOf(computer).join(" ")}`);
	for (const line of ["ps aux", "top", "df", "ls -l", "cat a", "wc a", "cp a b", "help"]) computer.run(line);
	expect(computer.answers.filter(({ answer }) => machineName.test(answer))).toEqual([]);
	for (const line of ["nodes", "whereis a"]) expect(computer.type(line)).toMatch(machineName);
});
