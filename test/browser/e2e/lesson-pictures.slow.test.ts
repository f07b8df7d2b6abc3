/** Pictures, formulas and links are displayed under the window's content security policy. */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { decode } from "fast-png";
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { runCli } from "../../support/hosts/command-line.ts";
import { describePicture, place, quarters, uprightQuarters, withMetadata } from "../../support/teaching/pictures.ts";
import { brokenSvgs, displayedSvgs } from "../../support/teaching/svg-samples.ts";
import { teacherList } from "./teacher-list.ts";
import { eventually } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const pathOf = (name: string): string =>
	join(import.meta.dirname, "../../fixtures/assignments/format-9-pictures", name);
const sum = Array.from({ length: 30 }, (_, index) => `x_{${index}}`).join(" + ");
const formulas = `With $\`p = \\frac{1}{n} + 2^k\`$ it is $\`${sum}\`$ or $\`\\sqrt{${sum}}\`$.\n\n\`\`\`math\n${sum}\n\`\`\``;
const drawingLesson = `---\ntitle: A drawing\nsummary: S\nlab: ping\n---\n## Look\n
:::choice{#which}\n![A line](line.svg)\n\n${formulas}\n\n- [x] $\`${sum}\`$\n- [ ] $\`\\sqrt{${sum}}\`$\n:::\n`;
/** Its line is white in the dark theme, however its style is spelt. */
const adaptiveSvg = `<svg xmlns="http://www.w3.org/2000/svg" style="color-scheme: dark light" width="200" height="100">
<path d="M 0 50 H 200" stroke-width="30" style="stroke: light-dark(black, white)"/></svg>`;
const optionsLesson = `---\ntitle: Options\nsummary: S\nlab: ping\n---\n## Look\n
:::choice{#which}\nWhich one?\n\n- [x] ![A line](images/line.svg)\n- [ ] none\n:::\n`;
const walkLesson = `---\ntitle: Walk\nsummary: S\nlab: ping\n---\n## Look\n\n::run[Start]{until=3s}\n
## Follow\n\n:::walkthrough[See it]
1. The client asks.
   - \`message ping.echo as $request\` request
2. The server answers.
   ? Which one?
   - [x] ![A line](line.svg)
   - [ ] none
   - \`reply ping.echo answering $request\` answer
:::\n`;
const fixture = setUpWindow({
	prepare({ library }) {
		cpSync(pathOf("ring"), join(library, "lessons/ring"), { recursive: true });
		mkdirSync(join(library, "lessons/drawing"));
		writeFileSync(join(library, "lessons/drawing/lesson.md"), drawingLesson);
		writeFileSync(join(library, "lessons/drawing/line.svg"), adaptiveSvg);
		cpSync(join(library, "lessons/drawing"), join(library, "lessons/walk"), { recursive: true });
		writeFileSync(join(library, "lessons/walk/lesson.md"), walkLesson);
		mkdirSync(join(library, "lessons/options/images"), { recursive: true });
		writeFileSync(join(library, "lessons/options/lesson.md"), optionsLesson);
		writeFileSync(join(library, "lessons/options/images/line.svg"), adaptiveSvg);
	},
});
const { driver } = fixture;

async function expectPicture(description: string, width: number): Promise<void> {
	const picture = driver.page.getByAltText(description);
	await expect.poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth), eventually).toBe(width);
}

async function expectFirstStep(): Promise<void> {
	await expectPicture("Three nodes in a ring", 160);
	const overline = driver.page.locator("math [style*=border-top]");
	expect(await overline.evaluate((element) => getComputedStyle(element).borderTopStyle)).toBe("solid");
}

test("a lesson shows its pictures, formulas and links", async () => {
	await driver.openLesson("A ring");
	await expectFirstStep();
	const link = driver.page.getByRole("link", { name: "the paper" });
	expect(await link.getAttribute("href")).toBe("https://example.org/paper?a=1&b=2");
	expect(await driver.axe()).toEqual([]);
});

test("the teacher's page has them, and a new assignment needs the picture that was not picked", async () => {
	const { page } = driver;
	await driver.button(/For teachers/).click();
	await page.getByRole("button", { name: /A ring$/ }).click();
	await expectFirstStep();
	await page.emulateMedia({ colorScheme: "dark" });
	const formula = decode(await page.locator(".paper math[display=block]").first().screenshot());
	expect(formula.data[(formula.width + (formula.width >> 1)) * formula.channels], "white paper").toBe(255);
	await driver.button("Make an assignment").click();
	await page.getByLabel("Title").fill("Ring");
	await page.locator("[role=dialog] input[type=file]").setInputFiles(["ring/lesson.md", "ring/ring.svg"].map(pathOf));
	await page.getByText("lesson.md, ring.svg").waitFor();
	await page.getByLabel("Different runs").fill("2");
	await driver.button("Make the assignment").click();
	await page.getByText("no file keys.png").first().waitFor();
	expect(await page.getByText("no file ring.svg").count()).toBe(0);
});

