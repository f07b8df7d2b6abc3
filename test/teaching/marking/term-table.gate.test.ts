/** A course's table of marks, against a model that knows each student's work and shares no code with the marking. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { MarkedHandIn } from "../../../src/teaching/assignment/marked-hand-in.ts";
import { editMark } from "../../../src/teaching/marking/attempts.ts";
import { readClassList } from "../../../src/teaching/marking/class-list.ts";
import { deriveClassResults } from "../../../src/teaching/marking/class-results.ts";
import { inheritClass, inheritsNothing, withInherited } from "../../../src/teaching/marking/course-class.ts";
import { withBasis } from "../../../src/teaching/marking/overrides.ts";
import { parseUploader } from "../../../src/teaching/marking/platform-names.ts";
import type { Decision, MarkingRecords, Roster, SharedList } from "../../../src/teaching/marking/records.ts";
import { termSheet } from "../../../src/teaching/marking/term-sheet.ts";
import { pairStudents } from "../../../src/teaching/marking/term-students.ts";
import { deriveTermTable, type TermAssignment } from "../../../src/teaching/marking/term-table.ts";
import { shortDigest } from "../../../src/teaching/marking/uploads.ts";
import { seedCount } from "../../support/depth.ts";

/** Two have the same name. The last one is not on the course's list. */
const people = [
	{ name: "Ana Ruiz", number: "0101", group: "" },
	{ name: "Ben Okoro", number: "102", group: "" },
	{ name: "Wei Wang", number: "103", group: "" },
	{ name: "Wei Wang", number: "104", group: "" },
	{ name: "Zoë Quist", number: "999", group: "" },
] as const;
const courseList: SharedList = people.slice(0, -1);
const courseRule = { latePenalty: { amount: 10, unit: "percent", per: "day" }, graceMinutes: 0 } as const;

const maybe = <Value>(value: fc.Arbitrary<Value>): fc.Arbitrary<Value | null> => fc.option(value, { freq: 3 });
const rarely = <Value>(value: fc.Arbitrary<Value>): fc.Arbitrary<Value | null> =>
	fc.oneof({ arbitrary: fc.constant(null), weight: 4 }, { arbitrary: value, weight: 1 });

const anyWork = fc.record({
	automatic: fc.constantFrom(0, 0.1, 3, 6),
	written: maybe(fc.constantFrom(0, 0.2, 4)),
	daysLate: fc.constantFrom(0, 0, 1, 3),
	extension: rarely(fc.constantFrom(1, 2)),
	total: rarely(fc.constantFrom(0, 7.5)),
});
const anyWeek = fc.record({
	work: fc.array(maybe(anyWork), { minLength: people.length, maxLength: people.length }),
	list: fc.constantFrom("course", "own", "moodle"),
	/** Points for a late hand-in. Null: the course's rule. */
	ownPenalty: rarely(fc.constantFrom(0, 5)),
	givesZero: fc.boolean(),
	isAnonymous: rarely(fc.constant(true)),
});
type Week = typeof anyWeek extends fc.Arbitrary<infer Value> ? Value : never;

function resultOf({ name, number }: SharedList[number], automatic: number): MarkedHandIn {
	const hash = shortDigest(`${name} ${number}`);
	const question = { lesson: "l", asked: "", answer: hash, expected: "", criteria: [], run: null, branch: 0, atUs: 0 };
	return {
		file: "",
		hash,
		platformId: null,
		student: { name, number },
		assignment: null,
		work: hash,
		isMarked: true,
		flags: [],
		questions: [
			{ ...question, question: "a", kind: "choice", state: "partly", points: automatic, pointsMax: 6 },
			{ ...question, question: "b", kind: "write", state: "toMark", points: null, pointsMax: 4 },
		],
	};
}

/** Moodle renumbers the participants for each assignment. */
const participantOf = (person: number, week: number): number => 1 + ((person + week) % people.length);

function ownRosterOf({ list, work }: Week, week: number): Roster | null {
	if (list === "course") return null;
	const plain = people.map(({ name, number }) => [name.split(" ").toReversed().join(", "), number]).toReversed();
	if (list === "own") return readClassList([["Name", "Number"], ...plain]).roster;
	const rows = people.map(({ name, number }, person) => {
		const days = work[person]?.daysLate;
		const status = days === undefined ? "No submission" : `Submitted for grading${days ? ` - ${days} days late` : ""}`;
		return [`Participant ${participantOf(person, week)}`, name, number, status, "", "10", "-"];
	});
	const header = ["Identifier", "Full name", "ID number", "Status", "Grade", "Maximum grade", "Last modified (grade)"];
	return readClassList([header, ...rows]).roster;
}

