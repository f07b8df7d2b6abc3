/** Converts the levels that a program has passed into its share of the points, and words that share. Pure. */

interface Weighted {
	readonly weight: number;
}

interface LevelOutcome extends Weighted {
	readonly isPassed: boolean;
}

const totalWeight = (levels: readonly Weighted[]): number => levels.reduce((sum, { weight }) => sum + weight, 0);
const passedWeight = (levels: readonly LevelOutcome[]): number =>
	totalWeight(levels.filter(({ isPassed }) => isPassed));

/** Absorbs binary rounding, as in 0.29 * 100. */
const roundingError = 1e-9;

/** Rounded down to hundredths, so that only all levels together give the maximum. */
export function levelPoints(levels: readonly LevelOutcome[], pointsMax: number): number {
	const passed = passedWeight(levels);
	const total = totalWeight(levels);
	return passed === total ? pointsMax : Math.floor((100 * pointsMax * passed) / total + roundingError) / 100;
}

/** Rounded down, so that 100% means all. */
const percentText = (weight: number, total: number): string => `${Math.floor((1_000 * weight) / total) / 10}%`;

/** The share of the points that one level is worth, such as `25%`. */
export const levelShareText = ({ weight }: Weighted, levels: readonly Weighted[]): string =>
	percentText(weight, totalWeight(levels));

/** `Passed 2 of 3 levels: 50% of the points.` */
export function levelsSummary(levels: readonly LevelOutcome[]): string {
	const passedCount = levels.filter(({ isPassed }) => isPassed).length;
	const share = percentText(passedWeight(levels), totalWeight(levels));
	return `Passed ${passedCount} of ${levels.length} levels: ${share} of the points.`;
}
