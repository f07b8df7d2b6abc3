/** Measures this checkout beside another version of Quorate, which `--baseline` names. */
import { join } from "node:path";
import { type BenchResult, rounded } from "./result.ts";

export interface BenchOptions {
	/** A built checkout of the version to compare with. */
	readonly baseline: string | null;
	/** Limits the parts that go through all labs. */
	readonly labs: readonly string[] | undefined;
	/** Shortens `why` and the parts that time `quorate test`, to see that they work. Their figures then mean nothing. */
	readonly isSmall: boolean;
}

export const thisCheckout = join(import.meta.dirname, "..", "..");

export const cliOf = (checkout: string): string => join(checkout, "out", "main", "cli.js");

export type Measurements = { readonly [name: string]: number };

interface Comparison {
	readonly name: string;
	readonly measure: (checkout: string) => Promise<Measurements>;
	readonly ratioMax?: number;
}

/** No measurement should grow; the margin is for noise. */
export const baselineRatioMax = 1.1;

/** Without a baseline there are no ratios, and so no target to miss. */
export async function compareWithBaseline(
	{ name, measure, ratioMax = baselineRatioMax }: Comparison,
	{ baseline }: BenchOptions,
): Promise<BenchResult> {
	const current = await measure(thisCheckout);
	const metrics = Object.fromEntries(Object.entries(current).map(([key, value]) => [key, rounded(value)]));
	if (baseline === null) return { name, metrics, target: "none without --baseline", isTargetMet: true, note: "" };

	const before = await measure(baseline);
	const ratioOf = (key: string): number => rounded((current[key] ?? Number.NaN) / (before[key] ?? Number.NaN));
	const keys = Object.keys(current);
	for (const key of keys) metrics[`${key}, over the baseline`] = ratioOf(key);
	const baselineValues = Object.entries(before).map(([key, value]) => `${key} ${rounded(value)}`);
	return {
		name,
		metrics,
		target: `at most ${ratioMax} times the baseline`,
		isTargetMet: keys.every((key) => ratioOf(key) <= ratioMax),
		note: `baseline: ${baselineValues.join("; ")}`,
	};
}
