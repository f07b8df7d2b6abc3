/** A session that another program has renamed stays usable. */
import { copyFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { nextPush, startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

const names = ["Ida's run", "Ida & Max", "Lab #3 100%", "प्रयोग", "Übung 1".normalize("NFD"), "🙂", " a. ", ".", "[x]~"];
const unixNames = ["a\\b", 'why? "x": <y>', "con", "two\nlines", "x".repeat(247)];

let lab: TestLab;
let client: LabClient;
beforeAll(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.welcome;
	const ended = nextPush(client, "run", ({ run }) => run.mode === "ended");
	await client.call("runs.start", startRequest("ping", { session: "plain", untilUs: 1_000_000 }));
	await ended;
});
afterAll(() => lab.close());

const listNames = async (): Promise<readonly string[]> =>
	(await client.call("sessions.list", {})).sessions.flatMap(({ session, content }) => (content ? session : []));

test.each(process.platform === "win32" ? names : [...names, ...unixNames])(
	"the session %j can be listed, opened, saved, duplicated, renamed and deleted",
	async (session) => {
		const place = (): void => copyFileSync(join(lab.folder, "plain.quorate"), join(lab.folder, `${session}.quorate`));
		place();
		expect(await listNames()).toContain(session);
		const { run } = await client.call("runs.open", { session, branch: 0, salvage: false });
		expect((await client.call("log.view", { runId: run.id, atUs: 500_000 })).view.events).toBeGreaterThan(0);
		await client.call("sessions.writeLayout", { session, text: "{}" });
		expect((await client.call("files.session", { session })).bytes).toBeGreaterThan(0);
		const copy = await client.call("sessions.duplicate", { session });
		await client.call("sessions.rename", { session, to: "renamed" });
		expect(await client.call("sessions.readLayout", { session: "renamed" })).toEqual({ text: "{}" });

		place();
		for (const name of [session, copy.session, "renamed"]) await client.call("sessions.trash", { session: name });
		expect(readdirSync(lab.folder).filter((name) => name.includes(".quorate"))).toEqual(["plain.quorate"]);
	},
);
