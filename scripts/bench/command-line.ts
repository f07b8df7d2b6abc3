/** How long users wait for the command line, from the start of its process. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type BenchOptions, baselineRatioMax, compareWithBaseline, type Measurements } from "./baseline.ts";
import { withTempFolder } from "./lab-child.ts";
import { type BenchResult, median } from "./result.ts";

const repeatCount = 5;
/** This release started more slowly than the one before, so matching it is not enough. */
const slowRelease = { version: "0.5.0", ratioMax: 0.95 };

interface CommandTimes {
	readonly totalMs: number;
	/** Until the output first mentions a failure. */
	readonly failureMs: number;
	readonly output: string;
}

interface Expectations {
	readonly exitCode?: number;
	/** How the output mentions a failure. */
	readonly failurePattern?: RegExp;
}

/** Runs `quorate` as users do, with an empty library. */
export function timeCommand(
	checkout: string,
	args: readonly string[],
	{ exitCode = 0, failurePattern = /\bfail/ }: Expectations = {},
): Promise<CommandTimes> {
	return withTempFolder(async (library) => {
		const startedMs = performance.now();
		const child = spawn(process.execPath, [join(checkout, "scripts", "quorate.mjs"), ...args], {
			// The benchmark's own launcher has set the variable, but each checkout must use its own cache.
			env: { ...process.env, NODE_COMPILE_CACHE: undefined, QUORATE_LIBRARY: library },
			stdio: ["ignore", "pipe", "pipe"],
		});
		let failureMs = Number.NaN;
		for (const stream of [child.stdout, child.stderr])
			stream.setEncoding("utf8").on("data", (text: string) => {
				if (Number.isNaN(failureMs) && failurePattern.test(text)) failureMs = performance.now() - startedMs;
			});
		const chunks: string[] = [];
		child.stdout.on("data", (text: string) => chunks.push(text));
		const [code] = await once(child, "close");
		if (code !== exitCode) throw new Error(`quorate ${args.join(" ")} ended with ${code} in ${checkout}`);
		return { totalMs: performance.now() - startedMs, failureMs, output: chunks.join("") };
	});
}

/** The median of a few runs, so that the first one's cold caches do not count. */
async function typicalMs(checkout: string, args: readonly string[]): Promise<number> {
	const times: number[] = [];
	while (times.length < repeatCount) times.push((await timeCommand(checkout, args)).totalMs);
	return median(times);
}

function startRatioMax({ baseline }: BenchOptions): number {
	if (baseline === null) return baselineRatioMax;
	const { version } = JSON.parse(readFileSync(join(baseline, "package.json"), "utf8")) as { readonly version: string };
	return version === slowRelease.version ? slowRelease.ratioMax : baselineRatioMax;
}

export function benchCommandLine(options: BenchOptions): Promise<BenchResult> {
	const measure = async (checkout: string): Promise<Measurements> => ({
		versionMs: await typicalMs(checkout, ["--version"]),
		runPingMs: await typicalMs(checkout, ["run", "ping"]),
	});
	return compareWithBaseline({ name: "command-line", measure, ratioMax: startRatioMax(options) }, options);
}

export function benchSearch(options: BenchOptions): Promise<BenchResult> {
	const measure = async (checkout: string): Promise<Measurements> => {
		const { failureMs, totalMs } = await timeCommand(checkout, ["search", "leader-election"], { exitCode: 1 });
		return { firstReportMs: failureMs, shrunkResultMs: totalMs };
	};
	return compareWithBaseline({ name: "search", measure }, options);
}
