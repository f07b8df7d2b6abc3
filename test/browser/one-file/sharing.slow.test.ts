/** The window in the one-file page: what it leaves out, its replays, and a course inside it. */

import { readFileSync, writeFileSync } from "node:fs";
import { unzipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import { makeCoursePage } from "../../../src/main/teaching/course/course-page.ts";
import { listLessons } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { recogniseFile } from "../../../src/shared/text/file-kind.ts";
import { decodeGif } from "../../support/exports/gif.ts";
import { record, runCli } from "../../support/hosts/command-line.ts";
import { CourseAuthor, quizLesson } from "../../support/teaching/course.ts";
import { chooseExport, exportAs } from "../e2e/export-dialog.ts";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpPage } from "./page-fixture.ts";

const fixture = setUpPage();
const { driver, open } = fixture;
const { saveButton } = teacherList(driver);
const pythonSession = "test/fixtures/sessions/python/nodes.quorate";

test("the page has Help, hides the lab that it cannot run, and says what an opened session needs", async () => {
	const lab = await open();
	const { page } = lab;
	await driver.button("About this page").click();
	await page.getByRole("heading", { name: "Keep your work" }).waitFor();
	await driver.button("Contents").click();
	await page.getByText("Licences of the libraries").click();
	await page.getByRole("link", { name: "Your first experiment" }).first().click();
	const picture = page.locator("img.when-light").first();
	await picture.scrollIntoViewIfNeeded();
	await picture.evaluate((image) => (image as unknown as { decode(): Promise<void> }).decode());
	await driver.button("Close Help").click();
	await driver.toLabs();
	await page.getByText(/^ping ·/).waitFor();
	expect(await page.getByText(/^misbehaving ·/).count()).toBe(0);
	await lab.chooseFile(pythonSession, () => driver.button("Open a file…").click());
	await page
		.getByText(/This run needs Python/)
		.first()
		.waitFor();
	await chooseExport(page, "replay");
	await page
		.getByRole("dialog")
		.getByText(/This run needs Python/)
		.waitFor();
});

test("the page saves a clip of a live run", async () => {
	const lab = await open();
	await driver.start("ping", "Start paused");
	await driver.runUntil("1s");
	const { frames } = decodeGif(readFileSync(await lab.saveFile(() => exportAs(lab.page, "gif"))));
	expect(frames.length).toBeGreaterThan(30);
});

test("the replay of a live run explains and branches in a sandboxed frame, and stores nothing", async () => {
	const lab = await open();
	await driver.start("ping", "Start paused");
	await driver.runUntil("100ms");
	await driver.command("crash server-1");
	await driver.runUntil("3s");
	const html = readFileSync(await lab.saveFile(() => exportAs(lab.page, "replay")), "utf8");
	writeFileSync(fixture.folder.file("replay.html"), html);

	// The first tab still holds the storage, so a replay that used it would wait.
	const replay = await open(html);
	await replay.page.getByText("Replay", { exact: true }).waitFor();
	// The recording of a live run ends with its last event.
	await driver.clockAt(/2\.500/).waitFor();
	await replay.page.keyboard.press("Home");
	await driver.command("crash client-1");
	await replay.page
		.getByText(/New branch created/)
		.first()
		.waitFor();
	await replay.reload();
	await replay.page.getByText("Replay", { exact: true }).waitFor();
	await replay.close();
	await lab.close();

	const { page } = await open('<iframe sandbox="allow-scripts" src="replay.html" width="1240" height="680"></iframe>');
	const frame = page.frameLocator("iframe");
	await frame.getByText("Replay", { exact: true }).click();
	await page.keyboard.press("End");
	await frame.getByRole("button", { name: "Show why" }).click();
	await frame
		.getByText(/This fault was needed for/)
		.first()
		.waitFor();
	await page.keyboard.press("Home");
	await page.keyboard.press("/");
	await frame.getByRole("combobox", { name: "Command" }).fill("crash client-1");
	await page.keyboard.press("Enter");
	await frame
		.getByText(/New branch created/)
		.first()
		.waitFor();
});

