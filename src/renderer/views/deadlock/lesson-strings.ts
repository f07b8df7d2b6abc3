/** UI strings for the deadlock lesson drawing. */

export const lessonDeadlockStrings = {
	label: "Who waits for whom",
	waitsFor: (holder: string) => `waits for ${holder}`,
	notWaiting: "not waiting",
} as const;
