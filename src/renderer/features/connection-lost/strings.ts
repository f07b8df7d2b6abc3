/** UI strings for an interrupted connection, and for the input that is not saved when it is lost. */
import { modifierNames } from "../../strings/key-names.ts";

export const unsavedWorkStrings = {
	reconnection: {
		trying: "Reconnecting to Quorate…",
		unreachable:
			"Quorate has ended, or the network is down. This page keeps trying, and continues by itself when the network is back.",
		notSaving: "Quorate cannot be reached, so your changes are not being saved.",
		details: "Show details",
	},
	unsavedWork: {
		none: "Your runs are saved. So are your code, answers, notes, marks and lab drafts. If Quorate has ended, start it again, and use the page that it opens or the address that it prints.",
		some: "These last changes are not saved",
		advice:
			"Your runs and earlier changes are saved. If Quorate has ended, keep this page open, start Quorate again, and enter these changes there.",
		commands: "commands that may not have arrived",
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
