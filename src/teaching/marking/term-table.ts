/**
 * Derives a course's table of students by assignments from the results of each assignment. A cell has points only if
 * its work is completely marked. Nothing about the students of an anonymous assignment enters the table. Pure.
 */
import { type Infer, z } from "../../shared/encoding/schema.ts";
import { rosterOf } from "./class-list.ts";
import { type ClassResults, knownStudents, type StudentResult } from "./class-results.ts";
import { compareText, nameSortKey } from "./names.ts";
import { groupOf, type Roster, type SharedList } from "./records.ts";
import { isLateRuleSet } from "./rules.ts";
import { lacksWorksheet, type TermCell, termCell, toCell } from "./term-cell.ts";
import { pairStudents, type TermStudent } from "./term-students.ts";

const termColumn = z.strictObject({
	id: z.string(),
	title: z.string(),
	/** `outdated`: some hand-ins have no result under the present key. `unavailable`: its key or marks cannot be read. */
	state: z.enum(["shown", "noHandIns", "anonymous", "outdated", "unavailable"]),
	pointsMax: z.number().nullable(),
	hasOwnList: z.boolean(),
	hasOwnLateRule: z.boolean(),
	givesZeroForMissing: z.boolean(),
	/** Whether a worksheet is missing, or a file belongs to no student. */
	hasFilesToCheck: z.boolean(),
	warnings: z.array(z.string()),
});
export type TermColumn = Infer<typeof termColumn>;

const termRow = z.strictObject({
	/** Unique in the table. */
	id: z.string(),
	name: z.string(),
	number: z.string(),
	group: z.string(),
	/** True if the course's list lacks the student, or an assignment could not identify them. */
	isUnmatched: z.boolean(),
	cells: z.array(termCell),
	/** Over the cells that are marked or forfeited. Null if there are none, or only forfeited ones beside open ones. */
	total: z.strictObject({ points: z.number(), pointsMax: z.number(), isFinal: z.boolean() }).nullable(),
});
export type TermRow = Infer<typeof termRow>;

export const termTable = z.strictObject({ columns: z.array(termColumn), rows: z.array(termRow) });
export type TermTable = Infer<typeof termTable>;

interface AssignmentMarking {
	readonly results: ClassResults;
	readonly roster: Roster | null;
	readonly hasOwnList: boolean;
	/** The students of the assignment's other courses, who belong in the tables of those. */
	readonly otherStudents: SharedList;
	readonly hasFiles: boolean;
	/** Whether every file has a result under the present key. */
	readonly isCurrent: boolean;
	readonly keyPointsMax: number;
}

export type TermAssignment = { readonly id: string; readonly title: string } & (
	| { readonly marking: AssignmentMarking }
	| { readonly problem: string }
);

/** Rounded, because 0.1 + 0.2 is not 0.3 in binary. */
const sum = (numbers: readonly number[]): number => Number(numbers.reduce((a, b) => a + b, 0).toFixed(6));

function describeColumn(assignment: TermAssignment): TermColumn {
	const { id, title } = assignment;
	const base = { id, title, givesZeroForMissing: false, hasFilesToCheck: false };
	if ("problem" in assignment) {
		const own = { hasOwnList: false, hasOwnLateRule: false };
		return { ...base, state: "unavailable", pointsMax: null, ...own, warnings: [assignment.problem] };
	}
	const { results, hasOwnList, hasFiles, isCurrent, keyPointsMax } = assignment.marking;
	const hasOwnLateRule = isLateRuleSet(results.ownLateRule);
	const column = { ...base, pointsMax: keyPointsMax, hasOwnList, hasOwnLateRule, warnings: [] };
	if (results.isAnonymous) return { ...column, state: "anonymous" };
	if (!isCurrent) return { ...column, state: "outdated" };
	if (!hasFiles) return { ...column, state: "noHandIns" };
	return {
		...column,
		state: "shown",
		pointsMax: results.pointsMax || keyPointsMax,
		givesZeroForMissing: results.rules.givesZeroForMissing,
		hasFilesToCheck:
			results.files.some(({ status }) => status === "unmatched" || status === "unreadable") ||
			results.students.some((result) => lacksWorksheet(result, results)),
		warnings: [...results.warnings, ...results.partnerWarnings],
	};
}

interface Person extends TermStudent {
	readonly group: string;
	readonly isUnmatched: boolean;
}

interface Entry extends Person {
	readonly result: StudentResult;
}

