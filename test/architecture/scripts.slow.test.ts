import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { extraInputs, isBuildFresh, sourceFingerprint, stampPathOf } from "../../scripts/build-state.mjs";
import { formatCpuTimes, formatOverBudget, formatSummary, readReport } from "../../scripts/test-report.ts";
import { rootDirectory } from "./files.ts";

let directory: string;

beforeEach(() => {
	directory = mkdtempSync(join(tmpdir(), "quorate-scripts-"));
});

afterEach(() => rmSync(directory, { recursive: true, force: true }));

function write(path: string, text: string): string {
	const fullPath = join(directory, path);
	mkdirSync(dirname(fullPath), { recursive: true });
	writeFileSync(fullPath, text);
	return fullPath;
}

/** Runs the tests in the scratch folder with the project's reporter. */
function runVitest(): ReturnType<typeof readReport> {
	const reportPath = join(directory, "report.json");
	const vitest = join(rootDirectory, "node_modules", "vitest", "vitest.mjs");
	const reporter = join(rootDirectory, "scripts", "test-reporter.ts");
	const options = ["--globals", `--reporter=${reporter}`, `--outputFile=${reportPath}`];
	spawnSync(process.execPath, [vitest, "run", ...options], { cwd: directory });
	return readReport(reportPath);
}

describe("build freshness", () => {
	beforeEach(() => {
		for (const path of [...extraInputs, "src/core/a.ts", "src/core/b.ts"]) write(path, "x");
	});

	const writeStamp = (): void => {
		write("out/build-stamp.json", JSON.stringify({ fingerprint: sourceFingerprint(directory) }));
	};

	test("out/ is fresh only after a build", () => {
		expect(isBuildFresh(directory)).toBe(false);
		writeStamp();
		expect(isBuildFresh(directory)).toBe(true);
	});

	test.each<[string, () => void]>([
		[
			"a source has a newer mtime and the same size",
			() => utimesSync(join(directory, "src/core/a.ts"), 2_000_000_000, 2_000_000_000),
		],
		["a source has an older mtime", () => utimesSync(join(directory, "src/core/a.ts"), 1_000_000_000, 1_000_000_000)],
		["a source was added", () => write("src/os/c.ts", "x")],
		["a page of the manual was added", () => write("docs/students/go.md", "x")],
		["a source was deleted", () => rmSync(join(directory, "src/core/b.ts"))],
		["a package changed", () => write("package-lock.json", "xx")],
		["the build was interrupted", () => writeFileSync(stampPathOf(directory), "{")],
	])("out/ is stale when %s", (_what, change) => {
		writeStamp();
		change();
		expect(isBuildFresh(directory)).toBe(false);
	});

	test("test files do not make out/ stale", () => {
		writeStamp();
		write("src/core/a.test.ts", "x");
		expect(isBuildFresh(directory)).toBe(true);
	});
});

test.each(["quorate.mjs", "start.ts", "dev.ts", "build.ts", "check.ts"])(
	"%s suggests npm ci when packages are missing",
	(name) => {
		cpSync(join(rootDirectory, "scripts"), join(directory, "scripts"), { recursive: true });
		mkdirSync(join(directory, "src"));
		const { status, stderr } = spawnSync(process.execPath, [join(directory, "scripts", name)], {
			encoding: "utf8",
		});
		expect(stderr).toMatch(/^quorate: the packages .* are not installed. Type: npm ci\n$/);
		expect(status).not.toBe(0);
	},
);

