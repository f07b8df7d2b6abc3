/** The result format of all benchmarks, and shared statistics helpers. */

export interface BenchResult {
	readonly name: string;
	/** Comparisons measured side by side in one invocation. */
	readonly ratios: { readonly [name: string]: number };
	/** The target, as text. `holds` is true if it was met. */
	readonly aim: string;
	readonly holds: boolean;
	/** Absolute figures and the conditions of the measurement. */
	readonly note: string;
}

export function median(values: readonly number[]): number {
	const sorted = [...values].sort((a, b) => a - b);
	const middle = sorted.length >>> 1;
	return sorted.length % 2 === 1 ? (sorted[middle] as number) : ((sorted[middle - 1] as number) + (sorted[middle] as number)) / 2;
}

/** Rounds to two decimals. */
export function rounded(value: number): number {
	return Math.round(value * 100) / 100;
}

/** Output of a benchmark that is run alone. */
export function printResult(result: BenchResult): void {
	process.stdout.write(`${JSON.stringify(result, null, "\t")}\n`);
}
