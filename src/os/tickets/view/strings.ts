/** UI strings for the shelves of tickets. */
export const ticketShelfStrings = {
	noun: ["ticket", "tickets"],
	countNoun: ["count", "counts"],
	legend: {
		held: "numbered ticket",
		bad: "handed out twice",
		count: "counter",
		lost: "lost in the crash",
	},
	/** The generation of the disk matters only after a wipe. */
	number: (ticket: string) => ticket.replace(/^1-/, "#"),
	describe: (ticket: string, isDuplicate: boolean) =>
		`ticket ${ticket}${isDuplicate ? ", which was handed out more than once" : ""}`,
	count: (count: number, isVolatile: boolean) => `count ${isVolatile ? "in memory" : "on disk"}: ${count}`,
	noCount: "count lost",
} as const;
