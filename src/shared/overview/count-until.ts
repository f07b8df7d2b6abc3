/**
 * The number of items up to and including `atUs`. Pure.
 * @param items in order of their time
 */
export function countUntil<Item>(
	items: readonly Item[],
	atUs: number,
	timeOf: (item: Item) => number = Number,
): number {
	let [low, high] = [0, items.length];
	while (low < high) {
		const middle = (low + high) >>> 1;
		if (timeOf(items[middle] as Item) <= atUs) low = middle + 1;
		else high = middle;
	}
	return low;
}
