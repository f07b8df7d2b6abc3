/**
 * Simulates a student who completes lessons in the window, by mouse or by keyboard only. Reads the correct answers from
 * the lesson file.
 */
import type { Locator } from "playwright-core";
import { expect } from "vitest";
import type { Lesson, LessonBlock } from "../../../src/teaching/lesson/lesson.ts";
import type { WindowDriver } from "./window-driver.ts";

/** Needing more actions than this for one lesson means that the student is in a loop. */
const actionsMax = 140;
const tabsMax = 60;
/** An element that stays missing for this long is assumed to have been removed. */
const elementWaitMs = 2_000;
/** Interval between hints, with a margin. */
const hintIntervalMs = 31_000;
const hintsMax = 6;
/** Timeout for a run to end. Long enough for the slowest lesson, which simulates ten thousand drives for a year. */
const runMsMax = 240_000;

const collapseWhitespace = (text: string): string => text.replaceAll(/\s+/g, " ").trim();

/** The rendered text of Markdown, up to its first placeholder. */
function toPlainText(markdown: string): string {
	const [prefix = ""] = markdown.split(/(?<!\\)\{/);
	return collapseWhitespace(prefix.replaceAll(/\[([^\]]*)\]\([^)]*\)/g, "$1").replaceAll(/[*`\\]/g, ""));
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
	async #primaryButtonLabel(): Promise<string> {
		const [label = ""] = await this.#primaryButton.evaluateAll((buttons) =>
			(buttons as unknown as readonly { readonly ariaBusy: string; readonly innerText: string }[]).map(
				({ ariaBusy, innerText }) => (ariaBusy === "true" ? "…" : innerText),
			),
		);
		return label.trim();
	}

	/** Moves the focus to the target with Tab or Shift+Tab. */
	async #tabTo(target: Locator): Promise<void> {
		const findTargetDirection = (): Promise<"here" | "before" | "after"> =>
			target.evaluate(
				(element) => {
					interface DomNode {
						readonly type?: string;
						readonly name?: string;
						compareDocumentPosition(other: unknown): number;
					}
					const { activeElement } = (
						globalThis as unknown as { readonly document: { readonly activeElement: DomNode } }
					).document;
					const position = activeElement.compareDocumentPosition(element);
					const isInRadioGroup =
						activeElement.type === "radio" && activeElement.name === (element as unknown as DomNode).name;
					return position === 0 || isInRadioGroup ? "here" : (position & 2) > 0 ? "before" : "after";
				},
				undefined,
				{ timeout: elementWaitMs },
			);
		for (let tabCount = 0; tabCount < tabsMax; tabCount++) {
			const direction = await findTargetDirection();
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
		// Tab enters a radio group at either end; arrow keys move within it.
		await this.#tabTo(this.#driver.page.locator(`input[name="${name}"]`).first());
		await this.#driver.keyboard.press("Space");
		while (!(await option.isChecked())) await this.#driver.keyboard.press("ArrowDown");
	}

	async #typeAnswer(text: string): Promise<void> {
		const field = this.#driver.page.locator(".lesson-words input.input, .lesson-words textarea").last();
		if (this.#inputDevice === "mouse") return field.fill(text);
		await this.#tabTo(field);
		await this.#driver.keyboard.type(text);
	}

	/** Selects the correct options of the open question. */
	async #selectCorrectOptions(blocks: readonly LessonBlock[]): Promise<void> {
		const options = this.#driver.page.locator(".lesson-words label.choice:has(input:enabled)");
		const texts = (await options.allInnerTexts()).map(collapseWhitespace);
		const questionText = collapseWhitespace(
			await this.#driver.page.locator(".choices:has(input:enabled) legend").innerText(),
		);
		const correctTexts = blocks
			.filter((block) => "text" in block && questionText.startsWith(toPlainText(block.text)))
			.flatMap((block) =>
				block.kind === "predict" || block.kind === "choice"
					? block.options.filter(({ isRight }) => isRight).map(({ text }) => toPlainText(text))
					: [],
			);
		const correctIndexes = texts.flatMap((text, index) =>
			correctTexts.some((answer) => text.startsWith(answer)) ? [index] : [],
		);
		expect(correctIndexes, `a right answer among ${texts.join(" | ")}`).not.toEqual([]);
		for (const index of correctIndexes) await this.#choose(options.nth(index).locator("input"));
	}

	/** Waits for the run to end, clicking "Skip to the result" as soon as it appears. */
	async #waitForRunEnd(): Promise<void> {
		// Polled, and a search of the whole page by role is slow.
		const skipButton = this.#driver.page.locator(".stage-head").getByRole("button", { name: "Skip to the result" });
		let hasSkipped = false;
		const skipAndReadLabel = async (): Promise<string> => {
			if (!hasSkipped && (await skipButton.count()) > 0) {
				hasSkipped = true;
				await (this.#inputDevice === "mouse"
					? skipButton.click({ timeout: elementWaitMs })
					: skipButton.press("Enter", { timeout: elementWaitMs })
				).catch(() => {}); // the run has ended in the meantime
			}
			return this.#primaryButtonLabel();
		};
		await expect.poll(skipAndReadLabel, { timeout: runMsMax }).not.toMatch(/…$/);
	}

	#heading(): Promise<string> {
		return this.#driver.page.locator(".lesson-words h2").first().innerText();
	}

	/** Fast-forwards through all hints and clicks "Show me". */
	async #askForHelp(): Promise<void> {
		const helpButton = this.#driver.button("Show me");
		for (let hintCount = 0; hintCount < hintsMax && (await helpButton.count()) === 0; hintCount++)
			await this.#driver.page.clock.fastForward(hintIntervalMs);
		await this.press(helpButton);
		await this.#waitForRunEnd();
	}

	async #performAction(buttonLabel: string, blocks: readonly LessonBlock[]): Promise<void> {
		switch (buttonLabel) {
			case "Choose an answer":
			case "Choose one or more answers":
				return this.#selectCorrectOptions(blocks);
			case "Enter a number": {
				const questionText = collapseWhitespace(
					await this.#driver.page.locator(".question:has(input.number:not([readonly])) > label").last().innerText(),
				);
				const block = blocks.find(
					(candidate) =>
						(candidate.kind === "number" || candidate.kind === "try") &&
						questionText.startsWith(toPlainText(candidate.text)),
				);
				if (block?.kind === "try") return this.#askForHelp();
				return this.#typeAnswer(block?.kind === "number" && Number.isFinite(Number(block.answer)) ? block.answer : "1");
			}
			case "Skip the question":
				// The options are shuffled, so the first is right in some walkthroughs and wrong in others.
				return this.press(this.#driver.page.locator(".walk-question button").first());
			case "Change your answer":
				return this.press(this.#driver.button("Show the answer"));
			case "Place the moments":
				// The middles of the bars are seldom right, so this also shows the feedback and the solution.
				for (const slider of await this.#driver.page.locator(".history-operation[role=slider]").all())
					await this.press(this.#inputDevice === "mouse" ? slider.locator(".operation-bar") : slider);
				return;
			case "Write an answer":
				return this.#typeAnswer("Both can fail.");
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
		const seenStates = new Set<string>();
		for (let actionCount = 0; actionCount < actionsMax && (await summary.count()) === 0; actionCount++) {
			const buttonLabel = await this.#primaryButtonLabel();
			if (buttonLabel === "" || buttonLabel === "…") {
				await this.#waitForRunEnd();
				continue;
			}
			const state = `${await this.#heading()}: ${buttonLabel}`;
			// A step can ask several questions of one kind.
			const stateKey = `${state} ${await this.#driver.page.locator(".lesson-block").count()}`;
			if (!seenStates.has(stateKey)) await onState?.(state);
			seenStates.add(stateKey);
			await (tasks[buttonLabel]?.() ?? this.#performAction(buttonLabel, blocks));
		}
		await summary.waitFor();
		await onState?.("Summary");
	}
}