function receive(
	handIns: readonly (readonly [string, MarkedHandIn])[],
	students: SharedList | null,
	roster: Roster | null,
) {
	const files = handIns.map(([file, { hash }]) => ({
		file,
		source: { stored: file, entries: [] },
		uploader: parseUploader(file),
		content: { kind: "handIn", hash } as const,
	}));
	const results = handIns.map(([, result]) => result);
	const records = { files, results, roster, hasOwnRoster: roster !== null, marks: [], decisions: [], groupSize: 2 };
	const course = { course: { id: "c", title: "Networks" }, students, lateRule: courseRule };
	return withInherited(records, inheritClass([course], inheritsNothing));
}

/** Enters the week's marks and decisions as the window does. */
function markWeek(week: Week, index: number): MarkingRecords {
	const handIns = people.flatMap((person, position) => {
		const work = week.work[position];
		const folder = `${person.name}_${participantOf(position, index)}_assignsubmission_file/`;
		const file = `${week.list === "moodle" ? folder : ""}${position}.quorate`;
		return work ? [[file, resultOf(person, work.automatic)] as const] : [];
	});
	const records = receive(handIns, courseList, ownRosterOf(week, index));
	const results = deriveClassResults(records);
	const marks: MarkingRecords["marks"][number][] = [];
	const decisions: Decision[] = [{ kind: "missingWork", getsZero: week.givesZero }];
	for (const { student, attempts } of results.students) {
		const work = week.work[people.findIndex(({ number }) => number === student.number)];
		if (!work) continue;
		const { target, after } = editMark(attempts[0]!, attempts[0]!.marks[1]!, { points: work.written });
		marks.push({ target, value: after, revision: "" });
		decisions.push(
			{ kind: "extension", student, days: work.extension },
			{ kind: "total", student, points: work.total },
		);
		if (week.list !== "moodle") decisions.push(withBasis({ kind: "daysLate", student, days: work.daysLate }, results));
	}
	if (week.ownPenalty !== null)
		decisions.push({ kind: "latePenalty", penalty: { amount: week.ownPenalty, unit: "points", per: "handIn" } });
	return { ...records, marks, decisions: [...decisions, { kind: "anonymity", isOn: week.isAnonymous === true }] };
}

function toAssignment(records: MarkingRecords, index: number): TermAssignment {
	const marking = {
		results: deriveClassResults(records),
		roster: records.roster,
		hasOwnList: records.hasOwnRoster === true,
		otherStudents: [],
		hasFiles: records.files.length > 0,
		isCurrent: true,
		keyPointsMax: 10,
	};
	return { id: `week-${index}`, title: `Week ${index}`, marking };
}

const tableOf = (weeks: readonly Week[]) => deriveTermTable(weeks.map(markWeek).map(toAssignment), courseList);

/** In tenths of a point, so that the model needs no rounding. */
function expectedCell(week: Week, person: number): number | string {
	if (week.isAnonymous || week.work.every((work) => work === null)) return "";
	const work = week.work[person];
	if (!work) return "no submission";
	if (work.total !== null) return work.total * 10;
	if (work.written === null) return "to mark";
	const days = Math.max(0, work.daysLate - (work.extension ?? 0));
	const penalty = week.ownPenalty === null ? days : Math.sign(days) * week.ownPenalty;
	return Math.max(0, work.automatic * 10 + work.written * 10 - penalty * 10);
}

const anyTerm = fc.array(anyWeek, { minLength: 1, maxLength: 3 });
const runs = { seed: 122, numRuns: seedCount(150, 3_000) };

