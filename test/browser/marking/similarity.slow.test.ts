import { existsSync, readFileSync, rmSync } from "node:fs";
import { zipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { renderSimilarityPage } from "../../../src/main/teaching/marking/similarity-page.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { testLab } from "../../support/hosts/lab-window.ts";
import { writeExercise } from "../../support/teaching/exercise.ts";
import { buildHandIn, Course, key, moodlePath } from "../../teaching/marking/course.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();

const counter = `export default function (node) {
  const blockSize = 100;
  let next = 0;
  let limit = 0;
  async function reserveBlock() {
    // after a crash we cannot know
    next = (await node.disk.get("limit")) ?? 0;
    await node.disk.put("limit", next + blockSize);
    await node.disk.sync();
    limit = next + blockSize;
  }
  let reserved = reserveBlock();
  node.on("next", async () => {
    await reserved;
    const value = ++next;
    if (next === limit) reserved = reserveBlock();
    return { value };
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
	await runCli([
		"assignment",
		"new",
		writeExercise(course.path),
		"--title",
		"Counter",
		"--seeds",
		"1",
		"--out",
		course.path,
	]);
	course.write("mine.js", counter);
	const answers = course.write("a.yaml", "rising:\n  counter: ./mine.js\n");
	const work = ["assignment", "work", course.file("counter.assignment.json"), "--answers", answers];
	for (const name of ["Ana Ruiz", "Ben Okoro"]) await runCli([...work, "--name", name, "--out", course.file("in")]);
	const paths = ["--key", course.file("counter.key.json"), "--out", course.file("marks.csv")];
	const { out } = await runCli(["mark", course.file("in"), ...paths, "--threads", "1"]);
	expect(out).toContain("SIMILAR Ana Ruiz and Ben Okoro: Identical programs for rising/counter.");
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
		const uploadBytes = async (name: string, part: Uint8Array): Promise<string> => {
			const { upload } = await client.call("uploads.begin", { name, bytes: part.length });
			await client.call("uploads.part", { upload, part });
			return upload;
		};
		const keyUpload = await uploadBytes("key.json", Buffer.from(JSON.stringify(key)));
		const { assignment, title } = await client.call("teaching.openKey", { upload: keyUpload });
		for (const [path, part] of Object.entries(copies)) {
			const upload = await uploadBytes(path, part);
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
	await teacherList(driver).markWithKey(key);
	await chooseFile("Open files…", "class.zip", zipSync(copies));
	await driver.button("Similar answers (1)").click();
	const side = (name: string) => page.getByRole("dialog").getByRole("region", { name });
	expect(await side("Ana Ruiz").textContent()).toBe(story);
	expect(await side("Ben Okoro").locator("mark").first().textContent()).toMatch(/^Picture a pigeon/);
	expect(await driver.axe()).toEqual([]);
	await page.keyboard.press("Escape");
	await driver.button("Similar answers (1)").and(page.locator(":focus")).waitFor();
});
