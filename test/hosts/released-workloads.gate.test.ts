// Also runs under Wine.
/** The requests of Maelstrom's workloads have changed since release 005b8fab. What it saved keeps its events. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { unzipSync } from "fflate/browser";
import { beforeEach, expect, test, vi } from "vitest";
import { openSession } from "../../src/main/session-store/reader.ts";
import { enterFolder, parseLastJson, runCli } from "../support/hosts/command-line.ts";
import { repeatBatch } from "../support/hosts/release-archive.ts";
import { TempFolder } from "../support/temp-folder.ts";

const files = unzipSync(readFileSync(new URL("../fixtures/releases/005b8fab-workloads.zip", import.meta.url)));

beforeEach(() => {
	const folder = new TempFolder();
	const leaveFolder = enterFolder(folder.path);
	vi.stubEnv("QUORATE_LIBRARY", folder.file("library"));
	for (const [path, content] of Object.entries(files)) {
		mkdirSync(dirname(path), { recursive: true });
		writeFileSync(path, content);
	}
	return () => {
		leaveFolder();
		folder.remove();
	};
});

function savedDigest(path: string): string {
	const session = openSession(path);
	const digest = Buffer.from(session.branches[0]?.head.digest ?? []).toString("hex");
	session.close();
	return digest;
}

const workloads = ["kafka", "txn-rw-register"];

test.each(workloads)("a session of %s verifies with all its events", async (workload) => {
	expect(parseLastJson(await runCli(["verify", `${workload}.quorate`, "--json"]))).toMatchObject({ result: "same" });
});

test.each(workloads)("--generator-version 1 repeats the release's test of %s", async (workload) => {
	const options = `-w ${workload} --node-count 1 --concurrency 3 --time-limit 1 --rate 100 --threads 1 --json`;
	const digestWith = async (...more: readonly string[]): Promise<string> =>
		parseLastJson<{ digest: string }>(await runCli(["test", `${workload}.js`, ...options.split(" "), ...more])).digest;
	expect(await digestWith("--generator-version", "1")).toBe(savedDigest(`${workload}.quorate`));
	expect(await digestWith()).not.toBe(savedDigest(`${workload}.quorate`));
});

test("a sweep of a user's lab gives the same digests again", async () => {
	const command = [
		"sweep",
		"./lab.yaml",
		"--set",
		"rate=100,300",
		"--seeds",
		"2",
		"--threads",
		"1",
		"--out",
		"runs.csv",
	];
	await repeatBatch(command);
	expect(readFileSync("runs.csv", "utf8")).toBe(readFileSync("expected/runs.csv", "utf8"));
});
