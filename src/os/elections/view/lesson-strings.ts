/** UI strings for the captions of elections in lessons. */
export const lessonElectionStrings = {
	leader: "“I am the leader”",
	follows: (leader: string) => `follows ${leader}`,
	electing: "in an election",
} as const;
