/** UI strings for the file of a session. */
import { pluralise } from "../../../../shared/plural.ts";

export const sessionFileStrings = {
	sessionFile: {
		unsavedTitle: (name: string) => `${name} (unsaved changes)`,
		keptChanges: (name: string) => `Your latest changes are not in ${name} yet.`,
		exportAdvice: "To get a file with these changes, select Export and then “Session file”.",
		hasNotes: (count: number) => `This session has ${pluralise(count, "note")}.`,
		showNotes: "Show notes",
		save: "Save",
		draftLeftOut: "The note that you are still writing is not in the file.",
		draftAdvice: "Finish it under Notes, then save again.",
	},
} as const;
