/** Strings of the dialog of similar answers. Those that the command line shows too are in `similarityText`. */
export const similarAnswerStrings = {
	similarAnswers: {
		open: "Similar answers",
		comparing: "Comparing the answers…",
		failed: (reason: string): string => `The answers could not be compared. ${reason}. No mark has changed.`,
		notes: "Notes on the comparison",
		pair: "Pair",
		option: (number: number, count: number, students: string): string => `${number} of ${count}: ${students}`,
		previous: "Previous pair",
		next: "Next pair",
	},
} as const;
