/** Converts the teacher's input between this computer's records and the shared format. Pure. */
import { QuorateError } from "../../../shared/errors.ts";
import type { AssignmentKey } from "../../assignment/assignment.ts";
import { originalCriteriaOf } from "../../assignment/key-criteria.ts";
import { extendIndex, formatTicks } from "../criteria.ts";
import {
	type CriteriaIndex,
	type Decision,
	emptyMark,
	type MarkingRecords,
	type MarkValue,
	markingLimits,
	type TeacherMark,
} from "../records.ts";
import type { CriterionInput, MarkInput } from "./input-kinds.ts";
import { type InputOf, isSharedDecision, type SharedInput } from "./shared-marks.ts";

/** Stands for a tick whose criterion the question does not have. Such a mark gives no points on any computer. */
const unknownCriterion = "?";

/** This computer's letters for the criteria of each question. */
export class CriteriaLetters {
	readonly #indexes: Map<string, CriteriaIndex>;

	constructor(key: AssignmentKey, { criteria = {} }: Pick<MarkingRecords, "criteria">) {
		const inKey = { ...originalCriteriaOf({ ...key, originalCriteria: undefined }), ...originalCriteriaOf(key) };
		const initial = Object.entries(inKey).map(([question, ids]) => [question, extendIndex(undefined, ids)] as const);
		this.#indexes = new Map([...initial, ...Object.entries(criteria)]);
	}

	get indexes(): { readonly [question: string]: CriteriaIndex } {
		return Object.fromEntries(this.#indexes);
	}

	idAt(question: string, index: number): string {
		return this.#indexes.get(question)?.ids[index] ?? unknownCriterion;
	}

	/** Gives a new criterion the next letter. @throws QuorateError `usage` if none is left */
	indexOf(question: string, id: string): number {
		const extended = extendIndex(this.#indexes.get(question) ?? { ids: [], originalCount: 0 }, [id]);
		this.#indexes.set(question, extended);
		if (extended.ids.includes(id)) return extended.ids.indexOf(id);
		throw new QuorateError("usage", `Together, ${question} would have more than ${markingLimits.criteria} criteria`, {
			kept: "Nothing was changed.",
		});
	}
}

function toMarkInputs(
	{ target, value }: Pick<TeacherMark, "target" | "value">,
	letters: CriteriaLetters,
): readonly SharedInput[] {
	const stamps = value.basis?.criteria;
	// A tick from a colleague's texts.csv can have meant another criterion with that letter.
	const idOfTick = (tick: number): string => {
		const id = letters.idAt(target.question, tick);
		const stamp = stamps?.find((each) => each.startsWith(formatTicks([tick])));
		return stamp === undefined || stamp.slice(1) === id ? id : unknownCriterion;
	};
	const ticks = value.ticks && [...new Set(value.ticks.map(idOfTick))].toSorted();
	const basis = value.basis && { ...value.basis, criteria: stamps?.map((stamp) => stamp.slice(1)).toSorted() };
	return [
		{ kind: "points", target, points: value.points, ticks, basis },
		{ kind: "comment", target, comment: value.comment },
		...value.extra.map((cell) => ({ kind: "cell" as const, target, ...cell })),
	];
}

function toDecisionInputs(decisions: readonly Decision[], letters: CriteriaLetters): readonly SharedInput[] {
	const added = new Set<string>();
	return decisions.flatMap((decision): readonly SharedInput[] => {
		if (isSharedDecision(decision)) return [decision];
		if (decision.kind === "successor") return [];
		if (decision.kind === "criterion") {
			const { question, index, points, pointsMax } = decision;
			return [{ kind: "criterionPoints", question, id: letters.idAt(question, index), points, pointsMax }];
		}
		const { question, id, text } = decision;
		if (decision.added !== undefined) added.add(`${question} ${id}`);
		const wording = { kind: "criterionWording", question, id, text, isAdded: added.has(`${question} ${id}`) } as const;
		return decision.added ? [wording, { kind: "criterionPoints", question, id, ...decision.added }] : [wording];
	});
}

export const ownRosterOf = ({ roster, hasOwnRoster }: MarkingRecords): MarkingRecords["roster"] =>
	hasOwnRoster === false ? null : roster;

/** Oldest first; the last input of a subject counts. */
export function listInputs(records: MarkingRecords, letters: CriteriaLetters): readonly SharedInput[] {
	return [
		{ kind: "classList", roster: ownRosterOf(records) },
		{ kind: "courseList", list: records.inherited?.list ?? null },
		{ kind: "courseLateRule", lateRule: records.inherited?.lateRule ?? null },
		...toDecisionInputs(records.decisions, letters),
		...records.marks.flatMap((mark) => toMarkInputs(mark, letters)),
	];
}

function toPointsValue(
	{ target, points, ticks, basis }: InputOf<"points">,
	letters: CriteriaLetters,
): Partial<MarkValue> {
	const indexOf = (id: string): number => letters.indexOf(target.question, id);
	const criteria = basis?.criteria?.map((id) => `${formatTicks([indexOf(id)])}${id}`).toSorted();
	return {
		points,
		...(ticks && { ticks: ticks.map(indexOf).toSorted((a, b) => a - b) }),
		...(basis && { basis: { ...basis, criteria } }),
	};
}

/** @param inputs all inputs of one answer */
export function toMarkValue(inputs: readonly MarkInput[], letters: CriteriaLetters): MarkValue {
	const points = inputs.find((input) => input.kind === "points");
	const cells = inputs.filter((input) => input.kind === "cell").filter(({ cell }) => cell !== "");
	return {
		...emptyMark,
		comment: inputs.find((input) => input.kind === "comment")?.comment ?? "",
		extra: cells.map(({ column, cell }) => ({ column, cell })),
		...(points && toPointsValue(points, letters)),
	};
}

/** @param inputs all inputs of one criterion */
export function toCriterionDecisions(inputs: readonly CriterionInput[], letters: CriteriaLetters): readonly Decision[] {
	const wording = inputs.find((input) => input.kind === "criterionWording");
	const worth = inputs.find((input) => input.kind === "criterionPoints");
	const { points = null, pointsMax = 0 } = worth ?? {};
	const decisions: Decision[] = [];
	if (wording !== undefined) {
		const { question, id, text, isAdded } = wording;
		letters.indexOf(question, id);
		decisions.push({
			kind: "criterionText",
			question,
			id,
			text,
			before: "",
			...(isAdded && { added: { points, pointsMax } }),
		});
	}
	if (worth !== undefined) {
		const { question, id } = worth;
		decisions.push({ kind: "criterion", question, index: letters.indexOf(question, id), points, pointsMax });
	}
	return decisions;
}
