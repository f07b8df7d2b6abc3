/** A lab with a WebAssembly module in the window: Steps, the editor and the workbench. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { moduleLab, moduleVersion } from "../../support/programs/module-lab.ts";
import { echoModule } from "../../support/programs/wasm-echo.ts";
import { setUpWindow } from "./window-fixture.ts";
import { WorkbenchDriver } from "./workbench-driver.ts";

const fixture = setUpWindow({
	prepare({ library }) {
		const folder = join(library, "labs", "echoes");
		mkdirSync(folder, { recursive: true });
		writeFileSync(join(folder, "lab.yaml"), moduleLab());
		writeFileSync(join(folder, "node.wasm"), moduleVersion(1));
	},
});
const { driver, openRun } = fixture;

test("a student steps through a module, and the workbench runs its next build", async () => {
	const { page } = driver;
	const steps = page.getByRole("region", { name: "Steps", exact: true });
	await openRun({ lab: "echoes", time: "2s" });
	await driver.showView("Steps");
	await steps.getByText("answered").waitFor();
	expect(await steps.innerText()).toMatch(/echo from c1.*echo_ok to c1/s);
	await page.locator(".program-log").getByText("answered").first().waitFor();
	expect(await driver.pageText()).not.toMatch(/State change|node\.show/);
	expect(await steps.getByLabel("Skip unchanged").count()).toBe(0);
	await driver.endRun();

	await driver.home();
	await driver.button("Edit Echoes").click();
	await driver.button("Edit the program").click();
	const workbench = new WorkbenchDriver(page);
	await page.getByText("node.wasm is a WebAssembly module").waitFor();
	await workbench.runStatus.getByText(/passed/).waitFor();
	expect(await workbench.editor.count()).toBe(0);
	expect(await driver.axe()).toEqual([]);

	writeFileSync(join(fixture.library, "labs/echoes/node.wasm"), echoModule({ beforeReply: "unreachable" }));
	await workbench.problem.getByText(/^node\.wasm: /).waitFor();
	await workbench.runStatus.getByText(/failed/).waitFor();
});
