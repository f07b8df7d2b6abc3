/** The workbench's wiring, in an exercise of the library. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { greetingLab, greetingPrograms } from "../../support/programs/greeting-lab.ts";
import { setUpWindow } from "./window-fixture.ts";
import { WorkbenchDriver } from "./workbench-driver.ts";

const { judge, once, retrying, throwing } = greetingPrograms;
const lesson = `---
title: Greeting
summary: A greeting must survive a cut link.
lab: lab.yaml
minutes: 5
---

## Write the program

:::program{#greeter file=greeter.js}
Greet the judge.
:::
`;

const { driver } = setUpWindow({
	prepare({ library }) {
		const folder = join(library, "lessons", "greeting");
		mkdirSync(folder, { recursive: true });
		const files = { "lesson.md": lesson, "lab.yaml": greetingLab, "judge.js": judge, "greeter.js": once };
		for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
	},
});

test("the editor completes and marks errors, Test opens the violation, and Save repeats its faults", async () => {
	const { page, keyboard } = driver;
	const workbench = new WorkbenchDriver(page);
	const expectAccessible = async (): Promise<void> => {
		expect(await driver.axe()).toEqual([]);
		await page.emulateMedia({ colorScheme: "dark" });
		expect(await driver.axe(["color-contrast"])).toEqual([]);
		await page.emulateMedia({ colorScheme: "light" });
	};
	await page.getByText("Greeting", { exact: true }).click();
	await driver.button("Work without a name").click();
	await page.getByText("Greet the judge.").waitFor();

	// "/" and "?" are keys of the window too.
	await workbench.setCode("");
	await keyboard.type("// ?\nnode.disk.sy");
	await page.getByText("Waits until all earlier writes are durable.").waitFor();
	await keyboard.type(" = =");
	await workbench.problem.getByText("greeter.js, line 2").waitFor();
	expect(await workbench.code()).toBe("// ?\nnode.disk.sy = =");
	await keyboard.press("Tab");
	expect(await page.locator(":focus").and(workbench.editor).count()).toBe(0);

	await workbench.setCode(throwing);
	await keyboard.press("ControlOrMeta+s");
	await workbench.problem.getByText(/line 3: TypeError.*while handling start from judge/s).waitFor();
	await workbench.problem.getByText("Warning: The node has no “missing”.").waitFor();
	expect(await workbench.editor.locator(".cm-error-line").innerText()).toContain("node.missing()");
	await expectAccessible();

	await workbench.setCode(once);
	expect(await workbench.test()).toMatch(
		/Test failed.*No greeting arrived.*needs this fault:.*the link between \w+ and \w+ is cut/s,
	);
	expect(await workbench.problem.innerText()).not.toContain("Select “Test”");
	await page.getByRole("timer").getByText("5.5 s").waitFor();
	await expectAccessible();

	await page.getByRole("tab", { name: "Steps" }).click();
	expect(await page.locator(".step-title .number").first().innerText()).toMatch(/^\d\.\d{1,3} s$/);
	await page.getByRole("tab", { name: "Test" }).click();

	await driver.button("Explore with all tools").first().click();
	await page.locator(".clock", { hasText: "05.5" }).waitFor();
	await driver.waitForRowState("greeter", "up");
	await driver.button("Lesson").click();
	await workbench.setCode(retrying);
	await page.getByText("This result is for earlier code.").waitFor();
	expect(await workbench.save()).toMatch(/passed/);
	await driver.button("1 added fault").waitFor();
	expect(await workbench.test()).toMatch(/Test passed.*12 seeds.*no proof/s);
});
