/** Checks that all UI text is in string tables: components hard-code none, and no string is unused. */
import { describe, expect, test } from "vitest";
import { strings } from "../../src/renderer/strings.ts";
import { isTestFile, readTree, rootDirectory } from "./files.ts";
import { isUnder } from "./levels.ts";

const isStringTable = (path: string): boolean => /\/strings\/|\/(\w+-)?strings\.ts$/.test(path);
const uiFiles = ["src/renderer", "src/shared/view", "src/os/*/view", "src/os/*/captions.ts"];
const sources = [...readTree(rootDirectory, ["src"], [".ts", ".tsx"])].filter(
	([path]) => uiFiles.some((pattern) => isUnder(path, pattern)) && !isTestFile(path) && !isStringTable(path),
);

const withoutComments = (text: string): string =>
	text.replaceAll(/\/\*[\s\S]*?\*\//g, "").replaceAll(/^(\s*|.*[;{,)]\s+)\/\/.*$/gm, "$1");

/** Patterns that match hard-coded UI text. */
const hardCodedPatterns: readonly (readonly [kind: string, pattern: RegExp])[] = [
	[
		"a user-visible attribute",
		/\b(?:aria-label|aria-description|aria-roledescription|title|placeholder|alt|label|text)="[^"]*[A-Za-z]{2,}[^"]*"/g,
	],
	["text between tags", />[^<>{}=();]*[A-Za-z]{2,}[^<>{}=();]*<\//g],
	["a line of text", /^\s*[A-Z][a-z]+(?: [a-z,’-]+)+[.?!…]?$/gm],
	["a sentence", /(["'`])[A-Z][a-z’']+(?: [A-Za-z0-9,’-]+){2,}[^"'`\n]*\1/g],
];

/** Messages of internal errors are for developers, so they may be hard-coded. */
const isInternalError = (line: string): boolean => /throw new Error\(/.test(line);

/** Returns each hard-coded text as `kind: text`. */
function findHardCodedText(text: string): readonly string[] {
	const code = withoutComments(text);
	return hardCodedPatterns.flatMap(([kind, pattern]) =>
		[...code.matchAll(pattern)].flatMap(({ 0: match, index }) => {
			const line = code.slice(code.lastIndexOf("\n", index) + 1, code.indexOf("\n", index + match.length));
			return isInternalError(line) ? [] : [`${kind}: ${match.trim().slice(0, 80)}`];
		}),
	);
}

describe("UI strings", () => {
	test("are not hard-coded outside the string tables", () => {
		expect(sources.length).toBeGreaterThan(100);
		expect(sources.flatMap(([path, text]) => findHardCodedText(text).map((match) => `${path} has ${match}`))).toEqual(
			[],
		);
	});

	test.each([
		'<button type="button" aria-label="Close this">',
		'<input placeholder="crash web-3" />',
		"<p>No session yet</p>",
		"<p>\n\tPick one to run\n</p>",
		'app.tell("note", "The run has ended here");',
	])("are detected as hard-coded in %j", (text) => {
		expect(findHardCodedText(text)).not.toEqual([]);
	});

	test.each([
		'<div className="row wide open" aria-label={says.close}>',
		'context.font = "650 11px system-ui, sans-serif";',
		"<kbd>u</kbd>",
		"/** The run has ended here */",
		'throw new Error("The store has no place");',
		'const line = "set link a b lossRatio 0.1";',
	])("are not detected in %j, which has no UI text", (text) => {
		expect(findHardCodedText(text)).toEqual([]);
	});

	test("are all used", () => {
		// Some keys are looked up by values from the contract (formats, topics) or by states that services publish.
		const sharedSources = readTree(
			rootDirectory,
			["src/shared", "src/drawing", "src/lab-editor", "src/teaching", "src/contract", "src/os"],
			[".ts"],
		).values();
		const allCode = [...sources.map(([, text]) => text), ...sharedSources].map(withoutComments).join("\n");
		const collectKeys = (value: object): readonly string[] =>
			Object.entries(value).flatMap(([name, child]) => [
				name,
				...(typeof child === "object" && child !== null ? collectKeys(child) : []),
			]);
		const unusedKeys = [...new Set(collectKeys(strings))].filter(
			(name) => !new RegExp(`(?:\\.|["'\`]|\\b)${name.replaceAll(/[^\w-]/g, ".")}\\b`).test(allCode),
		);
		expect(unusedKeys).toEqual([]);
	});
});
