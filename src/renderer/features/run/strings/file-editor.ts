/** UI strings for the editor of the one computer's files. */

export const fileEditorStrings = {
	label: (path: string) => `Editor of ${path}`,
	save: "Save",
	saving: "Saving…",
	saved: "Saved",
	unsaved: "Not saved",
	missing: "New file",
	saveKey: "saves",
	escapeKey: "goes to the terminal",
	unopened: (path: string) => `You had not opened ${path} at this time. Go forward in time, or open it with edit.`,
	conflict: (path: string, isRemoved: boolean) =>
		`${path} has ${isRemoved ? "been removed" : "changed"} since you began to edit it. Which version do you want?`,
	replace: "Save my version",
	takeOther: "Load the other version",
	failed: (path: string) => `${path} could not be saved. Your text is still here.`,
	closing: (path: string) => `${path} has changes that are not saved.`,
	discard: "Discard changes",
	keepEditing: "Keep editing",
	examples: { pool: "Example: a pool", wordCount: "Example: word count" },
	exampleTip: (paths: readonly string[]) => `Opens ${paths.join(" and ")} in the editor`,
	exampleNote: "Press Enter here to run the example.",
} as const;
