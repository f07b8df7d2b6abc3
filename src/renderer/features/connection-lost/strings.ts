/** UI strings for the input that is not saved when the connection is lost. */
import { modifierNames } from "../../strings/key-names.ts";

export const unsavedWorkStrings = {
	unsavedWork: {
		none: "Your runs are saved. So are your code, answers, notes, marks and lab drafts. Restart Quorate to continue.",
		some: "These last changes are not saved",
		advice:
			"Your runs and earlier changes are saved. Keep this page open, restart Quorate, and enter these changes again.",
		item: (place: string, name: string) => `${place}: ${name}`,
		answer: (step: string) => `your answer in “${step}”`,
		otherActions: "your last selections or steps",
		note: "your note",
		assignmentBeingMade: "the assignment that is still being made",
		marks: "points and comments",
		mark: (student: string, question: string, points: number | null, comment: string) =>
			`${student}, ${question}: ${[points === null ? "" : `points ${points}`, comment].filter((part) => part !== "").join(", ") || "mark removed"}`,
		total: (student: string, points: number | null) => `${student}: total ${points ?? "not overridden"}`,
		authors: "the students that you selected for a file",
		textFile: "unsaved.txt",
		copy: "Copy text",
		copied: "Copied.",
		copyByKeys: `Press ${modifierNames.command}+C to copy the selected text.`,
		download: "Download file",
	},
} as const;
