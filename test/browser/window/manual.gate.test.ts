// Also runs under Wine.
/** The manual as it is shipped: its links, the pages that the code cites, the search, and where Help reopens. */
import { posix } from "node:path";
import { lexer, walkTokens } from "marked";
import { describe, expect, test } from "vitest";
import { buildManual } from "../../../scripts/manual.ts";
import { type Manual, resolveTarget, sectionsOf } from "../../../src/renderer/features/help/manual.ts";
import { createSearch } from "../../../src/renderer/features/help/search.ts";
import { synonyms } from "../../../src/renderer/features/help/synonyms.ts";
import { keepsPlace, screenPages } from "../../../src/renderer/features/help/visits.ts";
import { deserialiseError, QuorateError, serialiseError } from "../../../src/shared/errors.ts";
import { isTestFile, readTree, rootDirectory } from "../../architecture/files.ts";

const files = buildManual();
const manual = JSON.parse(String(files.get("docs/manual.json"))) as Manual;
const pages = Object.keys(manual.pages);
const targets = new Set(pages.flatMap((page) => [page, ...sectionsOf(manual, page).map(({ target }) => target)]));

describe("the shipped manual", () => {
	test("has every page for users, and nothing for developers", () => {
		const written = [...readTree(rootDirectory, ["docs"], [".md"]).keys()];
		expect(pages.toSorted()).toEqual(written.filter((path) => !path.startsWith("docs/development/")).sort());
		expect(manual.pages["docs/README.md"]).toContain("## Reference");
		expect(manual.pages["docs/README.md"]).not.toContain("Development");
	});

	test.each(pages)("%s links only to shipped pages, headings and pictures or to https, and has no HTML", (page) => {
		const broken: string[] = [];
		void walkTokens(lexer(manual.pages[page] ?? ""), (token) => {
			if (token.type === "html") broken.push(token.raw);
			if (token.type === "image" && !files.has(posix.join(posix.dirname(page), token.href))) broken.push(token.raw);
			if (token.type === "link" && !token.href.startsWith("https://") && !targets.has(resolveTarget(page, token.href)))
				broken.push(token.raw);
		});
		expect(broken).toEqual([]);
	});

	test("numbers repeated headings as GitHub does, and takes none from code", () => {
		const page = "# A `b`, c?\n\n```\n# d\n```\n\n## Why\n\n## Why\n";
		const sections = sectionsOf({ pages: { p: page }, pictures: {} }, "p");
		expect(sections.map(({ target }) => target)).toEqual(["p#a-b-c", "p#why", "p#why-1"]);
	});
});

