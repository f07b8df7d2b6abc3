/** Finds the comments that the teacher can use again. Pure. */
import type { Mark } from "../../../../teaching/marking/attempts.ts";
import type { ClassResults } from "../../../../teaching/marking/class-results.ts";

const suggestionsMax = 6;

/** The other comments on this question that have all the words typed so far, the most used first. */
export function suggestComments({ contenders }: ClassResults, { name, given }: Mark): readonly string[] {
	const typed = given?.value.comment.trim() ?? "";
	const words = typed.toLowerCase().split(/\s+/);
	const comments = contenders
		.map(({ marks }) => marks.find((mark) => mark.name === name)?.given?.value.comment.trim() ?? "")
		.filter((comment) => comment !== "" && comment !== typed)
		.filter((comment) => words.every((word) => comment.toLowerCase().includes(word)));
	// Reversed, because the teacher goes down the table, and a recent comment should win a tie.
	return [...Map.groupBy(comments.toReversed(), (comment) => comment)]
		.sort(([, a], [, b]) => b.length - a.length)
		.slice(0, suggestionsMax)
		.map(([comment]) => comment);
}
