/** Searches lists that are sorted by time. Pure. */
import { countLeading } from "../count-leading.ts";

/**
 * The number of items up to and including `atUs`.
 * @param items in order of their time
 */
export function countUntil<Item>(
	items: readonly Item[],
	atUs: number,
	timeOf: (item: Item) => number = Number,
): number {
	return countLeading(items, (item) => timeOf(item) <= atUs);
}
