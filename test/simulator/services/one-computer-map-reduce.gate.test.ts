/** `mapreduce` in the lab `one-computer`: its tasks, its mistakes, chosen faults and its limits. */
import { describe, expect, test } from "vitest";
import { blockProcessed, coreUsed, jobRecorded, partShuffled } from "../../../src/os/jobs/fact-names.ts";
import { mapOutputsLost, mapReduceAdvanced } from "../../../src/os/shell/fact-names.ts";
import { noPythonMark } from "../../../src/shared/shell/no-python-mark.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { wordCount } from "../../support/services/map-reduce-cases.ts";
import { OneComputer, oneComputerPlan, secondUs } from "../../support/services/one-computer.ts";
import { downloadBytes, entriesOf, waitUntil, withFiles } from "../../support/services/own-programs.ts";

const count = "mapreduce mapper.py reducer.py book.txt";
/** Five blocks. */
const book = "milk and eggs and tea\n".repeat(3_500);
const counted = ["and\t7000", "eggs\t3500", "milk\t3500", "tea\t3500"];
const copy = "import sys\nsys.stdout.write(sys.stdin.read())\n";
const sleeper = "import time\ntime.sleep(9999)\n";

const prepare = (files = {}, computer?: OneComputer) =>
	withFiles({ ...wordCount, "book.txt": book, ...files }, computer);
const progressOf = ({ facts }: OneComputer) => facts.of(mapReduceAdvanced).at(-1)?.value;
const sortedLines = (text: string): readonly string[] => text.split("\n").sort();
const startsOf = ({ facts }: OneComputer, program: string) =>
	facts
		.of(coreUsed)
		.flatMap(({ node, value }) =>
			"job" in value && value.program === program && value.elapsedUs === 0 ? [{ node, ...value }] : [],
		);

function finish(computer: OneComputer): string {
	waitUntil(computer, () => !computer.isBusy);
	expect(computer.problems).toEqual([]);
	return computer.answers.at(-1)!.answer;
}

function runUntilReducing(computer: OneComputer, line = count): void {
	computer.send(line);
	waitUntil(computer, () => progressOf(computer)?.phase === "reduce");
}

describe("without faults", () => {
	test("mappers run beside their blocks, and reducers fetch from their machines", () => {
		const computer = prepare();
		expect(computer.type(`${count} | sort`)).toBe(counted.join("\n"));
		computer.wait(3);
		expect(computer.facts.of(blockProcessed).map(({ value }) => value.fetchedBytes)).toEqual([0, 0, 0, 0, 0]);
		const mappers = new Set(startsOf(computer, "map").map(({ node }) => node));
		const shuffles = computer.facts.of(partShuffled).filter(({ value }) => value.state === "done");
		for (const { value } of shuffles) expect(new Set(value.sources)).toEqual(mappers);
		const bytes = shuffles.reduce((sum, { value }) => sum + value.bytes, 0);
		expect(bytes).toBe(book.replace(/\s/g, "\t1\n").length);
		expect(progressOf(computer)).toMatchObject({ phase: "done", mappedCount: 5, reducedCount: shuffles.length });
		expect(computer.facts.of(jobRecorded).filter(({ value }) => value.state === "killed")).toEqual([]);
		expect(computer.type("top")).toBe("24 cores, 0 busy");
		expect(computer.problems).toEqual([]);
	});

	test("a reducer's input is sorted by key, then by value", () => {
		const computer = withFiles({ "copy.py": copy, a: "b\t2\na\u0001\t1\nb\t10\na\t3\n\na" });
		expect(computer.type("mapreduce -r 1 copy.py copy.py a")).toBe("\na\na\t3\na\u0001\t1\nb\t10\nb\t2");
	});

	test("a reducer gets an empty input only if no mapper has printed anything", () => {
		const lines = "import sys\nprint(len(sys.stdin.readlines()))\n";
		const computer = withFiles({ "copy.py": copy, "lines.py": lines, one: "x\nx\n", empty: "" });
		expect(computer.type("mapreduce copy.py lines.py one")).toBe("2");
		expect(computer.type("mapreduce copy.py lines.py empty")).toBe("0");
		expect(computer.type("mapreduce lines.py copy.py empty one | sort")).toBe("0\n2");
	});

	test("tasks import modules, use files and see their input's path", () => {
		const mapper = `import os, sys, tools
print(os.environ["mapreduce_map_input_file"], tools.name, open("stop").read(), sys.argv)
print("mapped", end="", file=sys.stderr)
print("once", file=open("log", "a"))
`;
		const computer = withFiles({ "m.py": mapper, "copy.py": copy, "tools.py": "name = 'tools'" });
		const answer = computer.type(
			"mkdir d; cd d; echo -n the > stop; mapreduce ../m.py /copy.py stop > out; cat out log",
		);
		expect(answer).toBe("mapped/d/stop tools the ['../m.py']\nonce");
		expect(computer.problems).toEqual([]);
	});

	test("a host without Python refuses it, also in a script", () => {
		const computer = prepare({ "count.sh": count });
		computer.send(`sh count.sh${noPythonMark}`);
		computer.wait(1);
		expect(finish(computer)).toMatch(/^mapreduce: this page cannot run Python programs/);
	});

	test("more than 400 blocks are refused", () => {
		const computer = prepare();
		expect(computer.type(count + " book.txt".repeat(80))).toBe(
			"mapreduce: the files have more than 400 blocks together",
		);
		expect(computer.problems).toEqual([]);
	});

	test("it runs in the background, and prints its result at the end", () => {
		const computer = prepare();
		computer.type(`${count} &`);
		expect(computer.type("ps")).toMatch(/\n +1 +\d +- +mapreduce mapper.py reducer.py book.txt$/);
		computer.type("rm book.txt; wait");
		const printed = entriesOf(computer).flatMap(({ answer }) => answer?.split("\n") ?? []);
		expect(printed.filter((line) => line.includes("\t")).sort()).toEqual(counted);
		expect(printed).toContain(`[1] Done  ${count}`);
		expect(computer.problems).toEqual([]);
	});

	test.each([
		["^C", "mapper.py"],
		["^C", "reducer.py"],
		["kill 1", "reducer.py"],
	])("%s ends an endless %s, and frees its cores", (line, name) => {
		const computer = prepare({ [name]: sleeper });
		computer.send(line === "^C" ? count : `${count} &`);
		computer.wait(30);
		expect(progressOf(computer)?.phase).toBe(name === "mapper.py" ? "map" : "reduce");
		computer.send(line);
		computer.wait(4);
		expect(progressOf(computer)?.phase).toBe("stopped");
		const cores = new Map(computer.facts.of(coreUsed).map(({ node, value }) => [node + value.key, value]));
		expect([...cores.values()].filter((value) => "job" in value)).toEqual([]);
		expect(computer.problems).toEqual([]);
	});
});

