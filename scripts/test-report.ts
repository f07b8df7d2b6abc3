/**
 * Reads Vitest's JSON report and formats the summary of a test run. A missing report or a file that fails to load is a
 * failure.
 */
import { readFileSync } from "node:fs";
import { relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { rootDirectory } from "./build-state.mjs";

/** The wall time that one test file may take on two busy cores. Timings are noisy, so exceeding it fails nothing. */
const fileBudgetSeconds = { fast: 15, slow: 60 };
/** Most files take less, and count only in the total. */
const listedCpuSecondsMin = 1;
const reasonLengthMax = 200;
const unhandledLinesMax = 3;

export interface TestReport {
	readonly passed: number;
	/** Names, as `file > suite > test`. */
	readonly failed: readonly string[];
	/** Why a test failed, by its name. */
	readonly reasons: ReadonlyMap<string, string>;
	readonly skipped: readonly string[];
	readonly files: readonly FileTimes[];
}

interface FileTimes {
	readonly path: string;
	/** Wall time from the first to the last test. */
	readonly seconds: number;
	/** From loading to the last hook, with child processes. Only on Linux. */
	readonly cpuSeconds?: number | undefined;
}

/** The build, lint or a type check. */
export interface Step {
	readonly name: string;
	readonly ok: boolean;
	readonly seconds: number;
}

interface VitestFile {
	readonly name: string;
	readonly status: string;
	/** The error of a file that failed outside its tests. */
	readonly message?: string;
	readonly startTime: number;
	readonly endTime: number;
	/** From test/support/setup/cpu-time.ts. */
	readonly meta?: { readonly cpuSeconds?: number };
	readonly assertionResults: readonly {
		readonly status: string;
		readonly ancestorTitles: readonly string[];
		readonly title: string;
		readonly failureMessages?: readonly string[] | null;
	}[];
}

interface UnhandledError {
	readonly stack: string;
	/** The test file that was running. An earlier file of the same process may have caused the error. */
	readonly file?: string;
}

const projectPath = (path: string): string => relative(rootDirectory, path).replaceAll("\\", "/");

/** The first line of an error, and the line of the test file at `path` that raised it. */
function describeFailure(stack: string, path: string): string {
	const [headline = "", ...frames] = stripVTControlCharacters(stack).split("\n");
	const frame = frames.find((candidate) => candidate.replaceAll("\\", "/").includes(path));
	const line = /:(\d+):\d+\)?$/.exec(frame ?? "")?.[1];
	return `${line === undefined ? "" : `line ${line}: `}${headline.slice(0, reasonLengthMax)}`;
}

export function readReport(reportPath: string): TestReport {
	let results: readonly VitestFile[];
	let unhandledErrors: readonly UnhandledError[];
	try {
		const report = JSON.parse(readFileSync(reportPath, "utf8"));
		results = report.testResults;
		unhandledErrors = report.unhandledErrors ?? [];
	} catch {
		return {
			passed: 0,
			failed: ["the test runner exited without a report"],
			reasons: new Map(),
			skipped: [],
			files: [],
		};
	}
	let passed = 0;
	const reasons = new Map<string, string>();
	const failed: string[] = [];
	const skipped: string[] = [];
	const files: FileTimes[] = [];
	for (const file of results) {
		const path = projectPath(file.name);
		files.push({ path, seconds: (file.endTime - file.startTime) / 1000, cpuSeconds: file.meta?.cpuSeconds });
		for (const { status, ancestorTitles, title, failureMessages } of file.assertionResults) {
			const name = [path, ...ancestorTitles, title].join(" > ").replaceAll("\n", " ");
			if (status === "passed") passed++;
			else if (status === "failed") failed.push(name);
			else skipped.push(name);
			if (failureMessages?.[0]) reasons.set(name, describeFailure(failureMessages[0], path));
		}
		if (file.status === "failed" && !file.assertionResults.some(({ status }) => status === "failed")) {
			const name = `${path} (while loading, or in a hook)`;
			failed.push(name);
			if (file.message) reasons.set(name, describeFailure(file.message, path));
		}
	}
	for (const [index, { stack, file }] of unhandledErrors.entries()) {
		const name = `unhandled error ${index + 1}${file === undefined ? "" : `, during ${projectPath(file)}`}`;
		const lines = stripVTControlCharacters(stack).split("\n", unhandledLinesMax);
		failed.push(name);
		reasons.set(name, lines.map((line) => line.trim().slice(0, reasonLengthMax)).join(" "));
	}
	return { passed, failed, reasons, skipped, files };
}

