/**
 * `verify`, `info` and `export` with several files and folders, and `verify` of sessions that cannot be fully re-run.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import { personField } from "../../../src/shared/session/session.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { withChangedEchoService } from "../../support/kernel/other-version.ts";
import { recordPing } from "../../support/sessions/ping-session.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
afterAll(() => folder.remove());
const handInsFolder = folder.file("hand-ins");
const handInPath = (name: string): string => join(handInsFolder, name);
const splitLines = (out: string): string[] => out.trimEnd().split("\n");

beforeAll(() => {
	for (const name of ["ada", "bob"]) mkdirSync(handInPath(name), { recursive: true });
	recordPing(handInPath("ada/run.quorate"));
	const writer = SessionWriter.open(handInPath("ada/run.quorate"));
	writer.annotations.setField(personField, "Ada Lovelace");
	writer.close();
	recordPing(handInPath("bob/run.quorate"), { seedOfEvents: 2 });
	writeFileSync(handInPath("broken.quorate"), "hello");
	writeFileSync(handInPath("letter.txt"), "no session");
	withChangedEchoService("different", () => recordPing(handInPath("echo-changed.quorate")));
});

describe("with several sessions", () => {
	test("verify prints one line per session, and the worst result sets the exit code", async () => {
		const { code, out } = await runCli(["verify", handInsFolder]);
		expect(code).toBe(3);
		expect(splitLines(out)).toEqual([
			expect.stringMatching(/ada.run\.quorate: PASS: [\d,]+ events match in 1 branch$/),
			expect.stringMatching(/bob.run\.quorate: FAIL: first difference at event [\d,]+$/),
			expect.stringMatching(/broken\.quorate: ERROR: this file is not a Quorate session file/),
			expect.stringMatching(
				/echo-changed\.quorate: PARTLY VERIFIED: .*: server-1; changed since the run: echo \(version 99, now \d+\)$/,
			),
		]);
	});

	test("verify --json prints one object per session", async () => {
		const { out } = await runCli(["verify", handInsFolder, "--json"]);
		const results = splitLines(out).map(
			(line) => JSON.parse(line) as { readonly result?: string; readonly error?: { readonly code: string } },
		);
		expect(results.map(({ result, error }) => result ?? error?.code)).toEqual([
			"same",
			"differs",
			"session-unsupported",
			"partly",
		]);
	});

	test("info prints one line per session", async () => {
		const { code, out } = await runCli([
			"info",
			handInPath("ada/run.quorate"),
			handInPath("broken.quorate"),
			handInPath("bob"),
		]);
		expect(code).toBe(2);
		expect(splitLines(out)).toEqual([
			expect.stringMatching(
				/ada.run\.quorate: ping, seed 1, by Ada Lovelace, \d+ events up to 2s, \d of 2 checks passed(, \d not decided)?$/,
			),
			expect.stringMatching(/broken\.quorate: ERROR: /),
			expect.stringMatching(
				/bob.run\.quorate: ping, seed 1, \d+ events up to 2s, \d of 2 checks passed(, \d not decided)?$/,
			),
		]);
	});

	test("export writes one uniquely named file per session into a folder", async () => {
		const out = folder.file("tables");
		const rejected = await runCli(["export", handInsFolder, "--format", "csv"]);
		expect([rejected.code, rejected.out]).toEqual([2, expect.stringContaining("Several sessions")]);
		const { code } = await runCli([
			"export",
			handInPath("ada/run.quorate"),
			handInPath("bob/run.quorate"),
			handInPath("broken.quorate"),
			"--format",
			"csv",
			"--out",
			out,
		]);
		expect(code).toBe(2);
		const [first, second] = ["run.csv", "run-2.csv"].map((name) => readFileSync(join(out, name), "utf8"));
		expect(first?.length).toBeGreaterThan(1_000);
		expect(second).not.toBe(first);
		expect(existsSync(join(out, "broken.csv"))).toBe(false);
	});

	test("verify reports each run of a multi-run file, in order", async () => {
		const path = folder.file("hand-in.quorate");
		recordPing(path);
		const other = openSession(handInPath("bob/run.quorate"));
		SessionWriter.copyRun(path, other);
		other.close();
		const { code, out } = await runCli(["verify", path]);
		expect(code).toBe(3);
		expect(splitLines(out)).toEqual([
			expect.stringMatching(/hand-in\.quorate, run 1: PASS/),
			expect.stringMatching(/hand-in\.quorate, run 2: FAIL/),
		]);
	});
});

describe("a session that cannot be fully re-run", () => {
	const changedHeader = { serviceVersions: { ping: 1, echo: 99 } };
	const unverifiable = {
		"another-kernel": [
			{ header: { engineVersion: 99 } },
			"nothing",
			/NOT VERIFIED: .*the simulator has changed since; changed since the run: kernel \(version 99/,
		],
		empty: [
			{ isEmpty: true, header: { serviceVersions: { ping: 1, echo: 1 } } },
			"nothing",
			/NOT VERIFIED: the file has no events$/,
		],
		"few-events": [
			{ detail: "messages", header: changedHeader },
			"nothing",
			/NOT VERIFIED: .*does not have every event/,
		],
		service: [{ header: changedHeader }, "partly", /PARTLY VERIFIED: \d+ events match\. .*: server-1;/],
	} as const;

	beforeAll(() => {
		mkdirSync(folder.file("unsure"));
		for (const [name, [session]] of Object.entries(unverifiable))
			withChangedEchoService("different", () => recordPing(folder.file(`unsure/${name}.quorate`), session));
	});

	test("is not reported as matching, in text or JSON", async () => {
		const textOutput = await runCli(["verify", folder.file("unsure")]);
		expect(textOutput.code).toBe(6);
		expect(splitLines(textOutput.out)).toEqual(
			Object.values(unverifiable).map(([, , message]) => expect.stringMatching(message)),
		);
		const jsonOutput = await runCli(["verify", folder.file("unsure"), "--json"]);
		const results = splitLines(jsonOutput.out).map((line) => JSON.parse(line) as object);
		expect(results).toMatchObject(Object.values(unverifiable).map(([, result]) => ({ same: false, result })));
	});

	test("has its own exit code when verified alone", async () => {
		const { code, out } = await runCli(["verify", folder.file("unsure/empty.quorate")]);
		expect([code, out]).toEqual([6, "NOT VERIFIED: the file has no events\n"]);
	});

	test("fails verification if the events of unchanged services were forged", async () => {
		const path = folder.file("half-forged.quorate");
		recordPing(path, { seedOfEvents: 2, header: { serviceVersions: { ping: 1, echo: 99 } } });
		expect((await runCli(["verify", path])).code).toBe(3);
	});

	test("cannot be branched, and the error names the changed service", async () => {
		const { code, err } = await runCli([
			"run",
			"--fork",
			handInPath("echo-changed.quorate"),
			"--from",
			"1s",
			"--save",
			folder.file("fork.quorate"),
		]);
		expect(code).toBe(2);
		expect(err).toContain("this has changed since it was saved: the service echo");
		expect(err).toContain("run --again");
	});
});
