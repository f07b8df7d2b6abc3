import { describe, expect, test } from "vitest";
import { ModelTerminal } from "../../../../../test/support/shell/model-terminal.ts";
import { encodeUtf8 } from "../../../common/utf8.ts";
import { formatSize } from "./sizes.ts";
import { unixCommands } from "./table.ts";

function terminalWithFiles(): ModelTerminal {
	return new ModelTerminal(
		"echo milk and eggs > notes.txt",
		String.raw`echo -e 'the fire\nThe end.\n\nno FIRE, the end' > story.txt`,
		"mkdir -p docs/old",
		"echo привет 😀 > docs/a.txt",
		"touch .hidden",
	);
}

test.each([
	["echo a   'b  c' \"d's\" e\\ f", "a b  c d's e f"],
	["echo -n a | wc -c", "1"],
	["cat notes.txt docs/a.txt", "milk and eggs\nпривет 😀"],
	["ls", "docs\nnotes.txt\nstory.txt"],
	["ls -a docs", ".\n..\na.txt\nold"],
	["ls docs/old notes.txt docs", "notes.txt\n\ndocs:\na.txt\nold\n\ndocs/old:"],
	["ls /docs/../../*s.t?t", "/docs/../../notes.txt"],
	["wc notes.txt", " 1  3 14 notes.txt"],
	["wc -l *.txt", " 1 notes.txt\n 4 story.txt\n 5 total"],
	["wc -mc docs/a.txt", " 9 18 docs/a.txt"],
	["cat story.txt | wc", "      4       8      36"],
	["grep fire story.txt", "the fire"],
	["grep -in fire story.txt", "1:the fire\n4:no FIRE, the end"],
	["grep -c e *.txt", "notes.txt:1\nstory.txt:3"],
	["grep -v e story.txt | wc -l", "1"],
	["grep -F d. story.txt", "The end."],
	["grep water story.txt", ""],
	["words story.txt | head -3", "2 the\n1 FIRE,\n1 The"],
	["head -n 1 story.txt", "the fire"],
	["lorem 1KB | head | wc -l", "10"],
	["tail -1 story.txt", "no FIRE, the end"],
	["tail -n +4 story.txt", "no FIRE, the end"],
	["tail -n 0 *.txt", ""],
	["sort story.txt", "\nThe end.\nno FIRE, the end\nthe fire"],
	[String.raw`echo -e '10\n-1.5\n9\n09\n-2' | sort -nru`, "10\n9\n-1.5\n-2"],
	[String.raw`echo -e '9007199254740993\n9007199254740992' | sort -nu`, "9007199254740992\n9007199254740993"],
	["lorem 384KB | wc -c", "393216"],
	["lorem 2k | wc -c", "2048"],
	["primes 1,000 -j 4", "there are 168 primes up to 1000"],
	["collatz 10", "the longest chain below 10 starts at 9 and has 20 numbers"],
	["clear", ""],
	["", ""],
])("%s prints its answer", (line, answer) => {
	expect(terminalWithFiles().output(line)).toBe(answer);
});

test("ls -la adds bytes and times, and marks directories", () => {
	expect(
		terminalWithFiles()
			.output("ls -la docs", { reports: ["\n\n00:05\n"] })
			.split("\n"),
	).toEqual([" -         ./", " -         ../", "18  00:05  a.txt", " -         old/"]);
});

test.each([
	[["touch a b/../c b", "echo x > a", "touch a"], { a: "x\n", b: null, c: "" }],
	[["echo x > a", "echo y >> a", "cp a b", "mv a c"], { b: null, "b/a": "x\ny\n", c: "x\ny\n" }],
	[["touch x y", "mv x y b/"], { b: null, "b/x": "", "b/y": "" }],
	[["mkdir -p b/c/d b", "rmdir b/c/d"], { b: null, "b/c": null }],
	[["mkdir b/c", "touch b/c/d bb", "rm -r b"], { bb: "" }],
	[["touch a .h", "rm -rf *", "rm -f *"], { ".h": "" }],
	[["cd b", "pwd > here", "cd ~", "pwd >> ~/b/here"], { b: null, "b/here": "/b\n/\n" }],
	[["cd ../../b", "rmdir /b", "cd ..", "> a"], { a: "" }],
])("%j leaves the expected files", (lines, files) => {
	expect(Object.fromEntries(new ModelTerminal("mkdir b", ...lines).tree)).toEqual(files);
});