const listedPeople = (students: SharedList): readonly Person[] =>
	rosterOf(students).map((entry) => ({
		...entry.student,
		group: groupOf(entry),
		isNumberCertain: true,
		isUnmatched: false,
	}));

function listEntries({ results, roster }: AssignmentMarking): readonly Entry[] {
	const listed = new Map(roster?.map((entry) => [entry.student.id, entry]));
	return knownStudents(results).map((result) => {
		const entry = listed.get(result.student.id);
		return {
			...result.student,
			group: entry === undefined ? "" : groupOf(entry),
			isNumberCertain: entry?.student.number !== "",
			isUnmatched: result.status === "unmatched" || (roster !== null && entry === undefined),
			result,
		};
	});
}

/** The rows of the table, which grow as each assignment brings students who fit none of them. */
class People {
	readonly #listed: readonly Person[];
	readonly #added: Person[] = [];
	readonly #hasList: boolean;

	constructor(students: SharedList | null) {
		this.#listed = listedPeople(students ?? []);
		this.#hasList = students !== null;
	}

	get all(): readonly Person[] {
		return [...this.#listed, ...this.#added];
	}

	/** With the course's list, the assignment has already decided who is on it. */
	#findListed(entries: readonly Entry[], marking: AssignmentMarking): ReadonlyMap<Entry, Person> {
		const listed = [...this.#listed, ...listedPeople(marking.otherStudents)];
		if (marking.hasOwnList) return pairStudents(entries, listed);
		const byId = new Map(listed.toReversed().map((person) => [person.id, person]));
		const pairs = entries.flatMap((entry) => {
			const person = byId.get(entry.id);
			return person === undefined ? [] : [[entry, person] as const];
		});
		return new Map(pairs);
	}

	place(marking: AssignmentMarking): ReadonlyMap<Person, StudentResult> {
		const entries = listEntries(marking);
		const listed = this.#findListed(entries, marking);
		const hasWork = ({ result }: Entry): boolean => result.attempts.length > 0 || result.isOverridden;
		const others = entries.filter((entry) => !listed.has(entry) && (hasWork(entry) || !this.#hasList));
		const pairs = new Map([...listed, ...pairStudents(others, this.#added)]);
		for (const entry of others.filter((other) => !pairs.has(other))) {
			const person = { ...entry, id: `added-${this.#added.length}`, isUnmatched: this.#hasList || entry.isUnmatched };
			this.#added.push(person);
			pairs.set(entry, person);
		}
		return new Map([...pairs].map(([{ result }, person]) => [person, result]));
	}
}

function totalOf(cells: readonly TermCell[], columns: readonly TermColumn[]): TermRow["total"] {
	const isSettled = (cell: TermCell | undefined): boolean => cell?.state === "marked" || cell?.state === "forfeited";
	const isProvisional = cells.some((cell) => cell.state === "marked" && cell.isProvisional);
	const isFinal = cells.length > 0 && cells.every(isSettled) && !isProvisional;
	const points = cells.flatMap((cell) => (cell.state === "marked" ? cell.points : []));
	if (points.length === 0 && !isFinal) return null;
	const maxima = columns.flatMap(({ pointsMax }, index) => (isSettled(cells[index]) ? (pointsMax ?? []) : []));
	return { points: sum(points), pointsMax: sum(maxima), isFinal };
}

/** @param students the course's class list */
export function deriveTermTable(assignments: readonly TermAssignment[], students: SharedList | null): TermTable {
	const people = new People(students);
	const sources = assignments.map((assignment) => {
		const column = describeColumn(assignment);
		const isRead = "marking" in assignment && column.state !== "anonymous" && column.state !== "outdated";
		if (!isRead) return { column, cellOf: (): TermCell => ({ state: "empty", notes: [] }) };
		const results = people.place(assignment.marking);
		return { column, cellOf: (person: Person): TermCell => toCell(results.get(person), assignment.marking) };
	});
	const columns = sources.map(({ column }) => column);
	const rows = people.all.map((person): TermRow => {
		const cells = sources.map(({ cellOf }) => cellOf(person));
		const { id, name, number, group, isUnmatched } = person;
		return { id, name, number, group, isUnmatched, cells, total: totalOf(cells, columns) };
	});
	const orderOf = ({ name, number }: TermRow): string => `${nameSortKey(name)}\n${number}`;
	return { columns, rows: rows.toSorted((a, b) => compareText(orderOf(a), orderOf(b))) };
}
