/** Texts of the drawing of atomic commit in lessons, where a transaction is a trip with several parts. */

export const lessonCommitStrings = {
	part: (index: number) => ["flight", "hotel", "car"][index] ?? `part ${index + 1}`,
	asks: "“Can you book?”",
	decided: { commit: "decided: book", abort: "decided: cancel" },
	yes: (part: string) => `${part}: yes`,
	no: (part: string) => `${part}: no`,
	waits: (part: string, time: string) => `${part}: yes, waits ${time}`,
	done: { commit: (part: string) => `${part}: booked`, abort: (part: string) => `${part}: cancelled` },
} as const;
