/**
 * Fails unless the tests whose name contains TITLE exist and have all passed. Vitest itself succeeds when they are
 * skipped. Usage: require-passed.mjs REPORT TITLE, where REPORT is the output of Vitest's JSON reporter.
 */
import { readFileSync } from "node:fs";

const [reportPath = "", title = ""] = process.argv.slice(2);

/** @type {{ testResults: { assertionResults: { fullName: string, status: string }[] }[] }} */
const report = JSON.parse(readFileSync(reportPath, "utf8"));
const tests = report.testResults
	.flatMap((file) => file.assertionResults)
	.filter(({ fullName }) => fullName.includes(title));
const problems = tests
	.filter(({ status }) => status !== "passed")
	.map(({ fullName, status }) => `${status}: ${fullName}`);
if (tests.length === 0) problems.push(`no test name contains "${title}"`);
for (const problem of problems) process.stderr.write(`${problem}\n`);
process.exitCode = problems.length === 0 ? 0 : 1;
