// Also runs under Wine.
/** `quorate replay --summary`, and the same account at the top of the report. */

import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { OpenLogs } from "../../../src/main/log-queries/open-logs.ts";
import { registry } from "../../../src/os/registry.ts";
import { turningPointText } from "../../../src/shared/narration/turning-point-text.ts";
import { formatAccountTime } from "../../../src/shared/time-text.ts";
import { record, runCli } from "../../support/hosts/command-line.ts";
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

const words = (text: string): string => text.replaceAll(/\s+/g, " ").trim();

test("the report has the same account", async () => {
	const { out: html } = await runCli(["export", path, "--format", "html"]);
	const shown = words(html.replaceAll(/<[^>]+>/g, " "));
	const [account] = /What happened\?.*Does it still work/s.exec(await summary()) ?? ["no account"];
	expect(shown).toContain(`Overview ${words(account)}?`);
});

test("the window gets the same turning points", async () => {
	const logs = new OpenLogs(registry);
	const location = { path, branch: 0, salvage: false, committedEvents: 0 };
	const log = logs.open(location);
	const context = { log: () => log, sliceEvents: 100, yieldControl: async () => {} };
	const { points } = await logs.indexesFor(location, log).account.query(context, { fromUs: 0, toUs: 1_000_000 });
	logs.forget(path);
	const lines = points.map((point) => `${formatAccountTime(point.atUs)} ${turningPointText(point)}`);
	expect(words(await summary())).toContain(`What happened? ${lines.join(" ")} Were users affected?`);
});

test("the event log names the user as the owner of a command from --at", async () => {
	const { out } = await runCli(["replay", path, "--kind", "commandApplied"]);
	expect(out).toContain("user: crash server-1 for 200ms");
	expect((await runCli(["info", path])).out).toContain("restart server-1 (user's rule)");
});

test("the timeline labels a failed check with what happened", async () => {
	const slowPath = join(folder.path, "slow.quorate");
	await record(slowPath, ["ping", "--at", "1s set link client-1 server-1 latency 100ms"]);
	const { out } = await runCli(["export", slowPath, "--format", "svg-timeline"]);
	expect(out).toMatch(/\d+ of \d+ pings failed or took longer than 25 ms/);
});
