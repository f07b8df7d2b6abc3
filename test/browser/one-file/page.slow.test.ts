/** The lab service in the one-file page. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { addPagePayload, readBarePage } from "../../../src/main/files/page-file.ts";
import { record, runCli } from "../../support/command-line.ts";
import { walkMainPath } from "../e2e/main-path.ts";
import { setUpPage } from "./page-fixture.ts";

const fixture = setUpPage();
const { driver, open } = fixture;

test("the page has at most 7 MB", () => {
	expect(Buffer.byteLength(readBarePage())).toBeLessThanOrEqual(7_000_000);
});

test("the main path works, and its session passes quorate verify", async () => {
	const session = await walkMainPath({ driver, lab: await open() });
	expect(await runCli(["verify", session])).toMatchObject({ code: 0 });
});

test("a replay opens in a sandboxed frame, and verifies on another worker", async () => {
	const session = fixture.folder.file("run.quorate");
	await record(session, ["ping"]);
	const files = { "<!--<script>.quorate": readFileSync(session) };
	writeFileSync(fixture.folder.file("replay.html"), addPagePayload(readBarePage(), { kind: "replay", files }));
	const { page } = await open('<iframe sandbox="allow-scripts" src="replay.html" width="1240" height="680"></iframe>');
	const frame = page.frameLocator("iframe");
	await frame.getByText("Replay", { exact: true }).click();
	await page.keyboard.press("5");
	await frame.getByRole("button", { name: "Verify session" }).click();
	await frame.getByText("Verified: all events match.").waitFor();
	expect(await frame.locator("#page-notice").textContent()).toBe("");
});