describe("a failed task", () => {
	test("is reported once, with its block, its traceback and its line", () => {
		const computer = prepare({ "mapper.py": "import sys\nfor line in sys.stdin:\n    int(line)\n" });
		const { answer, status } = computer.run(count);
		expect(answer.replace(/block \d/, "block N").split("\n")).toEqual([
			"mapreduce: mapper.py failed on block N of book.txt",
			"Traceback (most recent call last):",
			'  File "/mapper.py", line 3, in <module>',
			"    int(line)",
			"    ~~~^^^^^^",
			"ValueError: invalid literal for int() with base 10: 'milk and eggs and tea\\n'",
			"Last line read: 'milk and eggs and tea\\n'",
		]);
		expect(status).toBe(1);
		computer.wait(10);
		expect(startsOf(computer, "map")).toHaveLength(5);
		expect(startsOf(computer, "reduce")).toEqual([]);
		expect(progressOf(computer)?.phase).toBe("failed");
		expect(computer.problems).toEqual([]);
	});

	test.each([
		[
			"mapper.py",
			"import sys\nfor line in sys.stdin: assert 'odd' not in line",
			/on block 3 of book.txt\n.*\nLast line read: 'odd one\\n'$/s,
			1,
		],
		[
			"reducer.py",
			"import sys\nfor line in sys.stdin: print(line); assert 'odd' not in line",
			/^mapreduce: reducer.py failed as reducer \d of \d\n.*\nLast line read: 'odd\\t1\\n'$/s,
			1,
		],
		["reducer.py", "print(", /\n {2}File "\/reducer.py", line 1\n.*SyntaxError: '\(' was never closed$/s, 1],
		["mapper.py", "raise SystemExit(3)", /^mapreduce: mapper.py failed on block \d of book.txt$/, 3],
		["mapper.py", "import multiprocessing\nmultiprocessing.Pool()", /A mapper or reducer cannot start a pool/, 1],
		["mapper.py", "while True: print('x' * 99999)", /Killed: The mapper has printed more than 4 MB/, 137],
		["mapper.py", "print('x' * 4000000)", /^Killed: The mappers have printed more than 16 MB/, 137],
		["reducer.py", "while True: print('x' * 99999)", /^Killed: The program has printed more than 4 MB/, 137],
	])("%s with %j ends the command without a result", (name, source, pattern, status) => {
		const text = `${book.slice(0, 22 * 1_600)}odd one\n${book.slice(22 * 1_600)}`;
		const computer = prepare({ [name]: source, "book.txt": text });
		expect(computer.run(`${count} > out`)).toMatchObject({ answer: expect.stringMatching(pattern), status });
		expect(downloadBytes(computer, "out")).toHaveLength(0);
		expect(computer.problems).toEqual([]);
	});
});

