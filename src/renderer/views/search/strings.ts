/** UI strings for the search view. */
import { formatCount } from "../../../shared/units.ts";

export const searchStrings = {
	title: "Search",
	description: "The latest search. Servers that delayed it have an hourglass.",
	latestDuration: (duration: string) => `The latest search took ${duration}`,
	slowCount: (slow: number, queries: number) => `${slow} of ${formatCount(queries, "search", "searches")} were slow`,
	resentPercent: (percent: number) => `${percent}% of the requests were sent again`,
	answered: "answered at once",
	late: "answered late",
	down: "crashed",
} as const;
