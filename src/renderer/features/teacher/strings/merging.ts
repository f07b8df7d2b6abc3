/** UI strings for saving and merging the backup of an assignment. */

import { pluralise } from "../../../../shared/plural.ts";
import type { TotalChange } from "../../../../teaching/marking/records.ts";

export const mergingStrings = {
	sharingHint: "Send it to a colleague to share the marking. They need the hand-ins too.",
	saved: "Keep this file private: it has answers and students' data.",
	title: (title: string) => `Merge into “${title}”`,
	about: (file: string) => `Quorate combines “${file}” with your key and marks. You can undo this.`,
	sides: { mine: "On this computer", theirs: "In the file" },
	conflicts: (count: number) =>
		`Both sides have changed ${count === 1 ? "this" : `these ${count} things`}. Select what should count.`,
	chooseAll: { mine: "Keep all mine", theirs: "Take all the file's" },
	later: {
		theirs: (count: number) => `The file brings ${pluralise(count, "change")}`,
		/** Has no count, because the list leaves out the marks that the file merely lacks. */
		mine: () => "Your later changes will stay, including these",
	},
	working: "Working out the points…",
	totals: (count: number) =>
		count === 0 ? "No student's total will change." : `The points of ${pluralise(count, "student")} will change:`,
	total: ({ student, before, after }: TotalChange) => `${student}: ${before ?? "none"} → ${after ?? "none"}`,
	changed: "Your key or marks have changed meanwhile. Please read this once more.",
	cancel: "Cancel",
	confirm: "Merge",
	opened: {
		added: (title: string) => `“${title}” is now in your list.`,
		unchanged: (title: string) => `You already have everything in this file of “${title}”.`,
		merged: (title: string) => `The file is merged into “${title}”.`,
	},
	opening: (file: string) => `Opening ${file}…`,
	merging: "Merging…",
	awaitsReview: (file: string) => `${file} is not merged yet. Look at its changes first.`,
	showReview: "Show the changes",
	undo: "Undo the merge",
	undone: "The merge is undone. Marks that you gave after it stay.",
} as const;
