/**
 * Changes the roster (class list) without losing the teacher's work. Each kind of list gives students other ids, so the
 * change records who succeeds each student that a decision names. Pure.
 */

import { pluraliseUngrouped } from "../../shared/plural.ts";
import { assignmentLimits } from "../assignment/assignment.ts";
import { type AttributedUpload, attributeUploads, resolveStudent } from "./authorship.ts";
import { StudentDirectory } from "./directory.ts";
import { likeness, rateLikeness } from "./name-likeness.ts";
import { createOwnerFinder } from "./number-hints.ts";
import {
	type Decision,
	groupOf,
	type MarkingRecords,
	mapStudents,
	type Roster,
	type RosterEntry,
	type Student,
} from "./records.ts";
import { decisionsOf } from "./rules.ts";
import { matchBySurname } from "./surname-matches.ts";
import { groupIntoUploads } from "./uploads.ts";

export interface ListChange {
	readonly roster: Roster;
	/** To be stored together with the roster. */
	readonly successors: readonly Decision[];
	/** For the teacher: what became of the earlier list. */
	readonly notes: readonly string[];
}

const indexById = (members: readonly { readonly student: Student }[]): ReadonlyMap<string, Student> =>
	new Map(members.map(({ student }) => [student.id, student]));

/** Output folders share their decisions but not their lists, so a successor on this list precedes a newer one. */
export function createSuccessorFinder({ roster, decisions }: MarkingRecords): (saved: Student) => Student {
	const listed = indexById(roster ?? []);
	const successorsById = Map.groupBy(decisionsOf(decisions, "successor"), ({ of }) => of);
	return (saved) => {
		const successors = listed.has(saved.id) ? [] : (successorsById.get(saved.id) ?? []);
		return (successors.findLast(({ student }) => listed.has(student.id)) ?? successors.at(-1))?.student ?? saved;
	};
}

/** Addresses the decisions to the students of the current list. */
export function followSuccessors(records: MarkingRecords): MarkingRecords {
	const findSuccessor = createSuccessorFinder(records);
	const decisions = records.decisions.filter(({ kind }) => kind !== "successor");
	return { ...records, decisions: decisions.map((decision) => mapStudents(decision, findSuccessor)) };
}

/** @returns the entries of `to` by the ids of `from`; none unless most of the shorter list is on the other one too */
function pairLists(from: Roster, to: Roster): ReadonlyMap<string, RosterEntry> {
	const entries = new Map(to.map((entry) => [entry.student.id, entry]));
	const directory = new StudentDirectory(to, []);
	const findOwners = createOwnerFinder(to);
	const searches: readonly ((student: Student) => readonly Student[])[] = [
		({ id }) => [entries.get(id)?.student ?? []].flat(),
		(student) => (student.number === "" ? [] : directory.candidates(student)),
		({ name, number }) => findOwners(number).filter((owner) => rateLikeness(name, owner.name) > likeness.none),
		({ name }) => directory.candidates({ name, number: "" }),
	];
	const pairs = new Map<string, RosterEntry>();
	for (const search of searches) {
		const taken = new Set(pairs.values());
		const unpaired = from.filter(({ student }) => !pairs.has(student.id));
		const claimants = Map.groupBy(unpaired, ({ student }) => {
			const [match, ...others] = search(student);
			return match !== undefined && others.length === 0 ? entries.get(match.id) : undefined;
		});
		for (const [entry, [claimant, ...rivals]] of claimants)
			if (entry !== undefined && claimant !== undefined && rivals.length === 0 && !taken.has(entry))
				pairs.set(claimant.student.id, entry);
	}
	return pairs.size * 2 > Math.min(from.length, to.length) ? pairs : new Map();
}

const isPlatformList = (roster: Roster): boolean => roster.some(({ student }) => student.account !== null);
const hasGroups = (roster: Roster): boolean => roster.some((entry) => groupOf(entry) !== "");

/** Whether some group is small enough to hand in together, unlike a tutorial or Moodle's "Default group". */
function hasTeams(roster: Roster, groupSize: number = assignmentLimits.groupSize): boolean {
	return [...Map.groupBy(roster, groupOf)].some(([name, members]) => name !== "" && members.length <= groupSize);
}

