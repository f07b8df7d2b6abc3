/**
 * The one computer under random lines and random faults. Within its tolerance, a fault only causes waiting. Beyond it,
 * no answer is wrong. Planted bugs show that the invariant would notice.
 */
import { afterEach, describe, expect, test, vi } from "vitest";
import { Choices } from "../../../src/engine/faults/choices.ts";
import { StoreClient } from "../../../src/os/database/store-client.ts";
import { FilesClient } from "../../../src/os/files/client.ts";
import type { FilesResult, OpenedFile } from "../../../src/os/files/contract.ts";
import { checkpointFolder } from "../../../src/os/files/fact-names.ts";
import { ProcessClient } from "../../../src/os/jobs/assigned/process-client.ts";
import { jobTakenOver } from "../../../src/os/jobs/fact-names.ts";
import { changeEnded } from "../../../src/os/shell/fact-names.ts";
import { ClusterFiles } from "../../../src/os/shell/unix/cluster-files.ts";
import { firstSeeds } from "../../support/depth.ts";
import {
	firstLines,
	OneComputer,
	oneComputerPlan,
	randomChange,
	randomLine,
} from "../../support/services/one-computer.ts";
import { findFailures } from "../faults/search.ts";
import { shellService } from "../faults/services/shell.ts";

const racks = ["a", "b", "c"];
const machinesOf = (rack: string): readonly string[] => [1, 2, 3, 4].map((number) => `${rack}${number}`);
const machines = racks.flatMap(machinesOf);
const nameServers = racks.map((rack) => `names-${rack}`);
const everyone = ["laptop", ...nameServers, ...machines];

/** Two machines, a machine and a name server, or a rack with its name server. */
function drawVictims(choices: Choices): readonly string[] {
	const rack = choices.pick(racks);
	// The first machines get the processes with one task.
	const machine = (): string => choices.pick(choices.oneIn(2) ? ["a1", "a2"] : machines);
	return choices.pick([
		[...new Set([machine(), machine()])],
		[machine(), choices.pick(nameServers)],
		[`names-${rack}`, ...machinesOf(rack)],
	]);
}

/** Time to readmit a wiped name server and to copy the lost blocks. Until then, a wipe counts as a fault. */
const recoverySeconds = 8;

/** A fault within the tolerance, and its repair. Several commands are separated by semicolons. */
function drawFault(choices: Choices): readonly [fault: string, repair: string] {
	const victims = drawVictims(choices);
	const list = victims.join(" ");
	const others = everyone.filter((name) => !victims.includes(name)).join(" ");
	const link = `${choices.pick(["laptop", "rack-a", "rack-b", "rack-c"])} hall`;
	const rack = `rack-${choices.pick(racks)} hall`;
	const lostRack = choices.pick(racks);
	// A block can have only two copies, but those are in different racks.
	const wiped = [`names-${lostRack}`, ...machinesOf(lostRack).slice(choices.below(5))].join(" ");
	return choices.pick([
		[`crash ${wiped}; wipe ${wiped}`, `restart ${wiped}`],
		[`wipe ${wiped}`, `crash ${wiped}; restart ${wiped}`],
		[`crash ${list}`, `restart ${list}`],
		[`crash ${list}`, `restart ${list}`],
		[`pause ${list}`, `resume ${list}`],
		[`partition {${list}} {${others}}`, "heal partition"],
		[`slow ${list} ${choices.pick([4, 10, 100])}x`, `slow ${list} 1x`],
		[`${choices.pick(["cut", "hold"])} ${rack}`, `heal ${rack}`],
		[`set link ${link} lossRatio 0.1`, `heal ${link}`],
	] as const);
}

