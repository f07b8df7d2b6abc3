/**
 * The number of items at the start of a list that satisfy `isLeading`, by binary search. Pure.
 * @param items those that satisfy it must come before all others
 */
export function countLeading<Item>(items: readonly Item[], isLeading: (item: Item) => boolean): number {
	let [low, high] = [0, items.length];
	while (low < high) {
		const middle = (low + high) >>> 1;
		if (isLeading(items[middle] as Item)) low = middle + 1;
		else high = middle;
	}
	return low;
}
