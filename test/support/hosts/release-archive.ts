/** Gives tests the archives in test/fixtures/releases. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { unzipSync } from "fflate/browser";
import { beforeEach, expect } from "vitest";
import { TempFolder } from "../temp-folder.ts";
import { enterFolder, runCli } from "./command-line.ts";

/** @returns the files that the release with this commit wrote, by path */
export function readReleaseArchive(release: string): { readonly [path: string]: Uint8Array } {
	return unzipSync(readFileSync(new URL(`../../fixtures/releases/${release}.zip`, import.meta.url)));
}

/** Runs each test of the enclosing suite in a fresh copy of the release's archive. */
export function setUpFilesOf(release: string): void {
	const files = readReleaseArchive(release);
	beforeEach(() => {
		const folder = new TempFolder();
		const leaveFolder = enterFolder(folder.path);
		for (const [path, content] of Object.entries(files)) {
			mkdirSync(dirname(path), { recursive: true });
			writeFileSync(path, content);
		}
		return () => {
			leaveFolder();
			folder.remove();
		};
	});
}

const markSources = {
	cache: { input: "--merge", removed: ["marking/in"] },
	handIns: { input: "marking/in", removed: ["marking/marks"] },
	both: { input: "marking/in", removed: [] },
} as const;

/** Marks the class in the copy that `setUpFilesOf` made, from this source. @returns the table of marks */
export async function markReleasedClass(source: keyof typeof markSources): Promise<string> {
	const { input, removed } = markSources[source];
	for (const path of [...removed, "marking/marks.csv"]) rmSync(path, { recursive: true });
	await runCli(["mark", input, "--key", "marking/release.key.json", "--out", "marking/marks.csv", "--threads", "1"]);
	return readFileSync("marking/marks.csv", "utf8");
}

export async function expectReleasedMarks(source: keyof typeof markSources): Promise<void> {
	expect(await markReleasedClass(source)).toBe(readFileSync("expected/marks.csv", "utf8"));
}

/** Completes a batch of which a release has left part 1 of 2. That part must be refused, and is run again. */
export async function repeatBatch(args: readonly string[]): Promise<void> {
	await runCli([...args, "--part", "2/2"]);
	expect((await runCli([...args, "--merge"])).err).toContain("another version of Quorate");
	await runCli([...args, "--part", "1/2", "--force"]);
	expect((await runCli([...args, "--merge"])).err).toBe("");
}