/** Faults follow each other for 36 s, and the last one stays. @returns the problems, with what was done */
function runWithinTolerance(seed: number): readonly string[] {
	const choices = new Choices(seed);
	const computer = new OneComputer({ seed });
	const faults: string[] = [];
	for (const line of firstLines) computer.send(line);
	computer.wait(4);
	let repair: string | null = null;
	for (let second = 4; second < 40; second++) {
		if (choices.oneIn(2)) computer.send(randomLine(choices));
		computer.wait(choices.below(10) / 10);
		if (choices.oneIn(repair === null ? 2 : 8)) {
			const [command, next]: readonly [string, string | null] = repair === null ? drawFault(choices) : [repair, null];
			for (const each of command.split("; ")) computer.command(each);
			if (next === null && faults.at(-1)?.includes("wipe")) computer.wait(recoverySeconds);
			faults.push(command);
			repair = next;
		}
		computer.wait(0.5);
	}
	computer.send("wait");
	for (let second = 0; second < 300 && (second === 0 || computer.isBusy); second++) computer.wait(1);
	const problems = [
		...computer.problems,
		...(computer.isBusy ? ["a line was not answered"] : []),
		...computer.answers.flatMap(({ state, isFull, answer }) => (state === "ioError" || isFull ? [answer] : [])),
	];
	return problems.map((problem) => `seed ${seed}: ${problem} (after ${faults.join("; ")})`);
}

test.each(firstSeeds(8, 1_000))("within the tolerance, every line gets its right answer (seed %i)", (seed) => {
	expect(runWithinTolerance(seed)).toEqual([]);
});

function drawOutage(choices: Choices): readonly [fault: string, repair: string] {
	const victims = choices.pick([
		choices.shuffle(nameServers).slice(choices.below(2)),
		choices.split(machines)[0],
		["laptop"],
	]);
	const list = victims.join(" ");
	const [left, right] = choices.split(everyone);
	return choices.pick([
		[`crash ${list}`, `restart ${list}`],
		[`crash ${list}`, `restart ${list}`],
		[`pause ${list}`, `resume ${list}`],
		[`partition {${left.join(" ")}} {${right.join(" ")}}`, "heal partition"],
		[`${choices.pick(["cut", "hold", "hold"])} laptop hall`, "heal laptop hall"],
		["set link laptop hall lossRatio 0.6", "heal laptop hall"],
	] as const);
}

/** Changes the files of the random lines, in every way that a program can. */
const meddler = `import os, random, time
names = ["a.txt", "b.txt", "docs/a.txt", "docs/c.txt"]
def write(mode):
    with open(random.choice(names), mode) as file:
        file.write("fire in the rack\\n" * random.choice([1, 2000]))
actions = [
    lambda: write("w"),
    lambda: write("a"),
    lambda: open(random.choice(names)).read(),
    lambda: os.remove(random.choice(names)),
    lambda: os.rename(*random.sample(names, 2)),
    lambda: os.mkdir("docs"),
    lambda: os.rmdir("docs"),
]
for _ in range(12):
    try:
        random.choice(actions)()
    except OSError as error:
        print(error)
    time.sleep(random.random() / 2)
`;
const meddlingLines = ["python /m.py &", "python /m.py &", "python /m.py >> a.txt", "cat b.txt | python /m.py | wc"];

/** Each outage begins while a line runs, and often outlasts the shell's patience, which is short here. */
function runBeyondTolerance(seed: number, { hasPrograms = false } = {}): OneComputer {
	const choices = new Choices(seed);
	const computer = new OneComputer({ seed, plan: oneComputerPlan({ "patience: 20s": "patience: 5s" }) });
	for (const line of firstLines) computer.run(line);
	if (hasPrograms) computer.run("save m.py", meddler);
	// The same two throughout, so that every file and a majority of the name servers survive.
	const wipes = new Choices(seed, "runs");
	const wiped = `${wipes.pick(nameServers)} ${wipes.oneIn(2) ? "a1" : wipes.pick(machines)}`;
	for (let outage = 0; outage < 4; outage++) {
		const [fault, repair] = drawOutage(choices);
		if (hasPrograms) computer.send(choices.pick(meddlingLines));
		for (let lines = choices.below(3); lines > 0; lines--) computer.run(randomLine(choices));
		const hasWipe = wipes.oneIn(2);
		if (choices.oneIn(3) || hasWipe) computer.run("primes 400000 &");
		computer.send(choices.oneIn(2) ? randomChange(choices) : randomLine(choices));
		computer.wait(choices.below(900) / 1_000);
		computer.command(fault);
		if (hasWipe) for (const word of ["crash", "wipe"]) computer.command(`${word} ${wiped}`);
		computer.wait(1 + choices.below(7));
		if (choices.oneIn(3)) computer.send("^C");
		computer.send(randomLine(choices));
		computer.wait(choices.below(1_000) / 1_000);
		computer.command(repair);
		computer.wait(1);
		if (hasWipe) computer.command(`restart ${wiped}`);
		computer.run("cat *.txt");
	}
	return computer;
}

