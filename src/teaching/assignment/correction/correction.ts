/** Schemas of a teacher's decisions about a corrected lesson, and of the review that they see before saving. Pure. */
import { type Infer, list, text, z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { rewording, textChange } from "../../lesson/editions/next-edition.ts";
import { assignmentLimits } from "../assignment.ts";
import { deadlineSchema } from "../deadline.ts";
import { qualifiedQuestionId } from "../questions.ts";

/** Each is `lesson/question`. */
const questionNames = list(text(200), 4_000);

export const correctionChoices = z.strictObject({
	title: z.string().min(1).max(assignmentLimits.titleChars).optional(),
	deadline: deadlineSchema.nullable().optional(),
	/** Questions of the lessons that the assignment does not have. */
	add: questionNames,
	/** A question that is no longer in its lesson is withdrawn too. */
	withdraw: questionNames,
	/**
	 * The ids of the rewordings that keep their meaning, and the questions that stay the same. If the answer of such a
	 * question changes, its key was wrong.
	 */
	confirmed: list(text(200), 4_000),
	/** The rewordings that have another meaning, and the questions that are new although they keep their names. */
	replaced: questionNames,
	/** Whether a reworded question whose answer is unchanged stays the same without a confirmation. */
	keepsReworded: z.boolean(),
	points: z.record(text(200), z.number().min(0).max(assignmentLimits.pointsMax)),
});
export type CorrectionChoices = Infer<typeof correctionChoices>;

export const noChoices: CorrectionChoices = {
	add: [],
	withdraw: [],
	confirmed: [],
	replaced: [],
	keepsReworded: false,
	points: {},
};

const changedAnswer = z.strictObject({
	/** `lesson/question` */
	name: z.string(),
	/** The question's text, like `after`. */
	before: z.string(),
	after: z.string(),
	/** The text above the question. */
	premise: textChange,
	inKey: z.string(),
	inLesson: z.string(),
	/** The lesson's answer has not changed. It differs because the key was corrected, and the key stays. */
	isKept: z.boolean(),
});
export type ChangedAnswer = Infer<typeof changedAnswer>;

const listedQuestion = z.strictObject({
	name: z.string(),
	text: z.string(),
	/**
	 * Before this correction. `withdrawn` can be undone, because no edition has been published without the question.
	 * `new` is added to a draft unless it is withdrawn. `leftOut` is in the lesson, but students have never had it.
	 * `unassigned` is any other question of the lesson, such as an optional stage.
	 */
	state: z.enum(["assigned", "withdrawn", "new", "leftOut", "unassigned"]),
	points: z.number(),
});
export type ListedQuestion = Infer<typeof listedQuestion>;

export const isIncluded = ({ name, state }: ListedQuestion, { add, withdraw }: CorrectionChoices): boolean =>
	state === "assigned" || state === "new" ? !withdraw.includes(name) : add.includes(name);

export const correctionReview = z.strictObject({
	/** The number of the next edition; null if the students' file stays as it is. */
	edition: z.int().nullable(),
	questions: z.array(listedQuestion),
	rewordings: z.array(rewording),
	answers: z.array(changedAnswer),
	/** What the correction means for existing work, in sentences. Empty if it changes nothing. */
	effects: z.array(z.string()),
	/** Parts of the lessons that the assignment does not take. */
	warnings: z.array(z.string()),
	/** Whether answers or marks can change, as opposed to texts alone. */
	affectsWork: z.boolean(),
});
export type CorrectionReview = Infer<typeof correctionReview>;

/** The ids of the changed answers and options that the teacher has not decided on. */
export function listUndecided(
	{ answers, rewordings }: CorrectionReview,
	choices: CorrectionChoices,
): readonly string[] {
	const questions = answers.flatMap(({ name, isKept }) => (isKept ? [] : name));
	const options = rewordings.flatMap(({ id, lesson, question }) =>
		id === qualifiedQuestionId(lesson, question) ? [] : id,
	);
	return [...questions, ...options].filter((id) => !choices.confirmed.includes(id) && !choices.replaced.includes(id));
}

export function refuseCorrection(message: string, advice = ""): never {
	throw new QuorateError("usage", message, { kept: "The assignment was not changed.", advice });
}
