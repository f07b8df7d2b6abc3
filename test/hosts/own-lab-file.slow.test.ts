/** A custom lab file is opened, edited while it is open, and run. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { readLab } from "../../src/main/catalog/lab-catalog.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

const validText = readLab("ping").text.replace(/^title: .*$/m, "title: My own pings");
const invalidText = validText.replace(/^duration: .*$/m, "duration: long");
const errorLine = invalidText.split("\n").findIndex((line) => line.startsWith("duration:")) + 1;

let lab: TestLab;
let client: LabClient;
let path: string;

beforeAll(async () => {
	lab = testLab();
	path = join(lab.folder, "mine.yaml");
	client = lab.connectClient();
	await client.welcome;
});

afterAll(() => lab.close());

/** Starts a run of the custom lab. @returns the run's title */
const startAndGetTitle = async (ownLabId: string): Promise<string> =>
	(await client.call("runs.start", startRequest("ping", { sourceId: ownLabId, untilUs: 100_000, session: null }))).run
		.title;

test("edits are pushed at once, errors have line and column, and the last valid version stays usable", async () => {
	writeFileSync(path, validText);
	const { own, lab: opened, problem } = await lab.service.openLab(path);
	expect([opened, problem]).toEqual([{ id: "ping", title: "My own pings", durationUs: 10_000_000 }, ""]);

	const invalidEditPush = nextPush(client, "ownLab", () => true);
	writeFileSync(path, invalidText);
	const { lab: pushedLab } = await invalidEditPush;
	expect(pushedLab.problem).toMatch(new RegExp(`^line ${errorLine}, column \\d+: `));
	expect(pushedLab).toMatchObject({ own, lab: { title: "My own pings" } });
	expect(await startAndGetTitle(own)).toBe("My own pings");

	const fixedEditPush = nextPush(client, "ownLab", () => true);
	writeFileSync(path, validText.replace("My own pings", "Better pings"));
	expect((await fixedEditPush).lab).toMatchObject({ own, lab: { title: "Better pings" }, problem: "" });
	expect(await startAndGetTitle(own)).toBe("Better pings");
	expect((await client.call("labs.describe", { lab: "ping", sourceId: own })).lab.title).toBe("Better pings");
});

test("a lab file that is invalid from the start opens, but cannot run until it is fixed", async () => {
	const { lab: opened } = await client.call("ownLabs.open", {
		own: null,
		name: "theirs.yaml",
		bytes: new TextEncoder().encode("title: ["),
	});
	expect(opened).toMatchObject({ file: "theirs.yaml", lab: null });
	expect(opened.problem).toMatch(/^line 1, column \d+: /);
	await expect(startAndGetTitle(opened.own)).rejects.toMatchObject({ code: "lab-not-found" });

	const bytes = new TextEncoder().encode(validText);
	const { lab: fixed } = await client.call("ownLabs.open", { own: opened.own, name: "theirs.yaml", bytes });
	expect(fixed).toMatchObject({ own: opened.own, lab: { id: "ping" }, problem: "" });
});
