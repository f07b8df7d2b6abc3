/** Checks the Markdown documents for broken links and paths. */
import { existsSync, globSync } from "node:fs";
import { join, posix } from "node:path";
import { expect, test } from "vitest";
import { parseTimeLink } from "../../src/teaching/lesson/text/lesson-text.ts";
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
	const withoutExamples = (documents.get(path) ?? "").replace(/^ {4}!\[.*/gm, "");
	const links = [...withoutExamples.matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g)];
	const isLesson = path.startsWith("resources/lessons/");
	const brokenLinks = links.filter(([, file = "", anchor]) => {
		// In a lesson, an anchor such as #6s links to a simulation time.
		if (isLesson && file === "" && parseTimeLink(`#${anchor}`) !== undefined) return false;
		const target = file === "" ? path : posix.join(posix.dirname(path), file);
		return (
			!existsSync(join(rootDirectory, target)) ||
			(anchor !== undefined && !headingAnchors(documents.get(target) ?? "").includes(anchor))
		);
	});
	expect(brokenLinks.map(([link]) => link)).toEqual([]);
});

test("every page is linked from docs/README.md, or from the README.md of its folder", () => {
	const readLinks = (index: string): readonly string[] =>
		[...(documents.get(index) ?? "").matchAll(/\]\(([^)#]+)/g)].map(([, file = ""]) =>
			posix.join(posix.dirname(index), file),
		);
	const indexed = readLinks("docs/README.md").flatMap((page) =>
		page.endsWith("/README.md") ? [page, ...readLinks(page)] : [page],
	);
	const pages = [...documents.keys()].filter((path) => path.startsWith("docs/") && path !== "docs/README.md");
	expect(pages.length).toBeGreaterThan(60);
	expect(pages.filter((page) => !indexed.includes(page))).toEqual([]);
});

test("pages that are named in messages, comments and configuration files exist, with their headings", () => {
	// The empty extension also matches scripts such as .ci/run.
	const files = new Map([
		...readTree(rootDirectory, ["."], [".ts", ".tsx", ".js", ".mjs", ".css", ".json", ".yml", ".yaml", ".sh", ".txt"]),
		...readTree(rootDirectory, [".ci"], [""]),
	]);
	// Its fixtures name imaginary pages.
	files.delete("test/architecture/tidy.test.ts");
	const mentions = [...files].flatMap(([file, text]) =>
		[...text.matchAll(/\b(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g)].map(([, page = "", anchor]) => ({ file, page, anchor })),
	);
	expect(mentions.length).toBeGreaterThan(50);
	const broken = mentions.filter(({ page, anchor }) => {
		const text = documents.get(page);
		return text === undefined || (anchor !== undefined && !headingAnchors(text).includes(anchor));
	});
	expect(broken).toEqual([]);
});

test("only docs/reference/versions.md names commits to students and teachers", () => {
	// Seven or eight hexadecimal digits, with both a digit and a letter.
	const commitHash = /\b(?=[a-f]*\d)(?=\d*[a-f])[\da-f]{7,8}\b/;
	const pages = [...documents].filter(([path]) => /^(README|docs\/(?!development))/.test(path));
	expect(pages.filter(([, text]) => commitHash.test(text)).map(([path]) => path)).toEqual([
		"docs/reference/versions.md",
	]);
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
