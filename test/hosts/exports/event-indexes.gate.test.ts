// Also runs under Wine.
/** Snapshots refer to events by their index in the run, even if the session stores only some of them. */
import { afterAll, expect, test } from "vitest";
import { snapshotAt } from "../../../src/main/export/cluster-snapshots.ts";
import { kindId } from "../../../src/shared/events/event-record.ts";
import { withSession } from "../../support/exports/export-helpers.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

test("faults keep their original event index in a session with summary detail", async () => {
	const path = folder.file("short.quorate");
	const scenario = ["--at", "500ms crash web-3", "--at", "700ms restart web-3"];
	await runCli([
		"run",
		"front-door",
		"--executor",
		"inline",
		"--until",
		"1s",
		"--detail",
		"summary",
		...scenario,
		"--save",
		path,
	]);
	await withSession(path, async (session) => {
		const crash = [...session.events({})].find(({ words, start }) => words[start] === kindId("nodeCrashed"));
		const generator = snapshotAt(session, { atUs: 1_000_000 });
		let step = generator.next();
		while (step.done !== true) step = generator.next();
		expect(crash?.index).toBeGreaterThan(1_000);
		expect(step.value.view.faults.find(({ kind }) => kind === "nodeCrashed")?.index).toBe(crash?.index);
	});
});
