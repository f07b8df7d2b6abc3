/** The status sentence of the one computer says what its user has noticed. */
import { expect, test } from "vitest";
import { askLine } from "../../support/services/one-computer.ts";
import { type LabCase, observeLab } from "./lab-truth.ts";
import { poolLines } from "./own-program-checks.ts";
import { StatusOracle } from "./status-checks.ts";

type Faults = LabCase["faults"];

const typed = (seconds: number, line: string): Faults[number] => [seconds, `ask laptop "${line}"`];

/** Each is checked against the kernel. @returns in order, without repeats */
function sentencesOf(untilSeconds: number, faults: Faults, lab = "one-computer"): readonly string[] {
	const labCase = { title: lab, lab, variant: undefined, freePlay: true, untilSeconds, faults, labels: [] };
	let oracle: StatusOracle | undefined;
	const sentences: string[] = [];
	for (const moment of observeLab(labCase, (kernel) => (oracle = new StatusOracle(kernel))))
		sentences.push(oracle!.check(moment));
	return sentences.filter((sentence, index) => sentence !== sentences[index - 1]);
}

test("before the first line, the computer is ready", () => {
	expect(sentencesOf(4, []).at(-1)).toBe("Ready: the user has typed nothing yet.");
});

test("long computations, a queue for the cores, mistakes, kill and Ctrl+C are no failure", () => {
	const lines = ["lorem 200KB > book.txt", "cat book.txt | wc", "cat missing", "nonsense"];
	const processes = ["primes 30000000 -j 24 &", "collatz 80000 &", "wait"];
	const faults = [
		...[...lines, ...processes].map((line, index) => typed(3 + index / 10, line)),
		typed(42, "^C"),
		typed(43, "kill 1"),
	];
	const sentences = sentencesOf(48, faults).filter((sentence) => !/^(?:Starting|Ready)/.test(sentence));
	const queue = /^Working: \d+ tasks? waits? for a free core, and the cluster has caused no error\.$/;
	expect(sentences.filter((sentence) => queue.test(sentence))).not.toEqual([]);
	expect(new Set(sentences.filter((sentence) => !queue.test(sentence)))).toEqual(
		new Set(["Working: the user has seen no error.", "Working: the cluster has caused no error."]),
	);
});

test("tasks wait for a core while there are too few, also those of a rack that has crashed", () => {
	const lines = poolLines.map((line): Faults[number] => [3, askLine(line)]);
	const sentences = sentencesOf(30, [...lines, [10, "crash @rack-b"]]);
	expect(sentences).toContain("Working: 7 tasks wait for a free core, and the user has seen no error.");
	expect(sentences.join("\n")).toMatch(
		/Its 8 tasks stand still.*\d of its tasks waits? for a free core.*Its 8 tasks continue/s,
	);
});

test("a task that ended just before its machine crashed does not stand still", () => {
	const main = `open("rain.csv").read(); print(len(m.Pool(48).map(time.sleep, [5+i%24/4 for i in range(48)])))`;
	const lines = [
		"echo 'import time, multiprocessing as m' > rain.py",
		`echo 'if __name__ == "__main__": ${main}' >> rain.py`,
		"lorem 192KB > rain.csv",
	];
	const faults: Faults = [[3, askLine(lines.join("; "))], typed(7, "clear"), typed(8, "python rain.py")];
	expect(sentencesOf(26, [...faults, [17, "crash @rack-b"]]).at(-1)).toContain("Its 8 tasks continue");
});

test("tasks that were taken over no longer continue once their program has failed", () => {
	const main = "m.Pool(20).map_async(time.sleep, [60] * 20, 1); time.sleep(20); 1 / 0";
	const lines = [
		"echo 'import time, multiprocessing as m' > a.py",
		`echo 'if __name__ == "__main__": ${main}' >> a.py`,
	];
	const sentences = sentencesOf(35, [[3, askLine(lines.join("; "))], typed(6, "python a.py"), [12, "crash c1"]]);
	expect(sentences.join("\n")).toMatch(/tasks? continues? on/);
	expect(sentences.at(-1)).not.toContain("continue");
});

test("the tasks that finish together with their program still count as finished", () => {
	const lines = [
		"echo 'import time, multiprocessing as m' > a.py",
		`echo 'if __name__ == "__main__": m.Pool(23).map(time.sleep, [8] * 23, 1)' >> a.py`,
	];
	const sentences = sentencesOf(40, [[3, askLine(lines.join("; "))], typed(6, "python a.py"), [12, "crash @rack-a"]]);
	expect(sentences.join("\n")).toContain("Its 8 tasks continue");
	expect(sentences.at(-1)).toContain("Its 8 tasks finished");
});

