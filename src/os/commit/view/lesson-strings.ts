/**
 * UI strings for the atomic commit captions in lessons. A transaction is presented as a trip; each participant books
 * one item.
 */

export const lessonCommitStrings = {
	bookingItem: (index: number) => ["flight", "hotel", "car"][index] ?? `part ${index + 1}`,
	voteRequest: "“Can you book?”",
	decided: { commit: "decided: book", abort: "decided: cancel" },
	votedYes: (item: string) => `${item}: yes`,
	votedNo: (item: string) => `${item}: no`,
	inDoubt: (item: string, time: string) => `${item}: waits ${time}`,
	outcome: { commit: (item: string) => `${item}: booked`, abort: (item: string) => `${item}: cancelled` },
} as const;
