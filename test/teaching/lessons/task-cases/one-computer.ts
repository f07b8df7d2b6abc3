/** Attempts at the tasks of the two lessons on the one computer. With the default seed, `b3` sends the first file. */
import { type Inputs, laptopCommand, type TaskCase, type TaskCases, waits } from "./task-case.ts";

const typed = (...lines: readonly string[]): Inputs => lines.map(laptopCommand);

const cat = laptopCommand("cat notes.txt");
const wait = laptopCommand("wait");
const background = laptopCommand("primes 1000000 &");
const parallel = laptopCommand("primes 12000000 -j 240 &");
const count = laptopCommand("wc book.txt");
const countInBackground = laptopCommand("wc book.txt &");
const writeBook = laptopCommand("lorem 384KB > book.txt");
const removeBook = laptopCommand("rm book.txt");

const readNotes: TaskCase = {
	solutions: [
		[cat],
		typed("cat *.txt | sort"),
		typed("head -1 notes.txt"),
		typed("rm notes.txt", "cat notes.txt", "echo again > other", "cat other"),
		typed("primes 200000000", "cat notes.txt", "^C", "cat notes.txt"),
	],
	mistakes: [typed("cat ntoes.txt"), typed("ls"), typed("^C"), typed("echo more >> notes.txt")],
};

const switchOnSpares: TaskCase = {
	solutions: [["restart *5 *6"], ["restart a5", "crash a5", "restart *5 *6"]],
	mistakes: [["restart a5"], typed("top")],
};

const awaitAnswer: TaskCase = {
	solutions: [[wait], [...waits(6), wait]],
	mistakes: [typed("top"), typed("kill 2", "kill 3", "wait")],
};

export const oneComputer: TaskCases = {
	"many-machines": {
		"wait:1": {
			solutions: [
				typed("echo milk and eggs > notes.txt"),
				typed("ehco hi > a", "echo 'Grüße, {you}' >> diary"),
				typed("lorem 20KB > text"),
			],
			mistakes: [typed("echo hello"), typed("touch notes.txt"), typed("echo hi > /no/where")],
		},
		"wait:2": readNotes,
		"wait:3": {
			solutions: [typed("top", "df"), typed("df", "ls", "top | head -1")],
			mistakes: [typed("top"), typed("df", "tpo")],
		},
		"wait:4": { ...readNotes, solutions: [...readNotes.solutions, ["crash laptop", "restart laptop", "wait", cat]] },
		file: {
			solutions: [
				["crash b3", cat],
				["crash a1", cat, "crash b3", ...typed("sort notes.txt")],
				["crash b3", ...waits(3), cat],
				["crash b3", ...typed("echo tea > other", "cat other"), cat],
			],
			mistakes: [
				[cat],
				["crash b3"],
				[cat, "crash b3"],
				["crash names-a", cat],
				["crash a1", cat],
				["crash b3", ...typed("rm notes.txt"), cat],
				["crash b3", ...typed("echo tea > other", "cat other")],
				["crash b3", "restart b3", ...waits(1), cat],
			],
		},
		"wait:5": {
			solutions: [
				typed("primes 1000000 &", "ps"),
				typed("collatz 500000 &", "ps -l"),
				typed("primes 200000000", "^C", "primes 2000000&", "ps"),
			],
			mistakes: [[background], typed("primes 100 &", "ps"), typed("primes 1000000", "ps")],
		},
		resume: {
			solutions: [["crash a1"], ["crash c4", wait, background, "crash a1"]],
			mistakes: [[wait], ["crash c4"], [laptopCommand("kill 1"), "crash a1"]],
			// The process has ended by then, and a remark asks for a new one.
			lateSolution: [background, "crash a1"],
		},
		"wait:6": {
			solutions: [[wait], waits(6), [laptopCommand("kill 1"), background, wait]],
			mistakes: [typed("ps"), typed("kill 1", "wait")],
			lateSolutionSkipReason: "completes",
		},
		"wait:7": {
			solutions: [[parallel], typed("primes -j 80 4000000 &"), typed("primes 12000000 -j 240")],
			mistakes: [typed("primes 100 -j 240"), typed("primes 1000000")],
		},
		"wait:8": awaitAnswer,
		"wait:9": switchOnSpares,
		"wait:10": { solutions: [typed("top", "df"), typed("df -h", "top")], mistakes: [typed("top"), [parallel]] },
		"wait:11": {
			solutions: [[parallel], typed("primes 12000000", "^C", "primes 12000000 -j 400")],
			mistakes: [typed("top", "df")],
		},
		"wait:12": awaitAnswer,
		break: {
			solutions: [
				["crash names-a", "crash names-b", cat],
				["crash a* b* c*", cat],
			],
			mistakes: [[cat], ["crash names-a", cat], typed("rm notes.txt", "cat notes.txt"), ["crash laptop"]],
		},
		repair: {
			solutions: [
				["restart names-a", cat],
				[cat, "restart names-b", cat],
			],
			mistakes: [[cat], ["restart names-a"], ["restart names-a", ...typed("echo tea > other", "cat other")]],
		},
		move: {
			solutions: [
				[background, ...typed("move 1 c3"), "wait"],
				[...typed("primes 10", "collatz 500000 &", "move 2 b2"), "wait"],
			],
			mistakes: [typed("move 1 c3"), [background, ...typed("move 1 z9"), "wait"], [background, "crash a1", wait]],
		},
	},
	"bring-the-work": {
		"wait:1": {
			solutions: [[writeBook], typed("lorem 10KB > novel", "lorem 384KB > novel")],
			mistakes: [typed("lorem 384KB"), typed("lorem 384 > book.txt")],
		},
		"wait:2": { solutions: [typed("ls -l"), typed("ls")], mistakes: [typed("ls -l nothing")] },
		"wait:3": {
			solutions: [typed("cat book.txt | wc"), [removeBook, writeBook, ...typed("cat * | wc -w")]],
			mistakes: [typed("cat book.txt"), [count], typed("echo hi | wc")],
		},
		"wait:4": {
			solutions: [[count], typed("wc -l *.txt"), [countInBackground]],
			mistakes: [typed("cat book.txt | wc"), [removeBook, count], typed("primes 100000 -j 24")],
		},
		"wait:5": {
			solutions: [typed("words book.txt | head -3", "grep -c and book.txt"), typed("grep zebra *", "words book.txt")],
			mistakes: [typed("words book.txt", "cat book.txt | grep the"), typed("grep the book.txt")],
		},
		straggler: {
			solutions: [
				["slow b3 10x", count],
				[count, "slow a1 10x", "slow c2 10x", ...typed("words book.txt")],
			],
			mistakes: [[count], ["slow b3 10x"], ["crash b3", count]],
		},
		"wait:6": {
			solutions: [
				["slow b3 1x", countInBackground],
				[count, ...typed("grep -c the book.txt &")],
			],
			mistakes: [[count], [removeBook, countInBackground]],
		},
		crash: {
			solutions: [[wait, countInBackground, "crash c1"], ["crash a2"], ["crash a1 b1", ...waits(2)]],
			mistakes: [[wait], ["crash names-a", wait], [wait, "crash a2", count]],
		},
		"wait:7": switchOnSpares,
		"wait:8": { solutions: [[count], typed("words book.txt")], mistakes: [typed("top")] },
	},
};
