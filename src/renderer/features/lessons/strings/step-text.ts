/** UI strings for scrolling a step's text. */
export const lessonTextStrings = {
	lessonText: {
		more: { above: "More above", below: "More below" },
	},
} as const;
