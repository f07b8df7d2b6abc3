/**
 * The steps between a chart's ticks. uPlot's own include fractions, which a rounded label would misstate or repeat.
 * Pure.
 */

const decadeMax = 15;

/** Returns 1, 2 and 5 times each power of ten, ascending from `10 ** decadeMin`. */
export function decimalSteps(decadeMin: number): number[] {
	return Array.from({ length: decadeMax - decadeMin + 1 }, (_, index) =>
		[1, 2, 5].map((digit) => Number(`${digit}e${decadeMin + index}`)),
	).flat();
}