/** Nothing else tests the desktop application, so a run must not pass without these tests. */
export function failSkippedDesktopTests(report: TestReport): TestReport {
	const names = report.skipped.filter((name) => name.startsWith("test/desktop/"));
	return {
		...report,
		failed: [...report.failed, ...names.map((name) => `${name} (skipped)`)],
		skipped: report.skipped.filter((name) => !names.includes(name)),
	};
}

const slowestFirst = (files: readonly FileTimes[]): readonly FileTimes[] =>
	files.toSorted((a, b) => b.seconds - a.seconds);

const formatFile = ({ path, seconds }: FileTimes): string => `${seconds.toFixed(1).padStart(7)} s  ${path}`;

/**
 * Lists the CPU time of the files, the costliest first.
 * @returns empty if none was measured
 */
export function formatCpuTimes({ files }: Pick<TestReport, "files">): string {
	const measured = files.flatMap(({ path, cpuSeconds }) =>
		cpuSeconds === undefined ? [] : { path, seconds: cpuSeconds },
	);
	if (measured.length === 0) return "";
	const totalSeconds = measured.reduce((sum, { seconds }) => sum + seconds, 0);
	const heading = `CPU time: ${totalSeconds.toFixed(1)} s in all files. Files with ${listedCpuSecondsMin} s or more:`;
	const listed = measured.filter(({ seconds }) => seconds >= listedCpuSecondsMin);
	return ["", heading, ...slowestFirst(listed).map(formatFile), ""].join("\n");
}

/**
 * Lists the files that took longer than the budget of their tier.
 * @returns empty if there is none
 */
export function formatOverBudget({ files }: Pick<TestReport, "files">): string {
	const { fast, slow } = fileBudgetSeconds;
	const overBudget = files.filter(({ path, seconds }) => seconds > (/\.(gate|slow)\.test\./.test(path) ? slow : fast));
	if (overBudget.length === 0) return "";
	const heading = `Files over their budget (${fast} s in the fast tier, ${slow} s in the others):`;
	return ["", heading, ...slowestFirst(overBudget).map(formatFile), ""].join("\n");
}

/** A test that needs a missing program has `[NOT RUN: reason]` in its title. One line for each reason. */
function listSkipReasons({ skipped }: TestReport): readonly string[] {
	const notRun = skipped.flatMap((name) => /^.*\[NOT RUN: .*?\]/.exec(name) ?? []);
	const groups = Map.groupBy(notRun, (name) => name.slice(name.lastIndexOf("[NOT RUN: ")));
	return [...groups.values()].map(
		(names) => `skipped ${names[0]}${names.length > 1 ? ` and ${names.length - 1} more` : ""}`,
	);
}

/** The last lines of a run. The total counts only tests, but names the steps that failed. */
export function formatSummary(report: TestReport, steps: readonly Step[], totalSeconds: number): string {
	const { passed, failed, reasons, skipped } = report;
	const failedSteps = steps.filter(({ ok }) => !ok).map(({ name }) => name);
	const total = `${passed} passed, ${failed.length} failed, ${skipped.length} skipped`;
	return [
		...steps.map(({ name, ok, seconds }) => `${ok ? "ok    " : "FAILED"}  ${name} (${seconds.toFixed(1)} s)`),
		`${totalSeconds.toFixed(1)} s in all`,
		...listSkipReasons(report),
		...failed.flatMap((name) => [`FAILED  ${name}`, ...(reasons.has(name) ? [`        ${reasons.get(name)}`] : [])]),
		failedSteps.length === 0 ? total : `${total}; FAILED: ${failedSteps.join(", ")}`,
		"",
	].join("\n");
}
