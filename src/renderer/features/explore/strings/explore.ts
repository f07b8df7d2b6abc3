/** UI strings for the "Explore with all tools" screen. */
export const exploreStrings = {
	explore: {
		tools: "Tools",
		mainViewsHeading: "Show in the middle",
		sidePanelsHeading: "Show at the side",
		addBelow: (view: string) => `Add ${view.toLowerCase()} below`,
		closeBelow: (view: string) => `Close ${view.toLowerCase()} below`,
		more: "More…",
		toLesson: "Lesson",
		toLabs: "Labs",
	},
} as const;
