/** The one-file page in sandboxed frames, served over loopback. */

import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import type { Frame, Locator } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { readBarePage } from "../../../src/main/files/page-file.ts";
import { chooseExport, exportDialog, exportPreview, selectExport } from "../e2e/export-dialog.ts";
import type { LabWindow } from "../e2e/targets.ts";
import { setUpPage } from "./page-fixture.ts";

const assignment = join(import.meta.dirname, "../../fixtures/assignments/format-9-solvers/one-link.assignment.json");
const { driver, open } = setUpPage();

/** `/?sandbox=A&sandbox=B` nests one frame for each parameter, outermost first. An empty one has no sandbox. */
const server = createServer(({ url }, response) => {
	const [sandbox, ...inner] = new URLSearchParams(url?.split("?")[1]).getAll("sandbox");
	response.setHeader("content-type", "text/html");
	if (sandbox === undefined) return response.end(readBarePage());
	const source = inner.length === 0 ? "/quorate.html" : pathFor(inner);
	return response.end(`<link rel="icon" href="data:,"><body style="margin: 0; overflow: hidden">
		<iframe ${sandbox && `sandbox="${sandbox}"`} src="${source}" style="border: 0; width: 100vw; height: 100vh"></iframe>`);
});
beforeAll(() => new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve)));
afterAll(() => void server.close());

const pathFor = (sandboxes: readonly string[]): string =>
	`/?${new URLSearchParams(sandboxes.map((sandbox): [string, string] => ["sandbox", sandbox]))}`;

let lab: LabWindow;
let frame: Frame;
const button = (name: string | RegExp): Locator => frame.getByRole("button", { name, exact: true });

