/** UI strings for the captions of gossip in lessons. */
export const lessonGossipStrings = {
	origin: "starts with the news",
	informed: (round: number) => `heard in round ${round}`,
	uninformed: "has not heard",
} as const;
