/** The start page: its first screen with any history, its search, and the optional entries of the path. */
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { courseJson } from "../../../src/teaching/course/course.ts";
import { recordPing } from "../../support/sessions/ping-session.ts";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";
import { CourseAuthor, quizLesson } from "../../support/teaching/course.ts";
import { startDeclaredRun } from "./declared-run.ts";
import { Student } from "./student.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;
const longName = "A very long name that a student gave to this piece of work in the third week";
const student = new Student(driver, "mouse");

async function expectFirstScreen(history: string, mainButton: RegExp): Promise<void> {
	const { page } = driver;
	const links = [
		"Use one computer",
		"Break a cluster",
		"Explore all labs",
		"Exercises",
		"Design tasks",
		"Build a lab",
		"For teachers",
	];
	const targets = [
		page.getByText(/^Quorate simulates/),
		page.getByRole("searchbox"),
		page.locator(".card.next", { has: driver.button(mainButton) }).first(),
		...(await page.locator(".recent .session").all()),
		...links.map((name) => driver.button(new RegExp(`^${name}`))),
	];
	for (const viewport of [
		{ width: 1024, height: 768 },
		{ width: 1280, height: 720 },
	]) {
		await page.setViewportSize(viewport);
		await page.evaluate("document.querySelector('main').scrollTo(0, 0)");
		for (const target of targets) {
			const { x, y, width, height } = (await target.boundingBox())!;
			const isVisible = x >= 0 && y >= 0 && x + width <= viewport.width && y + height <= viewport.height;
			expect.soft(isVisible, `${history}, ${viewport.width} px: ${target} ends at ${y + height}`).toBe(true);
		}
	}
}

const drop = (json: string) => driver.drop({ name: "a.json", bytes: Buffer.from(json) }, "main");

test("the one computer is offered above Raft, and is the first lab", async () => {
	await driver.button("Use one computer").waitFor();
	const offers = await driver.page.locator(".shelf-play button").all();
	const [upper, lower] = await Promise.all(offers.map((offer) => offer.boundingBox()));
	expect(await offers[0]?.innerText()).toBe("Use one computer");
	expect(upper!.y).toBeLessThan(lower!.y);
	await driver.button("Break a cluster").click();
	await driver.page.getByRole("heading", { name: "Consensus with Raft" }).waitFor();
	await driver.toLabs();
	expect(
		await driver
			.button(/^Free play: /)
			.first()
			.getAttribute("aria-label"),
	).toBe("Free play: One computer");
});

test("the first screen has the next lesson, free play, own work and the teacher's entry, with any history", async () => {
	const { page } = driver;
	const { client, library, folder } = fixture;
	await expectFirstScreen("no history", /^Start$/);

	recordPing(join(folder, "ping.quorate"));
	const document = { text: "title: x", guide: "", encoding: "utf-8", hasBom: false, base: null } as const;
	for (const index of [1, 2, 3, 4]) {
		copyFileSync(join(folder, "ping.quorate"), join(library, `${longName} ${index}.quorate`));
		await client.call("drafts.write", { draft: `draft-number-${index}`, version: null, title: longName, document });
		await drop(JSON.stringify((await makeTestAssignment({ title: `${longName} ${index}`, seeds: 1 })).assignment));
		await page.getByRole("heading", { name: `${longName} ${index}` }).waitFor();
		await page.locator(".home").click();
	}
	await startDeclaredRun(client, { lab: "front-door", freePlay: true });
	await driver.openLesson("Quorum");
	await page.locator(".lesson-foot .go").click();
	await page.getByText(/^Step 2 of/).waitFor();
	await page.locator(".home").click();
	await fixture.lab.reload();
	await driver.button("Show all 5 sessions").waitFor();
	expect(await page.locator(".recent .session").count()).toBe(3);
	await page.getByRole("region", { name: "Unsaved drafts" }).waitFor();
	await expectFirstScreen("sessions, drafts, assignments and a live run", /^Continue$/);

	const author = new CourseAuthor(join(folder, "teacher"));
	author.plans.edit(author.course, { kind: "rename", title: longName });
	author.add("lab", "ping");
	await drop(courseJson(author.publish()));
	await page.getByText(/^Edition 1/).waitFor();
	await expectFirstScreen("a course without lessons", /^Continue$/);
	author.addLesson("quiz", quizLesson.replace("One question.", `${longName}. `.repeat(12)));
	for (const id of ["raft", "gossip", "caches"]) author.add("lesson", id);
	await drop(courseJson(author.publish()));
	await page.getByText(/^Edition 2/).waitFor();
	await expectFirstScreen("a course", /^Start$/);

	await page.evaluate("sessionStorage.clear()");
	await fixture.lab.reload();
	await expectFirstScreen("a returning learner", /^Continue/);
});

