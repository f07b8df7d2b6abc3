/** UI strings for the captions of gossip in lessons. */
export const lessonGossipStrings = { informed: "knows it" } as const;
