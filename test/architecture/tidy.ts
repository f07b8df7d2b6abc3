/** File rules that the linter cannot check: length, whitespace, leftovers, names and headers. */
import { posix } from "node:path";
import { type FileTree, isTestFile } from "./files.ts";

const linesMax = 600;

/** Files exempt from the length limit, each with a reason. */
export const longFiles: Readonly<Record<string, string>> = {};

const codeExtension = /\.(ts|tsx|mjs)$/;

type Rule = (path: string, text: string) => string | undefined;

const checkLength: Rule = (path, text) => {
	const lines = text.split("\n").length - 1;
	if (!codeExtension.test(path) || path in longFiles || lines <= linesMax) return undefined;
	return `has ${lines} lines; the limit is ${linesMax}, so split it or add a reason to longFiles`;
};

const checkTrailingSpace: Rule = (path, text) => {
	// Two spaces at the end of a line mean a line break in Markdown.
	const index = text
		.split("\n")
		.findIndex((line) => /[ \t\r]$/.test(path.endsWith(".md") ? line.replace(/ {2}$/, "") : line));
	return index < 0 ? undefined : `has trailing whitespace on line ${index + 1}`;
};

const checkFinalNewline: Rule = (_path, text) =>
	text === "" || /[^\n]\n$/.test(text) ? undefined : "does not end with exactly one newline";

const leftovers: readonly (readonly [pattern: RegExp, message: string])[] = [
	[/\b(test|it|describe|suite)(\.\w+)*\.only\b/, "contains a focused test"],
	[/\b(test|it|describe|suite)(\.\w+)*\.(skip|todo|fails)\b/, "contains a disabled test"],
	[/@ts-(ignore|nocheck)/, "suppresses type errors"],
	[/\b(TO[D]O|FIX[M]E|X{3}|HA[C]K)\b/, "contains a to-do marker; file an issue instead"],
	[/^\s*debugger;/m, "contains a debugger statement"],
];

const checkLeftovers: Rule = (path, text) =>
	codeExtension.test(path) ? leftovers.find(([pattern]) => pattern.test(text))?.[1] : undefined;

const kebabCase = /^[a-z0-9]+(-[a-z0-9]+)*$/;
const pascalCase = /^[A-Z][A-Za-z0-9]*$/;

/** Modules are kebab-case and React components PascalCase. The page's entry point, main.tsx, is not a component. */
const checkFileName: Rule = (path) => {
	const [stem = ""] = posix.basename(path).split(".");
	if (!codeExtension.test(path) || !path.includes("/")) return undefined;
	// A view file is named after its service.
	if (path.endsWith(".view.tsx"))
		return kebabCase.test(stem) ? undefined : "is a service view, so its name must be kebab-case";
	if (path.endsWith(".tsx") && stem !== "main")
		return pascalCase.test(stem) ? undefined : "is a React component, so its name must be PascalCase";
	return kebabCase.test(stem) ? undefined : "has a name that is not kebab-case";
};

/**
 * A header states the file's purpose, what it must not depend on, and its thread. Tests need none: their titles
 * describe them.
 */
const checkHeader: Rule = (path, text) =>
	codeExtension.test(path) && !isTestFile(path) && !/^(#!.*\n)?\/\*\*(\n \*)? [^\s*]/.test(text)
		? "does not begin with a header comment"
		: undefined;

const rules: readonly Rule[] = [
	checkLength,
	checkTrailingSpace,
	checkFinalNewline,
	checkLeftovers,
	checkFileName,
	checkHeader,
];

/** Returns each violation as `path message`, in file order. */
export function findTidyViolations(tree: FileTree): readonly string[] {
	return [...tree].flatMap(([path, text]) =>
		rules.flatMap((rule) => {
			const message = rule(path, text);
			return message === undefined ? [] : [`${path} ${message}`];
		}),
	);
}