test("the search works by keyboard, says why a result matches, and leaves out closed items", async () => {
	const { page, keyboard } = driver;
	const field = page.getByRole("searchbox");
	const results = page.getByRole("navigation", { name: "Search results" }).getByRole("listitem");
	const focusedText = () => page.locator(":focus").innerText();
	await field.pressSequentially("HDFS");
	expect(await results.first().innerText()).toMatch(/^Replication across regions\s+Lab.*Key term: HDFS$/s);
	expect((await results.allInnerTexts()).join("\n")).toMatch(/^Files on cheap drives\s+Lesson 10/m);
	expect(await page.locator("search [role=status]").textContent()).toBe(`${await results.count()} results`);
	expect(await driver.axe()).toEqual([]);
	for (const key of ["ArrowDown", "ArrowDown", "ArrowUp"]) await keyboard.press(key);
	expect(await focusedText()).toContain("Replication across regions");
	await keyboard.press("Escape");
	await page.getByRole("navigation", { name: "Lessons" }).waitFor();
	await keyboard.type("zebra");
	await page.getByRole("status").filter({ hasText: "Nothing matches." }).waitFor();
	await field.fill("paxso");
	for (const key of ["ArrowDown", "Enter"]) await keyboard.press(key);
	await expect.poll(() => field.inputValue()).toBe("paxos");
	expect(await results.first().textContent()).toContain("Paxos");

	const author = new CourseAuthor(join(fixture.folder, "teacher"));
	author.addLesson("later", quizLesson.replace("Quiz", "HDFS quiz"));
	author.add("lesson", "files-on-cheap-drives");
	for (const id of ["later", "files-on-cheap-drives"]) author.schedule("lesson", id, "2099-02-01T09:00+01:00");
	await field.fill("HDFS");
	const closedLesson = results.filter({ hasText: "Files on cheap drives" });
	await closedLesson.waitFor();
	await drop(courseJson(author.publish()));
	await closedLesson.waitFor({ state: "detached" });
	await results.first().waitFor();
	expect((await results.allInnerTexts()).join()).not.toMatch(/quiz|cheap drives/);

	await field.fill("split brain");
	await keyboard.press("Enter");
	await page.locator(".lab").getByText("server-1").first().waitFor();
});

test("the search finds a session by a note, and opens it at that note", async () => {
	const { page, keyboard } = driver;
	const session = await startDeclaredRun(fixture.client, { lab: "front-door", time: "900ms" });
	const note = { session, branch: 0, eventIndex: -1, pin: { atUs: 400_000, node: -1 } };
	await fixture.client.call("notes.add", { ...note, text: "Here the <b>zebra</b> takes over" });
	await page.locator(".recent .session").waitFor();
	await page.getByRole("searchbox").fill("takes over");
	await page.getByRole("heading", { name: "More lessons and labs" }).waitFor();
	const row = (await page.locator(".found .session").boundingBox())!;
	expect(row.y + row.height).toBeLessThan(720);
	await page.getByRole("searchbox").fill("Zebra takes");
	await page
		.getByRole("navigation", { name: "Search results" })
		.getByText("Here the <b>zebra</b> takes over")
		.waitFor();
	await page.locator("search [role=status]", { hasText: /^1 result$/ }).waitFor();
	expect(await driver.axe()).toEqual([]);
	for (const key of ["ArrowDown", "Enter"]) await keyboard.press(key);
	await page.locator(".side").getByText("Here the <b>zebra</b> takes over").waitFor();
	await page
		.getByRole("timer")
		.filter({ hasText: /0:00\.4/ })
		.waitFor();
});

test("an exercise follows its lesson on the path and on the summary, and is not the next lesson", async () => {
	const { page } = driver;
	// The student waits for a hint.
	await page.clock.install();
	await page.locator(".stop").first().waitFor();
	const stops = await page.locator(".stop").allInnerTexts();
	expect(stops.slice(3, 6).join("|")).toMatch(/^4\s+Which event.*\|Lamport clocks\s+Optional program.*\|5\s+The load/s);
	await student.learn(readCachedLesson("which-event-came-first").lesson);
	await driver.button("Try the extra part: The limits of counting").waitFor();
	await driver.button("Next lesson: The load balancer").waitFor();
	await driver.button("Programming exercise: Lamport clocks").click();
	await page.locator(".workbench").waitFor();
	await page.locator(".home").click();
	await page.getByText(`1 of ${stops.filter((text) => /^\d/.test(text)).length} lessons done`).waitFor();
});

test("the exam practice opens directly, and does not finish its lesson", async () => {
	const { page } = driver;
	await driver
		.button(/^Exam practice/)
		.first()
		.click();
	await driver.button("Work without a name").click();
	await page.getByRole("heading", { name: "Exam practice" }).waitFor();
	expect(await page.locator(".lesson-pending").count()).toBe(0);
	await page.locator(".home").click();
	await page.getByText(/^0 of \d+ lessons done/).waitFor();
	await driver.button("Continue").click();
	await page.getByRole("heading", { name: "A shop", exact: true }).waitFor();
});
