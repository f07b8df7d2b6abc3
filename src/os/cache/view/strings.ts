/** UI strings for the shelves and the captions of look-aside caches. */
import { pluralise } from "../../../shared/plural.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";
import type { Gauge } from "../../../shared/view/outline.ts";
import type { ItemRow } from "./model.ts";

export interface Lookups {
	readonly hits: number;
	readonly misses: number;
}

/** Rounded down, so that 100% means no miss. */
const hitPercentage = ({ hits, misses }: Lookups): string => `${Math.floor((100 * hits) / (hits + misses))}%`;

export const cacheStrings = {
	latestContents: "The event below is the latest report of what this cache holds.",
	lookups: ({ hits, misses }: Lookups) => `${pluralise(hits, "hit")}, ${pluralise(misses, "miss", "misses")}`,
	staleCopies: (count: number) => pluralise(count, "stale copy", "stale copies"),
	refusedCount: (count: number) => `${pluralise(count, "set")} refused`,
	refused: (version: number) => `version ${version} refused`,
	fill: (size: number, capacity: number) => `${formatThousands(size)} of ${pluralise(capacity, "item")}`,
	version: (version: number) => `version ${version}`,
	itemVersion: (item: string, version: number) => `${item} v${version}`,
	noun: ["item", "items"],
	legends: { latest: "latest version", stale: "stale copy" },
	expires: (leftUs: number) => [`expires in ${formatShortDuration(leftUs)}`, `${formatShortDuration(leftUs)} left`],
	copy({ copy, isStale, databaseVersion }: ItemRow): string {
		if (copy === null) return "no copy";
		const text = `version ${copy.version}, expires in ${formatShortDuration(copy.leftUs)}`;
		return isStale ? `${text}; the database has version ${databaseVersion}` : text;
	},
	details: { size: "Cached", lookups: "Reads", refused: "Refused sets" },
	noCopy: "no copy",
	empty: "empty",
	hitsSoFar: (lookups: Lookups) => `${hitPercentage(lookups)} hits so far`,
	overloads: (count: number, database: string) =>
		`the cache is empty, and ${formatThousands(count)} queries wait for ${database}`,
	caption: (size: number, lookups: Lookups) =>
		lookups.hits + lookups.misses === 0
			? pluralise(size, "item")
			: `${pluralise(size, "item")}, ${hitPercentage(lookups)}\u00a0hits`,
} as const;

export const cacheOutlineStrings = {
	cellLegend: "cached item",
	barLegend: "cached items",
	items({ value, max }: Pick<Gauge, "value" | "max">): readonly string[] {
		const fill = cacheStrings.fill(value, max);
		return value === 0
			? [`empty: ${fill}`, cacheStrings.empty]
			: [fill, pluralise(value, "item"), formatThousands(value)];
	},
} as const;