test("every cell and total is that of the model, whichever lists and rules the assignments have", async () => {
	const property = fc.property(anyTerm, (weeks) => {
		const rows = termSheet(tableOf(weeks))
			.slice(1)
			.toSorted((a, b) => Number(a[1]) - Number(b[1]));
		const hasGuest = weeks.some(({ isAnonymous, work }) => !isAnonymous && work.at(-1));
		expect(rows.map((row) => row[1])).toEqual(people.slice(0, hasGuest ? undefined : -1).map(({ number }) => number));
		for (const [person, row] of rows.entries()) {
			const cells = weeks.map((week) => expectedCell(week, person));
			const [total, soFar] = row.slice(3 + weeks.length);
			const tenths = cells.filter((cell) => typeof cell === "number");
			const sum = tenths.reduce((a, b) => a + b, 0) / 10;
			expect(row.slice(3, 3 + weeks.length)).toEqual(
				cells.map((cell) => (typeof cell === "number" ? cell / 10 : cell)),
			);
			if (tenths.length > 0) expect(soFar).toBe(sum);
			if (tenths.length === cells.length) expect(total).toBe(sum);
			const isOpen = (cell: number | string, index: number): boolean =>
				typeof cell !== "number" && !(cell === "no submission" && weeks[index]!.givesZero);
			if (cells.some(isOpen)) expect(total).toBe("");
			else if (total !== "") expect(total).toBe(sum);
			if (tenths.length === 0 && total === "") expect(soFar).toBe("");
		}
	});
	await fc.assert(property, runs);
});

test("the table is the same whatever was handed in for an anonymous assignment", async () => {
	const property = fc.property(anyWeek, anyWeek, anyWeek, (named, first, second) => {
		const hidden = { ...first, isAnonymous: true as const };
		expect(tableOf([named, { ...hidden, work: second.work }])).toEqual(tableOf([named, hidden]));
	});
	await fc.assert(property, { ...runs, numRuns: runs.numRuns / 3 });
});

const done = { automatic: 6, written: 4, daysLate: 0, extension: null, total: null } as const;
const plainWeek = { list: "course", ownPenalty: null, givesZero: false, isAnonymous: null } as const;

test("the rule for missing work makes a total final, and the cell still says that nothing was handed in", () => {
	const weeks = [
		{ ...plainWeek, work: [done, done] },
		{ ...plainWeek, work: [done], givesZero: true },
	];
	expect(termSheet(tableOf(weeks))[2]).toEqual([
		...["Ben Okoro", "102", "", 10, "no submission", 10, 10, 20],
		"Week 1: no submission, which gives no points by your rule.",
	]);
});

test("a total stays open while a student without a submission has an extension", () => {
	const records = markWeek({ ...plainWeek, work: [done], givesZero: true }, 0);
	const extension = { kind: "extension", student: records.roster![1]!.student, days: 7 } as const;
	const extended = { ...records, decisions: [...records.decisions, extension] };
	const { rows } = deriveTermTable([toAssignment(extended, 0)], courseList);
	expect(rows.map(({ total }) => total?.isFinal ?? false)).toEqual([true, false, true, true]);
});

const decide = (records: MarkingRecords, ...decisions: readonly Decision[]): MarkingRecords => ({
	...records,
	decisions: [...records.decisions, ...decisions],
});
const sheetOf = (records: MarkingRecords) =>
	termSheet(deriveTermTable([toAssignment(records, 0)], courseList)).slice(1);

test("a total above the maximum is not final, and says why", () => {
	const [ana] = sheetOf(markWeek({ ...plainWeek, work: [{ ...done, total: 60 as 0 }] }, 0));
	expect(ana?.slice(3)).toEqual([60, "", 60, 10, "Week 0: Your total of 60 is above the maximum of 10."]);
});

test("a total is not final until the teacher has reviewed a decision whose basis has changed", () => {
	const records = markWeek({ ...plainWeek, work: [done] }, 0);
	const total = { kind: "total", student: records.roster![0]!.student, points: 8 } as const;
	const stale = decide(records, { ...total, basis: { points: 7, pointsMax: 10, digest: "" } });
	expect(sheetOf(stale)[0]?.slice(3)).toEqual([8, "", 8, 10, expect.stringContaining("when the hand-in had 7 of 10")]);
	expect(sheetOf(decide(stale, withBasis(total, deriveClassResults(stale))))[0]?.slice(3)).toEqual([8, 8, 8, 10, ""]);
});

test("a flag that the teacher cannot settle is a remark, and leaves the total final", () => {
	const records = markWeek({ ...plainWeek, work: [done] }, 0);
	const flags = [{ kind: "events", reason: "The events were edited." } as const];
	const [ana] = sheetOf({ ...records, results: records.results.map((result) => ({ ...result, flags })) });
	expect(ana?.slice(3)).toEqual([10, 10, 10, 10, "Week 0: The events were edited."]);
});

