/** Tells the teacher what a merge changes in the marks. If either side marks anonymously, it shows no name. Pure. */
import { pluralise, pluraliseUngrouped } from "../../../shared/plural.ts";
import { otherSide, type Side } from "../../assignment/replaced-values.ts";
import { plainLine } from "../../lesson/text/lesson-text.ts";
import type { Attempt, Mark } from "../attempts.ts";
import { type ClassResults, deriveClassResults, studentLabel } from "../class-results.ts";
import { groupOf, type MarkingRecords, type MarkTarget, type Student, type TotalChange } from "../records.ts";
import { describeLateRule, noLateRule } from "../rules.ts";
import { contentHashOf } from "../uploads.ts";
import { isEmptyInput, isMarkInput } from "./input-kinds.ts";
import type { InputDifference } from "./merge-marks.ts";
import type { Difference } from "./merge-review.ts";
import type { InputOf, SharedInput } from "./shared-marks.ts";

const answerCharsMax = 1_000;
const listedNamesMax = 8;
const nothing = "none";

function listEntries(input: SharedInput): readonly string[] {
	const describe = (...cells: readonly string[]): string => cells.filter((cell) => cell !== "").join(", ");
	if (input.kind === "courseList")
		return input.list?.students.map(({ name, number, group }) => describe(name, number, group)) ?? [];
	const entries = input.kind === "classList" ? (input.roster ?? []) : [];
	return entries.map((entry) => describe(entry.student.name, entry.student.number, groupOf(entry), entry.status ?? ""));
}

export class MarksComparison {
	readonly #before: ClassResults;
	readonly #after: ClassResults;
	readonly #isAnonymous: boolean;
	readonly #attempts: ReadonlyMap<string, Attempt>;
	readonly #labels: ReadonlyMap<string, string>;
	/** By `lesson/question id`. */
	readonly #criteria: ReadonlyMap<string, string>;

