/** The items with equal keys, in order of their first appearance. Pure. */
export function groupBy<Item, Key>(items: readonly Item[], keyOf: (item: Item) => Key): [Item, ...Item[]][] {
	const groups = new Map<Key, [Item, ...Item[]]>();
	for (const item of items) {
		const key = keyOf(item);
		const group = groups.get(key);
		if (group === undefined) groups.set(key, [item]);
		else group.push(item);
	}
	return [...groups.values()];
}

/** The runs of neighbours that belong together. */
export function groupAdjacent<Item>(
	items: readonly Item[],
	belongTogether: (previous: Item, item: Item) => boolean,
): [Item, ...Item[]][] {
	const runs: [Item, ...Item[]][] = [];
	for (const item of items) {
		const run = runs.at(-1);
		if (run !== undefined && belongTogether(run.at(-1) as Item, item)) run.push(item);
		else runs.push([item]);
	}
	return runs;
}
