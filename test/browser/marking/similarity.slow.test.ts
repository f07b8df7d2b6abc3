import { existsSync, readFileSync, rmSync } from "node:fs";
import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { renderSimilarityPage } from "../../../src/main/marking/similarity-page.ts";
import { runCli } from "../../support/command-line.ts";
import { testLab } from "../../support/lab-window.ts";
import { buildHandIn, Course, key, moodlePath } from "../../teaching/marking/course.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();

const shop = `export default function (node) {
  const seen = new Map();
  async function once(id, p) {
    // after a crash we cannot know
    if ((await node.disk.get(id)) !== undefined) return { receipt: null };
    await node.disk.put(id, 1);
    await node.disk.sync();
    const r = await node.call("bank", "charge", p, "400ms");
    return { receipt: r.ok ? r.body.receipt : null };
  }
  node.on("pay", ({ customer, number, amount }) => {
    const id = customer + "/" + number;
    if (!seen.has(id)) seen.set(id, once(id, { customer, number, amount }));
    return seen.get(id);
  });
}
`;
const story =
	"Picture a pigeon <script>alert(1)</script> flying across the valley: it needs an afternoon to get there, and another afternoon to bring my letter home.";
const copies = {
	"ana.quorate": buildHandIn("Ana Ruiz", { why: story }),
	"ben.quorate": buildHandIn("Ben Okoro", { why: `Well. ${story}` }),
	"cleo.quorate": buildHandIn("Cleo Varga"),
};
const pagePath = "marks/similar-answers.html";

test("two students with the same program are pointed out to the teacher only, and keep their points", async () => {
	const course = new Course();
	await runCli(["assignment", "new", "exercise-at-most-once", "--title", "Shop", "--seeds", "1", "--out", course.path]);
	course.write("shop.js", shop);
	const answers = course.write("a.yaml", "exercise-at-most-once:\n  at-most-once: ./shop.js\n");
	const work = ["assignment", "work", course.file("shop.assignment.json"), "--answers", answers];
	for (const name of ["Ana Ruiz", "Ben Okoro"]) await runCli([...work, "--name", name, "--out", course.file("in")]);
	const paths = ["--key", course.file("shop.key.json"), "--out", course.file("marks.csv")];
	const { out } = await runCli(["mark", course.file("in"), ...paths, "--threads", "1"]);
	expect(out).toContain("SIMILAR Ana Ruiz and Ben Okoro: Identical programs for exercise-at-most-once/at-most-once.");
	expect(course.read(pagePath).match(/after a crash we cannot know/g)).toHaveLength(2);
	expect(course.columns(["points"])).toEqual(["2", "2"]);
	expect([course.read("marks.csv"), ...course.pages()].join()).not.toMatch(/similar|identical/i);
});

test("the page shows answers as text, is not taken for a hand-in, and forgets a withdrawn pair", async () => {
	const course = new Course(copies);
	const flags = { out: "in/marks.csv" };
	await course.mark(flags);
	expect(course.read(`in/${pagePath}`)).toContain("<mark>");
	expect(course.read(`in/${pagePath}`)).not.toContain("<script");
	rmSync(course.file("in/ben.quorate"));
	const printed = await course.mark(flags);
	expect(printed).toContain("2 files (2 marked)");
	expect(printed + course.read(`in/${pagePath}`)).not.toMatch(/SIMILAR|Okoro|pigeon/);
});

test("a class without similar answers gets no page", async () => {
	const course = new Course({ "a.quorate": buildHandIn("Ana Ruiz"), "b.quorate": buildHandIn("Ben Okoro") });
	expect(await course.mark()).not.toMatch(/similar/i);
	expect(existsSync(course.file(pagePath))).toBe(false);
});

test("under anonymous marking, a pair shows no name, not even that in a signature", async () => {
	const course = new Course({
		[moodlePath("Participant", 1, "Ruiz.quorate")]: buildHandIn("Ana Ruiz", { why: `${story} Ana Ruiz` }),
		[moodlePath("Participant", 2, "Okoro.quorate")]: copies["ben.quorate"],
	});
	const printed = await course.mark();
	expect(printed).toContain("SIMILAR Participant 1 and Participant 2");
	expect(printed + course.read(pagePath)).not.toMatch(/Ruiz|Okoro/);
});

test("the window's service reports the same pairs as the command line, and saves a mark meanwhile", async () => {
	const course = new Course(copies);
	await course.mark();
	const lab = testLab();
	try {
		const client = lab.connectClient();
		const { assignment, title } = await client.call("marking.open", { key: JSON.stringify(key) });
		for (const [path, part] of Object.entries(copies)) {
			const { upload } = await client.call("uploads.begin", { name: path, bytes: part.length });
			await client.call("uploads.part", { upload, part });
			await client.call("marking.add", { assignment, upload, path, download: "first" });
		}
		await client.call("marking.run", { assignment });
		const comparing = client.call("marking.similarAnswers", { assignment });
		const saving = client.call("marking.save", { assignment, changes: [] });
		expect(await Promise.race([comparing, saving])).toHaveProperty("marks");
		expect(renderSimilarityPage(await comparing, title)).toBe(readFileSync(course.file(pagePath), "utf8"));
	} finally {
		await lab.close();
	}
});

test("the window counts the pairs, and shows one side by side with its matching passages", async () => {
	const { driver } = fixture;
	const { page } = driver;
	const chooseFile = (label: string, name: string, content: Uint8Array | string) =>
		page
			.getByLabel(label)
			.last()
			.setInputFiles({ name, mimeType: "", buffer: Buffer.from(content) });
	await driver.button(/For teachers/).click();
	await driver.button("Mark hand-ins").click();
	await chooseFile("Open the key…", "key.json", JSON.stringify(key));
	await chooseFile("Open files…", "class.zip", zipSync(copies));
	await driver.button("Similar answers (1)").click();
	const side = (name: string) => page.getByRole("dialog").getByRole("region", { name });
	expect(await side("Ana Ruiz").textContent()).toBe(story);
	expect(await side("Ben Okoro").locator("mark").first().textContent()).toMatch(/^Picture a pigeon/);
	expect(await driver.axe()).toEqual([]);
	await page.keyboard.press("Escape");
	await driver.button("Similar answers (1)").and(page.locator(":focus")).waitFor();
});
