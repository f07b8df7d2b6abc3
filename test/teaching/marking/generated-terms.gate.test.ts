/** Generated classes with lateness, attempts, levels and key corrections, against marks that this file computes. */
import * as fc from "fast-check";
import { zipSync } from "fflate/browser";
import { afterAll, expect, test } from "vitest";
import { seedCount } from "../../support/depth.ts";
import { testLab } from "../../support/hosts/lab-window.ts";
import { moodlePath } from "./course.ts";
import { buildTermHandIn, CommandLineTeacher, type Teacher, WindowTeacher, type Work } from "./term.ts";

const work: fc.Arbitrary<Work> = fc.record({
	who: fc.constantFrom("1", "2"),
	code: fc.constantFrom("looping", "forgetful", "solution"),
});
const submission = fc.record({
	files: fc.uniqueArray(work, { minLength: 1, maxLength: 2, selector: ({ who, code }) => who + code }),
	lateHours: fc.constantFrom(0, 0, 3, 24, 50),
});
const sometimes = <Value>(value: fc.Arbitrary<Value>): fc.Arbitrary<Value | null> => fc.option(value, { freq: 2 });
const studentSpec = fc.record({
	first: submission,
	second: fc.option(submission, { freq: 3 }),
	extension: sometimes(fc.constantFrom(1, 2.5, "unlimited" as const)),
	daysLate: fc.oneof({ arbitrary: fc.constant(null), weight: 3 }, fc.constantFrom(0, 2)),
	textPoints: sometimes(fc.constantFrom(0.5, 2)),
	total: fc.oneof({ arbitrary: fc.constant(null), weight: 3 }, fc.constantFrom(1.25, 7.75)),
});
const termSpec = fc.record({
	platform: fc.constantFrom("moodle", "canvas"),
	students: fc.array(studentSpec, { minLength: 4, maxLength: 4 }),
	/** The first student is missing from the second download. */
	hasWithdrawal: fc.boolean(),
	attempt: fc.constantFrom("best", "latest"),
	countsReplaced: fc.boolean(),
	penalty: fc.option(
		fc.record({
			amount: fc.constantFrom(0.5, 2, 12.5),
			unit: fc.constantFrom("percent", "points"),
			per: fc.constantFrom("handIn", "day"),
		}),
	),
	correction: fc.constantFrom(
		{ question: "one-link/who", answer: "1" },
		{ question: "rising/counter", points: "6" },
		{ question: "one-link/cut", drop: true },
	),
});
type Term = typeof termSpec extends fc.Arbitrary<infer Value> ? Value : never;

interface SubmittedFile extends Work {
	readonly student: number;
	readonly download: number;
	readonly canvasId: number;
	readonly lateHours: number;
}

const nameOf = (student: number): string => `Student ${student + 1}`;

function listFiles({ students, hasWithdrawal }: Term): readonly SubmittedFile[] {
	let canvasId = 95;
	return students.flatMap(({ first, second }, student) => {
		const toFiles = ({ files, lateHours }: typeof first): readonly Omit<SubmittedFile, "download">[] =>
			files.map((file) => ({ ...file, student, lateHours, canvasId: canvasId++ }));
		const earlier = toFiles(first);
		const later = hasWithdrawal && student === 0 ? [] : second === null ? earlier : toFiles(second);
		return [earlier, later].flatMap((files, download) => files.map((file) => ({ ...file, download })));
	});
}

function buildDownload({ platform }: Term, files: readonly SubmittedFile[], download: number): Uint8Array {
	const entries = files
		.filter((file) => file.download === download)
		.map((file) => {
			const { student, canvasId, lateHours } = file;
			const canvasName = `student${student + 1}_${lateHours > 0 ? "LATE_" : ""}${student + 1}_${canvasId}_a.quorate`;
			const path = platform === "canvas" ? canvasName : moodlePath(nameOf(student), student + 1, `${canvasId}.quorate`);
			return [path, buildTermHandIn(nameOf(student), file)];
		});
	return zipSync(Object.fromEntries(entries), { mtime: `2026-03-0${download + 2}` });
}

function buildWorksheet({ students }: Term, files: readonly SubmittedFile[]): string {
	const suffixes: { readonly [hours: number]: string } = {
		0: "",
		3: " - 3 hours late",
		24: " - 1 day late",
		50: " - 2 days 2 hours late",
	};
	const rows = students.map((_, student) => {
		const file = files.find((candidate) => candidate.student === student && candidate.download === 1);
		const status = file === undefined ? "No submission" : `Submitted for grading${suffixes[file.lateHours]}`;
		return `Participant ${student + 1},${nameOf(student)},${status},,12.00,-,`;
	});
	return ["Identifier,Full name,Status,Grade,Maximum grade,Last modified (grade),Feedback comments", ...rows].join(
		"\n",
	);
}

