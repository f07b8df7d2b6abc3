/** The workbench shows the line at which the handler of an unanswered request waits. */
import { expect, test } from "vitest";
import { setUpWindow } from "./window-fixture.ts";
import { WorkbenchDriver } from "./workbench-driver.ts";

const fixture = setUpWindow();

const forgetsTheAnswer = `import asyncio

async def main(node):
    queue = asyncio.Queue()

    async def worker():
        while True:
            await queue.get()

    @node.on("pay")
    async def pay(body):
        answer = asyncio.Future()
        await queue.put((body, answer))
        return {"receipt": await answer}  # waits

    await worker()
`;

test("a hung handler's line is marked in the editor and named in the report, until it is edited", async () => {
	const { driver } = fixture;
	const { page } = driver;
	const workbench = new WorkbenchDriver(page);
	const line = forgetsTheAnswer.split("\n").findIndex((text) => text.endsWith("# waits")) + 1;
	await driver.button(/^At-most-once requests/).click();
	await driver.button("Work without a name").click();
	await driver.button("Python").click();
	await page.getByRole("textbox", { name: "Code of at-most-once.py" }).waitFor();
	await workbench.setCode(forgetsTheAnswer);
	await workbench.save();
	await workbench.problem
		.getByText(new RegExp(`line ${line}: the request “pay” from \\w+ waits for a future`))
		.waitFor();
	expect((await workbench.editor.locator(".cm-lintRange-error").allTextContents()).join("")).toContain("# waits");
	await page
		.locator(".check-waits")
		.getByText("py:8: on shop, a task waits for a queue. Called from line 16.")
		.waitFor();

	await workbench.test();
	await page.locator(".workbench-test .check-waits").getByText(`py:${line}: the request “pay”`).waitFor();
	expect(await driver.axe()).toEqual([]);

	await workbench.setCode(forgetsTheAnswer.replace("await answer", "None"));
	await workbench.problem.getByText("waits for a future").waitFor({ state: "hidden" });
});
