/** The result format of all benchmarks, and shared statistics helpers. */

export interface BenchResult {
	readonly name: string;
	/** Headline numbers: mostly ratios of measurements taken side by side, otherwise with a unit in the name. */
	readonly metrics: { readonly [name: string]: number };
	/** The performance target, as text. */
	readonly target: string;
	readonly isTargetMet: boolean;
	/** Absolute measurements, and the conditions under which they were taken. */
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
