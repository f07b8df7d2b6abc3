/** UI strings for the search view. */
import { pluralise } from "../../../shared/plural.ts";

export const searchStrings = {
	title: "Search",
	description: "The latest search. Servers that delayed it have an hourglass.",
	latestDuration: (duration: string) => `The latest search took ${duration}`,
	slowCount: (slow: number, queries: number) =>
		`${slow} of ${pluralise(queries, "search", "searches")} ${slow === 1 ? "was" : "were"} slow`,
	resentPercent: (percent: number) => `${percent}% of the requests were sent again`,
	servers: (count: number) => `${pluralise(count, "server")}, each with one part of the pages`,
	waitedFor: (late: number, all: number) => `It waited for ${late} of ${pluralise(all, "server")}`,
	durationsKey: "One bar for each search. A tall bar is a long wait.",
	idle: "no search yet",
	answered: "answered at once",
	late: "answered late",
	down: "crashed",
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const searchCaptionStrings = { late: "answered late" } as const;