describe("a page that the code cites", () => {
	const mentions = [...readTree(rootDirectory, ["src"], [".ts", ".tsx"])]
		.filter(([path]) => !isTestFile(path))
		.flatMap(([, text]) => text.split("\n"))
		.filter((line) => !/^\s*(\/?\*|\/\/|import )/.test(line))
		.flatMap((line) => [...line.matchAll(/(.?)\b(docs\/[\w/-]+\.md[\w#-]*)(.?)/g)]);

	test("is shipped, with its heading", () => {
		expect(mentions.length).toBeGreaterThan(12);
		expect(mentions.map(([, , target = ""]) => target).filter((target) => !targets.has(target))).toEqual([]);
	});

	test("is data, not a part of a sentence", () => {
		expect(mentions.filter(([, before, , after]) => before !== '"' || after !== '"').map(([text]) => text)).toEqual([]);
	});

	test.each(["user", "thread"] as const)("reaches a %s with its error", (receiver) => {
		const error = new QuorateError("usage", "No", { manualPage: screenPages.run });
		expect(deserialiseError(serialiseError(error, receiver)).manualPage).toBe(screenPages.run);
	});
});

describe("the search", () => {
	const search = createSearch(manual);

	test.each([
		["how do I hand in", "docs/students/handing-in.md"],
		["deadlines", "#deadline"],
		["late work", "docs/teachers/marking.md#6-deal-with-late-work"],
		["seed", "docs/reference/glossary.md"],
		["RUST", "docs/students/go.md#rust"],
		["without network", "docs/teachers/install.md#without-a-network"],
		["lost conn", "docs/students/troubleshooting.md#after-a-lost-connection"],
		["exit code", "docs/reference/command-line.md#exit-codes"],
		["raft", "docs/reference/os/raft.md"],
		["raft xylophone", "docs/reference/os/raft.md"],
		["how many points is an exercise worth", "docs/teachers/marking.md#1-make-the-assignment"],
		["print debug console.log", "docs/students/troubleshooting.md#runs-and-programs"],
		["undo my code", "docs/students/troubleshooting.md#runs-and-programs"],
		["keep data after a crash", "docs/reference/programs.md#disk-data-after-a-crash"],
		["lost the key", "docs/teachers/marking.md#if-you-lose-the-key"],
		["Moodle: gradebook without answers", "docs/teachers/marking.md#7-return-the-marks"],
		["Remove the class from this computer", "docs/teachers/marking.md#remove-a-class-from-this-computer"],
		["can I work with a partner", "#groups"],
		["I typed my name wrong", "docs/students/handing-in.md"],
		["continue at home on another computer", "docs/students/handing-in.md#change-computers"],
		["did students copy from each other", "similar-answers"],
		["give a student an extension", "late-work"],
		["export grades to Excel", "docs/teachers/marking.md#7-return-the-marks"],
		["why does my program fail the test", "docs/students/"],
		["the window does not open", "docs/students/troubleshooting.md#the-window"],
		["use my own editor", "editor"],
		["students cheating", "docs/teachers/marking.md#5-check-the-flags-and-the-key"],
		["send a message to all nodes", "docs/reference/programs.md#the-api"],
		["how do I install on windows", "docs/teachers/install.md"],
		["delete a session", "docs/reference/window.md#sessions"],
		["Reset to starter code", "docs/students/troubleshooting.md#runs-and-programs"],
		["where is the model solution", "docs/reference/exercises.md"],
		["set a deadline", "docs/teachers/marking.md#1-make-the-assignment"],
		["breakpoint", "docs/reference/window.md#step-through-a-program"],
		["debugger", "docs/reference/window.md#step-through-a-program"],
		["debug", "docs/reference/window.md#step-through-a-program"],
		["shortcuts", "docs/reference/window.md#keyboard-and-accessibility"],
		["rubric", "docs/reference/marking.md#criteria"],
		["plagiarism", "similar-answers"],
		["LMS", "learning-platform.md"],
		["what is a partition", "docs/reference/glossary.md"],
	])("for %j has %s among its first three results", (query, target) => {
		expect(
			search(query)
				.slice(0, 3)
				.map((result) => result.target),
		).toContainEqual(expect.stringContaining(target));
	});

	test.each(synonyms.flatMap(([typed]) => typed.split(" ")))("finds the manual's word for %j", (word) => {
		expect(search(word)).not.toEqual([]);
	});

	test("gives the passage that has the words, and cuts a long one around them", () => {
		const page = `# Title\n\nOnly one apple.\n\n${"Before. ".repeat(40)}An **apple** \`tree\`. ${"After. ".repeat(40)}`;
		const [result] = createSearch({ pages: { p: page }, pictures: {} })("apple trees");
		expect(result?.excerpt).toMatch(/^… (Before\. ){4,8}An apple tree\.( After\.){10,20} …$/);
	});

	test.each(["", " ", "(*[\\", "xylophone", "how do I"])("finds nothing for %j", (query) => {
		expect(search(query)).toEqual([]);
	});
});

test.each([
	["the screen is the same", { target: "docs/reference/faults.md" }, screenPages.run, true],
	["the reader chose a tutorial", { target: "docs/students/first-program.md" }, screenPages.start, true],
	[
		"the reader began the last screen's tutorial",
		{ target: screenPages.teacher, scrollTop: 9 },
		screenPages.teacher,
		true,
	],
	["the last screen's tutorial is unread", { target: screenPages.teacher }, screenPages.teacher, false],
	["the reference was read on another screen", { target: screenPages.labs, scrollTop: 9 }, screenPages.labs, false],
])("whether Help keeps its place when %s", (_case, visit, last, expected) => {
	expect(keepsPlace(visit, { last, now: screenPages.run })).toBe(expected);
});
