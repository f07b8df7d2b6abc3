/**
 * The expected results: the probability that a stripe is lost, from the Markov chain of a mirrored system. Each unit
 * fails at a rate, and each missing unit is restored at a rate. Exact arithmetic only.
 *
 * @source Patterson, Gibson, Katz: A Case for Redundant Arrays of Inexpensive Disks (SIGMOD 1988), section 6; Cidon and
 * others (2013), section 2, for drives that fail together
 */
export interface MarkovStripe {
	readonly units: number;
	/** With fewer working units the stripe is lost: 1 for copies, 6 for `6+3`. */
	readonly needed: number;
	/** Failures of one unit per year. */
	readonly failuresPerYear: number;
	/** 1 / (years from a failure to the restored unit). */
	readonly repairsPerYear: number;
}

const stepsPerRepair = 200;

/** The probability that a stripe with all its units is lost within this number of years. */
export function lossProbability(
	{ units, needed, failuresPerYear, repairsPerYear }: MarkovStripe,
	years: number,
): number {
	const fatal = units - needed + 1;
	const steps = Math.ceil(years * (fatal * repairsPerYear + units * failuresPerYear) * stepsPerRepair);
	const step = years / steps;
	/** By the number of failed units. */
	let chances = Array.from({ length: fatal + 1 }, (_, dead) => (dead === 0 ? 1 : 0));
	for (let i = 0; i < steps; i++) {
		const next = [...chances];
		for (let dead = 0; dead < fatal; dead++) {
			const here = (chances[dead] as number) * step;
			const dies = here * (units - dead) * failuresPerYear;
			const heals = here * dead * repairsPerYear;
			(next[dead] as number) -= dies + heals;
			(next[dead + 1] as number) += dies;
			if (dead > 0) (next[dead - 1] as number) += heals;
		}
		chances = next;
	}
	return chances[fatal] as number;
}

/**
 * Expected number of lost stripes if drives fail together, each with the same probability. The mean does not depend on
 * the placement.
 * @param part the probability for each drive
 */
export function expectedLostTogether({
	stripes,
	units,
	needed,
	part,
}: {
	stripes: number;
	units: number;
	needed: number;
	part: number;
}): number {
	/** By the number of working units so far. */
	let chances: number[] = Array.from({ length: units + 1 }, (_, alive) => (alive === 0 ? 1 : 0));
	for (let unit = 0; unit < units; unit++)
		chances = chances.map(
			(chance, alive) => chance * part + (alive > 0 ? (chances[alive - 1] as number) * (1 - part) : 0),
		);
	return stripes * chances.slice(0, needed).reduce((sum, chance) => sum + chance, 0);
}

/** Mean years until a stripe of two copies is lost: (3 lambda + mu) / (2 lambda^2). */
export function meanYearsToLossOfTwo(failuresPerYear: number, repairsPerYear: number): number {
	return (3 * failuresPerYear + repairsPerYear) / (2 * failuresPerYear * failuresPerYear);
}

/**
 * The probability that at least one stripe is lost if drives fail together. With copysets, a set counts like a stripe.
 * @param chances number of stripes or sets
 * @param part share of drives that fail
 */
export function lossTogether(chances: number, copies: number, part: number): number {
	let all = 1;
	for (let i = 0; i < copies; i++) all *= part;
	let none = 1;
	for (let i = 0; i < chances; i++) none *= 1 - all;
	return 1 - none;
}
