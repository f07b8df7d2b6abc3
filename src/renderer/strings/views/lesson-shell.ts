/** UI strings for the shell lesson drawing. */
export const lessonShellStrings = {
	terminal: (laptop: string) => `Command line of ${laptop}`,
	lines: "Commands and answers",
	has: (file: string) => `has ${file}`,
	prompt: "$",
	nothingTyped: "No commands yet",
	after: (time: string) => `answer after ${time}`,
	waiting: (time: string) => `waiting… ${time}`,
} as const;