describe("faults", () => {
	const noisy = `import random, sys\nprint("start", file=sys.stderr)\nfor key in range(30): print(key, random.random(), sep="\\t")\n`;

	test.each(["crash M", "crash M; restart M", "pause M"])(
		"%s repeats only the mappers whose output was there, with the same output",
		(fault) => {
			const files = { "mapper.py": noisy, "reducer.py": copy };
			const computer = prepare(files);
			runUntilReducing(computer);
			const starts = startsOf(computer, "map");
			const machine = starts.at(-1)!.node;
			for (const command of fault.replaceAll("M", machine).split("; ")) computer.command(command);
			const answer = finish(computer);
			const blocks = starts.flatMap(({ node, block }) => (node === machine ? [block] : []));
			expect(computer.facts.of(mapOutputsLost).map(({ value }) => value)).toMatchObject([{ machine, blocks }]);
			const repeated = startsOf(computer, "map")
				.slice(starts.length)
				.map(({ block }) => block);
			expect(new Set(repeated)).toEqual(new Set(blocks));
			expect(answer.match(/start/g)).toHaveLength(5);
			expect(answer).toBe(prepare(files).type(count));
		},
	);

	test("a crash after the shuffle repeats no mapper", () => {
		const computer = prepare({ "reducer.py": `import time\ntime.sleep(10)\n${wordCount["reducer.py"]}` });
		runUntilReducing(computer);
		computer.wait(3);
		const reducers = startsOf(computer, "reduce").map(({ node }) => node);
		computer.command(`crash ${startsOf(computer, "map").find(({ node }) => !reducers.includes(node))!.node}`);
		expect(sortedLines(finish(computer))).toEqual(counted);
		expect(startsOf(computer, "map")).toHaveLength(5);
	});

	test("reducers that reach no mapper's machine get their lines through the laptop", () => {
		const computer = prepare();
		runUntilReducing(computer);
		for (const rack of "abc")
			computer.command(
				`partition {${rack}1 ${rack}2 ${rack}3 ${rack}4} {${[..."abc".replace(rack, "")].map((other) => `${other}1 ${other}2 ${other}3 ${other}4`).join(" ")}}`,
			);
		expect(sortedLines(finish(computer))).toEqual(counted);
		expect(computer.facts.count(mapOutputsLost)).toBe(0);
	});

	test("lost and duplicated messages change nothing", () => {
		const computer = prepare();
		for (const place of ["laptop", "rack-a", "rack-b", "rack-c"])
			for (const fault of ["lossRatio 0.03", "duplicateRatio 0.2"]) computer.command(`set link ${place} hall ${fault}`);
		for (let round = 0; round < 3; round++) expect(sortedLines(computer.type(count))).toEqual(counted);
		expect(computer.problems).toEqual([]);
	});

	test("reducers that occupy every core let lost mappers run", () => {
		const computer = prepare({
			"mapper.py": noisy.replace("30", "500"),
			"reducer.py": "import sys\nprint(len(list(sys.stdin)))",
		});
		runUntilReducing(computer, "mapreduce -r 24 mapper.py reducer.py book.txt 2> /dev/null");
		computer.command(`crash ${startsOf(computer, "map")[0]!.node}`);
		expect(sortedLines(finish(computer)).reduce((sum, line) => sum + Number(line), 0)).toBe(2_500);
	});

	test("without a copy of a block, it ends with an I/O error", () => {
		const computer = prepare();
		runUntilReducing(computer);
		const { block } = startsOf(computer, "map")[0]!;
		const { near } = computer.facts.of(jobRecorded).find(({ value }) => value.task?.block === block)!.value.task!;
		computer.command(`crash ${near.join(" ")}`);
		expect(finish(computer)).toBe("mapreduce: Input/output error");
	});
});

test.each([
	["one-computer", oneComputerPlan],
	["one-computer-500", () => ({ ...labPlan("one-computer-500"), story: [], untilUs: 3_600 * secondUs })],
])("%s counts the words of 1 MB while a rack crashes", (_, planOf) => {
	const computer = prepare({}, new OneComputer({ plan: planOf() }));
	computer.type("lorem 1MB > book.txt");
	const words = new TextDecoder().decode(downloadBytes(computer, "book.txt")).match(/\S+/g) ?? [];
	const expected = [...Map.groupBy(words, (word) => word)].map(([word, all]) => `${word}\t${all.length}`);
	computer.send(`${count} > out`);
	waitUntil(computer, () => (progressOf(computer)?.mappedCount ?? 0) > 10);
	computer.command("crash @rack-b");
	expect(finish(computer)).toBe("");
	expect(sortedLines(new TextDecoder().decode(downloadBytes(computer, "out")).trimEnd())).toEqual(expected.sort());
	expect(computer.facts.count(mapOutputsLost)).toBeGreaterThan(0);
});