test("a process continues on another machine", () => {
	expect(sentencesOf(14, [typed(3, "primes 1000000 &"), [6, "crash a1"]]).slice(-2)).toEqual([
		"Status: a1 is down. Its process stands still, and the user has seen no error.",
		"Working: a1 is down. Its process continues on a2, and the user has seen no error.",
	]);
});

const nap = typed(3, "echo 'import time; print(1); time.sleep(25); input()' > nap.py");

test("a Python program that runs for long, or waits for the user, is no failure", () => {
	const faults = [nap, typed(4, "python nap.py &"), typed(5, "python nap.py"), typed(50, "go"), typed(52, "ls")];
	const sentences = sentencesOf(65, faults).filter((sentence) => !/^(?:Starting|Ready)/.test(sentence));
	expect(sentences).toEqual(["Working: the user has seen no error."]);
});

test("a Python program continues on another machine", () => {
	expect(sentencesOf(22, [nap, typed(4, "python nap.py"), [8, "crash a1"]]).slice(-2)).toEqual([
		"Status: a1 is down. Its process stands still, and the user has seen no error.",
		"Working: a1 is down. Its process continues on a2, and the user has seen no error.",
	]);
});

test("a Python program without a machine waits, and then fails", () => {
	const faults: Faults = [nap, typed(4, "python nap.py"), [8, "crash a1 a2 a3 a4 b1 b2 b3 b4 c1 c2 c3 c4"]];
	const sentences = sentencesOf(35, faults).join("\n");
	expect(sentences).toMatch(/python nap\.py is waiting unusually long.*python nap\.py ended with an I\/O error/s);
});

test("the tasks of a rack continue in another rack", () => {
	const faults: Faults = [typed(4, "primes 12000000 -j 24 &"), [8, "crash @rack-e"]];
	expect(sentencesOf(17, faults, "one-computer-500").at(-1)).toBe(
		"Working: Rack E is down. Its 3 tasks continue in rack I, and the user has seen no error.",
	);
});

test("machines with copies count the blocks of a slow one", () => {
	const faults: Faults = [typed(3, "lorem 384KB > book.txt"), [6, "slow b3 10x"], typed(7, "words book.txt")];
	expect(sentencesOf(13, faults)).toContain(
		"Working: b3 works 10× slower. Two machines with copies of its blocks count them too.",
	);
});

test("a command waits, fails, and works again after a repair", () => {
	const faults: Faults = [
		typed(3, "echo milk > notes.txt"),
		[5, "crash names-a names-b for 27s"],
		typed(8, "cat notes.txt"),
		typed(34, "echo this needs no other machine"),
		typed(40, "cat notes.txt"),
	];
	const sentences = sentencesOf(46, faults).filter((sentence) => !sentence.includes("No fault is active"));
	expect(sentences.slice(-5)).toEqual([
		"Not working: names-a and names-b are down. The name service needs 2 of its 3 servers.",
		"Not working: cat notes.txt is waiting unusually long. names-a and names-b are down.",
		"Not working: cat notes.txt ended with an I/O error. names-a and names-b are down.",
		"Ready: the faults are over. You can try the command again.",
		"Working: commands work again, after 1 I/O error.",
	]);
});

test("a long process that was held up works again as soon as it advances", () => {
	const faults: Faults = [typed(3, "primes 3000000"), [6, "crash names-a names-b for 9s"]];
	const sentences = sentencesOf(26, faults);
	expect(sentences).toContain("Not working: primes 3000000 is waiting unusually long. names-a and names-b are down.");
	expect(sentences.at(-1)).toBe("Working: the user has seen no error.");
});

test.each([
	["crash laptop", "Not working: laptop is down. The user has no working terminal."],
	["cut laptop hall", "Not working: the link between laptop and hall is cut. The user cannot reach any name server."],
])("after %s, nothing can work", (fault, sentence) => {
	expect(sentencesOf(8, [typed(3, "primes 1000000 &"), [5, fault]]).at(-1)).toBe(sentence);
});

test("the count of faults has each machine that is down or slow", () => {
	const faults: Faults = [
		typed(3, "echo milk > notes.txt"),
		[6, "slow b2 10x"],
		[6, "crash a1 a4 b3 c2"],
		typed(7, "cat notes.txt"),
	];
	expect(sentencesOf(30, faults).at(-1)).toMatch(/I\/O error\. 5 faults are active\.$/);
});

