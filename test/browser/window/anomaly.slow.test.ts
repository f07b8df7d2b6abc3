/** The picture of a transaction anomaly in the checks panel and its dialog. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { transactionPrograms } from "../../support/programs/transaction-programs.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openSession } = setUpWindow({
	async prepare({ folder, library }) {
		const program = join(folder, "write-skew.js");
		writeFileSync(program, transactionPrograms["write-skew.js"]);
		const options = "-w txn-list-append --node-count 2 --concurrency 4n --time-limit 2 --rate 300 --latency 5";
		const saving = [
			"--key-count",
			"3",
			"--consistency-models",
			"serializable",
			"--save",
			join(library, "skew.quorate"),
		];
		const { code, err } = await runCli(["test", program, ...options.split(" "), ...saving]);
		expect(code, err).toBe(1);
	},
});

test("a cycle is drawn with its sentences, and the keyboard goes from a transaction to its time", async () => {
	const { page } = driver;
	await openSession("skew");
	await driver.keyboard.press("End");
	await driver.showPanel("Checks");
	await driver.button("Enlarge").click();
	const dialog = page.getByRole("dialog");
	const transactions = dialog.getByRole("figure").getByRole("button");
	expect(await transactions.count()).toBe(2);
	expect(await dialog.getByRole("listitem").count()).toBe(2);
	expect(await driver.axe()).toEqual([]);
	expect(await findClipped(page)).toEqual([]);
	const name = (await transactions.last().getAttribute("aria-label")) ?? "";
	const [, amount, unit] = /^Go to T2, from c\d to n\d, ([\d.]+) (m?s) to /.exec(name)!;
	await transactions.last().press("Enter");
	await page.getByText("This check fails at the end of the run").waitFor();
	const clockSeconds = async (): Promise<number> => Number(/:(\d+\.\d{3})/.exec(await driver.exactTime())?.[1]);
	await expect.poll(clockSeconds, eventually).toBeCloseTo(Number(amount) / (unit === "s" ? 1 : 1_000), 2.5);
	expect(await page.locator(".check").getByRole("figure").getByRole("button").count()).toBe(2);
	expect(await driver.axe()).toEqual([]);
});
