import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { anyCharacter } from "../../../../test/support/any-text.ts";
import { seedCount } from "../../../../test/support/depth.ts";
import { ModelTerminal } from "../../../../test/support/shell/model-terminal.ts";
import { answerOf, cutAdvice, outcomeOf } from "./answer.ts";
import { unixCommands } from "./commands/table.ts";
import { runOnModel } from "./model.ts";

const withScript = (text: string): ModelTerminal => new ModelTerminal(`cat > s.sh <<'END'\n${text}\nEND`);

test.each([
	["echo 5$ a#b x=1 hi! {} [ ] a~", "5$ a#b x=1 hi! {} [ ] a~"],
	[String.raw`echo '$a; *' "\$a \"b\" \n" \> \*`, String.raw`$a; * $a "b" \n > *`],
	["echo „Hallo“ – l’été «oui»\u00a0! 你好\u3000世界", "„Hallo“ – l’été «oui»\u00a0! 你好\u3000世界"],
	["echo how are you?", "how are you?"],
	["echo ? .*", "f é .h"],
	["echo a|cat|\twc -l", "1"],
	["echo '“a\u00a0b”' | grep -c '“a\u00a0b”'", "1"],
	[String.raw`echo $'a\tb'`, "a\tb"],
])("%s keeps the user's text", (line, answer) => {
	expect(new ModelTerminal("touch f é .h").output(line)).toBe(answer);
});