test("under a late rule, work from Moodle is not final without its worksheet", () => {
	const result = resultOf(people[0], 6);
	const handIn = { ...result, questions: result.questions.slice(0, 1) };
	const file = `Ana Ruiz_${participantOf(0, 0)}_assignsubmission_file/a.quorate`;
	const records = receive([[file, handIn]], courseList, null);
	expect(sheetOf(records)[0]?.slice(3)).toEqual([
		6,
		"",
		6,
		6,
		expect.stringContaining("assignment's Moodle worksheet"),
	]);
	expect(deriveTermTable([toAssignment(records, 0)], courseList).columns[0]?.hasFilesToCheck).toBe(true);
	const worksheet = ownRosterOf({ ...plainWeek, list: "moodle", work: [{ ...done, daysLate: 1 }] }, 0);
	expect(sheetOf(receive([[file, handIn]], courseList, worksheet))[0]?.slice(3, 5)).toEqual([5.4, 5.4]);
	expect(sheetOf(receive([["a.quorate", handIn]], courseList, null))[0]?.slice(3)).toEqual([6, 6, 6, 6, ""]);
});

test("a zero that an unmatched file holds back names that file", () => {
	const [ana] = sheetOf(markWeek({ ...plainWeek, work: [null, null, null, null, done], givesZero: true }, 0));
	expect(ana?.at(-1)).toBe(
		"Week 0: no submission. No 0 is given yet: 4.quorate may be this student's. Assign or exclude it.",
	);
});

test("every note of an assignment reaches the saved table", async () => {
	const property = fc.property(anyWeek, (week) => {
		const records = markWeek({ ...week, work: week.work.with(0, done), isAnonymous: null }, 0);
		const rows = sheetOf(records);
		for (const { student, notes } of deriveClassResults(records).students) {
			const row = rows.find(([, number]) => number === student.number);
			if (row !== undefined) for (const note of notes) expect(row.at(-1)).toContain(note);
		}
	});
	await fc.assert(property, { ...runs, numRuns: runs.numRuns / 3 });
});

test("a partner gets the points if the course's list confirms the group, and else waits for the teacher", () => {
	const result = resultOf({ name: "Ana Ruiz, Ben Okoro", number: "0101, 102", group: "" }, 6);
	const pair = { ...result, questions: result.questions.slice(0, 1) };
	const cellsWith = (group: string) => {
		const students = courseList.slice(0, 2).map((student) => ({ ...student, group }));
		const records = receive([["a.quorate", pair]], students, null);
		return termSheet(deriveTermTable([toAssignment(records, 1)], students)).map((row) => row.slice(3, 5));
	};
	expect(cellsWith("Team 1").flat().slice(2)).toEqual([6, 6, 6, 6]);
	expect(cellsWith("").flat().slice(2)).toEqual([6, 6, "unconfirmed partner", ""]);
});

test("without any list, a student's hand-ins meet in one row, and namesakes stay apart", () => {
	const week = (order: readonly number[], index: number) => {
		const handIns = order.map((person) => {
			const result = resultOf(people[person]!, person);
			return [`${person}.quorate`, { ...result, questions: result.questions.slice(0, 1) }] as const;
		});
		return toAssignment(receive(handIns, null, null), index);
	};
	expect(termSheet(deriveTermTable([week([2, 1], 1), week([3, 1], 2)], null)).map((row) => row.slice(1, 6))).toEqual([
		["number", "group", "Week 1 (of 6)", "Week 2 (of 6)", "total"],
		["102", "", 1, 1, 2],
		["103", "", 2, "no submission", ""],
		["104", "", "no submission", 3, ""],
	]);
});

test("an unreadable file that names nobody gets no row, but its column says so", () => {
	const junk = { ...resultOf({ name: "", number: "", group: "" }, 0), work: "", isMarked: false, questions: [] };
	const { rows, columns } = deriveTermTable(
		[toAssignment(receive([["junk.quorate", junk]], courseList, null), 1)],
		courseList,
	);
	expect([rows.length, columns[0]?.hasFilesToCheck]).toEqual([courseList.length, true]);
});

test("a student is not paired by a name that two students have, or against a different number", () => {
	const student = (name: string, number: string, isNumberCertain = true) =>
		({ id: "", name, number, account: null, isNumberCertain }) as const;
	const listed = people.map(({ name, number }) => student(name, number));
	const match = (...typed: Parameters<typeof student>) => [...pairStudents([student(...typed)], listed).values()];
	expect(match("Wei Wang", "")).toEqual([]);
	expect(match("Ben Okoro", "555")).toEqual([]);
	expect(match("Ben Okoro", "103", false)).toEqual([listed[1]]);
	expect(match("Ruiz, Ana Maria", "101")).toEqual([listed[0]]);
});
