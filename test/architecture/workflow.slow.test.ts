import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { rootDirectory } from "./files.ts";

const read = (path: string): string => readFileSync(join(rootDirectory, path), "utf8");

test("the CI workflow names the real Electron test target as required", () => {
	const title = /require-passed\.mjs \S+ (".+")/.exec(read(".github/workflows/ci.yml"))?.[1];
	expect(read("test/browser/e2e/targets.ts")).toContain(`name: ${title}`);
});

test.each([
	[["passed", "passed"], 0],
	[["passed", "skipped"], 1],
	[[], 1],
])("require-passed.mjs maps the test results %j to exit code %d", (statuses, code) => {
	const folder = mkdtempSync(join(tmpdir(), "quorate-report-"));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	const assertionResults = [
		{ fullName: "in a browser", status: "skipped" },
		...statuses.map((status) => ({ fullName: "in Electron", status })),
	];
	writeFileSync(join(folder, "report.json"), JSON.stringify({ testResults: [{ assertionResults }] }));
	expect(
		spawnSync(process.execPath, [join(rootDirectory, "scripts/require-passed.mjs"), "report.json", "Electron"], {
			cwd: folder,
		}).status,
	).toBe(code);
});
