/** Verifying, branching and re-running sessions that were saved with another version of a service. */
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { executorOptionsFor } from "../../../src/main/run/options.ts";
import { prepareFork } from "../../../src/main/run/session-fork.ts";
import { type BranchVerification, verifyBranch } from "../../../src/main/run/verify-session.ts";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { registry } from "../../../src/os/registry.ts";
import { parseLastJson, type RunJson, runCli } from "../../support/hosts/command-line.ts";
import { nextPush, testLab } from "../../support/hosts/lab-window.ts";
import { withChangedEchoService } from "../../support/kernel/other-version.ts";
import { type PingSessionOptions, recordPing } from "../../support/sessions/ping-session.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());

function saveWithOtherVersion(name: string, events: "same" | "different"): string {
	const path = join(folder.path, `${name}.quorate`);
	withChangedEchoService(events, () =>
		recordPing(path, { detail: "messages", commands: [{ atUs: 1_500_000, line: "crash server-1", origin: "user" }] }),
	);
	return path;
}

function verify(path: string): Promise<BranchVerification> {
	const session = openSession(path);
	return verifyBranch(session, 0, { registry, executor: executorOptionsFor("inline") }).finally(() => session.close());
}

const fork = (path: string) =>
	prepareFork({ path, branch: 0, atUs: 1_000_000, story: [], save: null, executor: {}, speed: "max" });

test("a session whose digest still matches is verified, and can be branched", async () => {
	const path = saveWithOtherVersion("same", "same");
	expect(await verify(path)).toMatchObject({ kind: "same" });
	expect(await fork(path)).toMatchObject({ fork: { atUs: 1_000_000 } });
});

test("another check result fails verification, unless the rule of that check has changed since the run", async () => {
	const verifyWith = (name: string, options: PingSessionOptions): Promise<BranchVerification> => {
		recordPing(folder.file(`${name}.quorate`), { lab: "tickets", ...options });
		return verify(folder.file(`${name}.quorate`));
	};
	const invariant = "no-ticket-twice";
	const count = "goes-on";
	const olderEngine = { engineVersion: 2 };
	const otherService = { serviceVersions: { "ticket-client": 1, "ticket-server": 99 } };
	expect(await verifyWith("current", { invertedCheck: invariant })).toMatchObject({
		kind: "verdicts",
		ids: [invariant],
	});
	for (const [name, header] of Object.entries({ olderEngine, otherService })) {
		expect(await verifyWith(`${name}-invariant`, { header, invertedCheck: invariant })).toMatchObject({
			kind: "rulesChanged",
			ids: [invariant],
		});
		expect(await verifyWith(`${name}-count`, { header, invertedCheck: count })).toMatchObject({
			kind: "verdicts",
			ids: [count],
		});
	}
	const { code, out } = await runCli(["verify", folder.file("olderEngine-invariant.quorate")]);
	expect([code, out]).toEqual([
		6,
		expect.stringMatching(/^PARTLY VERIFIED: .* judges these checks differently: no-ticket-twice/),
	]);
});

test("an outdated session cannot be branched, but runs again with its lab, seed and commands", async () => {
	const path = saveWithOtherVersion("outdated", "different");
	await expect(fork(path)).rejects.toMatchObject({ code: "session-outdated" });
	const { digest } = parseLastJson<RunJson>(await runCli(["run", "--again", path, "--json"]));
	expect(await verify(saveWithOtherVersion("reference", "same"))).toMatchObject({ digest });
});

test("the window runs a finished outdated session again, and can branch from the new one", async () => {
	const lab = testLab();
	onTestFinished(() => lab.close());
	withChangedEchoService("different", () => recordPing(join(lab.folder, "old.quorate")));
	const client = lab.connectClient();
	const { run } = await client.call("runs.rerun", { session: "old", branch: 0 });
	const caughtUp = nextPush(client, "status", (status) => status.run.virtualUs === 2_000_000);
	await client.call("runs.watch", { runId: run.id });
	await caughtUp;
	const request = {
		runId: run.id,
		atUs: 1_000_000,
		commands: [],
		untilUs: null,
		separate: false,
		speed: "max" as const,
		startPaused: true,
	};
	expect(await client.call("runs.fork", request)).toMatchObject({ run: { session: "old again", branch: 1 } });
});
