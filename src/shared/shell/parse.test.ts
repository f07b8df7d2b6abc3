import * as fc from "fast-check";
import { expect, test } from "vitest";
import { anyCharacter } from "../../../test/support/any-text.ts";
import { seedCount } from "../../../test/support/depth.ts";
import { parseShell, shellTextLengthMax } from "./parse.ts";
import { commandsOf, literalOf } from "./tree.ts";

const messageOf = (text: string): string => {
	const parsed = parseShell(text);
	return parsed.kind === "script" ? "" : `${parsed.kind}: ${parsed.message}`;
};

test.each([
	["while ls; do ls; done", "while"],
	["until ls; do ls; done", "until"],
	["if ls; then ls; fi", "if"],
	["f() { ls; }", "a function"],
	["case a in a) ls;; esac", "case"],
	["(ls)", "( ... )"],
	["{ ls; }", "{ ...; }"],
	["[[ a ]]", "[[ ... ]]"],
	["for ((;;)); do ls; done", "for ((...))"],
	["! ls", "! before a command"],
	["echo $((1 + 1))", "arithmetic such as $((1 + 1))"],
	["echo $\u007ba%.txt}", "$\u007ba%.txt}"],
	["echo a{1..3}", "{1..3}"],
	["echo $RANDOM", "$RANDOM"],
	["echo $$", "$$"],
	[String.raw`echo $'\xff'`, String.raw`$'\xff'`],
	["ls [[:alpha:]]", "[[:alpha:]]"],
	["cat <(ls)", "<(...)"],
	["cat <<< a", "<<<"],
	["ls &> f", "&>"],
	["ls 3> f", "3>"],
	["ls 2>&-", "2>&-"],
	["ls |& wc", "|&"],
	["x=$(< f)", "< without a command"],
	["a=(1 2)", "an array"],
	["a+=1", "+="],
	["IFS=,", "setting IFS"],
	["a=1 ls", "a=... before a command"],
	["export a=1", "export"],
])("%s is refused by name, also within a loop and $(...)", (text, construct) => {
	for (const line of [text, `for i in 1; do ${text}; done`, `echo "$( ${text} )"`])
		expect(messageOf(line).split(" is not supported; ")[0]).toBe(`refused: ${construct}`);
});

test.each([
	["echo it's", `unfinished: a closing ' is missing; put a text with an apostrophe in "double quotes"`],
	['echo "a', 'unfinished: a closing " is missing'],
	["echo $(ls", "unfinished: a closing ) is missing"],
	["ls |", "unfinished: a command must follow |"],
	["echo a \\", "unfinished: a line must follow \\"],
	["cat <<END\ntext", "unfinished: line 1: a line with only END must end the text after <<"],
	["echo a # b \\", ""],
	["rm (f", "refused: syntax error near (; put it in quotes if it is part of your text"],
	["echo a > 2>f", "refused: a file name must follow >"],
	[
		"for i in 1 2; echo $i; done",
		"refused: the loop needs ; do after its words; a loop is for NAME in WORDS; do COMMANDS; done",
	],
	["echo a >", "refused: a file name must follow >"],
	["ls\necho :)", "refused: line 2: syntax error near ); put it in quotes if it is part of your text"],
	[
		"for i in 1 2 do ls; done",
		expect.stringMatching(/^refused: the loop needs ; do .*for NAME in WORDS; do COMMANDS; done$/),
	],
	["cat <<END\n$(rm f\nEND", "refused: line 2: syntax error in $(rm f"],
	["echo a\u001b", "refused: the line contains a control character"],
	["primes 9 > f &", "refused: a command with > or < cannot end with &"],
	[`ls${"|cat".repeat(10)}`, "refused: too many commands in one pipeline; the maximum is 10"],
	[`${"$(".repeat(9)}ls${" )".repeat(9)}`, "refused: loops and $(...) are nested too deeply; the maximum is 8"],
	['"$('.repeat(30_000), "refused: the text has too many $(; the maximum is 200"],
	["a".repeat(shellTextLengthMax + 1), "refused: the text is too long; the maximum is 140,000 characters"],
])("%#: a mistake gets a message of our own", (text, message) => {
	expect(messageOf(text)).toEqual(message);
});

const text = fc
	.string({ unit: fc.oneof(fc.constantFrom(..." \t\n'\"\\$`#;&|<>(){}[]*?~!=,.a"), anyCharacter), maxLength: 8 })
	.map((value) => value.toWellFormed().replace(/[^\P{Cc}\t\n]/gu, ""));
const quotings: readonly ((value: string) => string)[] = [
	(value) => `'${value.replaceAll("'", String.raw`'\''`)}'`,
	(value) => `"${value.replace(/["$`\\]/g, "\\$&")}"`,
	(value) => `$'${value.replace(/['\\]/g, "\\$&")}'`,
	(value) => `''${value.replace(/[^\n]/gu, "\\$&").replaceAll("\n", "'\n'")}`,
];

test("a quoted text is one word with that value, in every construct", async () => {
	const frames = [
		"echo @",
		"ls && echo @ # a 'b",
		"for i in 1\ndo\necho @\ndone > f",
		'x="$(echo @)"',
		"ls | echo @ 2>&1",
	];
	const property = fc.property(
		text,
		fc.constantFrom(...quotings),
		fc.constantFrom(...frames),
		(value, quote, frame) => {
			const parsed = parseShell(frame.replace("@", () => quote(value)));
			const words = parsed.kind === "script" ? commandsOf(parsed.statements).at(-1)?.words : undefined;
			expect(words?.map(literalOf)).toEqual(["echo", value]);
		},
	);
	await fc.assert(property, { numRuns: seedCount(2_000, 50_000) });
});

test("a construct of several lines asks for more after each line but its last", async () => {
	const { command } = fc.letrec<{ command: string }>((tie) => ({
		command: fc.oneof(
			{ maxDepth: 3 },
			fc.constant("ls"),
			text.chain((value) => fc.constantFrom(...quotings).map((quote) => `echo ${quote(value)}`)),
			text.map((value) => `cat <<'END'\n${value}\nEND`),
			tie("command").map((body) => `for i in a\ndo\n${body}\ndone`),
			tie("command").map((body) => `echo "$(\n${body}\n)"`),
			fc
				.tuple(fc.constantFrom("|", "&&", "||", "\\\n|"), tie("command"))
				.map(([joint, next]) => `ls ${joint}\n${next}`),
		),
	}));
	const property = fc.property(command, (whole) => {
		const lines = whole.split("\n");
		const kinds = lines.map((_, index) => parseShell(`${lines.slice(0, index + 1).join("\n")}\n`).kind);
		expect(kinds).toEqual([...lines.slice(1).map(() => "unfinished"), "script"]);
	});
	await fc.assert(property, { numRuns: seedCount(1_000, 20_000) });
});
