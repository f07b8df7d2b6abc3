import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { anyCharacter } from "../../../../test/support/any-text.ts";
import { seedCount } from "../../../../test/support/depth.ts";
import { ModelTerminal } from "../../../../test/support/shell/model-terminal.ts";
import { answerOf, cutAdvice } from "./answer.ts";
import { unixCommands } from "./commands/table.ts";
import { runOnModel } from "./model.ts";
import { lineLengthMax } from "./syntax.ts";

const useQuotes = "put it in quotes if it is part of your text";
const useSingleQuotes = "put it in 'single quotes' if it is part of your text";

test.each([
	["echo 5$ a#b x=1 hi! {} [ ] a~", "5$ a#b x=1 hi! {} [ ] a~"],
	[String.raw`echo '$a; *' "\$a \"b\" \n" \> \*`, String.raw`$a; * $a "b" \n > *`],
	["echo „Hallo“ – l’été «oui»\u00a0! 你好\u3000世界", "„Hallo“ – l’été «oui»\u00a0! 你好\u3000世界"],
	["echo how are you?", "how are you?"],
	["echo ? .*", "f é .h"],
	["echo a|cat|\twc -l", "1"],
	["grep -c '“a\u00a0b”' f", "0"],
])("%s keeps the user's text", (line, answer) => {
	expect(new ModelTerminal("touch f é .h").output(line)).toBe(answer);
});

test.each([
	["echo it's > f", `sh: a closing ' is missing; put a text with an apostrophe in "double quotes"`],
	['echo "a > f', 'sh: a closing " is missing'],
	["rm f; ls", `sh: ; is not supported; type one command per line, or ${useQuotes}`],
	["mkdir d && cd d", "sh: && is not supported; type one command per line"],
	["wc < f", "sh: < is not supported; name the file as an argument, or use cat FILE |"],
	["ls 2> f", "sh: 2> is not supported; put a space before > if the number is part of your text"],
	['echo "$HOME" > f', `sh: $HOME is not supported; ${useSingleQuotes}`],
	["echo $(ls)", `sh: $( is not supported; ${useSingleQuotes}`],
	["echo `ls`", `sh: \` is not supported; ${useSingleQuotes}`],
	["echo :) > f", `sh: ) is not supported; ${useQuotes}`],
	["rm -f [fg]", `sh: [fg] is not supported; ${useQuotes}`],
	["rm -f []f]", `sh: []f] is not supported; ${useQuotes}`],
	["touch a{1..3}", `sh: {1..3} is not supported; ${useQuotes}`],
	["rm -f f # old", `sh: a comment with # is not supported; ${useQuotes}`],
	["echo a \\", `sh: \\ at the end of a line is not supported; ${useQuotes}`],
	["cat */a", "sh: */a: * and ? work only in the last part of a path"],
	["echo a >", "sh: a file name must follow >"],
	["echo a > my notes", "sh: > FILE must end the line; put a name with spaces in quotes"],
	["echo a > *", "sh: the file name after > cannot contain * or ?"],
	["echo a > /", "sh: /: Is a directory"],
	["echo a > d/f", "sh: d/f: No such file or directory"],
	["ls |", "sh: | needs a command on each side"],
	["rm f | wc", "rm: this command cannot be combined with | or >"],
	["echo you & me", `sh: & must end the line; ${useQuotes}`],
	["primes 9 > f &", "sh: a line with > cannot end with &"],
	["primes 9 | wc &", "sh: a line with | cannot end with &"],
	["rm f &", "rm: & works only with these programs: wc, grep, words, primes, collatz, python, python3"],
	["echo a\u001b > f", "sh: the line contains a control character"],
	["mkdir “my notes”", 'sh: “ does not work as a quote; type " instead'],
	["grep ‘old’ f", 'sh: ‘ does not work as a quote; type " instead'],
	["echo a > «f»", 'sh: « does not work as a quote; type " instead'],
	["mkdir –p d", "sh: – does not begin an option; type - instead"],
	["cat f |\u00a0wc", "sh: the line contains a special space (U+00A0); type an ordinary space instead"],
	["touch a\u3000b", "sh: the line contains a special space (U+3000); type an ordinary space instead"],
])("%s is refused, and changes nothing", (line, message) => {
	expect(new ModelTerminal("echo old > f").refusal(line)).toBe(message);
});

