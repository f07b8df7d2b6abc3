/** `quorate replay --summary`, and the same account at the top of the report. */

import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { OpenLogs } from "../../../src/main/log-queries/open-logs.ts";
import { registry } from "../../../src/os/registry.ts";
import { turningPointText, turningPointTime } from "../../../src/shared/overview/turning-point-text.ts";
import { record, runCli } from "../../support/command-line.ts";
import { exportText, withSession } from "../../support/export-helpers.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
const path = join(folder.path, "ping.quorate");
beforeAll(() =>
	record(path, ["ping", "--until", "1s", "--at", "100ms crash server-1 for 200ms", "--at", "700ms pause client-1"]),
);
afterAll(() => folder.remove());

const summary = async (...options: readonly string[]): Promise<string> =>
	(await runCli(["replay", path, "--summary", ...options])).out;

test("the summary has the turning points, the active faults and the checks", async () => {
	const out = await summary();
	expect(out).toMatch(/^What happened\?\n(.+\n)* +0\.1 s {2}server-1 crashed \(user\)\n/);
	expect(out).toContain("What is broken at 1.0 s?\n  client-1 is paused\n\nDoes it still work at 1.0 s?\n");
});

test("a period has its own turning points, and the faults at its end", async () => {
	const out = await summary("--from", "150ms", "--to", "200ms");
	expect(out).not.toMatch(/server-1 crashed|restarted|paused/);
	expect(out).toContain("What is broken at 0.2 s?\n  server-1 is down\n");
});

test("filters for single events are refused", async () => {
	const { code, err } = await runCli(["replay", path, "--summary", "--node", "server-1"]);
	expect([code, err]).toEqual([2, expect.stringContaining("--summary cannot be combined with --node or --kind")]);
});

test("the report opens with the same account", async () => {
	let html = "";
	await withSession(path, async (session) => {
		html = await exportText(session, "html");
	});
	const [firstSection = ""] = html.slice(html.indexOf("<main>")).split("</section>");
	const words = (text: string): string => text.replaceAll(/\s+/g, " ").trim();
	const shown = words(firstSection.replaceAll(/<span class="shows">.*?<\/span>|<[^>]+>/g, " "));
	const [account = ""] = (await summary()).split("Does it still work");
	expect(shown).toContain(`Overview ${words(account)} Does it still work?`);
});
