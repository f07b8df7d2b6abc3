/**
 * Marks format 7: the teacher's input as it travels in a key's backup. It has one change for each subject, such as the
 * points for one answer, with the ids of the values that it replaces. Criteria have ids here, because their letters
 * differ between computers. Pure.
 */
import { type Infer, list, text, z } from "../../../shared/encoding/schema.ts";
import { contentId } from "../../lesson/editions/history.ts";
import { type Decision, decision, inheritedClass, markEdit, markingLimits, markValue, roster } from "../records.ts";

const changesMax = 200_000;
const replacedMax = 10_000;

const { target } = markEdit.shape;
const criterionId = text(16);
const criterionIds = list(criterionId, markingLimits.criteria);
const criterion = { question: text(200), id: criterionId };

/** These name a criterion by its letter, or describe the history of one computer's class list. */
const localKinds = ["criterion", "criterionText", "successor"] as const;
export type SharedDecision = Exclude<Decision, { readonly kind: (typeof localKinds)[number] }>;
export const isSharedDecision = (each: Decision): each is SharedDecision =>
	!(localKinds as readonly string[]).includes(each.kind);

const otherInput = z.discriminatedUnion("kind", [
	z.strictObject({
		kind: z.literal("points"),
		target,
		points: markValue.shape.points,
		ticks: criterionIds.optional(),
		basis: markValue.shape.basis.unwrap().extend({ criteria: criterionIds.optional() }).optional(),
	}),
	z.strictObject({ kind: z.literal("comment"), target, comment: z.string() }),
	z.strictObject({ kind: z.literal("cell"), target, column: z.string(), cell: z.string() }),
	/** An added criterion without a text is removed. */
	z.strictObject({
		kind: z.literal("criterionWording"),
		...criterion,
		text: text(markingLimits.criterionChars),
		isAdded: z.boolean(),
	}),
	z.strictObject({
		kind: z.literal("criterionPoints"),
		...criterion,
		points: z.number().min(-markingLimits.points).max(markingLimits.points).nullable(),
		pointsMax: z.number().min(0),
	}),
	z.strictObject({ kind: z.literal("classList"), roster: roster.nullable() }),
	z.strictObject({ kind: z.literal("courseList"), list: inheritedClass.shape.list }),
	z.strictObject({ kind: z.literal("courseLateRule"), lateRule: inheritedClass.shape.lateRule }),
]);

export type SharedInput = SharedDecision | Infer<typeof otherInput>;
export type InputOf<Kind extends SharedInput["kind"]> = Extract<SharedInput, { readonly kind: Kind }>;

export interface SharedChange {
	readonly input: SharedInput;
	readonly replaces: readonly string[];
}

const sharedDecision = decision.refine(isSharedDecision, "this kind of decision is not shared");
export const sharedChanges = list(
	z.strictObject({ input: z.union([otherInput, sharedDecision]), replaces: list(contentId, replacedMax) }),
	changesMax,
) as unknown as z.ZodType<readonly SharedChange[]>;
