/** UI strings for the captions of mutual exclusion in lessons. */
export const lessonMutexStrings = { inside: "using it", waiting: "waiting" } as const;
