/** A course's own storage, and its SCORM package in a player with the scorm-again runtime. */
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { Frame, Page } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { makeCoursePage } from "../../../src/main/teaching/course/course-page.ts";
import { required } from "../../../src/shared/errors.ts";
import { readCourse } from "../../../src/teaching/course/course.ts";
import { readReleaseArchive } from "../../support/hosts/release-archive.ts";
import { CourseAuthor, quizLesson } from "../../support/teaching/course.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpPage } from "./page-fixture.ts";
import { restoreStorage } from "./storage-dump.ts";

const fixture = setUpPage();
const runtime = readFileSync(createRequire(import.meta.url).resolve("scorm-again/scorm2004/min"), "utf8");
const released = readReleaseArchive("6c8c6553");
const releasedStorage = new TextDecoder().decode(released["browser/storage.json"]);
const releasedCourse = "0123456789abcdef";
const releasedName = "Student A";

type Options = Parameters<typeof makeCoursePage>[1];

function coursePage(id: string, platform?: Options["platform"]): string {
	const author = new CourseAuthor(fixture.folder.file(id), id);
	author.plans.edit(id, { kind: "rename", title: `Course ${id[0]}` });
	author.addLesson("quiz", quizLesson);
	return Buffer.from(makeCoursePage(author.publish(), { areAnswersOff: true, platform })).toString();
}

interface Player {
	readonly origin: string;
	/** The committed `cmi` of each account. */
	readonly stored: Map<string, { suspend_data?: string; completion_status?: string }>;
	isLoggedIn: boolean;
	mode: "normal" | "review";
}

/** Serves `/play/NAME`, for the student with that name, on loopback. */
async function startPlayer(sco: string): Promise<Player> {
	const server = createServer(async (request, response) => {
		const [, route, account = ""] = decodeURIComponent(request.url ?? "").split("/");
		if (route === "commit") {
			const { cmi } = JSON.parse(await text(request));
			if (player.isLoggedIn) player.stored.set(account, cmi);
			response.end(JSON.stringify({ result: player.isLoggedIn, errorCode: player.isLoggedIn ? 0 : 391 }));
			return;
		}
		const { suspend_data = "", completion_status = "unknown" } = player.stored.get(account) ?? {};
		const cmi = { learner_id: account, learner_name: account, suspend_data, completion_status, mode: player.mode };
		const playerPage = `<!doctype html><link rel="icon" href="data:,"><script>${runtime}</script><script>
			window.API_1484_11 = new Scorm2004API({ lmsCommitUrl: "/commit/${account}", logLevel: 5 });
			API_1484_11.loadFromJSON(${JSON.stringify({ cmi })});
			</script><body style="margin: 0; overflow: hidden">
			<iframe name="sco" src="/sco" style="border: 0; width: 100vw; height: 100vh"></iframe>`;
		response.setHeader("content-type", "text/html; charset=utf-8");
		response.end({ play: playerPage, sco }[route ?? ""] ?? "");
	});
	await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
	onTestFinished(() => void server.close().closeAllConnections());
	const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
	const player: Player = { origin, stored: new Map(), isLoggedIn: true, mode: "normal" };
	fixture.allowRequestsTo(origin);
	return player;
}

async function play(page: Page, { origin }: Player, name: string): Promise<Frame> {
	await page.goto(`${origin}/play/${name}`);
	const frame = required(page.frame("sco"), "the package's frame");
	await frame.getByRole("heading", { name: "Course 1" }).waitFor();
	return frame;
}

const press = (within: Frame | Page, name: string | RegExp): Promise<void> =>
	within.getByRole("button", { name }).click();

async function answerQuiz(within: Frame | Page): Promise<void> {
	await within.getByText("three", { exact: true }).click();
	await press(within, /^Check/);
	await within.getByRole("button", { name: "Go to the next step" }).waitFor();
}

