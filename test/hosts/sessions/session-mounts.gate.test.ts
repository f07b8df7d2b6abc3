/**
 * Full disks and read-only folders, using real mounts in a private mount namespace. Where that is not allowed,
 * writer.test.ts covers the same with a file size limit.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { record } from "../../support/sessions/recorded-run.ts";
import { leaveUnclosed } from "../../support/sessions/unclosed-session.ts";

let folder = "";
beforeAll(() => {
	folder = mkdtempSync(join(tmpdir(), "quorate-places-"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const support = join(import.meta.dirname, "../../support/sessions");

/** Runs a shell script in a private mount namespace. `$1` is the folder, `$2` the Node executable. */
function runInMountNamespace(script: string): {
	readonly status: number | null;
	readonly stdout: string;
	readonly stderr: string;
} {
	return spawnSync(
		"unshare",
		["--user", "--map-root-user", "--mount", "sh", "-ec", script, "sh", folder, process.execPath],
		{ encoding: "utf8" },
	);
}

const canMount =
	process.platform === "linux" &&
	spawnSync("unshare", ["--user", "--map-root-user", "--mount", "sh", "-ec", "mount -t tmpfs tmpfs /mnt"], {
		encoding: "utf8",
	}).status === 0;

describe.skipIf(!canMount)("a 512 KiB disk", () => {
	it.each(["direct", "thread"])(
		"fills up under the %s recorder: the run continues, and all committed events are readable",
		(kind) => {
			const { stdout, stderr } = runInMountNamespace(
				`mount -t tmpfs -o size=512k tmpfs "$1"; "$2" "${support}"/record-and-read-back.ts "$1" ${kind} 60000`,
			);
			expect(stderr).toBe("");
			const report = JSON.parse(stdout) as { readonly [key: string]: unknown };
			expect(report).toMatchObject({ failure: "disk-full", isPrefix: true, finished: false });
			expect(report.playedCount).toBeGreaterThan(59_999);
			expect(report.committedCount).toBeGreaterThan(100);
			expect(report.readCount).toBeGreaterThanOrEqual(report.committedCount as number);
		},
	);
});

describe.skipIf(!canMount)("an unclosed session of an earlier version", () => {
	it.each([
		["on a full disk", 'dd if=/dev/zero of="$1/rest" 2> /dev/null || true'],
		["in a read-only folder", 'mount -o remount,ro "$1"'],
	])("is read with all its events %s", (_, change) => {
		const sourceFolder = mkdtempSync(join(tmpdir(), "quorate-made-"));
		try {
			const { events } = record(join(sourceFolder, "run.quorate"), "full", 3_000);
			leaveUnclosed(join(sourceFolder, "run.quorate"));
			const { stdout, stderr } = runInMountNamespace(`
				mount -t tmpfs -o size=512k tmpfs "$1"
				cp "${sourceFolder}"/* "$1"
				${change}
				"$2" "${support}"/print-session-summary.ts "$1/run.quorate"
			`);
			expect(stderr).toBe("");
			expect(JSON.parse(stdout)).toMatchObject({ events: events.length });
		} finally {
			rmSync(sourceFolder, { recursive: true, force: true });
		}
	});
});

describe.skipIf(!canMount)("a read-only folder", () => {
	it("allows reading a killed run, and stays unchanged", () => {
		const { stdout, stderr } = runInMountNamespace(`
			mount -t tmpfs tmpfs "$1"
			"$2" "${support}"/record-until-killed.ts "$1/run.quorate" direct 20000 > "$1/promises" || true
			tail -n 1 "$1/promises"
			mount -o remount,ro "$1"
			"$2" "${support}"/print-session-summary.ts "$1/run.quorate"
		`);
		expect(stderr.replace(/.*Killed.*\n?/g, "")).toBe("");
		const [committed, report] = stdout.split("\n");
		const { events, files } = JSON.parse(report ?? "") as {
			readonly events: number;
			readonly files: readonly string[];
		};
		expect(events).toBeGreaterThanOrEqual(Number(committed));
		expect(events).toBeGreaterThan(19_999);
		expect(files.filter((name) => name !== "run.quorate-journal")).toEqual([
			"promises",
			"run.quorate",
			"run.quorate-lock",
		]);
	});
});