describe("a refused command changes nothing", () => {
	test.each([
		["cat docs", "cat: docs: Is a directory"],
		["cat notes.txt/a", "cat: notes.txt/a: Not a directory"],
		[
			"cat > f",
			"cat: cannot read from the keyboard; name a file, or write one with echo TEXT > FILE or cat > FILE <<END",
		],
		["wc *.doc", "wc: *.doc: No such file or directory"],
		["words", "words: name a file, or give it a text with |\nusage: words [FILE...]"],
		["ls -R", "ls: the option -R is not supported\nusage: ls [-l] [-a] [-F] [PATH...]"],
		["pwd --all", "pwd: the option --all is not supported\nusage: pwd"],
		["cd a b", "cd: too many arguments\nusage: cd [DIRECTORY]"],
		["primes --help &", "primes: --help cannot run in the background"],
		["cd -", "cd: there is no earlier directory to go back to"],
		["cat gone > story.txt", "cat: gone: No such file or directory"],
		["rm docs", "rm: docs: Is a directory; rm -r removes it"],
		["rm -rf /", "rm: /: the top directory must stay"],
		["rmdir docs", "rmdir: docs: Directory not empty"],
		["mkdir docs", "mkdir: docs: File exists"],
		["cp docs papers", "cp: docs: Is a directory; cp -r copies it"],
		["cp -r docs docs/old", "cp: docs: a directory cannot go into itself"],
		["find . -name *.txt", "find: story.txt: paths come first; put a pattern in quotes, as in -name '*.txt'"],
		[`mv docs ${"n".repeat(246)}`, "mv: docs: File name too long"],
		['touch "$(seq 2)"', "touch: 1\n2: a name cannot contain a tab, a line end or another control character"],
		["cd gone/..", "cd: gone/..: No such file or directory"],
		["mv notes.txt", "mv: an argument is missing\nusage: mv PATH... TARGET"],
		["cp notes.txt .", "cp: notes.txt: the source and the target are the same"],
		["mkdir a/b", "mkdir: a/b: No such file or directory"],
		["rm docs/.dir", "rm: docs/.dir: the name .dir is reserved"],
		[`touch ${"n".repeat(251)}`, `touch: ${"n".repeat(60)}...: File name too long`],
		["head -n many story.txt", "head: many is not a supported number of lines"],
		["head story.txt -2", "head: -2 must come first; or write -n 2"],
		["tail -2 *.txt", "tail: with several files, write -n 2"],
		[String.raw`echo -e '\x41' > f`, String.raw`echo: \x is not supported; -e knows \n, \t and \\`],
		["lorem 1601KB > notes.txt", "lorem: 1601KB: too large; the maximum is 1600KB"],
		["lorem 1.5MB", "lorem: 1.5MB: a size is a whole number with B or KB, such as 384KB"],
		["primes 1e6", "primes: 1e6: expected a whole number from 1 to 200,000,000, in digits"],
		["primes 9 -j 401", "primes: 401: expected a whole number from 1 to 400, in digits"],
		["collatz 1", "collatz: 1: expected a whole number from 2 to 1,000,000, in digits"],
		["kill primes", "kill: primes: expected the number of a process; ps lists them"],
		["kill -STOP 1", "kill: the option -STOP is not supported\nusage: kill [-9] PID..."],
		["ps -o pid", "ps: -o is not supported\nusage: ps [-l]"],
		["grpe a", "grpe: command not found; did you mean grep?"],
		["LS", "LS: command not found; did you mean ls?"],
		["man lisp", "lisp: command not found; type help to list the commands"],
		["node app.js", "node: command not found; only Python runs here; type python FILE"],
		["pip install numpy", "pip: command not found; packages cannot be installed here; use Python's standard library"],
		["python -m pip install numpy", "python: packages cannot be installed here; use Python's standard library"],
		["count.py", "count.py: command not found; type python count.py"],
		["python", "python: there is no interactive mode; name a file\nusage: python FILE [ARGUMENT...]"],
		["python gone.py > notes.txt", "python: gone.py: No such file or directory"],
		["python3 -u docs", "python3: docs: Is a directory"],
		["./gone.py", "./gone.py: No such file or directory"],
		["./notes.txt", "./notes.txt: only Python programs and shell scripts run here; put python or sh before its name"],
		["download docs", "download: docs: Is a directory"],
		["download notes.txt | wc", "download: this command must be typed alone on its line"],
		["save a", "save: a: no file came with this line; drop it on the terminal, or use quorate run --attach"],
		["emacs f", "emacs: command not found; type edit FILE"],
		["sudo rm notes.txt", "sudo: command not found; you can run every command without it"],
	])("%s", (line, message) => {
		expect(terminalWithFiles().refusal(line)).toBe(message);
	});

	test("files that are too large together", () => {
		const terminal = new ModelTerminal();
		terminal.computer = { ...terminal.computer, files: new Map([["a", encodeUtf8("a".repeat(1_500_000))]]) };
		expect(terminal.refusal("cat a a a > b")).toBe("cat: the files are too large together; the maximum is 4.0M");
	});
});

test("a command goes on after a bad operand, and says so in its place", () => {
	const terminal = terminalWithFiles();
	expect(terminal.type("cat notes.txt gone docs/a.txt")).toMatchObject({
		answer: "milk and eggs\ncat: gone: No such file or directory\nпривет 😀",
		status: 1,
	});
});

test("the working directory moves along with mv", () => {
	expect(terminalWithFiles().output("cd docs/old; mv /docs /papers; pwd; ls ..")).toBe("/papers/old\na.txt\nold");
});

test("find lists a directory before its contents, by name", () => {
	expect(new ModelTerminal("mkdir a a-b", "touch a/z b").output("find")).toBe(".\n./a\n./a/z\n./a-b\n./b");
});