test("two students share a browser, and one continues elsewhere, offline and logged out", async () => {
	const player = await startPlayer(coursePage("1".repeat(16), { reportsCompletion: true }));
	const { page, saveFile } = await fixture.open("");
	let frame = await play(page, player, "Student, First");
	await frame.getByText("First Student", { exact: true }).waitFor();
	await press(frame, "Open lesson “Quiz”");
	await answerQuiz(frame);
	const first = () => player.stored.get("Student, First");
	await expect.poll(() => first()?.suspend_data, eventually).toMatch(/^quorate:1:/);
	expect(first()?.completion_status).toBe("incomplete");

	frame = await play(page, player, "Student, Second");
	await frame.getByText("Second Student", { exact: true }).waitFor();
	expect(await frame.locator("[data-platform-status]").getAttribute("data-platform-status")).toBe("noWork");
	expect(await frame.locator("body").innerText()).not.toContain("First");

	// Another origin has another storage, as another device does.
	const elsewhere = { ...player, origin: player.origin.replace("127.0.0.1", "localhost") };
	fixture.allowRequestsTo(elsewhere.origin);
	frame = await play(page, elsewhere, "Student, First");
	await press(frame, "Open lesson “Quiz”");
	await page.context().setOffline(true);
	await press(frame, "Go to the next step");
	await frame.getByText("You are offline.").waitFor();
	player.isLoggedIn = false;
	await page.context().setOffline(false);
	await frame.getByText("did not accept your work").waitFor();
	const file = await saveFile(() => press(frame, "Download progress"));
	expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject({ people: ["First Student"], lessons: [{}] });

	player.isLoggedIn = true;
	await press(frame, /^Finish/);
	await frame.getByText("did not accept your work").waitFor({ state: "detached" });
	await expect.poll(() => first()?.completion_status, eventually).toBe("completed");
});

test("finishing removes a student's work from the browser, and leaves the platform its copy", async () => {
	const player = await startPlayer(coursePage("1".repeat(16), { reportsCompletion: false }));
	const { page, saveFile } = await fixture.open("");
	const first = await play(page, player, "Student, First");
	await press(first, "Open lesson “Quiz”");
	await answerQuiz(first);
	const copy = () => player.stored.get("Student, First");
	await expect.poll(() => copy()?.suspend_data, eventually).toMatch(/^quorate:1:/);
	const frame = await play(page, player, "Student, First");
	await press(frame, /^Working:/);
	await frame.getByRole("menuitem", { name: "Finish on this computer…" }).click();
	await saveFile(() => press(frame, "Save and finish"));
	await press(frame, "Remove from this computer");
	await frame.getByRole("heading", { name: "Your work was removed from this computer" }).waitFor();
	await page.goto(`${player.origin}/blank`);

	// Without the platform's copy, the next visit finds nothing to send.
	const kept = required(copy(), "the platform's copy");
	player.stored.clear();
	const empty = await play(page, player, "Student, First");
	expect(await empty.locator("[data-platform-status]").getAttribute("data-platform-status")).toBe("noWork");
	await empty.getByRole("button", { name: "Open lesson “Quiz”" }).waitFor();
	await page.goto(`${player.origin}/blank`);
	player.stored.set("Student, First", kept);
	const again = await play(page, player, "Student, First");
	await press(again, /lesson “Quiz”/);
	await again.getByRole("button", { name: "Go to the next step" }).waitFor();
});

test("in review mode, the start page and each lesson say that work may not be kept", async () => {
	const player = await startPlayer(coursePage("1".repeat(16), { reportsCompletion: false }));
	player.mode = "review";
	const { page } = await fixture.open("");
	const frame = await play(page, player, "Student, First");
	expect(await frame.locator("[data-platform-status]").innerText()).toMatch(/^(?!.*is sent).*may not keep new work/s);
	await press(frame, "Open lesson “Quiz”");
	await frame.locator(".notice", { hasText: "may not keep new work" }).waitFor();
});

