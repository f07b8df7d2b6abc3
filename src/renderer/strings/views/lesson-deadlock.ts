/** UI strings for the deadlock lesson drawing. */

export const lessonDeadlockStrings = {
	label: "Who waits for whom",
	waits: (holder: string) => `waits for ${holder}`,
	works: "not waiting",
} as const;
