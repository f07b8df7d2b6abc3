/** A new user brings a file and a program to the one computer in real Electron, and takes the result away. */
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { attachmentBytesMax } from "../../src/shared/plan/attachments.ts";
import { TerminalDriver } from "../browser/e2e/terminal-driver.ts";
import { eventually } from "../browser/e2e/window-driver.ts";
import { WorkbenchDriver } from "../browser/e2e/workbench-driver.ts";
import { Computer } from "../support/desktop/computer.ts";

const program = `import csv
import time
from multiprocessing import Pool


def total(row: dict[str, str]) -> tuple[str, int]:
    print("adding", flush=True)
    time.sleep(8)
    return row["item"], int(row["count"]) * int(row["price"])


if __name__ == "__main__":
    with open("sales 2027.csv", newline="") as file:
        rows = list(csv.DictReader(file))
    with Pool() as pool:
        totals = pool.map(total, rows)
    with open("totals.csv", "w", newline="") as file:
        csv.writer(file).writerows(totals)
    print("done")
`;
const counts = Array.from({ length: 12 }, (_, count) => count);
const sales = `item,count,price\n${counts.map((count) => `café ${count},${count},7\n`).join("")}`;
const totals = counts.map((count) => `café ${count},${7 * count}\r\n`).join("");

test("a pool survives the crash of a rack, and its result can be downloaded from the session elsewhere", async () => {
	const computer = await Computer.forTest();
	const files = { "sales 2027.csv": sales, "totals.py": program, "film.mp4": Buffer.alloc(2 * attachmentBytesMax) };
	for (const [name, content] of Object.entries(files)) writeFileSync(computer.file(name), content);
	const app = await computer.start();
	const { driver, page } = app;
	const terminal = new TerminalDriver(app);
	await driver.button("Use one computer").click();
	await terminal.prompt.waitFor();

	await app.answerOpen(computer.file("film.mp4"));
	await terminal.enter("save film.mp4");
	await terminal.message("film.mp4 has 3,200 KB").waitFor();
	await terminal.drop(computer.file("sales 2027.csv"), computer.file("totals.py"));
	const lines = ['save "sales 2027.csv"', "save totals.py", "python totals.py", "download totals.csv"];
	await terminal.waitForLines(...lines.slice(0, 2));

	await terminal.enter("python totals.py");
	// With a task on each of the twelve machines, the crash interrupts four of them.
	await terminal.answer(/^(adding\n){11}adding$/).waitFor();
	await driver.button("Pause").click();
	await driver.leaveTerminal();
	await driver.command("crash b*");
	expect(await terminal.answer("done").count()).toBe(0);
	await driver.button("Play").click();
	await terminal.answer(/^(adding\n){12}done$/).waitFor();

	await app.answerSave(computer.file("result.csv"));
	await terminal.enter("download totals.csv");
	await page.getByText("result.csv").waitFor();
	expect(readFileSync(computer.file("result.csv"), "utf8")).toBe(totals);
	const session = computer.file("class.quorate");
	await app.answerSave(session);
	await app.clickMenu("File", "Save As…");
	await expect.poll(() => page.title(), eventually).toContain("class.quorate");
	await app.quit();

	const other = await Computer.forTest();
	const reopened = await other.start({ args: [session] });
	await reopened.driver.button("Watch from the start").waitFor();
	await reopened.driver.leaveTerminal();
	await reopened.driver.keyboard.press("End");
	await new TerminalDriver(reopened).waitForLines(...lines);
	await reopened.answerSave(other.file("again.csv"));
	await reopened.driver.button("Download totals.csv").click();
	await reopened.page.getByText("again.csv").waitFor();
	expect(readFileSync(other.file("again.csv"), "utf8")).toBe(totals);
	expect(reopened.dialogs).toMatchObject([{ kind: "save" }]);
}, 240_000);

test("the menu's Save saves the editor's file, and unsaved text survives a kill", async () => {
	const computer = await Computer.forTest();
	const app = await computer.start();
	await app.driver.button("Use one computer").click();
	await new TerminalDriver(app).enter("nano hello.py");
	await new WorkbenchDriver(app.page).setCode("saved");
	await app.clickMenu("File", "Save");
	await new TerminalDriver(app).answer("saved /hello.py (5B)").waitFor();
	await app.driver.keyboard.type(" and more");
	// Chromium writes its local storage to the disk a moment later.
	const isOnDisk = (): boolean =>
		globSync("**/Local Storage/leveldb/*.log", { cwd: computer.file(".") })
			.concat(globSync("**/.config/**/Local Storage/leveldb/*.log", { cwd: computer.file(".") }))
			.some((path) => readFileSync(computer.file(path)).includes("saved and more"));
	await expect.poll(isOnDisk, { timeout: 90_000 }).toBe(true);
	await app.dispose();

	const again = await computer.start();
	await again.page.locator(".session-open").first().click();
	await expect.poll(() => new WorkbenchDriver(again.page).code(), eventually).toBe("saved and more");
	await again.driver.button("Save").click();
	await again.page.locator(".file-status").getByText("Saved", { exact: true }).waitFor();
}, 240_000);

test("the word count of a 1 MB text survives the crash of a rack", async () => {
	const computer = await Computer.forTest();
	const line = "one two two Three three three\r\n";
	const lineCount = Math.ceil(1_000_000 / line.length);
	writeFileSync(computer.file("novel.txt"), line.repeat(lineCount));
	const app = await computer.start();
	const { driver, page } = app;
	const terminal = new TerminalDriver(app);
	await driver.button("Use one computer").click();
	await driver.button("Example: word count").click();
	await page.getByRole("tab", { name: "mapper.py", selected: true }).waitFor();
	await terminal.drop(computer.file("novel.txt"));
	await terminal.answer("saved novel.txt").waitFor();
	await terminal.enter("mapreduce mapper.py reducer.py novel.txt > counts.txt; echo finished");
	await page.getByRole("tab", { name: "Cluster", selected: true }).waitFor();
	await driver.command("crash b*");
	expect(await terminal.answer("finished").count()).toBe(0);
	await terminal.answer("finished").waitFor({ timeout: 180_000 });
	await app.answerSave(computer.file("result.txt"));
	await terminal.enter("download counts.txt");
	await page.getByText("result.txt").waitFor();
	const counts = readFileSync(computer.file("result.txt"), "utf8").trim().split("\n").sort();
	expect(counts).toEqual([`one\t${lineCount}`, `three\t${3 * lineCount}`, `two\t${2 * lineCount}`]);
}, 300_000);
