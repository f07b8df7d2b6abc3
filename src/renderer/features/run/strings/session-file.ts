/** UI strings for the file of a session. */

export const sessionFileStrings = {
	sessionFile: {
		unsavedTitle: (name: string) => `${name} (unsaved changes)`,
		keptChanges: (name: string) => `Your latest changes are not in ${name} yet.`,
		exportAdvice: "To get a file with these changes, select Export and then “Session file”.",
		save: "Save",
		earlierWork: {
			title: "Is this your unsaved work?",
			text: (count: number) =>
				count === 1
					? "Someone worked on a file like this one on this computer, and did not save the changes."
					: "Files like this one were changed on this computer, and the changes were not saved to them.",
			changed: (date: string) => `Last changed ${date}`,
			continue: "Yes, continue it",
			decline: "No, use the file as it is",
		},
		draftLeftOut: "The note that you are still writing is not in the file.",
		draftAdvice: "Finish it under Notes, then save again.",
	},
} as const;
