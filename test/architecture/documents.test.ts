/** Checks the Markdown documents for broken links and for drift from the code that they describe. */
import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { exitCodes } from "../../src/main/cli/exit-codes.ts";
import { parseTimeLink } from "../../src/shared/lesson/lesson-text.ts";
import { readTree, rootDirectory } from "./files.ts";

const documents = readTree(rootDirectory, ["."], [".md"]);

/** Heading anchors as GitHub generates them. */
const headingAnchors = (text: string): readonly string[] =>
	[...text.matchAll(/^#+ (.+)$/gm)].map(([, heading = ""]) =>
		heading
			.toLowerCase()
			.replaceAll(/[^\p{L}\p{N}\s_-]/gu, "")
			.replaceAll(" ", "-"),
	);

test.each([...documents.keys()])("links in %s point to existing files and headings", (path) => {
	const links = [...(documents.get(path) ?? "").matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g)];
	const isLesson = path.startsWith("resources/lessons/");
	const brokenLinks = links.filter(([, file = "", anchor]) => {
		// In a lesson, an anchor such as #6s links to a simulation time.
		if (isLesson && file === "" && parseTimeLink(`#${anchor}`) !== undefined) return false;
		const target = file === "" ? path : join(dirname(path), file);
		return (
			!existsSync(join(rootDirectory, target)) ||
			(anchor !== undefined && !headingAnchors(documents.get(target) ?? "").includes(anchor))
		);
	});
	expect(brokenLinks.map(([link]) => link)).toEqual([]);
});

test("repository paths in inline code exist", () => {
	// An upper-case word such as NAME is a placeholder for any name.
	const exists = (path: string): boolean =>
		globSync(path.replaceAll(/\b[A-Z]{2,}\b/g, "*"), { cwd: rootDirectory }).length > 0;
	const mentions = [...documents].flatMap(([page, text]) =>
		[...text.matchAll(/`((?:src|test|scripts|docs|resources|\.ci|\.github)\/[\w.*/-]*)`/g)].map(([, path = ""]) => ({
			page,
			path,
		})),
	);
	expect(mentions.length).toBeGreaterThan(100);
	expect(mentions.filter(({ path }) => !exists(path))).toEqual([]);
});

test("docs/reference/command-line.md has every command, every exit code, and only options that exist", () => {
	const page = documents.get("docs/reference/command-line.md") ?? "";
	const program = [...readTree(rootDirectory, ["src/main/cli"], [".ts"]).values()]
		.filter((text) => text.includes('from "commander"'))
		.join("\n");
	const commands = [...program.matchAll(/\bprogram\s*\.command\("(\w+)"\)/g)].map(([, name = ""]) => name);
	expect(commands.length).toBeGreaterThan(5);
	expect(commands.filter((name) => !new RegExp(`^\\| \`${name}\\b`, "m").test(page))).toEqual([]);
	const codes = [...page.matchAll(/^\| (\d+) \|/gm)].map(([, code]) => Number(code));
	expect(codes).toEqual(Object.values(exitCodes).sort((a, b) => a - b));
	const options = new Set([...page.matchAll(/--[a-z]+/g)].map(([option]) => option));
	expect(
		[...options].filter((option) => option !== "--help" && !new RegExp(`"(-\\w, )?${option}`).test(program)),
	).toEqual([]);
});

test("docs/development/write-a-service.md quotes the example files verbatim", () => {
	const blocks = [
		...(documents.get("docs/development/write-a-service.md") ?? "").matchAll(/^`([^`\n]+)`\n\n```\w+\n(.*?)\n```$/gms),
	];
	expect(blocks.length).toBeGreaterThan(10);
	for (const [, path = "", text] of blocks)
		expect(`${text}\n`, path).toBe(readFileSync(join(rootDirectory, path), "utf8"));
});
