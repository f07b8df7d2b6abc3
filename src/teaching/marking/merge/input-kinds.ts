/** The subject, meaning and empty value of each kind of input. See docs/development/merge-marks.md. Pure. */
import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import type { Student } from "../records.ts";
import type { InputOf, SharedDecision, SharedInput } from "./shared-marks.ts";

type Kind = SharedInput["kind"];

interface InputKind<Input> {
	/** Where this computer keeps it: in an answer's mark, a criterion, the class, or the list of decisions. */
	readonly home: "mark" | "criterion" | "class" | "decision";
	/** Tells the inputs of this kind apart. Absent if an assignment has only one. */
	subject?(input: Input): string;
	/** Null if the teacher has entered nothing, or has taken it back. Backups store hashes of it. */
	meaning(input: Input): unknown;
	/** The fields that take an input back. */
	readonly empty: Partial<Input>;
}

export const answerOf = ({ target }: Pick<InputOf<"points">, "target">): string =>
	`${target.attempt} ${target.question}`;
export const criterionOf = ({ question, id }: Pick<InputOf<"criterionPoints">, "question" | "id">): string =>
	`${question} ${id}`;
const studentOf = ({ student }: { readonly student: Student }): string => student.id;
const sortedIds = (students: readonly Student[]): readonly string[] => students.map(({ id }) => id).toSorted();

const inputKinds = {
	points: {
		home: "mark",
		subject: answerOf,
		meaning: ({ points, ticks }) => (points === null && ticks === undefined ? null : [points, ticks ?? null]),
		empty: { points: null, ticks: undefined, basis: undefined },
	},
	comment: { home: "mark", subject: answerOf, meaning: ({ comment }) => comment || null, empty: { comment: "" } },
	cell: {
		home: "mark",
		subject: (input) => `${answerOf(input)} ${input.column}`,
		meaning: ({ cell }) => cell || null,
		empty: { cell: "" },
	},
	criterionWording: {
		home: "criterion",
		subject: criterionOf,
		meaning: ({ text, isAdded }) => (text === "" && !isAdded ? null : text),
		empty: { text: "" },
	},
	criterionPoints: {
		home: "criterion",
		subject: criterionOf,
		meaning: ({ points, pointsMax }) => (points === null ? null : [points, pointsMax]),
		empty: { points: null },
	},
	classList: { home: "class", meaning: ({ roster }) => roster, empty: { roster: null } },
	courseList: { home: "class", meaning: ({ list }) => list?.students ?? null, empty: { list: null } },
	courseLateRule: { home: "class", meaning: ({ lateRule }) => lateRule?.rule ?? null, empty: { lateRule: null } },
	attemptRule: { home: "decision", meaning: ({ rule }) => (rule === "best" ? null : rule), empty: { rule: "best" } },
	latePenalty: { home: "decision", meaning: ({ penalty }) => penalty, empty: { penalty: null } },
	gracePeriod: { home: "decision", meaning: ({ minutes }) => minutes || null, empty: { minutes: 0 } },
	missingWork: { home: "decision", meaning: ({ getsZero }) => getsZero || null, empty: { getsZero: false } },
	anonymity: { home: "decision", meaning: ({ isOn }) => isOn || null, empty: { isOn: false } },
	answerRelease: { home: "decision", meaning: ({ isReleased }) => isReleased, empty: { isReleased: null } },
	replacedFiles: { home: "decision", meaning: ({ areCounted }) => areCounted || null, empty: { areCounted: false } },
	extension: { home: "decision", subject: studentOf, meaning: ({ days }) => days, empty: { days: null } },
	daysLate: { home: "decision", subject: studentOf, meaning: ({ days }) => days, empty: { days: null } },
	total: { home: "decision", subject: studentOf, meaning: ({ points }) => points, empty: { points: null } },
	authors: {
		home: "decision",
		subject: ({ attempt }) => attempt,
		meaning: ({ students }) => students && sortedIds(students),
		empty: { students: null },
	},
	partners: {
		home: "decision",
		subject: ({ students }) => sortedIds(students).join(),
		meaning: ({ isAccepted }) => isAccepted,
		// A decision about partners can only be reversed.
		empty: {},
	},
} as const satisfies { readonly [Each in Kind]: InputKind<InputOf<Each>> };

type InputIn<Home> = InputOf<{ [Each in Kind]: (typeof inputKinds)[Each]["home"] extends Home ? Each : never }[Kind]>;
export type MarkInput = InputIn<"mark">;
export type CriterionInput = InputIn<"criterion">;

const kindOf = ({ kind }: SharedInput): InputKind<SharedInput> => inputKinds[kind] as InputKind<SharedInput>;

export const isMarkInput = (input: SharedInput): input is MarkInput => kindOf(input).home === "mark";
export const isCriterionInput = (input: SharedInput): input is CriterionInput => kindOf(input).home === "criterion";
export const isDecision = (input: SharedInput): input is SharedDecision => kindOf(input).home === "decision";

/** Two inputs with one subject are about the same thing. */
export function subjectOf(input: SharedInput): string {
	const subject = kindOf(input).subject?.(input);
	return subject === undefined ? input.kind : `${input.kind} ${subject}`;
}

const meaningOf = (input: SharedInput): unknown => kindOf(input).meaning(input);

const noValue = "null";
export const isEmptyInput = (input: SharedInput): boolean => meaningOf(input) === null;

/** Equal but for the automatic result that the teacher saw. */
export const meansSame = (one: SharedInput, other: SharedInput): boolean =>
	canonicalJson(meaningOf(one)) === canonicalJson(meaningOf(other));

/** Includes the basis, so that a colleague need not repeat a review. */
export function valueOfInput(input: SharedInput | undefined): string {
	if (input === undefined || isEmptyInput(input)) return noValue;
	const { basis = null } = input as { readonly basis?: unknown };
	return canonicalJson([meaningOf(input), basis]);
}

export const withdrawInput = (input: SharedInput): SharedInput => ({ ...input, ...kindOf(input).empty }) as SharedInput;
