/** UI strings for the captions of membership in lessons. */
export const lessonMembershipStrings = {
	consideredCrashed: (observerCount: number) =>
		`“crashed”, ${observerCount === 1 ? "says 1 node" : `say ${observerCount} nodes`}`,
} as const;