test("a replay opens at --at in --branch, or at the end of a shorter branch", async () => {
	const [session, out] = [fixture.folder.file("ping.quorate"), fixture.folder.file("replay.html")];
	await record(session, ["ping", "--until", "2s"]);
	await runCli(["run", "--fork", session, "--from", "1s", "--at", "1500ms crash client-1", "--until", "4s"]);
	for (const [branch, clock] of Object.entries({ 0: /2\.000/, 1: /3\.000/ })) {
		await runCli(["export", session, "--format", "replay", "--out", out, "--force", "--branch", branch, "--at", "3s"]);
		const replay = await open(readFileSync(out, "utf8"));
		await driver.clockAt(clock).waitFor();
		await replay.close();
	}
});

test("a replay offers to watch from the start, and a clicker moves from note to note", async () => {
	const [session, out] = [fixture.folder.file("notes.quorate"), fixture.folder.file("replay.html")];
	await record(session, ["ping", "--at", "1s crash server-1", "--until", "3s"]);
	const writer = SessionWriter.open(session);
	for (const [atUs, text] of [
		[500_000, "All is well."],
		[1_200_000, "The server is down."],
	] as const)
		writer.annotations.addNote({ branch: 0, eventIndex: -1, wallMs: 0, text, pin: { atUs, node: 0 } });
	writer.close();
	await runCli(["export", session, "--format", "replay", "--notes", "--out", out, "--force"]);

	const { page } = await open(readFileSync(out, "utf8"));
	await driver.button("Watch from the start").click();
	await page.locator(".stop-text", { hasText: "Note 1 of 2: All is well." }).waitFor({ state: "attached" });
	await page.keyboard.press("PageDown");
	await page.locator(".stop-text", { hasText: "Note 2 of 2: The server is down." }).waitFor({ state: "attached" });
	await driver.clockAt("00:01.200000").waitFor();
});

test("after a restart, the session list offers no way to a replay of a fault that is still hidden", async () => {
	const session = fixture.folder.file("hidden.quorate");
	await record(session, ["shopping-cart", "--at", "100ms to 200ms crash one of web-*", "--until", "300ms"]);
	const lab = await open();
	await driver.openLesson("Review");
	await lab.page.locator(".lesson-foot .go").click();
	await lab.page
		.getByText(/^Step 2/)
		.first()
		.waitFor();
	await lab.page.goBack();
	await lab.chooseFile(session, () => driver.button("Open a file…").click());
	await lab.page
		.getByText(/asks you to find a hidden fault/)
		.first()
		.waitFor();
	await lab.close();

	const { page } = await open();
	await driver.toLabs();
	await page.locator(".session-open").click();
	await page
		.getByText(/asks you to find a hidden fault/)
		.first()
		.waitFor();
	expect(await driver.button("Export…").count()).toBe(0);
});

test("a teacher saves a course as a page without the teachers' tools", async () => {
	const lab = await open();
	await driver.button(/^For teachers/).click();
	await driver.button("Make a course").click();
	await lab.page.getByLabel("Title of the course").fill("</script><b>Networks");
	await lab.page.getByRole("checkbox").first().check();
	await driver.button("Publish").click();
	await lab.page.getByLabel("A web page").check();
	const html = readFileSync(await lab.saveFile(() => saveButton("Save the page…").click()), "utf8");
	await lab.close();
	const { page } = await open(html);
	await page.getByRole("heading", { name: "</script><b>Networks" }).waitFor();
	expect(await driver.button(/^For teachers/).count()).toBe(0);
});

test("a teacher saves a course for a learning platform, and then sees its settings", async () => {
	const lab = await open();
	await driver.button(/^For teachers/).click();
	await driver.button("Make a course").click();
	await lab.page.getByLabel("Title of the course").fill("Networks");
	await lab.page.getByRole("checkbox").first().check();
	await driver.button("Publish").click();
	await lab.page.getByLabel("A SCORM package").check();
	expect(await lab.page.getByLabel("Tell the platform").isChecked()).toBe(false);
	await lab.page.getByLabel("Tell the platform").check();
	const zip = readFileSync(await lab.saveFile(() => saveButton("Save the package…").click()));
	expect(recogniseFile(zip)).toBe("scormPackage");
	await lab.page
		.getByRole("dialog")
		.getByRole("row", { name: /Number of attempts 1 attempt/ })
		.waitFor();
	expect(await driver.axe()).toEqual([]);
	await lab.page.keyboard.press("Escape");
	await driver.button("Publish").click();
	await saveButton("Save the package…").waitFor();
	await lab.page.getByRole("checkbox", { name: /^Tell the platform/, checked: true }).waitFor();
});

