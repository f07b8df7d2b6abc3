/** UI strings for the view of two servers that share a database. */
import { plural } from "../../strings/words.ts";

export const pairStrings = {
	title: "Pair",
	description: "Two servers share one database. Only one at a time may write.",
	servers: "Servers",
	roles: { active: "active", standby: "standby", "taking-over": "taking over" } as { readonly [role: string]: string },
	noData: "no data yet",
	noToken: "no token yet",
	token: (token: number) => `token ${token}`,
	term: (term: number) => `term ${term}`,
	bothActive: "Both servers are active",
	oneActive: (name: string) => `${name} is active`,
	noneActive: "No server is active",
	intact: (count: number) => `${plural(count, "record")}, none overwritten`,
	overwrittenCount: (count: number) => `${plural(count, "record")} ${count === 1 ? "was" : "were"} overwritten`,
	fenced: (server: string, token: number, newestToken: number) =>
		`write of ${server} refused: token ${token} is older than ${newestToken}`,
	conflicts: "Overwritten records",
	records: "Newest records in the database",
	columns: { record: "Record", writtenBy: (server: string) => `by ${server}`, outcome: "State" },
	ok: "OK",
	overwritten: "overwritten",
	lostAcknowledged: "lost",
	strikethroughHint: "crossed out: overwritten",
	acknowledged: (order: string) => `${order} was acknowledged`,
	earlier: (count: number) => `${count} earlier`,
	noRecords: "No records yet",
} as const;
