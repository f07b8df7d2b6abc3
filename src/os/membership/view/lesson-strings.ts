/** UI strings for the captions of membership in lessons. */
export const lessonMembershipStrings = {
	allAlive: "“all are alive”",
	suspects: (names: readonly string[]) => `suspects ${names.length === 1 ? names[0] : `${names.length} nodes`}`,
	dead: (names: readonly string[]) => (names.length === 1 ? `“${names[0]} is dead”` : `“${names.length} are dead”`),
} as const;
