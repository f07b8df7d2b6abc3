/** UI strings for the text size menu. */

export const windowStrings = {
	textSize: {
		button: "Text size",
		names: { compact: "Compact", normal: "Normal", large: "Large" },
	},
} as const;
