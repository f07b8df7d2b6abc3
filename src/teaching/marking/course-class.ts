/**
 * A course's class list and late rule, and how its assignments inherit them. An assignment's own list or rule comes
 * first, then that of its courses, and then the one that it has kept from a course that is not in the library. Pure.
 */
import { joinWithAnd } from "../../shared/command/wording.ts";
import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { type Infer, z } from "../../shared/encoding/schema.ts";
import { QuorateError } from "../../shared/errors.ts";
import { rosterOf } from "./class-list.ts";
import { combineLists } from "./list-change.ts";
import { nameKey } from "./names.ts";
import {
	groupOf,
	type InheritedClass,
	lateRule,
	type MarkingRecords,
	markingLimits,
	type Roster,
	type SharedList,
	sharedList,
} from "./records.ts";
import { isLateRuleSet, readOwnLateRule } from "./rules.ts";

export const classSettings = z.strictObject({ students: sharedList.nullable(), lateRule });
export type ClassSettings = Infer<typeof classSettings>;

export interface CourseClass extends ClassSettings {
	readonly course: { readonly id: string; readonly title: string };
}

export const inheritsNothing: InheritedClass = { list: null, lateRule: null };

/**
 * Reduces an opened list to names, numbers and groups. A platform's list without teams keeps the earlier groups.
 * @throws QuorateError `usage`
 */
export function toSharedList(opened: Roster, earlier: SharedList | null): SharedList {
	if (opened.some(({ student, alias }) => student.name === alias))
		throw new QuorateError("usage", "This worksheet is anonymous, so it cannot be the class list of a course", {
			advice: "Open it in its assignment, and give the course a list with names.",
		});
	return combineLists(rosterOf(earlier ?? []), opened).roster.map((entry) => ({
		name: entry.student.name,
		number: entry.student.number,
		group: groupOf(entry),
	}));
}

/** Courses that share an assignment are sections of one class. "Team 1" of one section is not that of another. */
function uniteLists(classes: readonly CourseClass[]): SharedList {
	const united: SharedList[number][] = [];
	const identityOf = ({ name, number }: SharedList[number]): string => `${nameKey(name)}\n${number}`;
	for (const [index, { students }] of classes.entries()) {
		const known = new Set(united.map(identityOf));
		const takenGroups = new Set(united.flatMap(({ group }) => (group === "" ? [] : nameKey(group))));
		for (const student of students ?? []) {
			if (known.has(identityOf(student))) continue;
			const isTaken = takenGroups.has(nameKey(student.group));
			const group = isTaken ? `${student.group} (course ${index + 1})`.slice(-markingLimits.nameChars) : student.group;
			united.push({ ...student, group });
		}
	}
	return united.slice(0, markingLimits.students);
}

function inheritList(classes: readonly CourseClass[]): InheritedClass["list"] {
	const sources = classes.filter(({ students }) => students !== null);
	return sources.length === 0 ? null : { courses: sources.map(({ course }) => course), students: uniteLists(sources) };
}

/** Of several rules, the one that applied before stays, so that a second course changes no mark. */
function inheritLateRule(classes: readonly CourseClass[], kept: InheritedClass): InheritedClass["lateRule"] {
	const sources = classes.filter((source) => isLateRuleSet(source.lateRule));
	const chosen = sources.find(({ course }) => course.id === kept.lateRule?.course.id) ?? sources[0];
	if (chosen === undefined) return null;
	const others = sources.filter((source) => canonicalJson(source.lateRule) !== canonicalJson(chosen.lateRule));
	return { course: chosen.course, rule: chosen.lateRule, overruled: others.map(({ course }) => course) };
}

/**
 * What was kept from one of these courses does not count, so a colleague's older file cannot bring back a list or a
 * rule that the teacher has removed.
 * @param classes of the courses that have the assignment
 */
export function inheritClass(classes: readonly CourseClass[], kept: InheritedClass): InheritedClass {
	const isAmongClasses = ({ id }: CourseClass["course"]): boolean => classes.some(({ course }) => course.id === id);
	const keptList = kept.list === null || kept.list.courses.some(isAmongClasses) ? null : kept.list;
	const keptRule =
		kept.lateRule === null || isAmongClasses(kept.lateRule.course) ? null : { ...kept.lateRule, overruled: [] };
	return { list: inheritList(classes) ?? keptList, lateRule: inheritLateRule(classes, kept) ?? keptRule };
}

export interface ClassesChange {
	readonly before: readonly CourseClass[];
	readonly after: readonly CourseClass[];
}

/** What an assignment keeps when its courses change, so that leaving its course changes no mark. */
export function keepAcross({ before, after }: ClassesChange, kept: InheritedClass): InheritedClass {
	const next = inheritClass(after, inheritClass(before, kept));
	return after.some(({ students }) => students !== null) ? { ...next, list: null } : next;
}

export function withInherited(records: MarkingRecords, inherited: InheritedClass): MarkingRecords {
	if (records.hasOwnRoster === true) return { ...records, inherited };
	return { ...records, inherited, roster: inherited.list === null ? null : rosterOf(inherited.list.students) };
}

export function overruledCourseWarnings({ inherited, decisions }: MarkingRecords): readonly string[] {
	const source = inherited?.lateRule ?? null;
	if (source === null || source.overruled.length === 0 || isLateRuleSet(readOwnLateRule(decisions))) return [];
	const others = joinWithAnd(source.overruled.map(({ title }) => `“${title}”`));
	return [`The late rule of “${source.course.title}” applies to everybody, and not the different one of ${others}.`];
}
