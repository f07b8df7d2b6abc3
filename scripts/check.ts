/**
 * `npm test` and `npm run test:full`: runs lint, the type checks and the tests in parallel. Every step runs even if
 * another fails. Usage: check.ts MODE [PATH]... [--deep] [--wine] [--timings] [options for Vitest].
 */
import type { StdioOptions } from "node:child_process";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative, resolve } from "node:path";
import { hasBuildTools, missingPackagesMessage, rootDirectory } from "./build-state.mjs";
import { spawnGroup } from "./child-groups.ts";
import { planTests, type TestPlan } from "./test-plan.ts";
import {
	failSkippedDesktopTests,
	formatCpuTimes,
	formatOverBudget,
	formatSummary,
	readReport,
	type Step,
	type TestReport,
} from "./test-report.ts";
import { selectTests, unbuiltProjects } from "./test-selection.ts";
import { exitWithNpm } from "./under-npm.mjs";

/** The user types paths relative to the current folder; Vitest expects them relative to the project. */
function toProjectPath(argument: string): string {
	const path = resolve(process.env.INIT_CWD ?? process.cwd(), argument);
	return !argument.startsWith("-") && existsSync(path) ? relative(rootDirectory, path) : argument;
}

const packaged = (path: string): string => join(rootDirectory, "node_modules", path);
const script = (path: string): string => join(rootDirectory, "scripts", path);
const compiler = packaged("typescript/bin/tsc");

const staticChecks = [
	{
		name: "lint",
		command: [packaged("@biomejs/biome/bin/biome"), "check", "--error-on-warnings", "--diagnostic-level=warn", "."],
	},
	// The tests occupy all cores, and parallel checkers take twice the CPU time.
	...["pure", "node", "web"].map((layer) => ({
		name: `types (${layer})`,
		command: [compiler, "-p", `tsconfig.${layer}.json`, "--singleThreaded"],
	})),
	{ name: "types (page)", command: [script("one-file/check-types.ts"), compiler] },
];

const secondsSince = (fromMs: number): number => (performance.now() - fromMs) / 1000;

interface Result extends Step {
	/** What was written to the streams that are pipes. */
	readonly output: string;
}

/** Runs a script with this same Node, and prints the messages that it sends. */
function run(
	name: string,
	command: readonly string[],
	stdio: StdioOptions,
	killSignal: NodeJS.Signals,
): Promise<Result> {
	const startMs = performance.now();
	const child = spawnGroup(process.execPath, command, { cwd: rootDirectory, stdio }, killSignal);
	let output = "";
	for (const stream of [child.stdout, child.stderr]) {
		stream?.setEncoding("utf8").on("data", (text) => {
			output += text;
		});
	}
	child.on("message", (line) => process.stdout.write(`${line}\n`));
	return new Promise((resolve) => {
		child.once("error", ({ message }) => resolve({ name, ok: false, output: message, seconds: secondsSince(startMs) }));
		child.once("close", (status) => resolve({ name, ok: status === 0, output, seconds: secondsSince(startMs) }));
	});
}

/** The compiler ignores SIGTERM, and only the tests have something to tidy up. */
const runStep = (name: string, command: readonly string[]): Promise<Result> =>
	run(name, command, ["ignore", "pipe", "pipe"], "SIGKILL");

/** Vitest's own output is shown only after a failure, or if the user has chosen a reporter. */
async function runTests(plan: TestPlan, projects: readonly string[]): Promise<TestReport> {
	const directory = mkdtempSync(join(tmpdir(), "quorate-check-"));
	const reportPath = join(directory, "tests.json");
	const command = [
		packaged("vitest/vitest.mjs"),
		"run",
		...projects.flatMap((name) => ["--project", name]),
		...(plan.hasOwnReporter ? [] : ["--reporter=minimal"]),
		"--reporter=./scripts/test-reporter.ts",
		`--outputFile=${reportPath}`,
		...plan.vitestArguments,
	];
	try {
		const stdio: StdioOptions = plan.hasOwnReporter
			? ["ignore", "inherit", "inherit"]
			: ["ignore", "pipe", "pipe", "ipc"];
		const { ok, output } = await run("tests", command, stdio, "SIGTERM");
		const results = readReport(reportPath);
		if (!ok) process.stdout.write(output);
		const report = plan.skipsByName ? results : failSkippedDesktopTests(results);
		return ok || report.failed.length > 0 ? report : { ...report, failed: ["the test runner (see above)"] };
	} finally {
		rmSync(directory, { recursive: true, force: true });
	}
}

async function runHere(plan: TestPlan): Promise<boolean> {
	process.env.QUORATE_TIER = plan.tiers.join(",");
	const startMs = performance.now();
	const { needsBuild, unmatchedPaths } = await selectTests(plan.paths);
	if (unmatchedPaths.length > 0) {
		const hint = plan.tiers.includes("slow") ? "" : " Only npm run test:full finds *.slow.test.ts.";
		process.stdout.write(`No test file has ${unmatchedPaths.join(" or ")} in its path.${hint}\n`);
		return false;
	}
	const checks = plan.hasStaticChecks ? staticChecks.map(({ name, command }) => runStep(name, command)) : [];
	const build = needsBuild ? await runStep("build", [script("build.ts"), "--if-stale"]) : null;
	if (build?.ok) process.env.QUORATE_IS_BUILT = "1";
	const report = await runTests(plan, build?.ok ? ["*"] : unbuiltProjects);
	const steps = [build, ...(await Promise.all(checks))].filter((step) => step !== null);
	if (plan.hasTimings) process.stdout.write(formatCpuTimes(report) + formatOverBudget(report));
	const failedSteps = steps.filter(({ ok }) => !ok);
	for (const { name, output } of failedSteps) process.stdout.write(`\n--- ${name}\n${output.trimEnd()}\n`);
	process.stdout.write(`\n${formatSummary(report, steps, secondsSince(startMs))}`);
	return failedSteps.length + report.failed.length === 0;
}

/** The smoke test comes first, unless the arguments select tests. */
async function runInWine({ vitestArguments }: TestPlan): Promise<boolean> {
	const runLive = async (path: string): Promise<boolean> =>
		(await run(path, [script(path), ...vitestArguments], ["ignore", "inherit", "inherit"], "SIGTERM")).ok;
	const isSmokeOk = vitestArguments.length > 0 || (await runLive("wine/smoke.ts"));
	return (await runLive("wine/test.ts")) && isSmokeOk;
}

async function main(): Promise<boolean> {
	if (!hasBuildTools()) {
		process.stderr.write(missingPackagesMessage);
		return false;
	}
	exitWithNpm();
	const [mode = "fast", ...args] = process.argv.slice(2);
	const plan = await planTests(mode, args.map(toProjectPath), process.env);
	return plan.startsWine ? runInWine(plan) : runHere(plan);
}

process.exitCode = (await main()) ? 0 : 1;