test("work survives when a newer edition replaces the page", async () => {
	const author = new CourseAuthor(fixture.folder.file("library"));
	const openEdition = () => open(Buffer.from(makeCoursePage(author.publish(), { areAnswersOff: false })).toString());
	author.addLesson("quiz", quizLesson);
	const first = await openEdition();
	await driver.button("Open lesson “Quiz”").click();
	await driver.button("Work without a name").click();
	await first.page.getByText("three", { exact: true }).click();
	await driver.button(/^Check/).click();
	await driver.button("Go to the next step").waitFor();
	await first.page.goBack();
	await first.saveFile(() => driver.button("Download progress").click());
	await first.close();

	author.addLesson("quiz", quizLesson.replace("title: Quiz", "title: Majorities"));
	author.add("lesson", "misbehaving");
	author.add("lesson", "raft");
	const { page } = await openEdition();
	await page.getByText("Edition 2").waitFor();
	await page.getByText(/This lesson needs a thread for each node/).waitFor();
	await page.getByText(/^Lesson 3 ·/).waitFor();
	await driver.button("Continue without a name").click();
	await driver.button("Open lesson “Majorities”").click();
	await driver.button("Go to the next step").waitFor();
});

test("a page whose course has diverged from the stored one says so, and switches with one click", async () => {
	const author = new CourseAuthor(fixture.folder.file("diverged"));
	const openEdition = () => open(Buffer.from(makeCoursePage(author.publish(), { areAnswersOff: false })).toString());
	author.addLesson("quiz", quizLesson);
	author.publish();
	author.add("lab", "ping");
	const first = await openEdition();
	await first.page.getByText("Edition 2").waitFor();
	await first.close();

	author.plans.takeBack(author.course, 2);
	author.drop("lab", "ping");
	author.addLesson("quiz", quizLesson.replace("title: Quiz", "title: Majorities"));
	author.publish();
	author.add("lab", "front-door");
	const { page } = await openEdition();
	await page.getByText(/You are on edition 2 of “Networks”, but .* a different edition, number 3/).waitFor();
	expect(await driver.axe()).toEqual([]);
	await driver.button("Switch to that edition").click();
	await driver.button("Open lesson “Majorities”").waitFor();
	expect(await driver.button("Switch to that edition").count()).toBe(0);
});

test("the lesson after a hidden one keeps its number", async () => {
	const lessons = listLessons("en").lessons.filter(({ isExercise }) => !isExercise);
	const index = lessons.findIndex(({ id }) => id === "misbehaving") + 1;
	const title = lessons[index]?.title ?? "";
	const { page } = await open();
	expect(await page.locator(".stop", { hasText: title }).locator("b").textContent()).toBe(`${index + 1}`);
	expect(await page.locator(".stop b").allTextContents()).not.toContain(`${index}`);
	await driver.button(/^For teachers/).click();
	await driver.button(`${index + 1} ${title}`).waitFor();
	await page.goBack();
	await driver.openLesson(title);
	await page.getByRole("heading", { name: `${index + 1}. ${title}` }).waitFor();
});

test("a lesson that is exported from the page opens again with its files", async () => {
	const lab = await open();
	const { page } = lab;
	await driver.button(/^For teachers/).click();
	await driver.button("Write a lesson").click();
	await page.getByLabel("A copy of a lesson").selectOption("exercise-register");
	await driver.button("Edit a copy").click();
	const archive = unzipSync(readFileSync(await lab.saveFile(() => driver.button("Export lesson…").click())));
	await page.goBack();
	await driver.button("Edit a copy").waitFor();
	const [source = [], ...files] = Object.entries(archive).map(([path, bytes]) => ({
		name: path.replace(/^.*\//, ""),
		mimeType: "text/plain",
		buffer: Buffer.from(bytes),
	}));
	await page.locator("input[type=file]").setInputFiles(source);
	await page.getByLabel("Add files…").setInputFiles(files);
	await page.getByText("Preview, not saved").waitFor();
});
