/**
 * `npm run test:full -- --deep` runs the same test files as the other tiers, with every seed and case. Without it, a
 * test takes a sample that still covers each behaviour.
 */
export const isDeep = process.env.QUORATE_TIER === "deep";

/** The number of seeds or random cases of a test. `QUORATE_SEEDS` multiplies it. */
export function seedCount(usual: number, deep: number): number {
	return (isDeep ? deep : usual) * Number(process.env.QUORATE_SEEDS ?? 1);
}

/** The seeds 1 to `seedCount(usual, deep)`. */
export function firstSeeds(usual: number, deep: number): readonly number[] {
	return Array.from({ length: seedCount(usual, deep) }, (_, index) => index + 1);
}

/**
 * All items in the deep tier, and otherwise the chosen ones.
 * @throws Error if a chosen item no longer exists, so that a sample cannot shrink unnoticed
 */
export function sample<Item>(items: readonly Item[], chosen: readonly Item[]): readonly Item[] {
	const unknown = chosen.filter((item) => !items.includes(item));
	if (unknown.length > 0) throw new Error(`The sample has unknown items: ${unknown.join(", ")}`);
	return isDeep ? items : items.filter((item) => chosen.includes(item));
}
