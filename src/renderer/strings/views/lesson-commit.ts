/** UI strings for the atomic commit captions in lessons. A transaction is presented as a trip; each participant books one item. */

export const lessonCommitStrings = {
	part: (index: number) => ["flight", "hotel", "car"][index] ?? `part ${index + 1}`,
	asks: "“Can you book?”",
	decided: { commit: "decided: book", abort: "decided: cancel" },
	yes: (item: string) => `${item}: yes`,
	no: (item: string) => `${item}: no`,
	waits: (item: string, time: string) => `${item}: yes, waits ${time}`,
	done: { commit: (item: string) => `${item}: booked`, abort: (item: string) => `${item}: cancelled` },
} as const;