test("the target of > is written last, so a line can read it", () => {
	const terminal = new ModelTerminal("echo b > f", "echo a >> f", "sort f > f", "cat f >> f", "ls > list");
	expect(Object.fromEntries(terminal.tree)).toEqual({ f: "a\nb\na\nb\n", list: "f\n" });
});

test("a program with & prints its PID, and keeps its answer for later", () => {
	const terminal = new ModelTerminal();
	expect(terminal.output("primes 100&", { pid: 3 })).toBe("[3]");
	expect([...terminal.computer.outputs]).toEqual([[3, "there are 25 primes up to 100\n"]]);
});

describe("limits", () => {
	test("an output is cut after 4,096 characters, but its checksum covers all of it", () => {
		const full = "😀".repeat(4_096);
		expect(answerOf(`${full}\n`).answer).toBe(full);
		expect(answerOf(`${full}a\n`).answer).toBe(`${full}\n[The output is cut after 4,096 characters. ${cutAdvice}]`);
		expect(answerOf(`${full}a\n`).checksum).not.toBe(answerOf(`${full}b\n`).checksum);
	});

	test("a line has at most 4,096 characters and 10 commands", () => {
		const terminal = new ModelTerminal();
		expect(terminal.output(`echo ${"a".repeat(4_091)}`)).toHaveLength(4_091);
		expect(terminal.refusal(`echo ${"a".repeat(4_092)}`)).toBe(
			"sh: the line is too long; the maximum is 4,096 characters",
		);
		expect(terminal.output(`echo a${"|cat".repeat(9)}`)).toBe("a");
		expect(terminal.refusal(`echo a${"|cat".repeat(10)}`)).toBe("sh: too many commands in one line; the maximum is 10");
	});

	test("patterns give a command at most 4,096 arguments", () => {
		const terminal = new ModelTerminal(`touch ${Array.from({ length: 100 }, (_, index) => index).join(" ")}`);
		expect(terminal.refusal(`echo${" *".repeat(2_000)}`)).toBe("echo: too many arguments; the maximum is 4,096");
	});

	test("an output that would not fit into memory is refused", () => {
		const name = "n".repeat(250);
		const terminal = new ModelTerminal(
			"echo > a",
			...Array<string>(4).fill(`cat${" a".repeat(16)} > a`),
			`mv a ${name}`,
		);
		expect(terminal.refusal("grep '' * *")).toBe("sh: the output is too large; name fewer or smaller files");
	});
});

describe("any line gets an answer or a refusal", () => {
	const { computer } = new ModelTerminal("mkdir -p d/d", `touch ${"a".repeat(200)}`, "echo 1 a > f", "echo b > d/f");
	const pieces = [..." \t|>&'\"\\*?/.-~$#[]{},a19dfn\u00a0\ud83d", ..."-r -p -n -e -f .. .dir *a __proto__".split(" ")];
	const piece = fc.oneof({ weight: 9, arbitrary: fc.constantFrom(...pieces) }, anyCharacter);
	const words = fc.array(fc.string({ unit: piece, maxLength: 3 }), { maxLength: 4 }).map((each) => each.join(" "));
	const command = fc.constantFrom("", ...unixCommands.map(({ word }) => `${word} `));

	function expectAnswer(line: string): void {
		const { outcome, versions } = runOnModel(computer, line);
		if (typeof outcome === "string") return;
		expect(versions).toHaveLength(1);
		expect(outcome?.message.length ?? 0).toBeLessThan(250);
	}

	test("a short one", async () => {
		const property = fc.property(command, words, (word, rest) => expectAnswer(word + rest));
		await fc.assert(property, { numRuns: seedCount(5_000, 50_000) });
	});

	// With exponential or cubic matching, these would exceed the test's time limit.
	test.each(["*a", "?*", "[", "[a", "{,", "{..", "$a", "9", "../", "d/../", "d/", "''", "\\\\", " f", "-"])(
		"the longest one, of %j",
		(unit) => {
			for (const word of ["ls ", "mkdir -p ", "grep -", "head -", "primes "])
				for (const end of ["b", "]", "}"]) expectAnswer(word.padEnd(lineLengthMax - 1, unit) + end);
		},
	);
});
