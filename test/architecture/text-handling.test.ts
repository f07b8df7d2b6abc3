/** Keeps the syntax of commands, the formats of times and plurals each in one place. */
import { describe, expect, test } from "vitest";
import { commandVerbs } from "../../src/shared/command/command-grammar.ts";
import { timingWords } from "../../src/shared/command/command-rule.ts";
import { isTestFile, readTree, rootDirectory } from "./files.ts";

const sources = [...readTree(rootDirectory, ["src"], [".ts", ".tsx"])].filter(([path]) => !isTestFile(path));
const firstWord = `(${[...commandVerbs, ...timingWords, "at"].join("|")})`;

interface TextRule {
	readonly name: string;
	readonly pattern: RegExp;
	/** Each must match the pattern. */
	readonly examples: readonly string[];
	/** The files and folders that may match. */
	readonly owners: readonly string[];
}

const rules: readonly TextRule[] = [
	{
		name: "only the grammar takes a command line apart; use logged-command.ts or a fault's command",
		pattern: new RegExp(
			String.raw`startsWith\(["\x60]${firstWord} |/\^(\\S\+ )?\(?${firstWord}(\|\w+)*\)? |\bline\.split\((" "|/\[ )`,
		),
		examples: ['line.startsWith("clock ")', "/^(drop|delay) /.test(line)", 'line.split(" ")[1]', "line.split(/[ #]/)"],
		owners: ["src/shared/command/"],
	},
	{
		name: "only the grammar scans a command or matches its phrases; use or add a function in src/shared/command",
		pattern: /new Cursor\(.*"command-invalid"|\bone\\s\+?of\b|\(leader\|followers\)|startsWith\("(leader|followers)/,
		examples: [
			'new Cursor(text, "command-invalid")',
			String.raw`head.replace(/\s+one\s+of$/i, "")`,
			"/(leader|followers) of $/.exec(text)",
			'word.startsWith("leader")',
		],
		owners: ["src/shared/command/"],
	},
	{
		name: "only the grammar cuts a line into words; see written-line.ts and line-display.ts in src/shared/command",
		pattern:
			/\b(line|commandLine|prompt)(\.trim\w*\(\))?\.(split\((" "|\/\[?\\s)|(replace|match)(All)?\(\/.*\\S\+)|\\S\+.*\.exec\(commandLine\)/,
		examples: [
			String.raw`line.split(/\s+/)`,
			String.raw`line.trim().split(/[\s{}]+/)`,
			String.raw`line.replace(/^\S+/, toTime)`,
			String.raw`line.replaceAll(/"[^"]*"|\S+/g, toWord)`,
			'item.prompt.split(" ")',
		],
		owners: [
			"src/shared/command/",
			// The text of an `ask` has the syntax of the service that answers it.
			"src/os/",
			"src/core/node/ask-routing.ts",
			"src/renderer/views/shell/",
		],
	},
	{
		name: "only time-text.ts converts microseconds for display",
		pattern: /\$\{[^}]*(\bus|Us)\b[^}]* \/ [^}]*\} (µs|ms|s|min|h)\b/,
		examples: [`\${(us / 1_000).toFixed(1)} ms`, `\${Math.round(waitUs / usPerSecond)} s`],
		owners: [
			"src/shared/time-text.ts",
			// The digits of a tick depend on the step of its axis.
			"src/drawing/time-scale.ts",
			// Its answers are part of events.
			"src/os/edge/player.ts",
		],
	},
	{
		name: "only plural.ts puts a noun after a count",
		pattern: /\$\{(?:\w+\()?([\w.]+)\)?\} (\w*|\$\{\w+\})\$\{\1 === 1 \? ("\w*"|singular) : ("\w*s"|plural)\}/,
		examples: [`\${count} \${count === 1 ? singular : plural}`, `\${format(sum)} vote\${sum === 1 ? "" : "s"}`],
		owners: ["src/shared/plural.ts"],
	},
];

describe.each(rules.map((rule) => [rule.name, rule] as const))("%s", (_name, { pattern, examples, owners }) => {
	test("the sources follow the rule", () => {
		const violations = sources
			.filter(([path]) => !owners.some((owner) => path.startsWith(owner)))
			.flatMap(([path, text]) => (pattern.test(text) ? [`${path}: ${pattern.exec(text)?.[0]}`] : []));
		expect(violations).toEqual([]);
	});

	test("the pattern finds violations", () => {
		expect(examples.filter((example) => !pattern.test(example))).toEqual([]);
	});
});
