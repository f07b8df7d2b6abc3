/**
 * The list of similar answers, and the sentences that the window and the command line show with it. It is for the
 * teacher only, and no mark depends on it. Pure.
 */
import { type Infer, z } from "../../../shared/encoding/schema.ts";
import { pluraliseUngrouped } from "../../../shared/plural.ts";

const offset = z.int().min(0);

const shownAnswer = z.strictObject({
	/** The labels of the students who handed it in. */
	students: z.string(),
	/** False if another attempt of these students counts. */
	isCounted: z.boolean(),
	text: z.string(),
	/** The passages that the other answer has too, in order and without overlaps. */
	matches: z.array(z.strictObject({ from: offset, to: offset })),
});
export type ShownAnswer = Infer<typeof shownAnswer>;

const similarPair = z.strictObject({
	/** `lesson/question` */
	question: z.string(),
	kind: z.enum(["program", "write"]),
	/** Whether the two differ at most in white space. */
	isIdentical: z.boolean(),
	/** The number of hand-ins that this question's pairs connect with these two, including them. */
	ringSize: z.int().min(2),
	left: shownAnswer,
	right: shownAnswer,
});
export type SimilarPair = Infer<typeof similarPair>;

export const similarityReport = z.strictObject({
	/** By question, the most similar first. */
	pairs: z.array(similarPair),
	/** What was not compared or is not listed. */
	notes: z.array(z.string()),
});
export type SimilarityReport = Infer<typeof similarityReport>;

export const similarityText = {
	title: "Similar answers",
	caution: "Answers can be similar by chance, or because of a common source. Read them first. No mark has changed.",
	legend: "Matching passages are highlighted, except what the assignment gave and what most of the class wrote.",
	none: "No pair of answers stands out from the class. Copies of short or common answers cannot be detected.",
	side: ({ students, isCounted }: ShownAnswer): string =>
		isCounted ? students : `${students} (an attempt that does not count)`,
	students: ({ left, right }: SimilarPair): string => `${left.students} and ${right.students}`,
	finding: ({ question, isIdentical, kind, ringSize }: SimilarPair): string => {
		const likeness = `${isIdentical ? "Identical" : "Similar"} ${kind === "program" ? "programs" : "texts"}`;
		return `${likeness} for ${question}.${ringSize > 2 ? ` These are 2 of ${ringSize} similar hand-ins.` : ""}`;
	},
	tooMany: (question: string, answersMax: number): string =>
		`${question}: not compared, because it has more than ${pluraliseUngrouped(answersMax, "answer")}.`,
	shortened: (question: string, charsMax: number): string =>
		`${question}: only the first ${pluraliseUngrouped(charsMax, "character")} of each answer were compared.`,
	widespread: (question: string, students: readonly string[]): string =>
		`${question}: ${students.length} hand-ins have the same answer, so they are not listed as pairs: ${students.join("; ")}.`,
	unlisted: (count: number): string => `The list is too long. It leaves out ${pluraliseUngrouped(count, "pair")}.`,
} as const;

/** Cuts an answer into the pieces to show, with and without highlighting. */
export function splitAtMatches({
	text,
	matches,
}: ShownAnswer): readonly { readonly from: number; readonly text: string; readonly isMatch: boolean }[] {
	const cuts = [0, ...matches.flatMap(({ from, to }) => [from, to])];
	return cuts
		.map((from, index) => ({ from, text: text.slice(from, cuts[index + 1]), isMatch: index % 2 === 1 }))
		.filter((piece) => piece.text !== "");
}
