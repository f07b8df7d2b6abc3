// Also runs under Wine.
/** Timelines and reports of a part of a run. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { exportText, withSession } from "../../support/exports/export-helpers.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
const path = folder.file("raft.quorate");
afterAll(() => folder.remove());
beforeAll(async () => {
	const crash = ["--at", "3914ms crash server-1 server-3 server-4"];
	await runCli(["run", "leader-election", "--free-play", "--seed", "42", "--until", "12s", ...crash, "--save", path]);
});

test("a timeline draws no state for a time after the end of the run", async () => {
	const svg = await withSession(path, (session) => exportText(session, "svg-timeline", { filter: { fromUs: 99e6 } }));
	expect(svg).toContain("The run ended at 12.0 s, before this period.");
	expect(svg).not.toMatch(/down|votes/);
});

test("a report's result names an outage that began in its range, although no work was overdue yet", async () => {
	const html = await withSession(path, (session) => exportText(session, "html", { filter: { toUs: 4_500_000 } }));
	expect(html).toMatch(/✗ There was an outage from [34]\./);
});
