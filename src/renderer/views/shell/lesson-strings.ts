/** UI strings for the shell lesson drawing. */
export const lessonShellStrings = {
	terminal: (laptop: string) => `Command line of ${laptop}`,
	historyLabel: "Commands and answers",
	prompt: "$",
	emptyHistory: "No commands yet",
	responseTime: (time: string) => `answer after ${time}`,
	failureTime: (time: string) => `failed after ${time}`,
	waiting: (time: string) => `waiting… ${time}`,
} as const;
