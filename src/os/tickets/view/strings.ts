/** UI strings for the tickets view. */
export const ticketsStrings = {
	title: "Tickets",
	description: "The latest tickets of each client. A ticket that was given more than once is marked.",
	allUnique: (tickets: number) => (tickets === 1 ? "1 ticket" : `${tickets} tickets, all different`),
	duplicates: (tickets: number) =>
		tickets === 1 ? "1 ticket was given more than once" : `${tickets} tickets were given more than once`,
	client: "Client",
	count: "Tickets",
	latest: "Latest",
} as const;

export const ticketShelfStrings = {
	noun: ["ticket", "tickets"],
	countNoun: ["count", "counts"],
	legend: {
		held: "numbered ticket",
		bad: "handed out more than once",
		count: "the server’s counter",
		lost: "lost in the crash",
	},
	describe: (ticket: string, isDuplicate: boolean) =>
		`ticket ${ticket}${isDuplicate ? ", which was handed out more than once" : ""}`,
	count: (count: number, isVolatile: boolean) => `count ${isVolatile ? "in memory" : "on disk"}: ${count}`,
	noCount: "count lost",
} as const;
