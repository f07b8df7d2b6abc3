/** The broadcast exercise as an assignment, in the window: from the teacher's key to the student's mark. */
import { expect, test } from "vitest";
import { teacherList } from "./teacher-list.ts";
import { setUpWindow } from "./window-fixture.ts";
import { WorkbenchDriver } from "./workbench-driver.ts";

const fixture = setUpWindow();

const broadcastWith = (forward: string): string => `export default function (node) {
  const seen = new Set();
  async function forward(peer, message) {
    ${forward}
  }
  node.on("broadcast", ({ message }) => {
    seen.add(message);
    for (const peer of node.peers) forward(peer, message);
    return {};
  });
  node.on("share", ({ message }) => void seen.add(message));
  node.on("read", () => ({ messages: [...seen] }));
}`;
const withoutRetries = broadcastWith('node.send(peer, "share", { message });');
const withRetries = broadcastWith('while (!(await node.call(peer, "share", { message }, "1s")).ok);');

test("a student sees a broadcast without retries fail under a partition, fixes it, hands it in, and the teacher has it marked", async () => {
	const { driver, lab } = fixture;
	const { page } = driver;
	const workbench = new WorkbenchDriver(page);
	const teacher = teacherList(driver);
	const leave = (): Promise<void> => page.locator(".home").click();
	const openExercise = (): Promise<void> => driver.button(/^Broadcast across partitions/).click();
	const saveHandIn = (): Promise<string> => lab.saveFile(() => driver.button(/Save the file to hand in/).click());
	await page.getByRole("navigation", { name: "Lessons" }).getByText("Broadcast across partitions").waitFor();

	// The teacher assigns the exercise.
	await driver.button(/For teachers/).click();
	await driver.button("Make an assignment").click();
	await page.getByLabel("Title").fill("Week 5");
	await page.getByRole("dialog").getByLabel("Broadcast across partitions").check();
	expect(await page.locator(".making-lessons").evaluate((list) => list.scrollTop)).toBeGreaterThan(0);
	await page.getByLabel("Different runs").fill("1");
	await driver.button("Make the assignment").click();
	await teacher.rowButton("Week 5", "Publish").click();
	const assignmentPath = await lab.saveFile(() => teacher.saveButton("Save the file…").click());
	await leave();

	// The student's first program loses a message.
	await lab.chooseFile(assignmentPath, () => driver.button(/Open a file/).click());
	await page.getByLabel("Your name").fill("Ada Lovelace");
	await driver.button("Begin").click();
	await page.getByText("This is still the starter code.").waitFor();
	await openExercise();
	await workbench.setCode(withoutRetries);
	const failure = await workbench.test();
	expect(failure).toContain("Passed 1 of 3 levels: 25% of the points.");
	expect(failure).toMatch(/Seed 1 fails with 1 fault from the scenario/);
	expect(failure).toContain("have each other's acknowledged messages");
	expect(failure).toMatch(/did not have \d+.*connected from/);
	await driver.button(/to n\d: lost: partition/).click();
	expect(await driver.axe()).toEqual([]);
	await driver.button("Show its steps").first().click();
	await page.locator(".step-title", { hasText: "Step 1 of 2" }).waitFor();
	await driver.button("One request").click();
	await page.locator(".step-title", { hasText: /of \d\d/ }).waitFor();
	await leave();
	await page.getByText("This program does not pass the test.").waitFor();
	const firstHandIn = await saveHandIn();

	// The code survives a reload, and passes with retries.
	await lab.reload();
	await openExercise();
	expect(await workbench.code()).toBe(withoutRetries);
	await workbench.setCode(withRetries);
	expect(await workbench.test()).toContain("Passed 200 seeds");
	expect(await driver.axe()).toEqual([]);
	await leave();
	await page.locator(".hand-in-answers", { hasText: "node.call" }).waitFor();
	expect(await page.locator(".hand-in-answers .tone-bad").count()).toBe(0);
	const secondHandIn = await saveHandIn();
	await leave();

	// The teacher sees why the first hand-in fails, and that the second gets its points.
	await driver.button(/For teachers/).click();
	await teacher.rowButton("Week 5", "Mark").click();
	await page.getByLabel("Open files…").last().setInputFiles([firstHandIn, secondHandIn]);
	await page.locator(".marking-table").waitFor();
	await page.locator(".level-results").getByText("Passed 3 of 3 levels").waitFor();
	expect(await page.locator(".marking-sum").innerText()).toContain("2");
	expect(await page.locator(".marking-code .code-text").textContent()).toBe(withRetries);
	await page.locator(".marking-one select").selectOption({ index: 1 });
	await page.locator(".level-results").getByText("Passed 1 of 3 levels").waitFor();
	await page.getByText("One short partition (25%): not passed").click();
	expect(await page.locator(".level-failure").first().innerText()).toMatch(/^Seed \d{7,} fails.*did not\shave/s);
	await page.locator(".level-failure").first().getByRole("button", { name: "Open the failing run" }).click();
	await page.locator(".lab-head").getByText("Broadcast across partitions").waitFor();
	await page.locator(".tab-view").getByText("failed").first().waitFor();
});

test("a student switches to Python, keeps the code of both languages across a reload, and sees an error at its line", async () => {
	const { driver, lab } = fixture;
	const { page } = driver;
	const workbench = new WorkbenchDriver(page);
	const select = (language: string): Promise<void> => page.getByRole("button", { name: language, exact: true }).click();
	await page.getByRole("navigation", { name: "Lessons" }).getByText("Broadcast across partitions").click();
	await driver.button("Work without a name").click();
	await workbench.setCode(withoutRetries);
	await select("Python");
	await page.locator("[aria-label='Code of broadcast.py'][data-language=python]").waitFor();
	await workbench.setCode("def main(node)");
	await workbench.problem.getByText(/line 1: syntax error: a ":" is missing/).waitFor();
	await page.keyboard.type(":");
	await page.keyboard.press("Enter");
	await page.keyboard.type("node.upt");
	await page.getByRole("option", { name: /uptime_ms/ }).waitFor();
	await page.keyboard.type("ime");
	// Until then, the window asks before it reloads.
	await page.getByText("Saved", { exact: true }).waitFor();
	await lab.reload();
	expect(await workbench.code()).toBe("def main(node):\n    node.uptime");
	await workbench.problem.getByText(/broadcast.py, line 2: AttributeError/).waitFor();

	await driver.button("Find and replace").click();
	await page.keyboard.type("uptime");
	await page.getByRole("textbox", { name: "Replace" }).pressSequentially("id");
	await driver.button("Replace all").click();
	expect(await workbench.code()).toBe("def main(node):\n    node.id");
	expect(await driver.axe()).toEqual([]);
	await select("JavaScript");
	await page.getByRole("textbox", { name: "Code of broadcast.js" }).waitFor();
	expect(await workbench.code()).toBe(withoutRetries);
});