test.each([
	["sed s/a/b/ notes.txt", "write a Python program"],
	["awk 1 notes.txt", "write a Python program"],
	["test -f notes.txt", "use && and ||"],
	["[ -f notes.txt ]", "use && and ||"],
	["true", "leave it out"],
	["false", "a command that fails"],
	["export A=1", "NAME=VALUE"],
	["read a", "input()"],
	["source a.sh", "sh FILE"],
	["printf a", "use echo"],
	["xargs rm", "$(...)"],
	["exit 1", "a script always runs to its last line"],
	[String.raw`grep '\(a\)\1' notes.txt`, "back-reference"],
	[String.raw`grep '\d' notes.txt`, "write [0-9]"],
	["grep -E 'a{1001}' notes.txt", "at most 1,000 characters"],
	[`grep -F ${"a".repeat(4_097)} notes.txt`, "at most 4,096 characters"],
	["seq 200001", "the maximum is 200,000"],
	["seq 0 0.5 2", "only whole numbers"],
	["sort -k 1.2 notes.txt", "the key 1.2 is not supported"],
	["tr a '[b*]' < notes.txt", "[a*] and [=a=] are not supported"],
	["uniq notes.txt out.txt", "too many arguments"],
	["find . -delete", "-delete is not supported"],
	["chmod -w notes.txt", "files have no permissions"],
	["head -n -1 notes.txt", "not a supported number"],
	["sleep 2h", "the maximum is one hour"],
])("%s is refused before anything of its line runs, also after 2>", (command, advice) => {
	expect(terminalWithFiles().refusal(`rm story.txt; ${command} 2>/dev/null || rm notes.txt`)).toContain(advice);
});

test("grep -o finds any number of matches in a long line", () => {
	expect(new ModelTerminal().output("seq -s ' ' 3000 | grep -o '[0-9]*' | wc -l")).toBe("3000");
});

describe("work past a limit is refused", () => {
	test.each([
		["lorem 1600KB | grep -E 'a.{40}b'", "grep: the pattern is too long for this much text"],
		["seq -s ' ' 500 | grep -Eo '(1.*x)?'", "grep: a line is too long for -o with this pattern"],
		['seq -s "$(seq 100)" 200000', "the output is too large"],
	])("%s", (line, message) => {
		expect(new ModelTerminal().refusal(line)).toContain(message);
	});

	test.each(["cp -r", "mv"])("%s of more than 1,000 files", (command) => {
		const terminal = new ModelTerminal();
		const paths = ["a/.dir", ...Array.from({ length: 1_001 }, (_, index) => `a/${index}`)];
		terminal.computer = { ...terminal.computer, files: new Map(paths.map((path) => [path, new Uint8Array()])) };
		expect(terminal.refusal(`${command} a b`)).toContain("a: too many files; the maximum is 1,000 at a time");
	});
});

describe("the manual", () => {
	const terminalColumns = 48;
	const tooWide = (lines: readonly string[]): readonly string[] =>
		lines.filter((line) => line.length > terminalColumns);

	test("help names the commands, and fits the terminal", () => {
		const help = new ModelTerminal().output("help");
		const unnamed = unixCommands.filter(({ word }) => !help.split(/\s/).includes(word));
		expect(unnamed.map(({ word }) => word)).toEqual(["help"]);
		expect(tooWide(help.split("\n"))).toEqual([]);
	});

	test("man shows the usage, the meaning, the options and an example", () => {
		expect(new ModelTerminal().output("man wc").split("\n")).toEqual([
			"wc [-l] [-w] [-c] [-m] [FILE...]",
			"Counts lines, words and bytes.",
			"  -l  the lines",
			"  -w  the words",
			"  -c  the bytes",
			"  -m  the characters",
			"Example: wc book.txt",
		]);
	});

	test.each(unixCommands)("$word has a page that fits the terminal, and an example that works", ({ word, example }) => {
		const terminal = new ModelTerminal("touch book.txt count.py mapper.py reducer.py tidy.sh");
		const page = terminal.output(`man ${word}`);
		const [usage = "", _meaning, ...rest] = page.split("\n");
		expect(usage.split(" ")[0]).toBe(word);
		expect(tooWide([usage, ...rest])).toEqual([]);
		expect(terminal.output(`help ${word}`)).toBe(page);
		expect(terminal.output(`${word} --help`)).toBe(word === "echo" ? "--help" : page);
		// The only report that an example needs is the number of its process.
		const reports = example?.endsWith("&") ? { reports: ["1"] } : {};
		expect(() => terminal.output(example ?? "", { attachment: Uint8Array.of(65), ...reports })).not.toThrow();
	});
});

test.each([
	[1_023, "1023"],
	[1_024, "1.0K"],
	[393_230, "385K"],
	[1_048_575, "1.0M"],
	[1_638_400, "1.6M"],
	[16_777_216, "16M"],
])("%i bytes are shown as %s", (bytes, text) => {
	expect(formatSize(bytes)).toBe(text);
});