test.each(firstSeeds(8, 1_000))("beyond it, no answer is wrong, and a repair helps (seed %i)", (seed) => {
	const computer = runBeyondTolerance(seed);
	computer.wait(10);
	// A random line can give a directory such a name. `2>` hides no I/O error.
	const lines = ["cd", "touch a.txt", "wc *.txt 2>/dev/null", "cat *.txt 2>/dev/null", "ls docs"];
	const states = lines.map((line) => computer.run(line).state);
	expect(computer.problems).toEqual([]);
	expect(states.slice(0, -1)).toEqual(["done", "done", "done", "done"]);
});

test.each(firstSeeds(6, 300))("no answer is wrong while programs change the same files (seed %i)", (seed) => {
	const computer = runBeyondTolerance(seed, { hasPrograms: true });
	for (const line of ["wait", "ls -l / /docs", "wc /*.txt", "wc /docs/*"]) computer.run(line);
	expect(computer.facts.count(changeEnded)).toBeGreaterThan(0);
	expect(computer.problems).toEqual([]);
});

test("those runs have I/O errors, changes in doubt and takeovers", () => {
	const computers = firstSeeds(8, 8).map((seed) => runBeyondTolerance(seed));
	const failed = computers.flatMap(({ answers }) => answers.filter(({ state }) => state === "ioError"));
	expect(failed.filter(({ cut }) => cut?.isInDoubt).length).toBeGreaterThan(0);
	expect(computers.some(({ facts }) => facts.count(jobTakenOver) > 0)).toBe(true);
});

test.each(firstSeeds(2, 200))("the faults of a search find no wrong answer (seed %i)", (seed) => {
	expect(findFailures(shellService, [seed])).toEqual([]);
});

describe("shell.oneComputer catches", () => {
	afterEach(() => {
		vi.restoreAllMocks();
	});

	/** @param firstSeed one that is known to show the bug, so that the search is long only after a change */
	function isCaught(firstSeed: number): boolean {
		for (let seed = firstSeed; seed < firstSeed + 100; seed++) {
			if (runBeyondTolerance(seed).violation !== null) return true;
		}
		return false;
	}

	test("a cache that answers with an old text", () => {
		const { open } = FilesClient.prototype;
		const caches = new WeakMap<FilesClient, Map<string, FilesResult<OpenedFile>>>();
		vi.spyOn(FilesClient.prototype, "open").mockImplementation(function* (this: FilesClient, path, observer) {
			const cache = caches.get(this) ?? new Map();
			caches.set(this, cache);
			if (cache.get(path)?.ok !== true) cache.set(path, yield* open.call(this, path, observer));
			return cache.get(path);
		});
		expect(isCaught(1)).toBe(true);
	});

	test("a process that forgets its count when it is taken over", () => {
		const { put } = StoreClient.prototype;
		vi.spyOn(StoreClient.prototype, "put").mockImplementation(function (this: StoreClient, key, value) {
			return put.call(this, key, key.startsWith(checkpointFolder) ? 0 : value);
		});
		const computer = new OneComputer();
		computer.run("primes 300000 &");
		computer.wait(5);
		computer.command("crash a1");
		computer.run("wait");
		expect(computer.violation).toMatch(/but one computer answers "there are 25997 primes up to 300000"$/);
	});

	test("a program's append that loses the earlier text", () => {
		const computer = new OneComputer();
		computer.run("save a.py", 'open("a", "a").write("new")');
		computer.run("echo old > a");
		const { write } = ClusterFiles.prototype;
		vi.spyOn(ClusterFiles.prototype, "write").mockImplementation(function (this: ClusterFiles, line, path, content) {
			return write.call(this, line, path, content.slice(-3));
		});
		computer.run("python a.py");
		computer.run("cat a");
		expect(computer.violation).toMatch(/with "new", but one computer answers "old\\nnew"$/);
	});

	test("the results of blocks in a wrong order", () => {
		const { readResults } = ProcessClient.prototype;
		vi.spyOn(ProcessClient.prototype, "readResults").mockImplementation(function* (this: ProcessClient, ...args) {
			return (yield* readResults.apply(this, args))?.toReversed() ?? null;
		});
		expect(isCaught(3)).toBe(true);
	});
});
