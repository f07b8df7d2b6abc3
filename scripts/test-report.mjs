/**
 * Reads Vitest's JSON report and formats the summary of a test run. A missing report or a file that fails to load is a
 * failure.
 */
import { readFileSync } from "node:fs";
import { relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { rootDirectory } from "./build-state.mjs";

const slowestFileCount = 10;
/** The wall time that one test file may take on two busy cores. Timings are noisy, so exceeding it fails nothing. */
const fileBudgetSeconds = { fast: 15, slow: 60 };
/** Most files take less, and count only in the total. */
const listedCpuSecondsMin = 1;
const reasonLengthMax = 200;
const unhandledLinesMax = 3;

/**
 * @typedef {object} TestReport
 * @property {number} passed
 * @property {readonly string[]} failed names, as `file > suite > test`
 * @property {ReadonlyMap<string, string>} reasons why a test failed, by its name
 * @property {readonly string[]} skipped names
 * @property {readonly FileTimes[]} files
 */

/**
 * @typedef {object} FileTimes
 * @property {string} path
 * @property {number} seconds wall time from the first to the last test
 * @property {number | undefined} [cpuSeconds] from loading to the last hook, with child processes; only on Linux
 */

/**
 * @typedef {object} VitestFile
 * @property {string} name
 * @property {string} status
 * @property {string} [message] the error of a file that failed outside its tests
 * @property {number} startTime
 * @property {number} endTime
 * @property {{ cpuSeconds?: number }} [meta] from test/support/setup/cpu-time.ts
 * @property {readonly { status: string, ancestorTitles: readonly string[], title: string, failureMessages?: readonly
 * string[] | null }[]} assertionResults
 */

/**
 * @typedef {object} UnhandledError
 * @property {string} stack
 * @property {string} [file] the test file that was running. An earlier file of the same process may have caused the error.
 */

/** @param {string} path */
const projectPath = (path) => relative(rootDirectory, path).replaceAll("\\", "/");

/**
 * The first line of an error, and the line of the test file that raised it.
 * @param {string} stack
 * @param {string} path of the test file
 */
function describeFailure(stack, path) {
	const [headline = "", ...frames] = stripVTControlCharacters(stack).split("\n");
	const frame = frames.find((candidate) => candidate.replaceAll("\\", "/").includes(path));
	const line = /:(\d+):\d+\)?$/.exec(frame ?? "")?.[1];
	return `${line === undefined ? "" : `line ${line}: `}${headline.slice(0, reasonLengthMax)}`;
}

/**
 * @param {string} reportPath
 * @returns {TestReport}
 */
export function readReport(reportPath) {
	/** @type {readonly VitestFile[]} */
	let results;
	/** @type {readonly UnhandledError[]} */
	let unhandledErrors;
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
	/** @type {Map<string, string>} */
	const reasons = new Map();
	const failed = [];
	const skipped = [];
	const files = [];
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

/**
 * Nothing else tests the desktop application, so a run must not pass without these tests.
 * @param {TestReport} report
 * @returns {TestReport}
 */
export function failSkippedDesktopTests(report) {
	const names = report.skipped.filter((name) => name.startsWith("test/desktop/"));
	return {
		...report,
		failed: [...report.failed, ...names.map((name) => `${name} (skipped)`)],
		skipped: report.skipped.filter((name) => !names.includes(name)),
	};
}

/** @param {TestReport["files"]} files */
const slowestFirst = (files) => files.toSorted((a, b) => b.seconds - a.seconds);

/** @param {TestReport["files"][number]} file */
const formatFile = ({ path, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${path}`;

/**
 * Lists the CPU time of the files, the costliest first.
 * @param {Pick<TestReport, "files">} report
 * @returns {string} empty if none was measured
 */
export function formatCpuTimes({ files }) {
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
 * @param {Pick<TestReport, "files">} report
 * @returns {string} empty if there is none
 */
export function formatOverBudget({ files }) {
	const { fast, slow } = fileBudgetSeconds;
	const overBudget = files.filter(({ path, seconds }) => seconds > (path.includes(".slow.test.") ? slow : fast));
	if (overBudget.length === 0) return "";
	const heading = `Files over their budget (${fast} s in the fast tier, ${slow} s in the slow tier):`;
	return ["", heading, ...slowestFirst(overBudget).map(formatFile), ""].join("\n");
}

/**
 * The last lines of a run. Each step (build, lint, type check) counts as one test.
 * @param {TestReport} report
 * @param {readonly { name: string, ok: boolean, seconds: number }[]} steps
 * @param {number} totalSeconds
 * @returns {string}
 */
export function formatSummary(report, steps, totalSeconds) {
	const slowest = slowestFirst(report.files).slice(0, slowestFileCount);
	const passedSteps = steps.filter(({ ok }) => ok);
	const failed = [...steps.filter(({ ok }) => !ok).map(({ name }) => name), ...report.failed];
	// A suite that needs a missing program has `[NOT RUN: reason]` in its title.
	const notRun = new Set(report.skipped.flatMap((name) => /^.*\[NOT RUN: .*?\]/.exec(name) ?? []));
	return [
		"Slowest files:",
		...slowest.map(formatFile),
		"",
		...passedSteps.map(({ name, seconds }) => `ok      ${name} (${seconds.toFixed(1)} s)`),
		`${totalSeconds.toFixed(1)} s in all`,
		...[...notRun].map((name) => `skipped ${name}`),
		...failed.flatMap((name) => [
			`FAILED  ${name}`,
			...(report.reasons.has(name) ? [`        ${report.reasons.get(name)}`] : []),
		]),
		`${report.passed + passedSteps.length} passed, ${failed.length} failed, ${report.skipped.length} skipped`,
		"",
	].join("\n");
}
