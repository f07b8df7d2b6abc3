/** The lessons on the one computer, without "Show me": the student types every line and causes every fault. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { Student } from "./student.ts";
import { TerminalDriver } from "./terminal-driver.ts";
import { eventually } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;

const prompt = () => driver.page.getByRole("textbox", { name: "Command, laptop" });
const openTask = () => driver.page.locator(".is-asking .goal");

/** Waits until the lesson has handled the latest input. */
async function settle(): Promise<void> {
	await driver.page.locator(".lesson-foot .go:not([aria-busy=true])").waitFor({ timeout: 120_000 });
}

/** An input is a line to type, or a machine and the button to press. `NAMED` is the machine in the task's text. */
type Input = string | readonly [machine: string, button: string];

function createTasks(student: Student, tasks: readonly (readonly Input[])[]): () => Promise<void> {
	const remaining = [...tasks];
	return async () => {
		const text = await openTask().locator(".lesson-text").first().innerText();
		for (const input of remaining.shift() ?? expect.unreachable(`another task: ${text}`)) {
			if (typeof input === "string") await driver.keyboard.type(`${input}\n`);
			else {
				const machine = input[0] === "NAMED" ? /\b[abc]\d\b/.exec(text)?.[0] : input[0];
				await student.press(driver.button(new RegExp(`^${machine}, `)));
				await student.press(driver.button(input[1]));
			}
		}
		await openTask().filter({ hasText: text }).waitFor({ state: "detached", timeout: 120_000 });
		await settle();
	};
}

const tasksByLesson: { readonly [id: string]: readonly (readonly Input[])[] } = {
	"many-machines": [
		["ehco oops", "echo my own words > diary"],
		["cat diary"],
		["top", "df"],
		["cat diary"],
		[["NAMED", "Crash"], "cat diary"],
		["primes 1000000 &", "ps"],
		[["NAMED", "Crash"]],
		["wait"],
		["primes 4000000 -j 80 &"],
		["wait"],
		[["b5", "Switch on spares"]],
		["top", "df"],
		["primes 4000000 -j 80 &"],
		["wait"],
		[["names-a", "Crash"], ["names-b", "Crash"], "cat diary"],
		[["names-a", "Restart"], "cat diary"],
	],
	"bring-the-work": [
		["lorem 384KB > book.txt"],
		["ls -l"],
		["cat book.txt | wc"],
		["wc book.txt"],
		["words book.txt | head -3", "grep -c of book.txt"],
		[["c2", "Slow down 10×"], "wc book.txt"],
		[["c2", "Normal speed"], "wc book.txt &"],
		[["a3", "Crash"]],
	],
};

test.each(Object.entries(tasksByLesson))("a student completes %s by keyboard only", async (id, tasks) => {
	const student = new Student(driver, "keyboard");
	await student.learn(readLesson(id).lesson, { tasks: { "Do the task first": createTasks(student, tasks) } });
});

test("the first lesson begins with the terminal alone, and a click on a command only fills the prompt", async () => {
	const { page } = driver;
	await driver.openLesson("Many machines, one computer");
	await driver.button("Log in").click();
	const line = "echo milk and eggs > notes.txt";
	await prompt().fill("echo my own wor");
	await driver.button(line).click();
	await prompt().and(page.locator(":focus")).waitFor();
	await page.getByText("The Up arrow key brings your unfinished line back.").waitFor();
	expect(await prompt().inputValue()).toBe(line);
	const transcript = page.getByRole("log", { name: "Commands and answers" });
	expect(await transcript.innerText()).toBe("");
	expect(await page.getByRole("group", { name: /^The cluster/ }).count()).toBe(0);
	await page.keyboard.press("Enter");
	await driver.button("cat notes.txt").waitFor();
	await page.keyboard.press("ArrowUp");
	await page.keyboard.press("ArrowUp");
	expect(await prompt().inputValue()).toBe("echo my own wor");
	await prompt().fill("");

	await page.keyboard.type("primes 200000000\n");
	await page.getByText("The command is still running.").waitFor({ timeout: 120_000 });
	await settle();
	await page.keyboard.press("Control+c");
	await page.keyboard.type("cat notes.txt\n");
	await expect.poll(() => transcript.innerText(), eventually).toMatch(/cat notes\.txt\s+\S+ s\s+milk and eggs/);
	// The last line is typed ahead, and arrives when the step has no task left.
	await page.keyboard.type("top\ndf\necho one more\n");
	await expect.poll(() => transcript.innerText(), eventually).toMatch(/\none more$/);
	// An answer appears only in the terminal, whose prompt stays in view.
	expect(await page.locator(".notice").count()).toBe(0);
	expect(await driver.axe()).toEqual([]);
});

test("a lesson's terminal says that it takes no files, and gives them out", async () => {
	const terminal = new TerminalDriver(driver);
	await driver.openLesson("Many machines, one computer");
	await driver.button("Log in").click();
	const refusal = terminal.message("You cannot add your own files in a lesson.");
	await terminal.enter("save a.txt");
	await refusal.waitFor();
	await terminal.enter("echo milk > notes.txt");
	await terminal.waitForLines("echo milk > notes.txt");
	await driver.drop({ name: "a.txt", bytes: new Uint8Array(1) }, ".terminal");
	await refusal.waitFor();
	const saved = await fixture.lab.saveFile(() => terminal.enter("download notes.txt"));
	expect(readFileSync(saved, "utf8")).toBe("milk\n");
});

test("a reload keeps the unfinished line of a lesson, and brings back no line that has run", async () => {
	const { page } = driver;
	await driver.openLesson("Many machines, one computer");
	await driver.button("Log in").click();
	await prompt().fill("echo half a li");
	await settle();
	await page.reload();
	await expect.poll(() => prompt().inputValue(), eventually).toBe("echo half a li");
	await prompt().press("Enter");
	const transcript = page.getByRole("log", { name: "Commands and answers" });
	await expect.poll(() => transcript.innerText(), eventually).toMatch(/\nhalf a li$/);
	await page.reload();
	await expect.poll(() => transcript.innerText(), eventually).toMatch(/\nhalf a li$/);
	expect(await prompt().inputValue()).toBe("");
});
