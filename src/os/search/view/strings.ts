/** UI strings for the search view. */

import type { FactValue } from "../../../shared/fact.ts";
import { pluralise } from "../../../shared/plural.ts";
import { formatShortDuration } from "../../../shared/time-text.ts";
import type { queriesCounted, queryAnswered } from "../fact-names.ts";

export const searchStrings = {
	title: "Search",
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

type Totals = FactValue<typeof queriesCounted>;

export const searchShelfStrings = {
	latest: { title: "Last finished search", sample: "took 999 ms", noun: ["search", "searches"] },
	parts: { sample: "part 100", noun: ["part of the index", "parts of the index"] },
	quick: { state: "held", legend: "answered in time" },
	late: { state: "bad", legend: "answered late" },
	absent: { state: "missing", legend: "part out of reach" },
	copy: { state: "new", legend: "a second copy answers" },
	query: ({ query, durationUs, parts }: FactValue<typeof queryAnswered>) => ({
		text: `took ${formatShortDuration(durationUs)}`,
		description: `search ${query}, which took ${formatShortDuration(durationUs)} for ${pluralise(parts, "part")}`,
	}),
	slowCount: ({ slow, queries }: Totals) => [
		searchStrings.slowCount(slow, queries),
		`slow searches: ${slow} of ${queries}`,
		`${slow} of ${queries} slow`,
	],
	part: (number: number, copy: string | undefined) => ({
		text: `part ${number}`,
		description: `part ${number} of the index, ${copy === undefined ? "out of reach" : `of which ${copy} has a copy`}`,
	}),
	partsInReach: (count: number, total: number) => [
		`${count} of ${pluralise(total, "part")} in reach`,
		`${count} of ${pluralise(total, "part")}`,
	],
	resent: ({ repeatedPercent }: Totals) => ({ label: "Requests sent again", text: `${repeatedPercent}%` }),
} as const;
