/** UI strings for the groups and gauges of a database. */
import { pluralise } from "../../../shared/plural.ts";
import { formatCoarseTime } from "../../../shared/time-text.ts";
import { formatThousands } from "../../../shared/units.ts";

export const databaseOutlineStrings = {
	shard: (name: string) => ({ title: `Shard ${name}`, name: `shard ${name}` }),
	database: { title: "Database", name: "the database" },
	monitor: { title: "Monitor", name: "the monitor" },
	legend: "waiting query",
	queries: (count: number) => [
		`${pluralise(count, "query", "queries")} in the queue`,
		pluralise(count, "query", "queries"),
		formatThousands(count),
	],
	waited: (us: number) => `Those at the front have waited ${formatCoarseTime(us)}.`,
	capacity: (count: number) => `can do ${formatThousands(count)} a second`,
	overloaded: (count: number, name: string) => `${formatThousands(count)} queries wait for ${name}`,
} as const;
