/**
 * Merges the marks, rules and class list of an opened file with those of this computer, subject by subject. See
 * docs/development/merge-marks.md. Pure.
 */
import { required } from "../../../shared/errors.ts";
import type { AssignmentKey } from "../../assignment/assignment.ts";
import { findLaterSide, type Side, type Sides } from "../../assignment/replaced-values.ts";
import { rosterOf } from "../class-list.ts";
import { withInherited } from "../course-class.ts";
import { findSuccessors } from "../list-change.ts";
import type { CriteriaIndex, Decision, InheritedClass, MarkingRecords, Roster, TeacherMark } from "../records.ts";
import {
	type Changes,
	createRenamer,
	indexChanges,
	listChanges,
	replaceChanges,
	trackedValueOf,
} from "./input-history.ts";
import {
	answerOf,
	criterionOf,
	isCriterionInput,
	isDecision,
	isEmptyInput,
	isMarkInput,
	meansSame,
	valueOfInput,
	withdrawInput,
} from "./input-kinds.ts";
import { CriteriaLetters, listInputs, toCriterionDecisions, toMarkValue } from "./local-input.ts";
import { differenceId, type MergeChoices, winnerOf } from "./merge-review.ts";
import type { InputOf, SharedChange, SharedInput } from "./shared-marks.ts";

export interface OwnMarks {
	readonly key: AssignmentKey;
	readonly records: MarkingRecords;
	readonly history: readonly SharedChange[];
}

/** The changes for a backup. They are also the next history. */
export function shareMarks({ key, records, history }: OwnMarks): readonly SharedChange[] {
	const inputs = listInputs(records, new CriteriaLetters(key, records));
	const rename = createRenamer(records, [...history.map(({ input }) => input), ...inputs]);
	return [...listChanges(inputs, history, rename).values()];
}

export interface InputDifference extends Sides<SharedInput> {
	readonly id: string;
	/** Null if both sides have changed it. */
	readonly later: Side | null;
}

/** What a merge changes on this computer. */
export interface MarksUpdate {
	readonly marks: readonly Omit<TeacherMark, "revision">[];
	readonly decisions: readonly Decision[];
	readonly criteria: { readonly [question: string]: CriteriaIndex };
	/** The assignment's own list afterwards. */
	readonly roster: Roster | null;
	readonly inherited: InheritedClass;
	readonly history: readonly SharedChange[];
}

export interface MergedMarks {
	readonly update: MarksUpdate;
	readonly differences: readonly InputDifference[];
	/** The file has changed these, but a course on this computer decides them. */
	readonly overruled: readonly CourseSetting[];
}

export type CourseSetting = "courseList" | "courseLateRule";

export interface MarksToMerge extends OwnMarks {
	readonly theirs: readonly SharedChange[];
	readonly choices: MergeChoices;
	/** What the assignment inherits from the courses on this computer. */
	readonly fromCourses: InheritedClass;
}

interface MergedChanges extends Omit<MergedMarks, "update"> {
	readonly merged: Changes;
}

function mergeChanges(changes: Sides<Changes>, { choices, fromCourses }: MarksToMerge): MergedChanges {
	const merged = new Map(changes.mine);
	const differences: InputDifference[] = [];
	const overruled: CourseSetting[] = [];
	for (const [subject, theirs] of changes.theirs) {
		const mine = changes.mine.get(subject);
		const inputs = { mine: mine?.input ?? withdrawInput(theirs.input), theirs: theirs.input };
		const tracked = { mine: trackedValueOf(mine), theirs: trackedValueOf(theirs) };
		const found = findLaterSide("", tracked);
		const later = found === "mine" || found === "theirs" ? found : null;
		if (mine === undefined ? isEmptyInput(theirs.input) : meansSame(inputs.mine, inputs.theirs)) {
			// At most the bases differ. Both computers pick the same one.
			const side = later ?? (tracked.theirs.value < tracked.mine.value ? "theirs" : "mine");
			merged.set(subject, replaceChanges(inputs[side], [mine, theirs]));
			continue;
		}
		const { kind } = theirs.input;
		const isFixed = (kind === "courseList" && fromCourses.list) || (kind === "courseLateRule" && fromCourses.lateRule);
		if (isFixed && later !== "mine") {
			overruled.push(kind);
			continue;
		}
		const difference = { id: differenceId(subject), ...inputs, later: mine === undefined ? "theirs" : later } as const;
		differences.push(difference);
		merged.set(subject, replaceChanges(inputs[winnerOf(difference, choices)], [mine, theirs]));
	}
	return { merged, differences, overruled };
}