/** A platform's list has the accounts and the lateness, but rarely the groups. The order of the two does not matter. */
export function combineLists(
	earlier: Roster,
	opened: Roster,
	groupSize?: number,
): Pick<ListChange, "roster" | "notes"> {
	const addsGroups = isPlatformList(earlier) && !isPlatformList(opened);
	const [base, source] = addsGroups ? [earlier, opened] : [opened, earlier];
	const takesGroups = hasGroups(source) && (addsGroups || (isPlatformList(opened) && !hasTeams(opened, groupSize)));
	const pairs = pairLists(base, takesGroups ? source : []);
	const roster = base.map((entry) => {
		const counterpart = pairs.get(entry.student.id);
		return counterpart === undefined ? entry : { ...entry, group: groupOf(counterpart) };
	});
	if (!addsGroups) return { roster, notes: [] };
	if (pairs.size === 0)
		return { roster: opened, notes: ["It replaces the platform's list, and any lateness in that."] };
	const note = `The platform's list stays, and gets the groups of ${pluraliseUngrouped(pairs.size, "student")} from this one.`;
	return { roster, notes: [note] };
}

function attribute(records: MarkingRecords): readonly AttributedUpload[] {
	return matchBySurname(attributeUploads(groupIntoUploads(records), records, false), records, false);
}

/** @returns the authors that the same files have afterwards, by their ids before */
function pairAuthors(
	before: readonly AttributedUpload[],
	after: readonly AttributedUpload[],
): ReadonlyMap<string, Student | undefined> {
	const authorsOf = ({ group, isGroupFolder }: AttributedUpload): readonly Student[] =>
		group.flatMap(({ student, role }) => (role === "author" && !isGroupFolder ? student : []));
	const laterAuthors = new Map(after.map((upload) => [upload.id, authorsOf(upload)]));
	return new Map(
		before.flatMap((upload) => {
			const [authors, later = []] = [authorsOf(upload), laterAuthors.get(upload.id)];
			return authors.length === later.length ? authors.map(({ id }, index) => [id, later[index]] as const) : [];
		}),
	);
}

/** Two accounts of one platform are two students, whatever their names. */
function findByAccountOrName(student: Student, students: readonly Student[]): Student | undefined {
	const isOnPlatform = ({ account }: Student): boolean =>
		account !== null && account.platform === student.account?.platform;
	const others = new Map(students.filter((other) => !isOnPlatform(other)).map((other) => [other.id, other]));
	const sameAccount = students.find((other) => isOnPlatform(other) && other.account?.id === student.account?.id);
	return sameAccount ?? resolveStudent(student, others);
}

/** The decisions that keep the teacher's work with its students when `roster` replaces the list. */
export function findSuccessors(records: MarkingRecords, roster: Roster): readonly Decision[] {
	const earlier = records.roster ?? [];
	const earlierIds = indexById(earlier);
	if (roster.length === earlier.length && roster.every(({ student }) => earlierIds.has(student.id))) return [];
	const before = attribute(followSuccessors(records));
	const after = attribute({ ...records, roster, decisions: [] });
	const studentsBefore = indexById([...earlier, ...before.flatMap(({ group }) => group)]);
	const studentsAfter = [...indexById([...roster, ...after.flatMap(({ group }) => group)]).values()];
	const [entries, authors] = [pairLists(earlier, roster), pairAuthors(before, after)];
	const [followBefore, followAfter] = [createSuccessorFinder(records), createSuccessorFinder({ ...records, roster })];
	const savedStudents = records.decisions.flatMap((decision) => {
		if ("students" in decision) return decision.students ?? [];
		return "student" in decision && decision.kind !== "successor" ? decision.student : [];
	});
	return [...new Map(savedStudents.map((saved) => [saved.id, saved])).values()].flatMap((saved): Decision[] => {
		const current = resolveStudent(followBefore(saved), studentsBefore) ?? followBefore(saved);
		const found =
			entries.get(current.id)?.student ?? authors.get(current.id) ?? findByAccountOrName(current, studentsAfter);
		// A student who was saved under a pseudonym keeps the name, by which a later list can find them.
		const isKnown = found === undefined ? followAfter(saved).name === current.name : followAfter(saved).id === found.id;
		return isKnown ? [] : [{ kind: "successor", of: saved.id, student: found ?? current }];
	});
}

export function changeClassList(records: MarkingRecords, opened: Roster): ListChange {
	const { roster, notes } = combineLists(records.roster ?? [], opened, records.groupSize);
	return { roster, notes, successors: findSuccessors(records, roster) };
}
