/**
 * Marks format 7: the teacher's input as it travels in a key's backup. It has one change for each subject, such as the
 * points for one answer, with the ids of the values that it replaces. Criteria have ids here, because their letters
 * differ between computers. Pure.
 */
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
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

/** Two inputs with one subject are about the same thing. */
export function subjectOf(input: SharedInput): string {
	if (input.kind === "cell") return `cell ${input.target.attempt} ${input.target.question} ${input.column}`;
	if ("target" in input) return `${input.kind} ${input.target.attempt} ${input.target.question}`;
	if ("student" in input) return `${input.kind} ${input.student.id}`;
	if ("id" in input) return `${input.kind} ${input.question} ${input.id}`;
	if (input.kind === "authors") return `authors ${input.attempt}`;
	if (input.kind === "partners") return `partners ${input.students.map(({ id }) => id).toSorted()}`;
	return input.kind;
}

/** Null if the teacher has entered nothing, or has taken it back. */
function meaningOf(input: SharedInput): unknown {
	switch (input.kind) {
		case "points":
			return input.points === null && input.ticks === undefined ? null : [input.points, input.ticks ?? null];
		case "comment":
			return input.comment || null;
		case "cell":
			return input.cell || null;
		case "criterionWording":
			return input.text === "" && !input.isAdded ? null : input.text;
		case "criterionPoints":
			return input.points === null ? null : [input.points, input.pointsMax];
		case "classList":
			return input.roster;
		case "courseList":
			return input.list?.students ?? null;
		case "courseLateRule":
			return input.lateRule?.rule ?? null;
		case "attemptRule":
			return input.rule === "best" ? null : input.rule;
		case "latePenalty":
			return input.penalty;
		case "gracePeriod":
			return input.minutes || null;
		case "missingWork":
			return input.getsZero || null;
		case "anonymity":
			return input.isOn || null;
		case "answerRelease":
			return input.isReleased;
		case "replacedFiles":
			return input.areCounted || null;
		case "extension":
		case "daysLate":
			return input.days;
		case "total":
			return input.points;
		case "authors":
			return input.students?.map(({ id }) => id).toSorted() ?? null;
		case "partners":
			return input.isAccepted;
	}
}

const noValue = "null";
export const isEmptyInput = (input: SharedInput): boolean => meaningOf(input) === null;

/** Equal but for the automatic result that the teacher saw. */
export const meansSame = (one: SharedInput, other: SharedInput): boolean =>
	canonicalJson(meaningOf(one)) === canonicalJson(meaningOf(other));

/** Includes the basis, so that a colleague need not repeat a review. */
export function valueOfInput(input: SharedInput | undefined): string {
	if (input === undefined || isEmptyInput(input)) return noValue;
	return canonicalJson([meaningOf(input), "basis" in input ? (input.basis ?? null) : null]);
}

const emptyFields = {
	points: { points: null, ticks: undefined, basis: undefined },
	comment: { comment: "" },
	cell: { cell: "" },
	criterionWording: { text: "" },
	criterionPoints: { points: null },
	classList: { roster: null },
	courseList: { list: null },
	courseLateRule: { lateRule: null },
	attemptRule: { rule: "best" },
	latePenalty: { penalty: null },
	gracePeriod: { minutes: 0 },
	missingWork: { getsZero: false },
	anonymity: { isOn: false },
	answerRelease: { isReleased: null },
	replacedFiles: { areCounted: false },
	extension: { days: null },
	daysLate: { days: null },
	total: { points: null },
	authors: { students: null },
	// A decision about partners can only be reversed.
	partners: {},
} as const satisfies { readonly [Kind in SharedInput["kind"]]: Partial<InputOf<Kind>> };

export const withdrawInput = (input: SharedInput): SharedInput =>
	({ ...input, ...emptyFields[input.kind] }) as SharedInput;