function readClass(changes: Changes): Pick<MarksUpdate, "roster" | "inherited"> {
	const find = <Kind extends "classList" | CourseSetting>(kind: Kind): InputOf<Kind> | undefined =>
		changes.get(kind)?.input as InputOf<Kind> | undefined;
	return {
		roster: find("classList")?.roster ?? null,
		inherited: { list: find("courseList")?.list ?? null, lateRule: find("courseLateRule")?.lateRule ?? null },
	};
}

function effectiveRosterOf(changes: Changes): Roster | null {
	const { roster, inherited } = readClass(changes);
	return roster ?? (inherited.list && rosterOf(inherited.list.students));
}

function toUpdate({ mine, merged }: Record<"mine" | "merged", Changes>, letters: CriteriaLetters): MarksUpdate {
	const inputs = [...merged.values()].map(({ input }) => input);
	const isNew = ([subject, { input }]: readonly [string, SharedChange]): boolean =>
		valueOfInput(mine.get(subject)?.input) !== valueOfInput(input) || (input.kind === "points" && !mine.has(subject));
	const changed = new Set([...merged].filter(isNew).map(([, { input }]) => input));
	const hasChange = (group: readonly SharedInput[]): boolean => group.some((input) => changed.has(input));
	const byCriterion = Map.groupBy(inputs.filter(isCriterionInput), criterionOf);
	const criteria = [...byCriterion.values()].filter(hasChange).flatMap((group) => toCriterionDecisions(group, letters));
	const byAnswer = Map.groupBy(inputs.filter(isMarkInput), answerOf);
	const marks = [...byAnswer.values()]
		.filter(hasChange)
		.map((group) => ({ target: required(group[0], "an input").target, value: toMarkValue(group, letters) }));
	return {
		marks,
		decisions: [...[...changed].filter(isDecision), ...criteria],
		criteria: letters.indexes,
		...readClass(merged),
		history: [...merged.values()],
	};
}

/** @returns the merge, and this computer's changes before it @throws QuorateError `usage` */
export function mergeMarks(marks: MarksToMerge): MergedMarks & { readonly before: readonly SharedChange[] } {
	const { key, records, theirs } = marks;
	const before = shareMarks(marks);
	// The class list comes first, because it decides which decisions are about the same student.
	const unnamed = { mine: indexChanges(before), theirs: indexChanges(theirs) };
	const roster = effectiveRosterOf(mergeChanges(unnamed, marks).merged);
	const theirDecisions = theirs.map(({ input }) => input).filter(isDecision);
	const theirRecords = { ...records, roster: effectiveRosterOf(unnamed.theirs), decisions: theirDecisions };
	const [successors = [], theirSuccessors = []] = [records, theirRecords].map((each) =>
		findSuccessors(each, roster ?? []),
	);
	const rename = createRenamer(
		{ ...records, roster, decisions: [...theirSuccessors, ...records.decisions, ...successors] },
		[...before, ...theirs].map(({ input }) => input),
	);
	const mine = indexChanges(before, rename);
	const { merged, ...outcome } = mergeChanges({ mine, theirs: indexChanges(theirs, rename) }, marks);
	const update = toUpdate({ mine, merged }, new CriteriaLetters(key, records));
	return {
		...outcome,
		before: [...mine.values()],
		update: { ...update, decisions: [...successors, ...update.decisions] },
	};
}

/** The records as they will be when the update is stored. */
export function withUpdate(records: MarkingRecords, update: MarksUpdate): MarkingRecords {
	const updated = new Set(update.marks.map(answerOf));
	const marks = [
		...records.marks.filter((mark) => !updated.has(answerOf(mark))),
		...update.marks.map((mark) => ({ ...mark, revision: "" })),
	];
	const { roster, criteria, inherited } = update;
	const decisions = [...records.decisions, ...update.decisions];
	return withInherited({ ...records, marks, decisions, criteria, roster, hasOwnRoster: roster !== null }, inherited);
}
