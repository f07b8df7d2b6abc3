/**
 * Simulates a student who completes lessons in the window, by mouse or by keyboard only. Reads the correct answers from the lesson
 * file.
 */
import type { Locator } from "playwright-core";
import { expect } from "vitest";
import type { Lesson, LessonBlock } from "../../src/shared/lesson/lesson.ts";
import type { WindowDriver } from "./window-driver.ts";

/** Needing more actions than this for one lesson means that the student is in a loop. */
const actionsMax = 90;
const tabsMax = 60;
/** An element that is missing for this long has been removed. */
const elementWaitMs = 2_000;
/** Interval between hints, with a margin. */
const hintMs = 31_000;
const hintsMax = 6;
/** Enough for the slowest run, a year of ten thousand drives. */
const runMsMax = 240_000;

const oneLine = (text: string): string => text.replaceAll(/\s+/g, " ").trim();

/** The rendered text of Markdown, up to its first placeholder. */
function shownText(markdown: string): string {
	const [before = ""] = markdown.split(/(?<!\\)\{/);
	return oneLine(before.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, "$1").replaceAll(/[*`\\]/g, ""));
}

interface LearnOptions {
	/** Called once for each distinct page state. */
	onState?(state: string): Promise<void>;
	/** Tasks to perform without help, keyed by the label of the primary button. */
	readonly tasks?: { readonly [button: string]: () => Promise<void> };
}

export class Student {
	readonly #driver: WindowDriver;
	readonly #inputDevice: "mouse" | "keyboard";

	constructor(driver: WindowDriver, inputDevice: "mouse" | "keyboard") {
		this.#driver = driver;
		this.#inputDevice = inputDevice;
	}

	/** The step's primary button. */
	get #primaryButton(): Locator {
		return this.#driver.page.locator(".lesson-foot .go");
	}

	/** The primary button's label, or an ellipsis while it is busy. */
	async #label(): Promise<string> {
		const [label = ""] = await this.#primaryButton.evaluateAll((buttons) =>
			(buttons as unknown as readonly { readonly ariaBusy: string; readonly innerText: string }[]).map(({ ariaBusy, innerText }) =>
				ariaBusy === "true" ? "…" : innerText,
			),
		);
		return label.trim();
	}

	/** Moves the focus to the target with Tab or Shift+Tab. */
	async #tabTo(target: Locator): Promise<void> {
		const findTarget = (): Promise<"here" | "before" | "after"> =>
			target.evaluate(
				(element) => {
					interface DomNode {
						compareDocumentPosition(other: unknown): number;
					}
					const { activeElement } = (globalThis as unknown as { readonly document: { readonly activeElement: DomNode } }).document;
					const position = activeElement.compareDocumentPosition(element);
					return position === 0 ? "here" : (position & 2) > 0 ? "before" : "after";
				},
				undefined,
				{ timeout: elementWaitMs },
			);
		for (let tabs = 0; tabs < tabsMax; tabs++) {
			const direction = await findTarget();
			if (direction === "here") return;
			await this.#driver.keyboard.press(direction === "before" ? "Shift+Tab" : "Tab");
		}
		throw new Error(`${tabsMax} tabs do not reach ${String(target)}`);
	}

	async press(target: Locator): Promise<void> {
		if (this.#inputDevice === "mouse") return target.click();
		await this.#tabTo(target);
		await this.#driver.keyboard.press("Enter");
	}

	async #choose(option: Locator): Promise<void> {
		if (this.#inputDevice === "mouse") return option.check();
		if ((await option.getAttribute("type")) === "checkbox") {
			await this.#tabTo(option);
			return this.#driver.keyboard.press("Space");
		}
		const name = await option.getAttribute("name");
		// Tab enters a radio group at its first option; arrow keys move within it.
		await this.#tabTo(this.#driver.page.locator(`input[name="${name}"]`).first());
		await this.#driver.keyboard.press("Space");
		while (!(await option.isChecked())) await this.#driver.keyboard.press("ArrowDown");
	}

	async #write(text: string): Promise<void> {
		const field = this.#driver.page.locator(".lesson-words input.input, .lesson-words textarea").last();
		if (this.#inputDevice === "mouse") return field.fill(text);
		await this.#tabTo(field);
		await this.#driver.keyboard.type(text);
	}

	/** Selects the correct options of the open question. */
	async #answer(blocks: readonly LessonBlock[]): Promise<void> {
		const options = this.#driver.page.locator(".lesson-words label.choice:has(input:enabled)");
		const texts = (await options.allInnerTexts()).map(oneLine);
		const questionText = oneLine(await this.#driver.page.locator(".choices:has(input:enabled) legend").innerText());
		const correctTexts = blocks
			.filter((block) => "text" in block && questionText.startsWith(shownText(block.text)))
			.flatMap((block) =>
				block.kind === "predict" || block.kind === "choice" ? block.options.filter(({ isRight }) => isRight).map(({ text }) => shownText(text)) : [],
			);
		const chosen = texts.flatMap((text, index) => (correctTexts.some((answer) => text.startsWith(answer)) ? [index] : []));
		expect(chosen, `a right answer among ${texts.join(" | ")}`).not.toEqual([]);
		for (const index of chosen) await this.#choose(options.nth(index).locator("input"));
	}

	/** Waits for the run to end, clicking "Skip to the result" as soon as it appears. */
	async #waitForRunEnd(): Promise<void> {
		const skip = this.#driver.button("Skip to the result");
		let isSkipped = false;
		const button = async (): Promise<string> => {
			if (!isSkipped && (await skip.count()) > 0) {
				isSkipped = true;
				await (this.#inputDevice === "mouse" ? skip.click({ timeout: elementWaitMs }) : skip.press("Enter", { timeout: elementWaitMs })).catch(() => {}); // the run has ended in the meantime
			}
			return this.#label();
		};
		await expect.poll(button, { timeout: runMsMax }).not.toMatch(/…$/);
	}

	#heading(): Promise<string> {
		return this.#driver.page.locator(".lesson-words h2").first().innerText();
	}

	/** Fast-forwards through all hints and clicks "Show me". */
	async #askForHelp(): Promise<void> {
		const help = this.#driver.button("Show me");
		for (let hints = 0; hints < hintsMax && (await help.count()) === 0; hints++) await this.#driver.page.clock.fastForward(hintMs);
		await this.press(help);
		await this.#waitForRunEnd();
	}

	async #performAction(button: string, blocks: readonly LessonBlock[]): Promise<void> {
		switch (button) {
			case "Choose an answer":
			case "Choose one or more answers":
				return this.#answer(blocks);
			case "Enter a number": {
				const questionText = oneLine(await this.#driver.page.locator(".question:has(input.number:not([readonly])) label").last().innerText());
				const block = blocks.find(
					(candidate) => (candidate.kind === "number" || candidate.kind === "try") && questionText.startsWith(shownText(candidate.text)),
				);
				if (block?.kind === "try") return this.#askForHelp();
				return this.#write(block?.kind === "number" && Number.isFinite(Number(block.answer)) ? block.answer : "1");
			}
			case "Change your answer":
				return this.press(this.#driver.button("Show the answer"));
			case "Write an answer":
				return this.#write("Both can fail.");
			case "Select it on the drawing":
			case "Do the task first":
				return this.#askForHelp();
			default:
				return this.press(this.#primaryButton);
		}
	}

	/** Opens the lesson and completes its required part. */
	async learn(lesson: Lesson, options: LearnOptions = {}): Promise<void> {
		await this.#driver.openLesson(lesson.title);
		await this.continueToSummary(lesson, options);
	}

	async continueToSummary({ steps, earlier }: Lesson, { onState, tasks = {} }: LearnOptions = {}): Promise<void> {
		const blocks = [...(earlier === null ? [] : [earlier.question]), ...steps.flatMap((step) => step.blocks)];
		await this.#primaryButton.waitFor();
		const summary = this.#driver.page.locator(".lesson-summary");
		const seen = new Set<string>();
		for (let actionCount = 0; actionCount < actionsMax && (await summary.count()) === 0; actionCount++) {
			const button = await this.#label();
			if (button === "" || button === "…") {
				await this.#waitForRunEnd();
				continue;
			}
			const state = `${await this.#heading()}: ${button}`;
			if (!seen.has(state)) await onState?.(state);
			seen.add(state);
			await (tasks[button]?.() ?? this.#performAction(button, blocks));
		}
		await summary.waitFor();
		await onState?.("Summary");
	}
}
