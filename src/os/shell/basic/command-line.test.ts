import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { anyCharacter } from "../../../../test/support/any-text.ts";
import { type Command, good } from "./command.ts";
import { helpOf, helpText, parseLine } from "./command-line.ts";
import { layoutOptions, parseLayout } from "./layout.ts";

const word = (name: string, argumentsMax: number): Command => ({
	word: name,
	usage: "FILE",
	means: `does ${name}`,
	argumentsMax,
	run: (given) => good(given.join("|")),
});
const words = [word("save", 2), word("open", 1), word("ls", 1), word("put", 2), word("date", 0)];

test.each([
	["save budget.pdf", "save", ["budget.pdf"]],
	["save budget.pdf 40KB", "save", ["budget.pdf", "40KB"]],
	['  open   "my plan.txt" ', "open", ["my plan.txt"]],
	['open ""', "open", [""]],
	["ls", "ls", []],
	['put motto "one system"', "put", ["motto", "one system"]],
])("%s is understood", (line, name, given) => {
	expect(parseLine(line, words)).toMatchObject({ ok: true, word: { word: name }, given });
});

test.each(["ps aux", "kill -9 2", "ps | grep primes"])("%s is refused, and not run in part", (line) => {
	expect(parseLine(line, [word("ps", 0), word("kill", 1)]).ok).toBe(false);
});

test("help lists all commands in columns", () => {
	expect(helpText(words.slice(0, 2))).toBe("save FILE   does save\nopen FILE   does open");
});

describe("an option", () => {
	const save: Command = { ...word("save", 2), options: layoutOptions };
	const parsed = (line: string): unknown => {
		const result = parseLine(line, [save]);
		return result.ok ? [...result.given, ...result.options] : result.why;
	};

	test("can be at any position, with a space or an equals sign", () => {
		for (const line of ["save --copies 3 a 4KB", "save a --copies=3 4KB", "save a 4KB --copies 3"])
			expect(parsed(line)).toEqual(["a", "4KB", ["copies", "3"]]);
	});

	test("is a name if it is in quotes", () => {
		expect(parsed('save "--copies"')).toEqual(["--copies"]);
	});

	test("is refused if it is unknown, has no value or is given twice", () => {
		expect(parsed("save a --copis 3")).toBe("save has no option --copis; did you mean --copies?");
		expect(parsed("save a --")).toBe("save has no option --; there is --copies, --layout");
		expect(parsed("save a --copies")).toBe("--copies needs a value: --copies N");
		expect(parsed("save a --copies=")).toBe("--copies needs a value: --copies N");
		expect(parsed("save a --copies 2 --copies 3")).toBe("--copies is given twice");
	});

	test("is explained by help", () => {
		expect(helpText([save])).toBe("save FILE [--copies N] [--layout LAYOUT]   does save");
		expect(
			helpOf(save)
				.split("\n")
				.slice(1)
				.map((line) => line.trim().split(":")[0]),
		).toEqual(["--copies N", "--layout LAYOUT"]);
	});

	test("chooses how a file is stored", () => {
		const layout = (...options: readonly (readonly [string, string])[]): unknown => {
			const result = parseLayout(new Map(options));
			return result.ok ? result.layout : result.why;
		};
		expect(layout()).toEqual({});
		expect(layout(["copies", "3"])).toEqual({ replication: 3 });
		expect(layout(["layout", "copies-3"])).toEqual({ replication: 3 });
		expect(layout(["layout", "rs-6-3"])).toEqual({ code: true });
		expect(layout(["copies", "0"])).toBe("--copies must be a whole number from 1 to 9, such as --copies 3");
		expect(layout(["layout", "raid"])).toBe("--layout must be copies-1 to copies-9, or rs-6-3");
		expect(layout(["layout", "rs-6-3"], ["copies", "3"])).toBe("use --copies or --layout, not both");
	});
});

describe("an invalid line gets a clear answer", () => {
	test.each([
		["", "type help to list the commands"],
		["sva budget.pdf", 'unknown command "sva"; there is save, open, ls, put, date'],
		["opne x", 'unknown command "opne"; did you mean open?'],
		["save my budget.pdf now", "too many arguments for save; put a name with spaces in quotes"],
		["date today", "too many arguments for date; put a name with spaces in quotes"],
		['open "budget', "a closing quotation mark is missing"],
		["x".repeat(10_000_000), "the line is too long: the maximum is 4,096 characters"],
	])("%#", (line, why) => {
		expect(parseLine(line, words)).toEqual({ ok: false, why });
	});

	test("for any text", async () => {
		await fc.assert(
			fc.property(fc.string({ maxLength: 60, unit: anyCharacter }), (line) => {
				const parsed = parseLine(line, words);
				if (!parsed.ok) expect(parsed.why.length).toBeGreaterThan(0);
			}),
			{ seed: 79 },
		);
	});
});
