/** UI strings for the groups and gauges of a database. */

export const databaseOutlineStrings = {
	shard: (name: string) => ({ title: `Shard ${name}`, name: `shard ${name}` }),
	database: { title: "Database", name: "the database" },
	monitor: { title: "Monitor", name: "the monitor" },
	legend: "waiting query",
} as const;
