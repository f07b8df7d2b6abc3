/** The status sentence of the one computer says what its user has noticed. */
import { expect, test } from "vitest";
import { type LabCase, observeLab } from "./lab-truth.ts";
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
	expect(sentences).toEqual(["Working: the user has seen no error."]);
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
	expect(sentencesOf(46, faults).slice(-5)).toEqual([
		"Not working: names-a and names-b are down. The name service needs 2 of its 3 servers.",
		"Not working: cat notes.txt is waiting unusually long. names-a and names-b are down.",
		"Not working: cat notes.txt ended with an I/O error. names-a and names-b are down.",
		"Not working: cat notes.txt ended with an I/O error. No fault is active now.",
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