test("on a platform, work from release 6c8c6553 is offered only to the student with its name", async () => {
	const player = await startPlayer(coursePage("1".repeat(16), { reportsCompletion: false }));
	const { page } = await fixture.open("");
	await page.goto(`${player.origin}/blank`);
	await restoreStorage(page, releasedStorage);
	const stranger = await play(page, player, "Student, Second");
	expect(await stranger.locator("body").innerText()).not.toMatch(new RegExp(`Is this your work|${releasedName}`));

	const frame = await play(page, player, releasedName);
	await frame.getByRole("heading", { name: "Is this your work?" }).waitFor();
	expect(player.stored.get(releasedName)?.suspend_data).toBe("");
	await press(frame, "Yes, add it to my work");
	await frame.getByText(/Your answers (are on their way|were sent) to/).waitFor();
	expect(player.stored.get(releasedName)).toMatchObject({
		completion_status: "unknown",
		suspend_data: expect.stringMatching(/^quorate:1:/),
	});
	expect(await frame.getByRole("heading", { name: "Is this your work?" }).count()).toBe(0);
});

test("a course keeps its work from release 6c8c6553, and a second one opens beside it without that work", async () => {
	const blank = await fixture.open("");
	await restoreStorage(blank.page, releasedStorage);
	const first = await fixture.open(coursePage(releasedCourse));
	await first.page.locator(".session-open").first().waitFor();
	await press(first.page, `Continue as ${releasedName}`);
	await first.reload();
	await first.page.getByRole("button", { name: `Working: ${releasedName}` }).waitFor();
	await first.page.locator(".session-open").first().waitFor();

	const { page } = await fixture.open(coursePage("2".repeat(16)));
	await page.getByRole("heading", { name: "Course 2" }).waitFor();
	expect(await page.locator("body").innerText()).not.toMatch(new RegExp(`Networks|${releasedName}`));
});

test("a course's page takes over the work of a plain page", async () => {
	const plain = await fixture.open();
	await press(plain.page, "Who is working?");
	await plain.page.getByLabel("Name 1").fill("Student B");
	await plain.page.keyboard.press("Enter");
	await plain.saveFile(() => press(plain.page, "Download progress"));
	const { page } = await fixture.open(coursePage("2".repeat(16)));
	await page.getByRole("button", { name: "Continue as Student B" }).waitFor();
});

test("a package's page that finds no platform says so", async () => {
	const { page } = await fixture.open(coursePage("1".repeat(16), { reportsCompletion: false }));
	await page.getByText("has found no learning platform. Open it from your course").waitFor();
});

describe("an answer that was given in the course of release 7043e85d", () => {
	const files = readReleaseArchive("7043e85d");
	const read = (path: string): string => new TextDecoder().decode(files[path]);
	const database = `quorate-library ${releasedCourse}`;

	function todaysPage(platform?: Options["platform"]): string {
		const course = readCourse(read("networks.course.json"), "course");
		return Buffer.from(makeCoursePage(course, { areAnswersOff: true, platform })).toString();
	}

	async function expectAnswered(within: Frame | Page): Promise<void> {
		await press(within, "Open lesson “Quiz”");
		await within.getByRole("button", { name: "Go to the next step" }).waitFor();
		expect(await within.locator("body").innerText()).toMatch(/three\s+Right/);
	}

	test("is found in the course's storage", async () => {
		const blank = await fixture.open("");
		await restoreStorage(blank.page, read("browser/course-storage.json"), database);
		const { page } = await fixture.open(todaysPage());
		await press(page, `Continue as ${releasedName}`);
		await expectAnswered(page);
	});

	test.each(["the account's storage", "the platform's copy"])("is found in %s", async (source) => {
		const player = await startPlayer(todaysPage({ reportsCompletion: false }));
		const { page } = await fixture.open("");
		await page.goto(`${player.origin}/blank`);
		if (source === "the platform's copy") player.stored.set(releasedName, { suspend_data: read("platform/copy.txt") });
		else await restoreStorage(page, read("platform/storage.json"), `${database} ${releasedName}`);
		await page.goto(`${player.origin}/play/${releasedName}`);
		await expectAnswered(required(page.frame("sco"), "the package's frame"));
	});
});