describe("nothing of a line runs if the shell lacks a part of it", () => {
	test.each([
		["sed s/a/b/ f", /^sed: command not found; .*Python/],
		["x = 3", /^x: command not found; set a variable without spaces around =/],
		["ls --color $x 2> /dev/null", /^ls: the option --color is not supported/],
		["echo $(awk 1 f)", /^awk: command not found/],
		["for i in 1; do ehco $i; done", /^ehco: command not found; did you mean echo\?/],
		["rm f &", /^rm: & works only with these programs: wc, /],
		["save a", /^save: this command must be typed alone on its line/],
		["if ls; then ls; fi", /^sh: if is not supported; .*Python/],
		["mkdir “my notes”", /^sh: “ does not work as a quote; type " instead/],
		["mkdir –p d", /^sh: – does not begin an option; type - instead/],
		["cat f |\u00a0wc", /^sh: the line contains a special space \(U\+00A0\)/],
	])("%s", (line, message) => {
		expect(new ModelTerminal("echo old > f").refusal(`rm f; ${line}`)).toMatch(message);
	});

	test("a paste names the line with the mistake", () => {
		expect(new ModelTerminal().refusal("touch a\nehco b\ntouch c")).toBe(
			"line 2: ehco: command not found; did you mean echo?\nNothing was run.",
		);
	});

	test("a script is checked as a whole, and 2> hides no refusal", () => {
		expect(withScript("touch a\nwhile ls; do ls; done").refusal("sh s.sh 2> /dev/null || touch b")).toMatch(
			/^s\.sh: line 2: while is not supported; .*\nNothing of this script was run, nor any command after it\.$/,
		);
	});
});

test("the text of a here-document does not run", () => {
	const terminal = new ModelTerminal("echo keep > a", "cat > tidy.sh <<END\nrm a\nEND");
	expect(Object.fromEntries(terminal.tree)).toEqual({ a: "keep\n", "tidy.sh": "rm a\n" });
});

test("a here-document holds a program of 128 KB", () => {
	const program = "print(1234567)\n".repeat(8_738);
	expect(new ModelTerminal(`cat > p.py <<'END'\n${program}END`).tree).toEqual([["p.py", program]]);
});

test("a script from Windows runs like any other, with sh and by its name", () => {
	const terminal = new ModelTerminal(`echo $'\ufeff#!/bin/sh\\r\\necho "$1" $#\\r' > s`);
	expect(terminal.output("sh s 'a  b' c; ./s d")).toBe("a  b 2\nd 1");
});

test("a script, a pipeline and $(...) change neither the directory nor the variables", () => {
	const terminal = withScript("cd d; echo [$x]; x=2");
	expect(terminal.output("mkdir d; x=1; sh s.sh; cd d | x=3; y=$(cd d; x=4); echo $x $PWD")).toBe("[]\n1 /");
});

describe("the target of >", () => {
	test("is written last, so a command can read it", () => {
		const terminal = new ModelTerminal("echo b > f", "echo a >> f", "sort f > f", "cat f >> f", "ls > list");
		expect(Object.fromEntries(terminal.tree)).toEqual({ f: "a\nb\na\nb\n", list: "f\n" });
	});

	test("keeps its text if the command only shows an error, and is created if it is new", () => {
		const terminal = new ModelTerminal("echo old > f", "echo old > g");
		terminal.type("cat missing > f; cat missing > new; cat missing > g 2> /dev/null");
		expect(Object.fromEntries(terminal.tree)).toEqual({ f: "old\n", g: "", new: "" });
	});

	test("is not written if the command has made it a directory", () => {
		const terminal = new ModelTerminal();
		expect(terminal.type("mkdir d > d").answer).toBe("sh: d: Is a directory");
		expect(terminal.tree).toEqual([["d", null]]);
	});
});

test.each([
	["cat missing", "refused", 1],
	["cat missing; echo a", "done", 0],
	["cat missing 2> /dev/null", "done", 1],
	["nothing", "refused", 127],
	["sh missing", "refused", 127],
	["echo )", "refused", 2],
])("%s ends as %s, with the status %i", (line, state, status) => {
	const terminal = new ModelTerminal();
	expect(terminal.type(line).state).toBe(state);
	expect(terminal.output("echo $?")).toBe(String(status));
});

test("a program with & prints its PID, and keeps its answer for later", () => {
	const terminal = new ModelTerminal();
	expect(terminal.output("primes 100& echo $!", { reports: ["3"] })).toBe("[3]\n3");
	expect([...terminal.computer.outputs]).toEqual([[3, "there are 25 primes up to 100\n"]]);
});

describe("limits", () => {
	test("an output is cut after 4,096 characters, but its checksum covers all of it", () => {
		const full = "😀".repeat(4_096);
		const answerTo = (text: string) => answerOf(outcomeOf(text));
		expect(answerTo(`${full}\n`).answer).toBe(full);
		expect(answerTo(`${full}a\n`).answer).toBe(`${full}\n[The output is cut after 4,096 characters. ${cutAdvice}]`);
		expect(answerTo(`${full}a\n`).checksum).not.toBe(answerTo(`${full}b\n`).checksum);
	});

	const hundred = Array.from({ length: 100 }, (_, index) => index).join(" ");
	test.each([
		[`echo${" *".repeat(2_000)}`, "too many arguments; the maximum is 4,096"],
		[
			"for a in *; do for b in *; do for c in *; do x=1; done; done; done",
			"the line was stopped after 10,000 commands",
		],
		["x=ab; for a in *; do x=$x$x; done", "the variables would hold more than 4,000,000 characters"],
		["x=$(lorem 1600KB); for a in *; do y=$x; done", "the line was stopped after 64,000,000 characters"],
		["for a in *; do lorem 1600KB; done | wc", "the output is too large"],
		["echo 'sh s' > s; sh s", "scripts are nested too deeply; the maximum is 8"],
	])("%#: a line is stopped at a limit", (line, message) => {
		const { state, answer } = new ModelTerminal(`touch ${hundred}`).type(line);
		expect([state, answer]).toEqual(["refused", expect.stringContaining(`sh: ${message}`)]);
	});
});

describe("any line gets an answer or a refusal", () => {
	const { computer } = new ModelTerminal("mkdir -p d/d", `touch ${"a".repeat(200)}`, "echo 1 a > f", "echo b > d/f");
	const syntax = "-r -p -n -e -f .. .dir *a __proto__ && || 2> $( $? $@ x= $x <<a".split(" ");
	const pieces = [..." \t\n|<>&;'\"`\\*?/.-~$#![](){},a19dfn\u00a0\ud83d", ...syntax, "for a in ", "; do ", "; done"];
	const piece = fc.oneof({ weight: 9, arbitrary: fc.constantFrom(...pieces) }, anyCharacter);
	const words = fc.array(fc.string({ unit: piece, maxLength: 3 }), { maxLength: 4 }).map((each) => each.join(" "));
	const command = fc.constantFrom("", ...unixCommands.map(({ word }) => `${word} `));

	function expectAnswer(line: string): void {
		expect(runOnModel(computer, line).error?.message.length ?? 0).toBeLessThan(350);
	}

	test("a short one", async () => {
		const property = fc.property(command, words, (word, rest) => expectAnswer(word + rest));
		await fc.assert(property, { numRuns: seedCount(5_000, 50_000) });
	});

	// With exponential or cubic matching, these would exceed the test's time limit.
	test.each(["*a", "?*", "[", "[a", "{,", "{..", "$a", "9", "../", "d/../", "*/../", "d/", "''", "\\\\", " f", "-"])(
		"a long one, of %j",
		(unit) => {
			for (const word of ["ls ", "mkdir -p ", "grep -", "head -", "primes "])
				for (const end of ["b", "]", "}"]) expectAnswer(word.padEnd(4_095, unit) + end);
		},
	);
});