describe("the summary of a test run", () => {
	const result = (title: string, status: string, suite = "suite"): object => ({
		title,
		status,
		ancestorTitles: [suite],
	});
	const file = (path: string, status: string, assertionResults: readonly object[]): object => ({
		name: join(rootDirectory, path),
		status,
		assertionResults,
		startTime: 0,
		endTime: 0,
	});

	function summarize(testResults: readonly object[], isLintOk = true): readonly string[] {
		const report = readReport(write("report.json", JSON.stringify({ testResults })));
		return formatSummary(report, [{ name: "lint", ok: isLintOk, seconds: 1 }], 2)
			.trimEnd()
			.split("\n");
	}

	test("ends with every failed step and test, then a total that counts only tests", () => {
		const tests = [
			result("one", "failed"),
			result("two", "passed"),
			result("three", "failed"),
			result("four", "skipped"),
		];
		expect(summarize([file("a.ts", "failed", tests)], false)).toEqual([
			"FAILED  lint (1.0 s)",
			"2.0 s in all",
			"FAILED  a.ts > suite > one",
			"FAILED  a.ts > suite > three",
			"1 passed, 2 failed, 1 skipped; FAILED: lint",
		]);
	});

	test("gives the line and the error of each failure", () => {
		const stack = `\u001b[31mTimeoutError: too late\u001b[39m\nCall log:\n    at wait (/x/driver.ts:7:3)\n    at ${join(rootDirectory, "a.ts")}?vitest=1:139:51`;
		const tests = [{ ...result("one", "failed"), failureMessages: [stack] }];
		expect(
			summarize([file("a.ts", "failed", tests), { ...file("b.ts", "failed", []), message: "no such module" }]).slice(
				-5,
				-1,
			),
		).toEqual([
			"FAILED  a.ts > suite > one",
			"        line 139: TimeoutError: too late",
			"FAILED  b.ts (while loading, or in a hook)",
			"        no such module",
		]);
	});

	test("lists files that failed outside their tests", () => {
		expect(
			summarize([file("a.ts", "failed", []), file("b.ts", "failed", [result("one", "passed")])]).slice(-3),
		).toEqual([
			"FAILED  a.ts (while loading, or in a hook)",
			"FAILED  b.ts (while loading, or in a hook)",
			"1 passed, 2 failed, 0 skipped",
		]);
	});

	test("gives each reason for skipping once", () => {
		const tests = ["one", "two"].map((title) => result(title, "skipped", "Firefox [NOT RUN: install Firefox]"));
		expect(summarize([file("a.ts", "passed", tests)]).filter((line) => line.startsWith("skipped"))).toEqual([
			"skipped a.ts > Firefox [NOT RUN: install Firefox] and 1 more",
		]);
	});

	test("gives the error of a suite's hook, and of a rejection that no test handled", () => {
		const source = `test("passes", async () => {
			Promise.reject(new Error("left behind"));
			await new Promise(setImmediate);
		});
		describe("WebKit", () => {
			beforeAll(() => Promise.reject(new Error("no display")));
			test("is skipped", () => {});
		});`;
		write("stray.test.js", source);
		const summary = formatSummary(runVitest(), [], 1);
		expect(summary).toMatch(/in a hook\)\n.* WebKit: Error: no display\n/);
		expect(summary).toMatch(
			/FAILED {2}unhandled error 1, during .*stray\.test\.js\n +Error: left behind at .*\n1 passed, 2 failed/,
		);
	});

	test("a missing or truncated report is a failure", () => {
		expect(readReport(join(directory, "nothing.json")).failed).toHaveLength(1);
		expect(readReport(write("half.json", `{"numPassedTests": 3`)).failed).toHaveLength(1);
	});
});

test("the runner lists the files over the budget of their tier, slowest first", () => {
	const files = [
		{ path: "a.test.ts", seconds: 16 },
		{ path: "b.test.ts", seconds: 14 },
		{ path: "c.gate.test.ts", seconds: 59 },
		{ path: "d.slow.test.ts", seconds: 61 },
	];
	expect(formatOverBudget({ files }).trim().split("\n")).toEqual([
		"Files over their budget (15 s in the fast tier, 60 s in the others):",
		"   61.0 s  d.slow.test.ts",
		"   16.0 s  a.test.ts",
	]);
	expect(formatOverBudget({ files: files.slice(1, 3) })).toBe("");
});

test("the runner lists the CPU time of the costly files, and the total of all", () => {
	const files = [0.5, 2, undefined, 30].map((cpuSeconds, index) => ({ path: `${index}.ts`, seconds: 9, cpuSeconds }));
	expect(formatCpuTimes({ files }).trim().split("\n")).toEqual([
		"CPU time: 32.5 s in all files. Files with 1 s or more:",
		"   30.0 s  3.ts",
		"    2.0 s  1.ts",
	]);
	expect(formatCpuTimes({ files: files.slice(2, 3) })).toBe("");
});

test.runIf(process.platform === "linux")(
	"a file's CPU time includes its exited and its running child processes",
	() => {
		// Each child works until it has used one second of CPU time, whatever the computer's load.
		const work = "while (process.cpuUsage().user < 1e6) Math.hypot(...new Array(1e4).fill(1));";
		write("exits.cjs", work);
		write("stays.cjs", `${work} console.log("done"); process.stdin.resume();`);
		const source = `import { spawn, spawnSync } from "node:child_process";
		import { once } from "node:events";
		test("starts two children", async () => {
			spawnSync(process.execPath, ["exits.cjs"]);
			await once(spawn(process.execPath, ["stays.cjs"]).stdout, "data");
		});`;
		write("children.test.js", source);
		const setupFiles = [join(rootDirectory, "test/support/setup/cpu-time.ts")];
		write("vitest.config.mjs", `export default ${JSON.stringify({ test: { setupFiles } })};`);
		const [file] = runVitest().files;
		// Halfway between one child and both, because the kernel's accounting is not exact.
		expect(file?.cpuSeconds).toBeGreaterThan(1.5);
	},
);
