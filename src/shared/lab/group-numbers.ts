/** The numbers that `{n}` stands for in a group of nodes. Pure. */

/** The first `count` positive integers that are not skipped. */
export function groupNumbers(count: number, skipped: readonly number[] = []): readonly number[] {
	const unused = new Set(skipped);
	const numbers: number[] = [];
	for (let number = 1; numbers.length < count; number++) if (!unused.has(number)) numbers.push(number);
	return numbers;
}
