/** The first lesson and a run with all tools, in Chromium, Firefox and WebKit. */
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { readLesson } from "../../src/main/run/lesson-catalog.ts";
import { openWebLab, type WebLab } from "../../src/main/web/web-lab.ts";
import { describeLab } from "../../src/shared/lab/compile.ts";
import type { LessonBlock, LessonStep } from "../../src/shared/lesson/lesson.ts";
import { browserEngines } from "../support/browser-engines.ts";
import { TempFolder } from "../support/command-line.ts";
import { labText } from "../support/lab-run.ts";
import { EngineDriver } from "./engine-driver.ts";

const { lesson } = readLesson("who-has-my-file");
const enabledGo = ".lesson-foot .go:not([aria-disabled=true])";

/** The rendered text of Markdown, up to its first placeholder. */
const plainText = (markdown: string): string => markdown.replace(/\{.*/s, "").replaceAll(/[*`]/g, "").trim();

/** By keyboard, because the page ignores the second click of a double click. */
async function pressGo(driver: EngineDriver): Promise<void> {
	await driver.waitFor(enabledGo);
	await driver.session.evaluate(`document.querySelector("${enabledGo}").focus()`);
	await driver.session.type("\n");
}

/** Types a solution's command into the shell, or clicks it in the drawing. */
async function perform(driver: EngineDriver, command: string): Promise<void> {
	const line = /ask \S+ "(.+)"$/.exec(command)?.[1];
	if (line === undefined) {
		const [action, node] = command.split(" ");
		await driver.click(".spot-hit", node);
		await driver.click(".lesson-acts button:not([aria-disabled=true])", new RegExp(`^${action}`, "i"));
		return;
	}
	await driver.click(".shell-form input");
	const before = await driver.count(".shell-asked", line);
	// One Enter must be enough, although the list of suggestions is open.
	await driver.session.type(`${line}\n`);
	await expect.poll(() => driver.count(".shell-asked", line), { message: `the shell ran "${line}"` }).toBe(before + 1);
}

async function answer(driver: EngineDriver, block: LessonBlock): Promise<void> {
	if (block.kind === "predict" || block.kind === "choice") {
		for (const { text, isRight } of block.options) if (isRight) await driver.click(".lesson-words label.choice:has(input:enabled)", plainText(text));
		if (block.kind === "choice") await pressGo(driver);
	} else if (block.kind === "write") {
		await driver.click(".lesson-words textarea");
		await driver.session.type("the name contains the place of the file.");
		await pressGo(driver);
		await driver.waitFor(".lesson-words", plainText(block.model));
	} else if (block.kind === "wait" || block.kind === "task") {
		await driver.waitFor(".lesson-words", plainText(block.text));
		for (const command of block.solution) await perform(driver, command);
	}
}

async function completeStep(driver: EngineDriver, { heading, blocks }: LessonStep): Promise<void> {
	await driver.waitFor(".lesson-words h2", plainText(heading));
	for (const block of blocks) await answer(driver, block);
	await pressGo(driver);
}

for (const { name, skipReason, open } of browserEngines) {
	describe.skipIf(skipReason)(skipReason === null ? name : `${name} [NOT RUN: ${skipReason}]`, () => {
		let folder: TempFolder;
		let lab: WebLab;
		let driver: EngineDriver;

		beforeAll(async () => {
			folder = new TempFolder();
			lab = await openWebLab({ libraryFolder: folder.file("library"), executor: "inline" });
			driver = new EngineDriver(await open(folder.path));
			await driver.open(lab.host.url);
		});
		afterEach(async ({ task }) => {
			const [error] = task.result?.errors ?? [];
			if (error !== undefined) error.message += `\nThe page: ${(await driver.text("body")).replaceAll(/\s+/g, " ")}`;
			expect(await driver.errors()).toEqual([]);
		});
		afterAll(async () => {
			await Promise.all([driver?.session.close(), lab.close()]);
			folder.remove();
		});

		test("a student completes the first lesson, with one Enter for each shell command", async () => {
			await driver.click(".stop", lesson.title);
			await driver.click("[role=dialog] input");
			await driver.session.type("student\n");
			for (const step of lesson.steps) if (!step.isOptional) await completeStep(driver, step);
			await driver.waitFor(".lesson-summary");
		});

		test("a lab runs, accepts a command, steps back, branches and verifies", async () => {
			if ((await driver.count(".lesson-screen")) > 0) await driver.click(".home");
			await driver.click(".to-labs");
			await driver.click(".card", describeLab(labText("ping")).title);
			await driver.click("button", /^Start paused$/);
			await driver.waitFor(".topology-graph canvas");
			await driver.session.type("/");
			await driver.waitFor("[role=combobox]:focus");
			await driver.session.type("crash server-1\n");
			await driver.waitFor("tr", /server-1.*down/);
			await driver.click("button", /^Go to end$/);
			await driver.waitFor(".lab *", /^Ended$/);
			await driver.session.type(",");
			await driver.waitFor(".clock", /^00:09/);
			await driver.session.type("f");
			await driver.waitFor(".chip", "branch 1");
			await driver.click("button", /^Branches/);
			await driver.click("button", "Verify session");
			await driver.waitFor(".notice", "Verified: all events match.");
		});
	});
}
