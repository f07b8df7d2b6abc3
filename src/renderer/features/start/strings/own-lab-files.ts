/** UI strings for the banner shown while a user's lab file is open. */
export const ownLabFileStrings = {
	ownLabFiles: {
		isOpen: (file: string) => `“${file}” is open. When you save changes, you can run them at once.`,
		hasChanged: (file: string) => `“${file}” has changed.`,
		hasMistakes: (file: string) => `“${file}” has mistakes:`,
		lastVersion: "You can still run the last version without mistakes.",
		run: "Start lab",
		runLast: "Run the last version",
		tooLarge: (file: string) => `“${file}” is too large for a lab file.`,
	},
} as const;
