/** UI strings for writing, editing, moving and deleting notes. */

import { formatAccountTime } from "../../../../shared/time-text.ts";
import { formatThousands } from "../../../../shared/units.ts";

const excerptCharsMax = 32;

/** The start of a text on one line, isolated so that it keeps its own direction. */
function excerptOf(text: string): string {
	const characters = [...text.replace(/\s+/g, " ")];
	const ellipsis = characters.length > excerptCharsMax ? "…" : "";
	return `\u2068${characters.slice(0, excerptCharsMax).join("")}${ellipsis}\u2069`;
}

export const noteChangeStrings = {
	notes: {
		label: "Notes",
		none: "No notes yet.",
		new: "New note",
		newHint: "Pause, and write a note about this time",
		add: "Add note",
		placeholder: "What do you see?",
		newPlace: (atUs: number, subject?: string) =>
			`At ${formatAccountTime(atUs)}${subject === undefined ? "" : `, on ${subject}`}`,
		pinHint: "Untick this for a note about the whole session",
		sharedPinLabel: (first: number, count: number, time: string) =>
			`Notes ${first} to ${first + count - 1}, from ${time}`,
		pinLabel: (number: number, time: string) => `Note ${number}, at ${time}`,
		event: (index: number) => `event ${index}`,
		session: "About the whole session",
	},
	noteChanges: {
		move: "Move to the displayed time and the selected node",
		moveNote: (text: string) => `Move note here: ${text}`,
		edit: "Edit",
		editNote: (text: string) => `Edit note: ${text}`,
		delete: "Delete",
		deleteNote: (text: string) => `Delete note: ${text}`,
		deleted: (text: string) => `Deleted “${excerptOf(text)}”.`,
		restore: "Restore note",
		tooLong: ({ length, lengthMax }: { readonly length: number; readonly lengthMax: number }) => ({
			text: `A note can have at most ${formatThousands(lengthMax)} characters, and this one has ${formatThousands(length)}.`,
			advice: "Your text is still in its field. Shorten it, or split it into several notes.",
		}),
		text: "Text of the note",
		draftKept: (session: string) => `Your note is not saved yet. Open “${session}” to finish it.`,
		save: "Save",
	},
} as const;
