/** UI strings for the shelves of tickets. */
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
