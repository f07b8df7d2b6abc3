/**
 * Runs the first lesson and the full run screen in Firefox and WebKit, served and from the one-file page. Only the deep
 * tier runs every combination.
 */
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { pageFile } from "../../../scripts/build-state.mjs";
import { openWebLab, type WebLab } from "../../../src/main/server/web-lab.ts";
import { readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { describeLab } from "../../../src/shared/lab/compile.ts";
import type { LessonBlock, LessonStep } from "../../../src/teaching/lesson/lesson.ts";
import { browserEngines } from "../../support/browser/browser-engines.ts";
import { isDeep } from "../../support/depth.ts";
import { labText } from "../../support/runs/lab-run.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { buildPageFirst } from "../one-file/page-fixture.ts";
import { EngineDriver } from "./engine-driver.ts";

const { lesson } = readLesson("who-has-my-file");
const primaryButtonSelector = ".lesson-foot .go.is-ready:not([aria-disabled=true])";

/** The rendered text of Markdown, up to its first placeholder. */
const plainText = (markdown: string): string => markdown.replace(/\{.*/s, "").replaceAll(/[*`]/g, "").trim();

/**
 * Presses the step's primary button. Uses the keyboard, because the page ignores the second click of a double click.
 */
async function pressPrimaryButton(driver: EngineDriver): Promise<void> {
	await driver.waitFor(primaryButtonSelector);
	await driver.session.evaluate(`document.querySelector("${primaryButtonSelector}").focus()`);
	await driver.session.type("\n");
}

/** Performs one command of a task's solution, by typing it into the shell or by clicking a node and its action. */
async function performCommand(driver: EngineDriver, command: string): Promise<void> {
	const shellCommand = /ask \S+ "(.+)"$/.exec(command)?.[1];
	if (shellCommand === undefined) {
		const [action, node] = command.split(" ");
		await driver.click(".spot-hit", node);
		await driver.click(".lesson-acts button:not([aria-disabled=true])", new RegExp(`^${action}`, "i"));
		return;
	}
	await driver.click(".terminal textarea");
	const countBefore = await driver.count(".terminal-typed", shellCommand);
	await driver.session.type(`${shellCommand}\n`);
	await expect
		.poll(() => driver.count(".terminal-typed", shellCommand), { message: `the shell ran "${shellCommand}"` })
		.toBe(countBefore + 1);
}

async function answerBlock(driver: EngineDriver, block: LessonBlock): Promise<void> {
	if (block.kind === "predict" || block.kind === "choice") {
		for (const { text, isRight } of block.options)
			if (isRight) await driver.click(".lesson-words label.choice:has(input:enabled)", plainText(text));
		if (block.kind === "choice") await pressPrimaryButton(driver);
	} else if (block.kind === "write") {
		await driver.click(".lesson-words textarea");
		await driver.session.type("the name contains the place of the file.");
		await pressPrimaryButton(driver);
		await driver.waitFor(".lesson-words", plainText(block.model));
	} else if (block.kind === "wait" || block.kind === "task") {
		await driver.waitFor(".lesson-words", plainText(block.text));
		for (const command of block.solution) await performCommand(driver, command);
	} else if (block.kind === "walkthrough") {
		await driver.waitFor(primaryButtonSelector, block.title);
		for (const { text, question } of block.sentences) {
			await pressPrimaryButton(driver);
			for (const option of question?.options ?? [])
				if (option.isRight) await driver.click(".walk-question button", plainText(option.text));
			// The page replaces a name such as `$leader` with a node.
			for (const part of plainText(text).split(/\$\w+/))
				await driver.waitFor(".walk-sentences [aria-current]", part.trim());
		}
		await pressPrimaryButton(driver);
		await driver.waitFor(".walk-again");
	}
}

async function completeStep(driver: EngineDriver, { heading, blocks }: LessonStep): Promise<void> {
	await driver.waitFor(".lesson-words h2", plainText(heading));
	for (const block of blocks) await answerBlock(driver, block);
	await pressPrimaryButton(driver);
}

const targets = browserEngines.flatMap((engine) => [false, true].map((isOneFile) => ({ ...engine, isOneFile })));

buildPageFirst();
for (const { name, skipReason, open, isOneFile } of targets) {
	const title = `${name}, ${isOneFile ? "one file" : "served"}`;
	describe.skipIf(skipReason)(skipReason === null ? title : `${title} [NOT RUN: ${skipReason}]`, () => {
		let folder: TempFolder;
		let webLab: WebLab | null;
		let driver: EngineDriver;

		beforeEach(async () => {
			folder = new TempFolder();
			webLab = isOneFile ? null : await openWebLab({ libraryFolder: folder.file("library"), executor: "inline" });
			driver = new EngineDriver(await open(folder.path));
			await driver.open(webLab?.host.url ?? pathToFileURL(pageFile).href);
		});
		// After-hooks run in reverse order.
		afterEach(async () => {
			await Promise.all([driver?.session.close(), webLab?.close()]);
			folder.remove();
		});
		afterEach(async ({ task }) => {
			const [error] = task.result?.errors ?? [];
			if (error !== undefined) error.message += `\nThe page: ${(await driver.text("body")).replaceAll(/\s+/g, " ")}`;
			expect(await driver.errors()).toEqual([]);
		});

		test.runIf(isDeep || (name === "Firefox" && !isOneFile))(
			"a student completes the first lesson, and each shell command needs only one Enter press",
			async () => {
				await driver.click(".stop", lesson.title);
				await driver.click("[role=dialog] input");
				await driver.session.type("student\n");
				for (const step of lesson.steps) if (!step.isOptional) await completeStep(driver, step);
				await driver.waitFor(".lesson-summary");
			},
		);

		test.runIf(isDeep || isOneFile || name === "WebKit")(
			"a user starts a lab, crashes a node, steps back, creates a branch and verifies the session",
			async () => {
				await driver.click(".to-labs");
				await driver.click(`[aria-label="Options of ${describeLab(labText("ping")).title}"]`);
				await driver.click(".run-modes label", /^\s*Scenario/);
				await driver.click("button", /^Start paused$/);
				await driver.waitFor(".topology-graph canvas");
				await driver.session.type("/");
				await driver.waitFor("[role=combobox]:focus");
				await driver.session.type("crash server-1\n");
				await driver.waitFor(".lab", /server-1 is down/);
				await driver.waitFor(".fault-row", /server-1 is down/);
				await driver.session.type("n");
				await driver.waitFor("tr", /server-1.*down/);
				// WebKit draws its scrollbar over the content.
				const gutterPx = `innerWidth - Math.max(...[...document.querySelectorAll(".workspace .row-more")].map((button) => button.getBoundingClientRect().right))`;
				expect(await driver.session.evaluate(gutterPx)).toBeGreaterThanOrEqual(14);
				await driver.click("button", /^Go to$/);
				await driver.click("[role=menuitem]", /^Go to end/);
				await driver.waitFor(".lab *", /^Ended$/);
				await driver.session.type(",");
				await driver.waitFor(".clock", /^0:09/);
				await driver.session.type("f");
				await driver.waitFor(".branch-menu", "branch 1");
				await driver.session.type("6");
				await driver.click("button", "Verify session");
				await driver.waitFor(".notice", "Verified: all events match.");
			},
		);
	});
}
