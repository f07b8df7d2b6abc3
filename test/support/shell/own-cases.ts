/**
 * The expected answers of the commands that cannot be compared with a recording, because GNU's tools lack them or their
 * answers depend on the computer. Each list is typed into a new run of the lab one-computer.
 */

/** The answer is the whole text, or a pattern. */
export type OwnCase = readonly [line: string, answer: string | RegExp, attachment?: string];

const running: readonly OwnCase[] = [
	["primes 9000000 &", "[1]"],
	["collatz 900000 &", "[2]"],
];

const manualCases = (word: string): readonly OwnCase[] => [
	[word, /^Files +ls cat /],
	[`${word} pwd`, "pwd\nShows the directory that you are in."],
	[`${word} grpe`, "grpe: command not found; did you mean grep?"],
];

/** test/simulator/services/one-computer-python.gate.test.ts runs programs. */
const pythonCases = (word: string): readonly OwnCase[] => [
	[`${word} --version`, "Python 3.14"],
	[`${word} gone.py`, `${word}: gone.py: No such file or directory`],
];

const editorCases = (word: string): readonly OwnCase[] => [
	[`${word} new.py`, ""],
	["ls", ""],
	[`${word} example.py`, "saved example.py (3B)", "hi\n"],
	[`${word} example.py`, "", "other\n"],
	["cat example.py", "hi"],
	[`${word} /`, `${word}: /: Is a directory`],
];

export const ownCases: { readonly [word: string]: readonly OwnCase[] } = {
	df: [
		["echo hi > a", ""],
		["df -h", /^Size +Used +Free\n16MB +3B +16MB$/],
	],
	save: [
		["save a.txt", "saved a.txt (3B)", "hi\n"],
		["cat a.txt", "hi"],
		["save gone/a.txt", "save: gone/a.txt: No such file or directory", "hi\n"],
	],
	download: [
		["echo hi > a", ""],
		["download a", "a (3B)"],
		["download b", "download: b: No such file or directory"],
	],
	edit: editorCases("edit"),
	nano: editorCases("nano"),
	vi: editorCases("vi"),
	lorem: [
		["lorem 2k | wc -c", "2048"],
		["lorem 1601KB", "lorem: 1601KB: too large; the maximum is 1600KB"],
	],
	primes: [
		["primes 1,000 -j 4", "there are 168 primes up to 1000"],
		["primes 9 -j 401", "primes: 401: expected a whole number from 1 to 400, in digits"],
	],
	collatz: [
		["collatz 10", "the longest chain below 10 starts at 9 and has 20 numbers"],
		["collatz 1", "collatz: 1: expected a whole number from 2 to 1,000,000, in digits"],
	],
	python: pythonCases("python"),
	python3: pythonCases("python3"),
	mapreduce: [
		["touch m.py r.py a.txt; mkdir d", ""],
		["mapreduce m.py r.py", /^mapreduce: an argument is missing\nusage: /],
		["mapreduce a.txt m.py r.py", /^mapreduce: a.txt: the mapper must be a .py file\nusage: /],
		["mapreduce m.py gone.py a.txt", "mapreduce: gone.py: No such file or directory"],
		["mapreduce m.py r.py a.txt gone.txt", "mapreduce: gone.txt: No such file or directory"],
		["mapreduce m.py r.py d", "mapreduce: d: Is a directory"],
		["mapreduce -r 0 m.py r.py a.txt", "mapreduce: 0: expected a number of reducers from 1 to 24"],
	],
	ps: [
		...running,
		["ps aux", /^PID +CORES +DONE +COMMAND\n +1 .*primes 9000000\n +2 .*collatz 900000$/],
		["ps -ef | grep -c 00", "2"],
		["ps -l", /^PID +MACHINE +DONE +COMMAND\n +1 +[abc]\d /],
	],
	top: [["top", "24 cores, 0 busy"], ...running, ["sleep 1; top", /^24 cores, 2 busy\nPID /]],
	kill: [
		...running,
		["kill 7", "kill: 7: No such process"],
		["kill -9 2", ""],
		["kill %1", ""],
		["wait; ps", "PID  CORES  DONE  COMMAND"],
	],
	wait: [
		["primes 100000 &", "[1]"],
		["wait", ""],
		["ps", "PID  CORES  DONE  COMMAND"],
	],
	nodes: [
		["nodes | head -2", /^MACHINE +CORES +BUSY +STATE\na1 +2 +0 +up$/],
		["nodes | grep -cw up", "12"],
	],
	whereis: [
		["echo hi > a; touch b", ""],
		["whereis a", /^a has 1 block\nBLOCK +COPIES ON\n +1 +a\d, b\d, c\d$/],
		["whereis b", "b is empty, so it has no blocks"],
	],
	move: [
		...running,
		["sleep 1; move 1 c4", /^process 1 (moves from [abc]\d to|already runs on) c4$/],
		["move 1 d9", "move: d9: no machine of this name is up; nodes lists them"],
	],
	clear: [["clear", ""]],
	history: [
		["echo hi", "hi"],
		["history", "1  echo hi\n2  history"],
	],
	date: [["date", /^00:00:0\d$/]],
	help: manualCases("help"),
	man: manualCases("man"),
};
