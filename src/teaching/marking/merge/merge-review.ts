/** Schemas of what a teacher sees and chooses before an opened file is merged. Pure. */
import { type Infer, text, z } from "../../../shared/encoding/schema.ts";
import { type Side, sides } from "../../assignment/replaced-values.ts";
import { contentIdOf } from "../../lesson/editions/layout.ts";
import { totalChange } from "../records.ts";

/** One thing in which the file differs from this computer. */
const difference = z.strictObject({
	id: text(12),
	subject: z.string(),
	mine: z.string(),
	theirs: z.string(),
	/** The student's answer, if the teacher must choose between two marks for it. */
	answer: z.string().optional(),
	/** The side with the later value; null if both have changed it, so that the teacher must choose. */
	later: z.enum(sides).nullable(),
});
export type Difference = Infer<typeof difference>;

export const differenceId = (subject: string): string => contentIdOf(subject);

/** By the id of a difference. */
export const mergeChoices = z.record(text(12), z.enum(sides));
export type MergeChoices = Infer<typeof mergeChoices>;

/** A preview assumes that the teacher keeps their own value until they have chosen. */
export const winnerOf = ({ id, later }: Pick<Difference, "id" | "later">, choices: MergeChoices): Side =>
	later ?? choices[id] ?? "mine";

export const mergeReview = z.strictObject({
	/** Identifies both sides and the choices, so that only a merge that the teacher has seen is saved. */
	id: text(12),
	differences: z.array(difference),
	totals: z.array(totalChange),
	notes: z.array(z.string()),
});
export type MergeReview = Infer<typeof mergeReview>;
