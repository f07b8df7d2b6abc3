/**
 * The three computations: a counter, a sum and a matrix product, divided into parts that can be computed in parallel.
 * They use whole numbers, so results can be compared exactly. Pure.
 */
export const workNames = ["counter", "sum", "matrix"] as const;
export type WorkName = (typeof workNames)[number];
/** Computations in parts. The counter is not one of them: all its steps need the shared number. */
export type PartedWork = "sum" | "matrix";

export interface Sizes {
	/** Total number of increments of the counter. */
	readonly increments: number;
	/** Number of items in the sum. */
	readonly items: number;
	/** Rows and columns of the matrices. */
	readonly order: number;
	/** Number of parts of the sum and of the product. */
	readonly parts: number;
}

/** All data for one part. With shared memory it is read there, otherwise it is sent. */
export type PartInput =
	| { readonly work: "sum"; readonly numbers: readonly number[] }
	| {
			readonly work: "matrix";
			readonly firstRow: number;
			readonly rows: readonly (readonly number[])[];
			readonly by: readonly (readonly number[])[];
	  };

function itemAt(index: number): number {
	return (index * index * 31 + index * 7 + 3) % 1_009;
}

function matrixOf(order: number, seed: number): number[][] {
	return Array.from({ length: order }, (_, row) =>
		Array.from({ length: order }, (_, column) => (row * 17 + column * 5 + seed) % 23),
	);
}

/** Start (included) and end (excluded) of a part. */
function partRange(count: number, parts: number, part: number): readonly [from: number, to: number] {
	return [Math.floor((count * part) / parts), Math.floor((count * (part + 1)) / parts)];
}

export function partOf(work: PartedWork, sizes: Sizes, part: number): PartInput {
	const [from, to] = partRange(work === "sum" ? sizes.items : sizes.order, sizes.parts, part);
	if (work === "sum") return { work, numbers: Array.from({ length: to - from }, (_, i) => itemAt(from + i)) };
	return { work, firstRow: from, rows: matrixOf(sizes.order, 1).slice(from, to), by: matrixOf(sizes.order, 2) };
}

/**
 * The result of a part; the results are added up. Each cell of the product is multiplied by its position, so that
 * exchanged cells change the sum.
 */
export function computePart(input: PartInput): number {
	if (input.work === "sum") return input.numbers.reduce((sum, number) => sum + number, 0);
	let share = 0;
	for (const [index, row] of input.rows.entries()) {
		for (let column = 0; column < input.by.length; column++) {
			const cell = row.reduce(
				(sum, value, k) => sum + value * ((input.by[k] as readonly number[])[column] as number),
				0,
			);
			share += cell * ((input.firstRow + index) * input.by.length + column + 1);
		}
	}
	return share;
}

/** The result of a single worker. */
export function expectedResult(work: WorkName, sizes: Sizes): number {
	if (work === "counter") return sizes.increments;
	return Array.from({ length: sizes.parts }, (_, part) => computePart(partOf(work, sizes, part))).reduce(
		(sum, share) => sum + share,
		0,
	);
}
