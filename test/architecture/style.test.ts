/** Finds dead CSS: unused classes, and custom properties that are unused or undefined. */
import { describe, expect, test } from "vitest";
import { isTestFile, readTree, rootDirectory } from "./files.ts";

const withoutComments = (text: string): string =>
	text.replaceAll(/\/\*[\s\S]*?\*\//g, "").replaceAll(/^\s*\/\/.*$/gm, "");

function parseClassNames(style: string): ReadonlySet<string> {
	const selectors = [...withoutComments(style).matchAll(/([^{};]+)\{/g)].map(([, selector = ""]) => selector);
	return new Set(
		selectors.flatMap((selector) => [...selector.matchAll(/\.([a-zA-Z][\w-]*)/g)].map(([, name = ""]) => name)),
	);
}

/** A class is used if the code has its full name, or a prefix in a template literal such as `tone-${tone}`. */
function findUnusedClasses(style: string, code: string): readonly string[] {
	const strippedCode = withoutComments(code);
	const words = new Set(strippedCode.split(/[^\w-]+/));
	const isBuiltFromPrefix = (name: string): boolean =>
		[...name.matchAll(/-/g)].some(({ index }) => strippedCode.includes(`${name.slice(0, index + 1)}\${`));
	return [...parseClassNames(style)].filter((name) => !words.has(name) && !isBuiltFromPrefix(name));
}

const definedProperties = (text: string): ReadonlySet<string> =>
	new Set([...withoutComments(text).matchAll(/(--[\w-]+)["']?\]?\s*:/g)].map(([, name = ""]) => name));
const usedProperties = (text: string): ReadonlySet<string> =>
	new Set([...withoutComments(text).matchAll(/var\(\s*(--[\w-]+)/g)].map(([, name = ""]) => name));

/** Radix sets these properties at runtime. */
const isRadixProperty = (name: string): boolean => name.startsWith("--radix-");

describe("the window's style sheets", () => {
	const sheets = readTree(rootDirectory, ["src/renderer"], [".css"]);
	const style = [...sheets.values()].join("\n");
	const code = [
		...readTree(
			rootDirectory,
			["src/renderer", "src/shared", "src/drawing", "src/lab-editor", "src/teaching", "src/contract"],
			[".ts", ".tsx", ".html"],
		),
	]
		.flatMap(([path, text]) => (isTestFile(path) ? [] : [text]))
		.join("\n");

	test("have no unused class", () => {
		expect(findUnusedClasses(style, code)).toEqual([]);
	});

	test("use no undefined custom property", () => {
		const definedNames = new Set([
			...definedProperties(style),
			...definedProperties(code),
			...[...withoutComments(code).matchAll(/["'](--[\w-]+)["']/g)].map(([, name = ""]) => name),
		]);
		expect(
			[...usedProperties(`${style}\n${code}`)].filter((name) => !definedNames.has(name) && !isRadixProperty(name)),
		).toEqual([]);
	});

	test("define no unused custom property", () => {
		const usedInStyle = usedProperties(style);
		// Drawing code looks up colours by name, without the leading `--`.
		const isUsed = (name: string): boolean =>
			usedInStyle.has(name) ||
			new RegExp(`${name}(?![\\w-])|["']${name.slice(2)}["']|--${name.slice(2).replace(/\d+$/, "")}\\$\\{`).test(code);
		expect([...definedProperties(style)].filter((name) => !isUsed(name))).toEqual([]);
	});
});

describe("the unused-class check", () => {
	test.each([
		["a used class", ".row { }", '<p className="a row" />', []],
		["an unused class", ".row > .old:hover { }", '<p className="row" />', ["old"]],
		["a class mentioned only in comments", ".old { }", "// an old one\n/* old */", ["old"]],
		["a substring of another class name", ".old { }", '<p className="older is-old" />', ["old"]],
		["a class built in a template literal", ".tone-bad, .tone-good { }", `<p className={\`tone-\${tone}\`} />`, []],
		["a class in a nested rule", "@media (width < 9rem) { .old { } }", "", ["old"]],
		["decimal numbers", ".row { margin: .5rem 1.5em }", "row", []],
	])("handles %s", (_what, style, code, expected) => {
		expect(findUnusedClasses(style, code)).toEqual(expected);
	});
});