test("a lost majority is named if a long command leaves no room for its servers", () => {
	const faults: Faults = [
		typed(3, "echo milk > notes.txt"),
		[6, "crash names-a names-b a1 a4 b3 c2"],
		typed(7, "cat notes.txt notes.txt | grep milk | wc"),
	];
	expect(sentencesOf(30, faults).at(-1)).toBe(
		"Not working: names-a and names-b are down. The name service needs 2 of its 3 servers.",
	);
});

const notes = typed(3, "echo milk > notes.txt");
const replaced = (seconds: number, target: string): Faults =>
	["crash", "wipe", "restart"].map((word, index) => [seconds + index / 10, `${word} ${target}`]);

test("the user is asked to try again as soon as the name servers have a majority", () => {
	const faults: Faults = [notes, [5, "crash @rack-a @rack-b"], typed(6, "cat notes.txt"), [28, "restart @rack-a"]];
	expect(sentencesOf(40, faults).at(-1)).toBe("Status: Rack B is down. You can try the command again.");
});

test("a command that fails after the last repair is not called repaired", () => {
	const faults: Faults = [notes, ...replaced(5, "role:worker"), typed(9, "cat notes.txt")];
	expect(sentencesOf(40, faults).at(-1)).toBe(
		"Not working: cat notes.txt ended with an I/O error. No fault is active now.",
	);
});

test("a wiped name server has no vote until it is readmitted", () => {
	const sentences = sentencesOf(10, [notes, ...replaced(5, "names-a")]);
	expect(sentences).toContain("Unhealthy: names-a lost its disk and has no vote yet.");
	expect(sentences.at(-1)).toBe("Working: the user has seen no error.");
});

test("a missing vote is named while it costs the majority, also after an I/O error", () => {
	const faults: Faults = [notes, [5, "crash names-b for 27s"], ...replaced(6, "names-a"), typed(9, "cat notes.txt")];
	const sentences = sentencesOf(40, faults);
	expect(sentences).toContain(
		"Not working: names-b is down. names-a has no vote, and a leader needs 2 of the 3 votes.",
	);
	expect(sentences.filter((sentence) => sentence.endsWith("error. names-b is down."))).toEqual([]);
	expect(sentences.at(-1)).toBe("Ready: the faults are over. You can try the command again.");
});

test.each<[string, Faults]>([
	["wiped", replaced(5, "names-a names-b")],
	["wiped and down", replaced(5, "names-a names-b").slice(0, 2)],
	["wiped or with a failed drive", [[5, "fail drive names-b 0"], ...replaced(8, "names-a")]],
])("with two name servers %s, the computer can never work again", (_title, losses) => {
	expect(sentencesOf(40, [notes, ...losses, typed(12, "cat notes.txt")]).at(-1)).toBe(
		"Not working: 2 name servers lost their disks, so the computer can never work again.",
	);
});

test.each(["b", "c"])("a name server that an operator has readmitted counts when rack %s fails", (rack) => {
	const faults: Faults = [
		notes,
		...replaced(5, "@rack-a"),
		[15, 'ask leader of names-* "remove names-a"'],
		[20, 'ask leader of names-* "voter names-a"'],
		[22, `crash @rack-${rack}`],
		typed(30, "echo two > notes.txt"),
	];
	expect(sentencesOf(36, faults).at(-1)).toMatch(/^Working: Rack . is down\./);
});

test("a name server that an operator has removed does not count", () => {
	const faults: Faults = [notes, [5, 'ask leader of names-* "remove names-a"'], [8, "crash names-b"]];
	expect(sentencesOf(14, faults).at(-1)).toBe(
		"Not working: names-b is down. The name service needs 2 of its 2 servers.",
	);
});

test("full disks are no healthy state, and a refused save is an error", () => {
	const faults: Faults = [
		notes,
		[5, "fill disk role:worker"],
		typed(8, "echo two > b"),
		typed(10, "cat notes.txt"),
		[14, "free disk role:worker"],
	];
	expect(sentencesOf(20, faults).slice(-3)).toEqual(
		expect.arrayContaining([
			"Unhealthy: 12 machines have full disks. There is no space left to save a file.",
			'Working: the user has seen 1 "No space left" error.',
		]),
	);
});

test("in other labs, a commit shows that an operator has readmitted a wiped server", () => {
	const faults: Faults = [
		[1, "crash server-1"],
		[1.1, "wipe server-1"],
		[1.2, "restart server-1"],
		[3, 'ask leader of server-* "remove server-1"'],
		[4, 'ask leader of server-* "voter server-1"'],
		[5, 'ask leader of server-* "transfer server-2"'],
		[5.5, "crash server-1 for 100ms"],
		[7, "crash server-4 server-5"],
	];
	expect(sentencesOf(9, faults, "leader-election").at(-1)).toMatch(/^Working: server-4 and server-5 are down\./);
});
