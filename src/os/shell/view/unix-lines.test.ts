import { describe, expect, test } from "vitest";
import { Choices } from "../../../engine/faults/choices.ts";
import { parseShell } from "../../../shared/shell/parse.ts";
import { commandsOf, literalOf, type Word } from "../../../shared/shell/tree.ts";
import { placeAtEnd, unquote } from "../../../shared/text/unix-tokens.ts";
import { isDownloadLine, needsFile, planSubmission, saveLine } from "./unix-lines.ts";

const seed = 1;
const pieces = [..."ab1 \t'\"\\|>&;<$`#*?[]{},.()~-=!é😀“«–\u00a0\u200b", "..", "--help"];

function randomTexts(count: number): readonly string[] {
	const choices = new Choices(seed);
	const randomText = (): string => Array.from({ length: 1 + choices.below(7) }, () => choices.pick(pieces)).join("");
	return Array.from({ length: count }, randomText);
}

/** Null unless the shell accepts the text. */
function lastWordsOf(text: string): readonly Word[] | null {
	const parsed = parseShell(text);
	return parsed.kind === "script" ? (commandsOf(parsed.statements).at(-1)?.words ?? []) : null;
}

test(`completion reads the same last command as the shell (seed ${seed})`, () => {
	let comparedCount = 0;
	// Left out are redirections, assignments, expansions and subshells, which are not plain words.
	for (const text of randomTexts(20_000).filter((each) => !/[<>=~$`(]/.test(each))) {
		const words = lastWordsOf(`echo ${text} z`)?.map(literalOf);
		const place = placeAtEnd(`echo ${text} z `);
		if (words === undefined || words.includes(null)) continue;
		comparedCount++;
		if (typeof place === "string") expect(words.at(-1), text).not.toBe("z");
		else expect(place.tokens.map(unquote), text).toEqual(words);
	}
	expect(comparedCount).toBeGreaterThan(1_000);
});

test.each([
	["cat <<END\n", true],
	["cat <<'E D' > a; ls\nit's\n  ", true],
	["cat <<END\nEND", true],
	["cat <<END\n\tEND\n", true],
	["cat <<A <<B\nA\n", true],
	["cat <<END", false],
	["cat <<END\nit's\nEND\n", false],
	["cat <<-END\n\tEND\n", false],
	["echo '<<END'\n", false],
	["ls # <<END\n", false],
])("%j ends in a here-document: %s", (text, isInDocument) => {
	expect(placeAtEnd(text) === "document").toBe(isInDocument);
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
			const words = lastWordsOf(line);
			expect(words?.map(literalOf), line).toEqual(["save", text]);
			expect(words?.at(-1)?.lookalike, line).toBeNull();
			expect(needsFile(line), line).toBe(true);
		}
	});
});

test("only a complete save asks for a file", () => {
	const asking = ["save a", " save  'a b' ", "save -- -a", "save $name", "'save' docs/a"];
	const others = ["save", "save --help", "save a b", "save a | wc", "save a &", "save > a", "man save", "saved a"];
	expect([...asking, ...others, "save a; ls", "save 'a"].filter(needsFile)).toEqual(asking);
	expect(["download a # mine", "download a; ls", "man download"].map(isDownloadLine)).toEqual([true, false, false]);
});

describe("Enter", () => {
	const atPrompt = { isInput: false };

	test.each([
		"cat > tidy.sh <<END\nrm a.txt\n\n\tsave a\nclear\nEND",
		"echo 'one\nsave a\n'",
		"ls\n\npython a.py\nwc a",
		"ls &&\nclear",
		"save a\nls )\nrm a",
	])("sends %j as one request", (text) => {
		for (const typed of [text, `${text}\n`])
			expect(planSubmission(typed, atPrompt)).toEqual({ lines: [text], saveIndex: null, rest: [] });
	});

	test.each(["echo it's", 'echo "a\nb', "cat <<END\nrm a\n", "for i in 1 2; do", "ls |", "ls &&\n", "echo a \\"])(
		"asks for more after %j",
		(typed) => {
			expect(planSubmission(typed, atPrompt)).toBeNull();
		},
	);

	test("ends a command at an empty line after a backslash", () => {
		const [line = ""] = planSubmission("echo a \\\n", atPrompt)?.lines ?? [];
		expect(lastWordsOf(line)?.map(literalOf)).toEqual(["echo", "a"]);
	});

	test("gives save, download and clear a request of their own, and stops at the second save", () => {
		expect(planSubmission("clear\nls\npwd\n\nsave a\ndownload a\nsave b\nwc b\n", atPrompt)).toEqual({
			lines: ["clear", "ls\npwd\n", "save a", "download a"],
			saveIndex: 2,
			rest: ["save b", "wc b"],
		});
		expect(planSubmission("", atPrompt)?.lines).toEqual([]);
	});

	test("sends a program's input line by line, even an empty line, a save or a single quote", () => {
		expect(planSubmission("", { isInput: true })?.lines).toEqual([""]);
		expect(planSubmission("save a\n\n it's\n", { isInput: true })).toEqual({
			lines: ["save a", "", " it's"],
			saveIndex: null,
			rest: [],
		});
	});
});
