/** UI strings for the captions of gossip in lessons. */
export const lessonGossipStrings = {
	origin: "knew it first",
	informed: (round: number) => `heard in round ${round}`,
	uninformed: "has not heard",
} as const;