	constructor(records: { readonly before: MarkingRecords; readonly after: MarkingRecords }) {
		const plain = [records.before, records.after].map(deriveClassResults);
		this.#isAnonymous = plain.some(({ isAnonymous }) => isAnonymous);
		const hideNames = (each: MarkingRecords): ClassResults =>
			deriveClassResults({ ...each, decisions: [...each.decisions, { kind: "anonymity", isOn: true }] });
		const results = this.#isAnonymous ? [records.before, records.after].map(hideNames) : plain;
		[this.#before, this.#after] = results as [ClassResults, ClassResults];
		const attempts = results.flatMap(({ files }) => files.map(({ attempt }) => attempt));
		this.#attempts = new Map(attempts.flatMap((each) => [each.id, contentHashOf(each.id)].map((id) => [id, each])));
		this.#labels = new Map(
			results.flatMap(({ students }) => students.map((each) => [each.student.id, studentLabel(each)])),
		);
		const marks = attempts.flatMap((attempt) => attempt.marks);
		this.#criteria = new Map(
			marks.flatMap(({ name, rubric }) => rubric.map(({ id, text }) => [`${name} ${id}`, text])),
		);
	}

	/** Another class list gives the students other ids, so they are also found by their files. */
	listTotals(): readonly TotalChange[] {
		const byId = new Map(this.#before.students.map((result) => [result.student.id, result]));
		const byAttempt = new Map(this.#before.students.flatMap((result) => result.attempts.map(({ id }) => [id, result])));
		const pairs = this.#after.students.map((after) => ({
			after,
			before: byId.get(after.student.id) ?? byAttempt.get(after.attempts[0]?.id ?? ""),
		}));
		const paired = new Set(pairs.map(({ before }) => before));
		const gone = this.#before.students.filter(
			(before) =>
				!paired.has(before) && !pairs.some(({ after }) => after.attempts[0]?.id === (before.attempts[0]?.id ?? "")),
		);
		return [
			...pairs.map(({ before, after }) => ({
				student: studentLabel(after),
				before: before?.points ?? null,
				after: after.points,
			})),
			...gone.map((before) => ({ student: studentLabel(before), before: before.points, after: null })),
		].filter(({ before, after }) => before !== after);
	}

	#nameOf({ id, name }: Student): string {
		return this.#labels.get(id) ?? (this.#isAnonymous ? "a student" : name);
	}

	#findAttempt(id: string): Attempt | undefined {
		return this.#attempts.get(id) ?? this.#attempts.get(contentHashOf(id));
	}

	#findMark({ attempt, question }: MarkTarget): Mark | undefined {
		return this.#findAttempt(attempt)?.marks.find(({ name }) => name === question);
	}

	#describeAnswer({ attempt, question }: MarkTarget): string {
		const { group = [], marks = [] } = this.#findAttempt(attempt) ?? {};
		const names = group.map(({ student }) => this.#nameOf(student)).join(" and ") || "A hand-in that is not here yet";
		const number = marks.findIndex(({ name }) => name === question) + 1;
		return number === 0 ? `${names}, ${question}` : `${names}, question ${number} (${question})`;
	}

	#describeCriterion(question: string, id: string): string {
		const text = this.#criteria.get(`${question} ${id}`);
		return text === undefined ? "a criterion" : `“${plainLine(text, 120)}”`;
	}

	#describeSubject(input: SharedInput): string {
		switch (input.kind) {
			case "points":
			case "comment":
				return `${this.#describeAnswer(input.target)}: ${input.kind}`;
			case "cell":
				return `${this.#describeAnswer(input.target)}: column “${input.column}”`;
			case "criterionWording":
				return `${input.question}: a criterion`;
			case "criterionPoints":
				return `${input.question}: points of ${this.#describeCriterion(input.question, input.id)}`;
			case "extension":
			case "total":
				return `${this.#nameOf(input.student)}: ${input.kind}`;
			case "daysLate":
				return `${this.#nameOf(input.student)}: days late`;
			case "authors":
				return `Authors of ${this.#findAttempt(input.attempt)?.files[0] ?? "a hand-in that is not here yet"}`;
			case "partners":
				return `${input.students.map((student) => this.#nameOf(student)).join(" and ")} as partners`;
			default:
				return settingNames[input.kind];
		}
	}

	#describePoints({ target, points, ticks }: InputOf<"points">): string {
		const criteria = ticks?.map((id) => this.#describeCriterion(target.question, id)).join(", ");
		const lines = [
			points === null ? [] : pluraliseUngrouped(points, "point"),
			criteria === undefined ? [] : `Ticked: ${criteria || "no criterion"}`,
		];
		return lines.flat().join("\n") || "not marked";
	}

	#describeList(input: SharedInput, other: SharedInput): string {
		const entries = listEntries(input);
		const otherEntries = new Set(listEntries(other));
		const own = entries.filter((entry) => !otherEntries.has(entry));
		const count = entries.length === 0 ? nothing : pluralise(entries.length, "student");
		if (this.#isAnonymous || otherEntries.size === 0) return count;
		const more = own.length > listedNamesMax ? [`and ${own.length - listedNamesMax} more that differ`] : [];
		return [count, ...own.slice(0, listedNamesMax), ...more].join("\n");
	}

	#describeValue(input: SharedInput, other: SharedInput): string {
		const formatSwitch = (isOn: boolean): string => (isOn ? "on" : "off");
		switch (input.kind) {
			case "points":
				return this.#describePoints(input);
			case "comment":
				return input.comment;
			case "cell":
				return input.cell;
			case "criterionWording":
				return input.text || (input.isAdded ? "" : "as in the lesson");
			case "criterionPoints":
			case "total":
				return input.points === null ? "" : pluraliseUngrouped(input.points, "point");
			case "classList":
			case "courseList":
				return this.#describeList(input, other);
			case "courseLateRule":
				return describeLateRule(input.lateRule?.rule ?? noLateRule).join(" ");
			case "latePenalty":
				return describeLateRule({ ...noLateRule, latePenalty: input.penalty }).join(" ");
			case "gracePeriod":
				return input.minutes === 0 ? "" : pluraliseUngrouped(input.minutes, "minute");
			case "attemptRule":
				return `the ${input.rule} one`;
			case "missingWork":
				return formatSwitch(input.getsZero);
			case "anonymity":
				return formatSwitch(input.isOn);
			case "answerRelease":
				if (input.isReleased === null) return "after the deadline";
				return input.isReleased ? "released" : "hidden";
			case "replacedFiles":
				return formatSwitch(input.areCounted);
			case "extension":
			case "daysLate":
				return typeof input.days === "number" ? pluraliseUngrouped(input.days, "day") : (input.days ?? "");
			case "authors":
				if (input.students === null) return "as Quorate matches it";
				return input.students.map((student) => this.#nameOf(student)).join(" and ") || "excluded";
			case "partners":
				return input.isAccepted ? "accepted" : "rejected";
		}
	}

	/** Leaves out what this computer has and the file merely lacks. */
	listDifferences(differences: readonly InputDifference[]): readonly Difference[] {
		return differences
			.filter(({ later, theirs }) => later !== "mine" || !isEmptyInput(theirs))
			.map((difference) => {
				const { id, later, theirs } = difference;
				const describe = (side: Side): string =>
					this.#describeValue(difference[side], difference[otherSide(side)]) || nothing;
				const answer = later === null && isMarkInput(theirs) ? this.#findMark(theirs.target)?.answer : undefined;
				return {
					id,
					later,
					subject: this.#describeSubject(theirs),
					mine: describe("mine"),
					theirs: describe("theirs"),
					...(answer && { answer: answer.slice(0, answerCharsMax) }),
				};
			});
	}

	/** The number of hand-ins that have marks in these inputs, and are not on this computer. */
	countWaiting(inputs: readonly SharedInput[]): number {
		const attempts = inputs.flatMap((input) =>
			isMarkInput(input) && !isEmptyInput(input) ? input.target.attempt : [],
		);
		return new Set(attempts.filter((attempt) => this.#findAttempt(attempt) === undefined)).size;
	}
}

export const settingNames = {
	classList: "Class list",
	courseList: "The course's class list",
	courseLateRule: "The course's late rule",
	attemptRule: "The attempt that counts",
	latePenalty: "Late penalty",
	gracePeriod: "Grace period",
	missingWork: "0 points without a submission",
	anonymity: "Anonymous marking",
	answerRelease: "Answers in the feedback",
	replacedFiles: "Counting files that a newer download has replaced",
} as const;
