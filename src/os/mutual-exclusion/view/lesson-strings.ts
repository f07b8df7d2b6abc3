/** UI strings for the lesson drawing of mutual exclusion, in which the critical section is a printer. */
export const lessonMutexStrings = {
	inside: "printing",
	waiting: "waiting",
	idle: "The printer is idle",
	usedBy: (name: string) => `${name} has the printer`,
	mixedUp: (count: number) => `${count} nodes print at once: the pages get mixed up`,
	blocked: "Printing is blocked: a “yes” is missing, and no node asks again",
} as const;
