/** Every tab of every lab is legible on a projector: no control is clipped or covered, and no text is too small. */
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { findOverlappingControls, findSmallText } from "../../support/browser/legibility.ts";
import { sample } from "../../support/depth.ts";
import { labIds } from "../../support/runs/lab-run.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow({ recordsCanvas: true });

const sizes = [
	{ width: 1024, height: 768 },
	{ width: 1280, height: 720 },
];
/** In a learning platform's frame, a drawing is scaled down with its text. */
const frameSize = { width: 714, height: 666 };
const textSizePxMin = 11;
/** Labs with a terminal, several services, many nodes, regions, and programs. */
const labs = sample(labIds, ["fifty-servers", "leader-election", "misbehaving", "movie-night", "one-computer"]);

async function findProblems({ checksText }: { readonly checksText: boolean }): Promise<readonly string[]> {
	const { page } = driver;
	await page.locator(".tab-view > *").first().waitFor();
	await page.locator(".tab-view [aria-busy=true]").first().waitFor({ state: "detached" });
	// A canvas is painted in the frame after its new size is known.
	await driver.waitForFrames(3);
	return [
		...(await findClipped(page)),
		...(await findOverlappingControls(page)),
		...(checksText ? await findSmallText(page, textSizePxMin) : []),
	];
}

test.each(labs)("every tab and list of %s is legible on a projector, and fits a frame", async (lab) => {
	const { page } = driver;
	await openRun({ lab, freePlay: true, time: "3s" });
	await driver.showView("Branches");
	const problems: string[] = [];
	const check = async (view: string): Promise<void> => {
		for (const size of [frameSize, ...sizes]) {
			await page.setViewportSize(size);
			const found = await findProblems({ checksText: size !== frameSize });
			problems.push(...found.map((problem) => `${view} at ${size.width}: ${problem}`));
		}
	};
	for (const tab of await page.getByRole("tab").allInnerTexts()) {
		await driver.tab(tab).click();
		await check(tab);
		if (tab !== "Events" && tab !== "Services") continue;
		const choices = page.locator(".tab-view .segmented").first().getByRole("button");
		for (const choice of (await choices.all()).slice(1)) {
			await choice.click();
			await check(`${tab}, ${await choice.innerText()}`);
		}
	}
	await driver.showNodes();
	await check("the table");
	expect(problems).toEqual([]);
});

test("the checks find a covered button, and small text in HTML and on a canvas", async () => {
	const { page } = driver;
	await page.evaluate(`(() => {
		document.body.innerHTML = '<button>A</button><button>B</button><p>C</p><canvas>';
		document.querySelector("button").style.marginRight = "-10px";
		document.querySelector("p").style.fontSize = "9px";
		const context = document.querySelector("canvas").getContext("2d");
		context.font = "16px serif";
		context.scale(devicePixelRatio / 2, devicePixelRatio / 2);
		context.fillText("D", 0, 20);
	})()`);
	expect(await findOverlappingControls(page)).toEqual(['"A" overlaps "B"']);
	expect(await findSmallText(page, textSizePxMin)).toEqual(['"D" has 8 px', '"C" has 9 px']);
});