async function openFramed(sandboxes: readonly string[], initScript = ""): Promise<void> {
	lab = await open("");
	await lab.page.addInitScript(initScript);
	await lab.page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}${pathFor(sandboxes)}`);
	frame = lab.page.frames().at(-1) as Frame;
	await frame.locator(".to-labs").waitFor();
}

async function enterName(): Promise<void> {
	await lab.chooseFile(assignment, () => button(/Open a file/).click());
	await frame.getByLabel("Your name").fill("Student A");
}

const countPersistCalls = "window.persistCalls = 0; navigator.storage.persist = async () => ++window.persistCalls > 0;";

test("limits that an ancestor frame shows are named first, and a forbidden download is no hand-in", async () => {
	await openFramed(["allow-scripts allow-same-origin", ""], countPersistCalls);
	const warning = await frame.getByRole("note").innerText();
	expect(warning).toContain("forbids downloads");
	expect(warning).toContain(`Open ${frame.url()} in a tab of its own`);
	expect(warning).toContain("cannot warn you before you leave");
	expect(await frame.locator(".download-reminder").innerText()).not.toContain("Safari");

	await enterName();
	await frame.getByText("forbids downloads, so you cannot download your work").waitFor();
	expect(await frame.evaluate("persistCalls")).toBe(0);
	await button("Begin").click();
	await frame.evaluate("quorate.platform = {}");
	await button("Save the file to hand in…").click();
	const refusal = await frame.locator(".notice.fault").innerText();
	expect(refusal).toContain("forbids downloads, so the file was not saved");
	expect(refusal).toContain("new window");
	expect(refusal).not.toContain("tab of its own");
	await frame.evaluate("delete quorate.platform");
	await frame.evaluate('void Object.defineProperty(navigator, "vendor", { value: "Apple Computer, Inc." })');
	await button("Start").click();
	await frame.getByText("Not saved for handing in").waitFor();
	await frame.getByText("seven days of use without a visit").waitFor();
	expect(await frame.evaluate("persistCalls")).toBe(1);

	await button("Help").click();
	await frame.getByRole("link", { name: "Test a Go program" }).click();
	await frame.locator("a[href^='https:']").first().click();
	await frame.getByText("forbids new tabs. Copy the address: https://go.dev/dl/").waitFor();
	await button("Close Help").click();

	await button(/^For teachers/).click();
	await button(/Split-brain$/).click();
	await button(/^Print/).click();
	await frame.getByText("forbids printing").waitFor();
});

test("a frame that hides its limits has working forms, and no download is called saved", async () => {
	await openFramed(["allow-scripts allow-downloads"]);
	await frame.getByText("The frame around this page does not let Quorate save your work").waitFor();
	expect(await frame.getByText("Your work is saved only in this browser").isVisible()).toBe(false);
	expect(await frame.getByRole("note").count()).toBe(0);

	await enterName();
	await driver.keyboard.press("Enter");
	await lab.saveFile(() => button("Save the file to hand in…").click());
	await frame.getByText("The frame around this page may have blocked it").waitFor();
	await frame.getByText("Then send “One link - Student A.quorate”").waitFor();
	expect(await frame.locator("main").innerText()).not.toMatch(/Saved/);
	await button("Start").click();
	await frame.locator(".assignment-cards").getByText("Check that it is in your downloads").waitFor();

	await frame.locator(".to-labs").click();
	await button("Options of Load balancing").click();
	await frame.getByRole("radio", { name: /^Scenario/ }).check();
	await button("Start paused").click();
	await chooseExport(frame, "png-timeline");
	await button("Copy picture").click();
	await exportDialog(frame).getByText("Save the picture as PNG, and insert that file instead.").waitFor();
	const save = await selectExport(frame, "html");
	await exportPreview(frame).getByRole("heading", { name: "Load balancing" }).waitFor();
	await lab.saveFile(() => save.click());
	await button("Menu").click();
	await frame.getByRole("menuitem", { name: "What if?" }).click();
	await frame.locator("#parameter-servers").fill("many");
	await driver.keyboard.press("Enter");
	await frame.locator(".what-if-foot").getByRole("alert").getByText("many").waitFor();

	await button("Menu").click();
	await frame.getByRole("menuitem", { name: "This run" }).click();
	await frame.getByRole("menuitem", { name: "Copy seed" }).click();
	await frame.getByText("does not let Quorate use the clipboard").waitFor();
	// Chromium logs the violation.
	expect(driver.pageErrors.splice(0).filter((error) => !/clipboard/i.test(error))).toEqual([]);
});

/** The HTML of a form, the action on its element `#it`, and the submitters that the browser reports. */
const formCases: readonly (readonly [html: string, action: "click" | "Enter", submitters: readonly string[]])[] = [
	['<button id="go"><b id="it">Go</b></button>', "click", ["go"]],
	['<input type="submit" id="it">', "Enter", ["it"]],
	['</form><button form="form" id="it">Go</button>', "click", ["it"]],
	['<button type="button" id="it">Go</button>', "click", []],
	['<button id="it" data-cancel="click">Go</button>', "click", []],
	['<input required><button id="it">Go</button>', "click", []],
	['<input required><button id="it" formnovalidate>Go</button>', "click", ["it"]],
	['<input id="it"><input><button id="go">Go</button><button>Other</button>', "Enter", ["go"]],
	['<input id="it" type="number" min="2" value="1"><button>Go</button>', "Enter", []],
	['<input id="it"><button disabled>Go</button>', "Enter", []],
	['<input id="it" data-cancel="keydown"><button>Go</button>', "Enter", []],
	['<textarea id="it"></textarea><button>Go</button>', "Enter", []],
	['<input id="it"><input type="checkbox">', "Enter", ["none"]],
	['<input id="it" required>', "Enter", []],
	['<input id="it"><input>', "Enter", []],
];

async function tryForm(target: Frame, html: string, action: "click" | "Enter"): Promise<unknown> {
	await target.evaluate(`{
		window.events = { submitters: [], invalid: 0 };
		const box = document.createElement("div");
		box.innerHTML = ${JSON.stringify(`<form id="form">${html}</form>`)};
		box.addEventListener("submit", (event) => {
			event.preventDefault();
			events.submitters.push(event.submitter?.id ?? "none");
		});
		box.addEventListener("invalid", () => events.invalid++, true);
		for (const type of ["click", "keydown"])
			box.addEventListener(type, (event) => event.target.dataset.cancel === type && event.preventDefault());
		document.body.replaceChildren(box);
	}`);
	await (action === "click" ? target.locator("#it").click() : target.locator("#it").press(action));
	return target.evaluate("events");
}

test("any form validates and submits without allow-forms as the browser does it outside a frame", async () => {
	await openFramed(["allow-scripts"]);
	const plain = (await lab.openAnother()).mainFrame();
	for (const [html, action, submitters] of formCases) {
		const expected = await tryForm(plain, html, action);
		expect(expected, html).toMatchObject({ submitters });
		expect(await tryForm(frame, html, action), html).toEqual(expected);
	}
});
