/** Measures this checkout beside another version of Quorate, which `--baseline` names. */
import { join } from "node:path";
import { type BenchResult, rounded } from "./result.ts";

export interface BenchOptions {
	/** A built checkout of the version to compare with. */
	readonly baseline: string | null;
	/** Limits the parts that go through all labs. */
	readonly labs: readonly string[] | undefined;
	/** Shortens the parts that time `quorate test`, to see that they work. Their figures then mean nothing. */
	readonly isSmall: boolean;
}

export const thisCheckout = join(import.meta.dirname, "..", "..");

export const cliOf = (checkout: string): string => join(checkout, "out", "main", "cli.js");

export type Measurements = { readonly [name: string]: number };

interface Comparison {
	readonly name: string;
	readonly measure: (checkout: string) => Promise<Measurements>;
	/** The highest accepted ratio to the baseline, by the name of a measurement. */
	readonly ratiosMax: Measurements;
}

/** Without a baseline there are no ratios, and so no target to miss. */
export async function compareWithBaseline(
	{ name, measure, ratiosMax }: Comparison,
	{ baseline }: BenchOptions,
): Promise<BenchResult> {
	const current = await measure(thisCheckout);
	const metrics = Object.fromEntries(Object.entries(current).map(([key, value]) => [key, rounded(value)]));
	if (baseline === null) return { name, metrics, target: "none without --baseline", isTargetMet: true, note: "" };

	const before = await measure(baseline);
	const ratioOf = (key: string): number => rounded((current[key] ?? Number.NaN) / (before[key] ?? Number.NaN));
	const targets = Object.entries(ratiosMax);
	for (const [key] of targets) metrics[`${key}, over the baseline`] = ratioOf(key);
	const baselineValues = Object.entries(before).map(([key, value]) => `${key} ${rounded(value)}`);
	return {
		name,
		metrics,
		target: `over the baseline, at most: ${targets.map(([key, max]) => `${key} ${max}`).join("; ")}`,
		isTargetMet: targets.every(([key, max]) => ratioOf(key) <= max),
		note: `baseline: ${baselineValues.join("; ")}`,
	};
}
