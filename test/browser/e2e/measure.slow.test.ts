/** Measure in the window: its questions, the runs behind its points, and the curve's way into the report. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { TerminalDriver } from "./terminal-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver, openRun } = fixture;
const terminal = new TerminalDriver(driver);

const program = (seconds: number): string => `import time
from multiprocessing import Pool

if __name__ == "__main__":
    with Pool() as pool:
        pool.map(time.sleep, [${seconds}] * 6)
    print("slept for", ${seconds})
`;

const waitUntilMeasured = (): Promise<void> =>
	driver.page.getByText("Click a point to open its run.").waitFor({ timeout: 180_000 });

test("a program is measured in its latest version, a point opens its run, and the curve gets into the report", async () => {
	const { page } = driver;
	const dialog = page.getByRole("dialog");
	await openRun({ lab: "one-computer", freePlay: true, time: "4s" });
	const path = join(fixture.folder, "naps.py");
	writeFileSync(path, program(1));
	await terminal.drop(path);
	await terminal.waitForLines("save naps.py");
	await terminal.enter("python naps.py");
	await terminal.answer("slept for 1").waitFor();
	writeFileSync(path, program(5));
	await terminal.drop(path);
	await terminal.waitForLines("save naps.py", "python naps.py", "save naps.py");

	await terminal.root.getByRole("button", { name: "Measure" }).click();
	expect(await dialog.getByLabel("Line").inputValue()).toBe("python naps.py");
	await dialog.getByLabel("Machines", { exact: true }).fill("1, 40");
	await dialog.getByText("whole numbers from 1 to 18").waitFor();
	await dialog.getByLabel("Machines", { exact: true }).fill("1, 2");
	await waitUntilMeasured();
	const headline = await dialog.getByRole("heading", { name: /^2 machines are 2\.\d times as fast/ }).innerText();
	await dialog.getByText("All runs gave the same answer.").waitFor();
	expect(await driver.axe()).toEqual([]);
	expect(await findClipped(page)).toEqual([]);
	const conclusion = "Q2: <b>three</b> workers share six naps.";
	await dialog.getByLabel("Your conclusion").fill(conclusion);

	await driver.button(/^Open the run with 2/).click();
	await terminal.answer("slept for 5").waitFor();
	await driver.chooseMenuItem("Menu", "Measure…");
	await waitUntilMeasured();
	await driver.button("Add to the report").click();
	await driver.button("In the report").waitFor();
	await driver.keyboard.press("Escape");
	await terminal.answer("slept for 1").waitFor();
	await driver.leaveTerminal();
	await driver.endRun();

	const { hits } = await fixture.client.call("sessions.search", { query: "naps" });
	const file = join(fixture.library, `${hits[0]?.session}.quorate`);
	const report = (await runCli(["export", file, "--format", "html"])).out;
	expect(report).toContain(`<b>${headline}</b>`);
	expect(report).toContain("Speed-up over one machine");
	expect(report).toContain("Q2: &lt;b&gt;three&lt;/b&gt; workers share six naps.");
	const [, until = ""] =
		/quorate measure .* --machines .*1,2.* --line .*python naps\.py.* --until (\w[\w.]*)/.exec(report) ?? [];
	const repeated = await runCli(["measure", file, "--machines", "1,2", "--line", "python naps.py", "--until", until]);
	expect(repeated.out).toContain(headline);
}, 400_000);

test("a lab lists only the questions that fit it, and a measurement can be stopped, continued and saved", async () => {
	const dialog = driver.page.getByRole("dialog");
	await openRun({ lab: "front-door" });
	await driver.chooseMenuItem("Menu", "Measure…");
	await driver.button("Stop").click();
	await driver.button("Continue").waitFor();
	expect(await dialog.locator(".measure-question > button").allInnerTexts()).toEqual([
		"How does waiting change with the number of servers?",
		expect.stringContaining("Your own question…"),
	]);
	await driver.button("Continue").click();
	await driver.button("Stop").waitFor();
	await dialog.getByLabel("Servers", { exact: true }).fill("2, 4");
	await dialog.getByRole("heading", { name: "4 servers are enough for 500 visitors a second." }).waitFor();
	await waitUntilMeasured();
	await driver.button("Show as table").click();
	await dialog.getByRole("row", { name: /^2 .*% fail$/ }).waitFor();
	const save = async (item: string): Promise<string> =>
		readFileSync(await fixture.lab.saveFile(() => driver.chooseMenuItem("Save", item)), "utf8");
	expect((await save("Save the runs as CSV")).trimEnd().split("\r\n")).toHaveLength(7);
	expect(await save("Save the plot as SVG")).toContain("Mean time that a visitor waits (ms)");
	// The lab's own parameter begins at 3.
	await driver.button(/^Your own question/).click();
	await dialog.getByText(/--set "?servers=4/).waitFor();
}, 400_000);