/** The rules as the manual states them. Null if the student has no file. */
function computeAutomaticTotal(term: Term, files: readonly SubmittedFile[], student: number, isCorrected: boolean) {
	const { extension, daysLate, textPoints } = term.students[student] ?? expect.unreachable();
	const corrected = isCorrected ? term.correction.question : "";
	const programMax = corrected === "rising/counter" ? 6 : 2;
	const cutPoints = corrected === "one-link/cut" ? 0 : 2;
	const pointsMax = 8 + cutPoints + programMax;
	const own = files.filter((file) => file.student === student && (term.countsReplaced || file.download === 1));
	const copiesOf = ({ who, code }: Work): readonly SubmittedFile[] =>
		own.filter((file) => file.who === who && file.code === code);
	const platformDays = (file: SubmittedFile): number =>
		term.platform === "canvas"
			? Number(copiesOf(file).every(({ lateHours }) => lateHours > 0))
			: (copiesOf(file).find(({ download }) => download === 1)?.lateHours ?? 0) / 24;
	const score = (file: SubmittedFile): number => {
		const isRight = file.who === (corrected === "one-link/who" ? "1" : "2");
		const share = { looping: 0, forgetful: 0.25, solution: 1 }[file.code];
		const earned = (isRight ? 2 : 0) + cutPoints + share * programMax + (textPoints ?? 0);
		const days = Math.ceil((daysLate ?? platformDays(file)) - (extension === "unlimited" ? 99 : (extension ?? 0)));
		if (term.penalty === null || days <= 0) return earned;
		const { amount, unit, per } = term.penalty;
		return Math.max(0, earned - amount * (unit === "percent" ? pointsMax / 100 : 1) * (per === "day" ? days : 1));
	};
	const orderOf = (file: SubmittedFile): number => (term.platform === "canvas" ? file.canvasId : file.download);
	const latest = Math.max(...own.map(orderOf));
	const eligible = own.filter((file) => term.attempt === "best" || orderOf(file) === latest);
	return own.length === 0 ? null : { points: Number(Math.max(...eligible.map(score)).toFixed(6)), pointsMax };
}

const lab = testLab();
afterAll(() => lab.close());

async function markTerm(term: Term, teacher: Teacher): Promise<readonly unknown[]> {
	const files = listFiles(term);
	const students = term.students
		.map((spec, index) => ({
			...spec,
			index,
			name: nameOf(index),
			before: computeAutomaticTotal(term, files, index, false),
		}))
		.filter(({ before }) => before !== null);
	const downloads = [0, 1].map((download) => buildDownload(term, files, download));
	await teacher.mark(downloads, term.platform === "moodle" ? buildWorksheet(term, files) : null, term);
	await teacher.decide(students);
	const tables = [];
	for (const isCorrected of [false, true]) {
		if (isCorrected) await teacher.correct(term.correction);
		const rows = (await teacher.rows()).filter(({ points }) => points !== "");
		expect(rows.map(({ name, points }) => `${name}: ${points}`)).toEqual(
			students.map(
				({ name, total, index }) =>
					`${name}: ${total ?? computeAutomaticTotal(term, files, index, isCorrected)?.points}`,
			),
		);
		for (const [row, { total, before, index }] of students.entries()) {
			const now = computeAutomaticTotal(term, files, index, isCorrected);
			const isReviewed = rows[row]?.remarks?.includes("You set the total to");
			const hasChanged =
				now?.pointsMax !== before?.pointsMax || (now?.points !== before?.points && now?.points !== total);
			if (total !== null && hasChanged) expect(isReviewed).toBe(true);
			if (total === null || !isCorrected) expect(isReviewed).toBe(false);
		}
		tables.push(rows.map(({ file: _, ...cells }) => cells));
	}
	return tables;
}

test("for randomly generated terms, the command line and the window give the independently computed marks", async () => {
	const windowTeacher = new WindowTeacher(lab);
	const property = fc.property(termSpec, async (term) => {
		const commandLineTables = await markTerm(term, new CommandLineTeacher());
		expect(await markTerm(term, windowTeacher)).toEqual(commandLineTables);
	});
	await fc.assert(property, { seed: 36, numRuns: seedCount(2, 12), endOnFailure: true });
}, 600_000);
