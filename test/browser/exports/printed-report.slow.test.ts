/** The report's first page, as Chromium prints it. */
import { readFileSync } from "node:fs";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import type { Curve } from "../../../src/shared/view/curve.ts";
import { openBrowser } from "../../support/browser/browser.ts";
import { record, runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
let browser: Browser;
let page: Page;
let runCount = 0;

beforeAll(async () => {
	browser = await openBrowser();
	// 180 mm, the width of the printed text.
	page = await browser.newPage({ viewport: { width: 680, height: 1_000 } });
	await page.emulateMedia({ media: "print" });
});
afterAll(async () => {
	await browser.close();
	folder.remove();
});

const usualNote =
	"I expected errors, but every client got an answer. Only the failed check showed that something was wrong, and the story showed why.";

const smallestPointsScript = `Math.min(...[...document.querySelectorAll("article text")].map(
	(text) => parseFloat(getComputedStyle(text).fontSize) * Math.hypot(text.getScreenCTM().a, text.getScreenCTM().b) * 72 / 96))`;

async function print(
	run: readonly string[],
	{ notes = [usualNote], flags = [] as string[], curve = undefined as Curve | undefined } = {},
) {
	const path = folder.file(`run-${++runCount}.quorate`);
	await record(path, run);
	const writer = SessionWriter.open(path);
	for (const text of notes) writer.annotations.addNote({ branch: 0, eventIndex: -1, wallMs: 0, text, curve });
	writer.close();
	await page.setContent((await runCli(["export", path, "--format", "html", ...flags])).out);
	const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
	expect(pdf, "A4, in points").toMatch(/\/MediaBox \[0 0 59[45]\S* 84[12]/);
	return {
		pageCount: pdf.match(/\/Type \/Page\b/g)?.length,
		headings: await page.locator("h2:visible").allInnerTexts(),
		text: await page.locator("body").innerText(),
	};
}

test.each([
	[
		"split-brain",
		"naive-pair",
		/Cause\s+.*at 5\.0 s, the link between server-1 and server-2 is cut.*\s+Fix\s+With “tokens: checked”/,
	],
	["two-phase-commit", "coordinator-gone", /Cause\s+.*coordinator crashes/],
	["paxos", "own-value", /Cause\s+This happens without any fault/],
	["gossip", "lost-interest", /\d+ other nodes are not drawn/],
])("the failure of %s fits one page, with no text under 7 pt", async (lab, variant, expected) => {
	const { pageCount, headings, text } = await print([lab, "--variant", variant]);
	expect(pageCount).toBe(1);
	expect(headings).toEqual([
		"What I did",
		"What happened",
		expect.stringMatching(/^Why /),
		"Cause",
		"Fix",
		"My notes",
		"Run it again",
	]);
	expect(text).toMatch(expected);
	expect(text).toContain(`quorate run ${lab} --seed 1 --variant ${variant}`);
	expect(await page.locator("article svg").count()).toBe(2);
	expect(await page.evaluate(smallestPointsScript)).toBeGreaterThanOrEqual(7);
});

test.each([
	["without a failure", [], []],
	["of a summary", ["--detail", "summary"], []],
	["with --no-why", ["--variant", "cut"], ["--no-why"]],
])("a report %s has no story, cause or fix", async (_, options, flags) => {
	expect(await print(["ping", ...options], { flags })).toMatchObject({
		pageCount: 1,
		headings: ["What I did", "What happened", "My notes", "Run it again"],
	});
});

test("200 commands are counted on one page, and the session file repeats them", async () => {
	const commands = Array.from({ length: 200 }, (_, i) => `${(i + 1) * 40}ms ${i % 2 ? "resume" : "pause"} server-1`);
	const { pageCount, text } = await print(["ping", ...commands.flatMap((line) => ["--at", line])], {
		flags: ["--no-why"],
	});
	expect(pageCount).toBe(1);
	const [, listed = "", rest] = /I gave 200 commands\. (.*) (\d+) more commands followed/.exec(text) ?? [];
	expect(listed.match(/server-1/g)).toHaveLength(200 - Number(rest));
	expect(text).toContain(`quorate verify run-${runCount}.quorate`);
});

test("long notes and answers are printed in full, after the command that repeats the run", async () => {
	const remarks = Array.from({ length: 600 }, (_, i) => `Remark ${i}.`);
	const answer = `${usualNote}\n`.repeat(80).trim();
	const { pageCount, headings, text } = await print(["ping"], { notes: [...remarks, `Question 1: ${answer}`] });
	expect(pageCount).toBeGreaterThan(10);
	expect(headings.slice(2)).toEqual(["Run it again", "My notes", "My answers"]);
	expect([...remarks, answer].filter((note) => !text.includes(note))).toEqual([]);
});

test("neither the commands nor the cause name the node of a hidden fault", async () => {
	const { text } = await print(["ping", "--at", "100ms to 200ms crash one of server-*"]);
	for (const part of [/What I did.*What happened/s, /Cause.*My notes/s]) {
		const [words] = part.exec(text) ?? [];
		expect(words).toContain("hidden fault");
		expect(words).not.toContain("server-1");
	}
});

test("a note's curve is printed on the first page, and one that is out of range leaves the note's text", async () => {
	const run = ["front-door", "--until", "2s"];
	const curve = JSON.parse(readFileSync("test/fixtures/curve-0.9.0.json", "utf8")) as Curve;
	const { pageCount, headings, text } = await print(run, { curve });
	expect(pageCount).toBe(1);
	expect(headings).toContain("My measurements");
	for (const part of [curve.headline, curve.yTitle, "13% fail", `My conclusion: ${usualNote}`, "--rate 200"])
		expect(text).toContain(part);
	expect(await page.evaluate(smallestPointsScript)).toBeGreaterThanOrEqual(7);
	const forged = await print(run, { curve: { ...curve, xs: [1e300] } });
	expect(forged.headings).not.toContain("My measurements");
	expect(forged.text).toContain(usualNote);
});
