/** Schemas of a teacher's decisions about a corrected lesson, and of the review that they see before saving. Pure. */
import { type Infer, list, text, z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { rewording } from "../../lesson/editions/next-edition.ts";
import { assignmentLimits } from "../assignment.ts";

/** Each is `lesson/question`. */
const questionNames = list(text(200), 4_000);

export const correctionChoices = z.strictObject({
	title: z.string().min(1).max(assignmentLimits.titleChars).optional(),
	/** Questions of the lessons that the assignment does not have. */
	add: questionNames,
	/** A question that is no longer in its lesson is withdrawn too. */
	withdraw: questionNames,
	/** The ids of the rewordings that keep their meaning. Answers do not carry over to the others. */
	confirmed: list(text(200), 4_000),
	points: z.record(text(200), z.number().min(0).max(assignmentLimits.pointsMax)),
});
export type CorrectionChoices = Infer<typeof correctionChoices>;

export const noChoices: CorrectionChoices = { add: [], withdraw: [], confirmed: [], points: {} };

export const correctionReview = z.strictObject({
	/** The number of the next edition; null if the students' file stays as it is. */
	edition: z.int().nullable(),
	/** The questions of the corrected lessons. `wasAssigned` is from before this correction. */
	questions: z.array(
		z.strictObject({ name: z.string(), text: z.string(), wasAssigned: z.boolean(), points: z.number() }),
	),
	rewordings: z.array(rewording),
	/** What the correction means for existing work, in sentences. Empty if it changes nothing. */
	effects: z.array(z.string()),
	/** Parts of the lessons that the assignment does not take. */
	warnings: z.array(z.string()),
	/** Whether answers or marks can change, as opposed to texts alone. */
	affectsWork: z.boolean(),
});
export type CorrectionReview = Infer<typeof correctionReview>;

export function refuseCorrection(message: string, advice = ""): never {
	throw new QuorateError("usage", message, { kept: "The assignment was not changed.", advice });
}