/** The sides whose colour differs from the middle, in a row above the symbols. */
async function findShadows(block: Locator): Promise<{ left: boolean; right: boolean }> {
	const { data, width, channels } = decode(await block.screenshot());
	const redAt = (x: number): number => data[(width + x) * channels]!;
	const isShaded = (x: number): boolean => Math.abs(redAt(x) - redAt(width >> 1)) > 40;
	return { left: isShaded(2), right: isShaded(width - 3) };
}

async function expectReadable(page: Page): Promise<void> {
	await page.setViewportSize({ width: 1024, height: 768 });
	await page.emulateMedia({ colorScheme: "dark" });
	const { data, width, height, channels } = decode(await page.getByAltText("A line").first().screenshot());
	const redAt = (share: number) => data[(Math.floor(height * share) * width + (width >> 1)) * channels];
	expect([redAt(0.15), redAt(0.5)]).toEqual([255, 0]);
	const overflows = await page.locator("math").evaluateAll((all) =>
		all.map((math) => {
			let box = math.closest(".formula-block") ?? math;
			while (
				box.parentElement &&
				box.getBoundingClientRect().right <= box.parentElement.getBoundingClientRect().right + 1
			)
				box = box.parentElement;
			return box.parentElement && box.outerHTML.slice(0, 80);
		}),
	);
	expect(new Set(overflows)).toEqual(new Set([null]));
	const block = page.locator(".formula-block, math[display=block]").first();
	expect(await findShadows(block)).toEqual({ left: false, right: true });
	await block.evaluate((element) => element.scrollTo(element.scrollWidth, 0));
	expect(await findShadows(block)).toEqual({ left: true, right: false });
}

test("an adaptive drawing and long formulas are readable in a small, dark window", async () => {
	await driver.openLesson("A drawing");
	await expectReadable(driver.page);
});

test("they are also readable in the teacher's page and the feedback page", async () => {
	const file = (name: string): string => join(fixture.folder, name);
	const lesson = join(fixture.library, "lessons/drawing/lesson.md");
	await runCli(["lessons", lesson, "--format", "page", "--out", file("teacher.html")]);
	await runCli(["assignment", "new", lesson, "--seeds", "1", "--out", file("a")]);
	const [assignment = "", key = ""] = readdirSync(file("a")).map((name) => file(`a/${name}`));
	writeFileSync(file("sheet.yaml"), "drawing:\n  which: 2\n");
	await runCli([
		"assignment",
		"work",
		assignment,
		"--name",
		"Ada",
		"--answers",
		file("sheet.yaml"),
		"--out",
		file("b"),
	]);
	await runCli(["mark", file("b"), "--key", key, "--out", file("marks.csv"), "--threads", "1"]);
	const feedback = readdirSync(file("marks/feedback"), { recursive: true, encoding: "utf8" });
	for (const name of ["teacher.html", `marks/feedback/${feedback.find((path) => path.endsWith(".html"))}`]) {
		const page = await driver.page.context().browser()!.newPage();
		await page.setContent(readFileSync(file(name), "utf8"));
		await expectReadable(page).finally(() => page.close());
	}
});

test("the editor turns photos upright, shrinks them and removes their metadata", async () => {
	const { page } = driver;
	const small = quarters({ width: 64, height: 32, format: "JPEG" });
	const buffers = [
		...uprightQuarters.map((_, index) => withMetadata(small, index + 1)),
		withMetadata(quarters({ width: 2_400, height: 1_800, format: "JPEG", noise: 60 }), 8),
		withMetadata(quarters({ width: 1_200, height: 800, format: "PNG", noise: 30 })),
	];
	await driver.button(/For teachers/).click();
	await page.getByRole("button", { name: /A drawing$/ }).click();
	await driver.button("Write a lesson").click();
	await driver.button("Edit a copy").click();
	const files = buffers.map((buffer, index) => ({ name: `p${index}.jpg`, mimeType: "image/jpeg", buffer }));
	await page.getByLabel("Add files…").setInputFiles([...files, { name: "IMG.HEIC", mimeType: "", buffer: small }]);
	await page.getByText("IMG.HEIC is a HEIC photo").first().waitFor();
	await driver.button(/^Save$/).click();
	await page.getByText("The lesson is saved").first().waitFor();
	const saved = files.map(({ name }) => readFileSync(join(fixture.library, "lessons/a-drawing-copy", name)));
	expect(saved.map(describePicture)).toEqual([
		...uprightQuarters.map((look, index) => `${index < 4 ? "64×32" : "32×64"} ${look}`),
		"1225×1633 GWRB",
		"1200×800 RGBW",
	]);
	expect(saved.filter((bytes) => bytes.includes(place) || bytes.includes("Exif"))).toEqual([]);
});

