/** Every built-in lab's default timeline, as a browser sets it 180 mm wide. */
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type Box, overlapArea } from "../../../src/drawing/geometry/boxes.ts";
import { openBrowser } from "../../support/browser/browser.ts";
import { exportText, withSession } from "../../support/exports/export-helpers.ts";
import { completedRunCodes, runCli } from "../../support/hosts/command-line.ts";
import { labIds, reducedParameters } from "../../support/runs/lab-run.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const pxPerMm = 96 / 25.4;
const ptPerPx = 0.75;
/** Half of A4 within margins of 15 mm. */
const heightMmMax = 133.5;

interface Printed {
	readonly picture: Box;
	readonly texts: readonly (Box & { readonly text: string; readonly sizePx: number })[];
}

/** A text's box is one em high, because the browser's includes the leading. */
const measure = `({
	picture: document.querySelector("svg").getBoundingClientRect().toJSON(),
	texts: [...document.querySelectorAll("text")].map((element) => {
		const { left, right, top, bottom } = element.getBoundingClientRect();
		const sizePx = parseFloat(getComputedStyle(element).fontSize) * element.getScreenCTM().a;
		return { text: element.textContent, sizePx, left, right, top: (top + bottom - sizePx) / 2, bottom: (top + bottom + sizePx) / 2 };
	}),
})`;

/** What a lab is about must be readable in its lanes and arrows. */
const expectedTexts: { readonly [lab: string]: readonly RegExp[] } = {
	gossip: [/^31 of 31 informed$/],
	"leader-election": [/^leader, term 1$/, /^follower$/],
	leaderless: [/no quorum$/],
	paxos: [/^wants sushi$/, /^accepted pizza$/],
	"server-on-fire": [/^has job 1$/],
	"split-brain": [/both servers are active/, /^standby$/],
	"three-copies": [/of 3 copies/, /18 blocks$/],
	"which-came-first": [/timestamp/, /^keeps “C 5”$/],
};

const folder = new TempFolder();
let browser: Browser;
let page: Page;
beforeAll(async () => {
	browser = await openBrowser();
	page = await browser.newPage();
});
afterAll(async () => {
	await browser.close();
	folder.remove();
});

test.each(labIds)("%s fits half a page, with no text under 7 pt, cut off or overlapping", async (lab) => {
	const path = folder.file(`${lab}.quorate`);
	const settings = Object.entries(reducedParameters[lab] ?? {}).flatMap(([name, value]) => [
		"--set",
		`${name}=${value}`,
	]);
	expect(completedRunCodes).toContain((await runCli(["run", lab, "--save", path, ...settings])).code);
	const svg = await withSession(path, (session) => exportText(session, "svg-timeline"));
	await page.setContent(`<style>svg { width: 180mm; height: auto }</style>${svg}`);
	const { picture, texts } = await page.evaluate<Printed>(measure);

	const isOutside = ({ left, right, bottom }: Box): boolean =>
		left < picture.left || right > picture.right || bottom > picture.bottom;
	expect((picture.bottom - picture.top) / pxPerMm).toBeLessThanOrEqual(heightMmMax);
	expect(texts.length).toBeGreaterThan(8);
	expect(texts.filter(({ sizePx }) => sizePx * ptPerPx < 7)).toEqual([]);
	expect(texts.filter(isOutside)).toEqual([]);
	expect(texts.filter((a) => texts.some((b) => a !== b && overlapArea(a, b) > 0))).toEqual([]);
	for (const pattern of expectedTexts[lab] ?? [])
		expect(texts.map(({ text }) => text)).toContainEqual(expect.stringMatching(pattern));
});
