import { describe, expect, test } from "vitest";
import { Choices } from "../../../engine/faults/choices.ts";
import { parseShell } from "../../../shared/shell/parse.ts";
import { commandsOf, literalOf } from "../../../shared/shell/tree.ts";
import { isOperator, runsPython, tokensOf, unquote } from "../../../shared/text/unix-tokens.ts";
import { needsFile, planSubmission, saveLine } from "./unix-lines.ts";

const seed = 1;
const pieces = [..."ab1 \t'\"\\|>&;<$`#*?[]{},.()~-=!é😀“«–\u00a0\u200b", "..", "--help"];

function randomTexts(count: number): readonly string[] {
	const choices = new Choices(seed);
	const randomText = (): string => Array.from({ length: 1 + choices.below(7) }, () => choices.pick(pieces)).join("");
	return Array.from({ length: count }, randomText);
}

/** @returns null unless the line is one pipeline of plain words */
function wordsOf(line: string): readonly string[] | null {
	const parsed = parseShell(line);
	if (parsed.kind !== "script" || /[~;<>#$`=!]|&&|&.*\S|\|\||[*?[]/.test(line)) return null;
	return commandsOf(parsed.statements).flatMap(({ words }) => words.map((word) => literalOf(word) ?? ""));
}

test(`the window reads the same words as the shell (seed ${seed})`, () => {
	const lines = randomTexts(10_000).filter((line) => wordsOf(line) !== null);
	expect(lines.length).toBeGreaterThan(1_000);
	for (const line of lines) {
		const words = tokensOf(line).filter((token) => !isOperator(token));
		expect(words.map(unquote), line).toEqual(wordsOf(line));
	}
});

describe("the line for a dropped file", () => {
	test.each([
		["budget.pdf", "save budget.pdf"],
		["my notes (2).txt", 'save "my notes (2).txt"'],
		["-rf", "save ./-rf"],
		["*.csv", 'save "*.csv"'],
		[`Ada's "$5".txt`, String.raw`save "Ada's \"\$5\".txt"`],
		["re\u0301sume\u0301 日本.txt", 'save "r\u00e9sum\u00e9 日本.txt"'],
		["Screenshot at 9.41\u202fAM.png", 'save "Screenshot at 9.41 AM.png"'],
		["two\nlines\t\ud83d", "save two_lines_\ufffd"],
	])("%j is %s", (name, line) => {
		expect(saveLine(name)).toBe(line);
	});

	test(`gives the shell any name as one plain argument (seed ${seed})`, () => {
		for (const name of randomTexts(5_000).filter((text) => !/[\t\u00a0]/.test(text))) {
			const text = name.startsWith("-") ? `./${name}` : name;
			const line = saveLine(name);
			const parsed = parseShell(line);
			const [command] = parsed.kind === "script" ? commandsOf(parsed.statements) : [];
			expect(
				command?.words.map((word) => [literalOf(word), word.lookalike]),
				line,
			).toEqual([
				["save", null],
				[text, null],
			]);
			expect(needsFile(line), line).toBe(true);
		}
	});
});

test("only a complete save asks for a file", () => {
	const asking = ["save a", " save  'a b' ", "save -- -a", "'save' docs/a"];
	const others = ["save", "save --help", "save a b", "save a | wc", "save a &", "save > a", "man save", "saved a"];
	expect([...asking, ...others].filter(needsFile)).toEqual(asking);
});

test("Python is found in every stage of a pipe, however it is written", () => {
	const running = ["python a.py", "python3 a.py &", "./a.py", "cat a|docs/b.py|wc", "~/a.py", `py"th"o\\n a.py > b`];
	const others = ["man python", "cat ./a.py", "echo 'a | python'", "echo a > python", "ls > ./a", "pythons"];
	expect([...running, ...others].filter(runsPython)).toEqual(running);
});

describe("Enter", () => {
	const atPrompt = { isInput: false };

	test("sends pasted lines up to the second save", () => {
		expect(planSubmission("ls\n\nsave a\nwc a\nsave b\nwc b\n", atPrompt)).toEqual({
			lines: ["ls", "save a", "wc a"],
			saveIndex: 1,
			rest: ["save b", "wc b"],
		});
		expect(planSubmission("", atPrompt).lines).toEqual([]);
	});

	test("sends a program's input as it is, even an empty line or a save", () => {
		expect(planSubmission("", { isInput: true }).lines).toEqual([""]);
		expect(planSubmission("save a\n\n b\n", { isInput: true })).toEqual({
			lines: ["save a", "", " b"],
			saveIndex: null,
			rest: [],
		});
	});

	test("takes the lines after a program for its input, unless it runs in the background", () => {
		expect(planSubmission("python a.py\n\nsave a", atPrompt)).toMatchObject({ lines: { length: 3 }, saveIndex: null });
		expect(planSubmission("python a.py &\n\nsave a", atPrompt)).toMatchObject({ lines: { length: 2 }, saveIndex: 1 });
	});
});