test("the marking screen shows the picture of a model answer", async () => {
	const { page } = driver;
	const answers = join(fixture.folder, "answers.yaml");
	const out = join(fixture.folder, "in");
	writeFileSync(answers, "ring:\n  why: They are large.\n");
	await runCli([
		"assignment",
		"work",
		pathOf("ring.assignment.json"),
		"--name",
		"Ada",
		"--answers",
		answers,
		"--out",
		out,
	]);
	await teacherList(driver).markWithKey(pathOf("ring.key.json"));
	await page
		.getByLabel("Open files…")
		.last()
		.setInputFiles(readdirSync(out).map((name) => join(out, name)));
	await expectPicture("The overlap", 900);
	await driver.button("The overlap").press("Enter");
	await page.getByRole("dialog", { name: "The overlap" }).waitFor();
});

test("a click or a key enlarges a picture, and does not select its option", async () => {
	const { page } = driver;
	await driver.openLesson("Options");
	const picture = driver.button("A line");
	const dialog = page.getByRole("dialog", { name: "A line" });
	const { width } = (await picture.boundingBox())!;
	await picture.click();
	await dialog.locator("img").click();
	expect((await dialog.locator("img").boundingBox())?.width).toBeGreaterThan(3 * width);
	expect(await driver.axe()).toEqual([]);
	for (const key of ["Space", "Enter"]) {
		await driver.keyboard.press("Escape");
		await picture.and(page.locator(":focus")).waitFor();
		await driver.keyboard.press(key);
		await dialog.waitFor();
	}
	await dialog.getByRole("button", { name: "Close" }).click();
	expect(await page.getByRole("radio", { name: "A line" }).isChecked()).toBe(false);
});

test("a picture in a walkthrough's option is enlarged without answering, and the space beside it answers", async () => {
	const { page } = driver;
	await driver.openLesson("Walk");
	const question = page.locator(".walk-question");
	for (const name of ["Start", "See it", "Next"]) await page.locator(".lesson-foot .go", { hasText: name }).click();
	await question.waitFor();
	await question.locator(".picture-button").click();
	await page.getByRole("dialog", { name: "A line" }).getByRole("button", { name: "Close" }).click();
	expect(await driver.axe()).toEqual([]);
	await question.locator(".has-picture").click({ position: { x: 15, y: 15 } });
	await question.waitFor({ state: "detached" });
});

test("the editor inserts a pasted picture, pastes text as text, and puts a picked one into its subfolder", async () => {
	const { page } = driver;
	await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
	const png = quarters({ width: 64, height: 32, format: "PNG" });
	const paste = async (texts: { readonly [type: string]: string }): Promise<void> => {
		await page.evaluate(
			({ bytes, entries }) => {
				const picture = new Blob([new Uint8Array(bytes)], { type: "image/png" });
				return navigator.clipboard.write([new ClipboardItem({ "image/png": picture, ...entries })]);
			},
			{ bytes: [...png], entries: texts },
		);
		await driver.keyboard.press("ControlOrMeta+V");
	};
	await driver.button(/For teachers/).click();
	await page.getByRole("button", { name: /Options$/ }).click();
	await driver.button("Write a lesson").click();
	await driver.button("Edit a copy").click();
	await page.locator(".cm-line", { hasText: "Which one?" }).click();
	await paste({ "text/plain": " ![Picked](Bilder/Größe.png)", "text/html": "<p>From a document</p>" });
	await driver.button(/no file Bilder\/Größe.png/).waitFor();
	await paste({});
	await expectPicture("Describe the picture", 64);
	await driver.keyboard.type("Pasted");
	const name = "Größe.png".normalize("NFD");
	await page.getByLabel("Add files…").setInputFiles({ name, mimeType: "image/png", buffer: png });
	await expectPicture("Picked", 64);
	await driver.button(/^Save$/).click();
	await page.getByText("The lesson is saved").first().waitFor();
	const folder = join(fixture.library, "lessons/options-copy");
	const [, pasted] = /Größe.png\)\n\n!\[Pasted\]\((.*)\)/.exec(readFileSync(join(folder, "lesson.md"), "utf8"))!;
	const saved = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((path) => path.includes("."));
	expect(saved.toSorted()).toEqual([join("Bilder", "Größe.png"), join("images", "line.svg"), "lesson.md", pasted]);
});

test("the browser displays exactly the SVG samples that the lesson's check accepts", async () => {
	const samples = Object.entries({ ...displayedSvgs, ...brokenSvgs });
	const displayed = await driver.page.evaluate(
		async (files) => {
			const names = [];
			for (const { name, base64 } of files) {
				const image = Object.assign(new Image(), { src: `data:image/svg+xml;base64,${base64}` });
				names.push(
					await image.decode().then(
						() => [name],
						() => [],
					),
				);
			}
			return names.flat();
		},
		samples.map(([name, svg]) => ({ name, base64: Buffer.from(svg).toString("base64") })),
	);
	expect(displayed).toEqual(Object.keys(displayedSvgs));
});
