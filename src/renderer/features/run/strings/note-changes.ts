/** UI strings for editing and deleting notes. */
export const noteChangeStrings = {
	noteChanges: {
		edit: "Edit",
		editNote: (text: string) => `Edit note: ${text}`,
		delete: "Delete",
		deleteNote: (text: string) => `Delete note: ${text}`,
		text: "Text of the note",
		draftKept: (session: string) => `Your note is not saved yet. Open “${session}” to finish it.`,
		save: "Save",
	},
} as const;
