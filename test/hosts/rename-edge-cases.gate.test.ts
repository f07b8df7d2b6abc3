/** Edge cases of renaming a session: names that differ only in case, and timing. */
import { existsSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { LabClient } from "../../src/contract/client.ts";
import { ReaderClient } from "../../src/main/log-queries/reader-client.ts";
import { startRequest, type TestLab, testLab } from "../support/hosts/lab-window.ts";

let lab: TestLab;
let client: LabClient;
let runId = "";

beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	await client.welcome;
	({ id: runId } = (
		await client.call("runs.start", startRequest("ping", { session: "monday", startPaused: true }))
	).run);
});
afterEach(() => lab.close());

const pathOf = (session: string): string => lab.service.library.pathOf(session);

test.each(["live", "closed"])(
	"a %s session is renamed from monday to Monday on a case-insensitive disk",
	async (state) => {
		if (state === "closed") await client.call("runs.stop", { runId });
		await client.call("sessions.writeLayout", { session: "monday", text: "{}" });
		// On a case-sensitive disk, a link makes both names refer to one file.
		if (!existsSync(pathOf("Monday"))) symlinkSync(pathOf("monday"), pathOf("Monday"));
		await client.call("sessions.rename", { session: "monday", to: "Monday" });
		expect((await client.call("runs.stop", { runId })).run).toMatchObject({ session: "Monday", error: null });
		expect(readdirSync(lab.folder).filter((name) => name.endsWith(".quorate"))).toEqual(["Monday.quorate"]);
		expect(await client.call("sessions.readLayout", { session: "Monday" })).toEqual({ text: "{}" });
	},
);

test("another session whose name differs only in case is not replaced", async ({ skip }) => {
	skip(existsSync(pathOf("Monday")), "the disk is case-insensitive");
	writeFileSync(pathOf("Monday"), "other");
	await expect(client.call("sessions.rename", { session: "monday", to: "Monday" })).rejects.toMatchObject({
		code: "session-exists",
	});
});

test("a session is renamed although its run ends while the readers release the file", async () => {
	vi.spyOn(ReaderClient.prototype, "withExclusiveAccess").mockImplementationOnce(async (_path, work) => {
		await client.call("runs.stop", { runId });
		return work();
	});
	await client.call("sessions.rename", { session: "monday", to: "tuesday" });
	expect(readdirSync(lab.folder).filter((name) => name.includes(".quorate"))).toEqual(["tuesday.quorate"]);
});
