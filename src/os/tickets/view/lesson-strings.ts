/** UI strings for the lesson drawing of tickets. */
import { pluralise } from "../../../shared/plural.ts";

export const lessonTicketsStrings = {
	rows: { all: "Latest tickets", before: "Before the restart", after: "After the restart" },
	latest: (ticket: string) => `got ticket ${ticket}`,
	countOnDisk: (count: number) => `count on disk: ${count}`,
	countInMemory: (count: number) => `count in memory: ${count}`,
	timeouts: (count: number) => `${pluralise(count, "request")} timed out`,
} as const;
