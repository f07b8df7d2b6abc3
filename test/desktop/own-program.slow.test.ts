/** A new user brings a file and a program to the one computer in real Electron, and takes the result away. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { attachmentBytesMax } from "../../src/shared/plan/attachments.ts";
import { TerminalDriver } from "../browser/e2e/terminal-driver.ts";
import { eventually } from "../browser/e2e/window-driver.ts";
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
