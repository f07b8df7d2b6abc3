/** The Go example as a WebAssembly module: a warm seed beside the same test with `--bin`, and the memory of a node. */
import { join } from "node:path";
import { buildGoProgram, goSkipReason } from "../../test/support/programs/go.ts";
import { cliOf, thisCheckout } from "./baseline.ts";
import { runProgram, withTempFolder } from "./lab-child.ts";
import { type BenchResult, rounded } from "./result.ts";

const name = "go";
const broadcast = "--workload broadcast --time-limit 20".split(" ");
const nodeCounts = { usual: 5, large: 25 } as const;
const warmSeeds = 20;
const ratioMax = 1 / 20;

async function runTest(
	flags: readonly string[],
	nodeCount: number = nodeCounts.usual,
): Promise<{ readonly seconds: number; readonly peakBytes: number }> {
	const startMs = performance.now();
	const command = ["test", ...flags, ...broadcast, "--node-count", String(nodeCount)];
	const { code, lastLine, peakBytes } = await runProgram(cliOf(thisCheckout), command);
	// A program that is stopped early would look fast.
	if (code !== 0) throw new Error(`quorate ${command.join(" ")} ended with ${code}: ${lastLine}`);
	return { seconds: (performance.now() - startMs) / 1_000, peakBytes };
}

async function measure(folder: string): Promise<BenchResult> {
	const module = buildGoProgram(join(folder, "module"));
	const executable = buildGoProgram(join(folder, "native"), { isNative: true });
	const withSeeds = (count: number): readonly string[] => [module, "--threads", "1", "--seeds", String(count)];
	const first = await runTest(withSeeds(1));
	const many = await runTest(withSeeds(1 + warmSeeds));
	const large = await runTest(withSeeds(1), nodeCounts.large);
	const native = await runTest(["--bin", executable]);
	const warmSeconds = (many.seconds - first.seconds) / warmSeeds;
	const nodeBytes = (large.peakBytes - first.peakBytes) / (nodeCounts.large - nodeCounts.usual);
	return {
		name,
		metrics: {
			"warm seed, over --bin": Number((warmSeconds / native.seconds).toPrecision(2)),
			warmSeedMs: rounded(warmSeconds * 1_000),
			peakMibOfAllSeeds: rounded(many.peakBytes / 1_048_576),
			mibPerNode: rounded(nodeBytes / 1_048_576),
		},
		target: "a warm seed of a five-node, 20 s broadcast takes at most a twentieth of the time that --bin takes",
		isTargetMet: warmSeconds / native.seconds <= ratioMax,
		note: `one thread; the whole command takes ${rounded(first.seconds)} s for one seed, and ${rounded(native.seconds)} s with --bin`,
	};
}

/** Runs a part in a temporary folder, or skips it without Go. */
export async function withGo(part: string, work: (folder: string) => Promise<BenchResult>): Promise<BenchResult> {
	if (goSkipReason === null) return withTempFolder(work);
	return { name: part, metrics: {}, target: "none without Go", isTargetMet: true, note: `skipped: it ${goSkipReason}` };
}

export const benchGo = (): Promise<BenchResult> => withGo(name, measure);
