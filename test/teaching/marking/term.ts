/**
 * Test fixture: an assignment with a quiz and an exercise with levels, and two teachers who mark it alike, one on the
 * command line and one through the window's service.
 */
import { readFileSync, rmSync } from "node:fs";
import { parse } from "csv-parse/sync";
import { afterAll, expect } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import type { MarkFlags } from "../../../src/main/cli/marking/mark-command.ts";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { workerTasks } from "../../../src/main/teaching/assignment/worker-tasks.ts";
import { readLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { correctKeyFile } from "../../../src/main/teaching/marking/key-file.ts";
import { editMark } from "../../../src/teaching/marking/attempts.ts";
import { deriveClassResults } from "../../../src/teaching/marking/class-results.ts";
import type { KeyCorrection } from "../../../src/teaching/marking/key-correction.ts";
import { type Change, withBasis } from "../../../src/teaching/marking/overrides.ts";
import type { AttemptRule, LatePenalty } from "../../../src/teaching/marking/records.ts";
import { shortDigest } from "../../../src/teaching/marking/uploads.ts";
import { openKey, type TestLab } from "../../support/hosts/lab-window.ts";
import { createHandIn, goodAnswers, pingLesson, trustingTester } from "../../support/teaching/assignment.ts";
import { counterCode, levelsLesson, writeExercise } from "../../support/teaching/exercise.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { Course, pool } from "./course.ts";

const workFolder = new TempFolder();
afterAll(() => workFolder.remove());

const quiz = { text: pingLesson, fileName: "one-link/lesson.md", id: "one-link", language: "en" };
const exercise = readLessonText(writeExercise(workFolder.path, { "lesson.md": levelsLesson }));
const lessons = [quiz, exercise].map((text) => ({ text, isOpen: false, questions: [] }));
const madeKey = await makeAssignment({ title: "Term", seeds: 1, points: {}, lessons }, trustingTester);
/** The key's own seeds are random. */
const termKey = { ...madeKey, firstTestSeed: 5_000_000 };

export interface Work {
	/** The option chosen for the question `who`. */
	readonly who: "1" | "2";
	readonly code: "looping" | "forgetful" | "solution";
}

const handIns = new Map<string, Uint8Array>();

export function buildTermHandIn(name: string, { who, code }: Work): Uint8Array {
	const id = shortDigest(`${name} ${who} ${code}`);
	const create = (): string =>
		createHandIn({
			folder: workFolder.path,
			key: termKey,
			student: { name, number: "" },
			answers: { ...goodAnswers, who },
			programs: { rising: { counter: counterCode[code] } },
			changes: { work: id },
			fileName: `${id}.quorate`,
		});
	const bytes = handIns.get(id) ?? readFileSync(create());
	handIns.set(id, bytes);
	return bytes;
}

export interface TermRules {
	readonly attempt: AttemptRule;
	readonly penalty: LatePenalty | null;
	readonly countsReplaced: boolean;
}

export interface StudentDecisions {
	readonly name: string;
	readonly extension: number | "unlimited" | null;
	readonly daysLate: number | null;
	/** For the question `why` of the attempt that counts. */
	readonly textPoints: number | null;
	readonly total: number | null;
}

export interface Teacher {
	/** Marks the downloads, which are archives, oldest first. */
	mark(downloads: readonly Uint8Array[], worksheet: string | null, rules: TermRules): Promise<void>;
	decide(students: readonly StudentDecisions[]): Promise<void>;
	correct(correction: KeyCorrection): Promise<void>;
	/** The rows of the table of marks. */
	rows(): Promise<readonly { readonly [column: string]: string }[]>;
}

export class CommandLineTeacher implements Teacher {
	readonly #course = new Course();
	/** The tasks that the last command has run. */
	#tasks: string[] = [];

	async #run(flags: Partial<MarkFlags>): Promise<void> {
		this.#tasks = [];
		const run = async (task: "markHandIn" | "testCode", input: never): Promise<unknown> => {
			this.#tasks.push(task);
			return task === "testCode" ? workerTasks.testCode(input) : pool.run(task, input);
		};
		await this.#course.mark(flags, { ...pool, run } as typeof pool);
	}

	async mark(downloads: readonly Uint8Array[], worksheet: string | null, rules: TermRules): Promise<void> {
		const course = this.#course;
		course.write("key.json", JSON.stringify(termKey));
		for (const [index, archive] of downloads.entries()) {
			if (!rules.countsReplaced) rmSync(course.file("in"), { recursive: true, force: true });
			course.write(`in/download-${index}.zip`, archive);
			await this.#run({});
		}
		const { amount, unit, per } = rules.penalty ?? {};
		await this.#run({
			...(worksheet !== null && { roster: course.write("sheet.csv", worksheet) }),
			attempt: rules.attempt,
			latePenalty:
				amount === undefined ? "none" : `${amount}${unit === "percent" ? "%" : ""}${per === "day" ? "/day" : ""}`,
		});
	}

	decide(students: readonly StudentDecisions[]): Promise<void> {
		const argumentsOf = (field: keyof StudentDecisions, suffix = ""): readonly string[] =>
			students.flatMap((student) => (student[field] === null ? [] : `${student.name}${suffix}=${student[field]}`));
		return this.#run({
			extend: argumentsOf("extension"),
			late: argumentsOf("daysLate"),
			set: [...argumentsOf("total"), ...argumentsOf("textPoints", ":one-link/why")],
		});
	}

	async correct(correction: KeyCorrection): Promise<void> {
		correctKeyFile(this.#course.file("key.json"), correction);
		await this.#run({});
		expect(this.#tasks, "a correction tests no program again").not.toContain("testCode");
	}

	rows = async (): ReturnType<Teacher["rows"]> => this.#course.rows();
}

export class WindowTeacher implements Teacher {
	readonly #lab: TestLab;
	readonly #client: LabClient;
	readonly #marking = { assignment: termKey.assignment.id };

	constructor(lab: TestLab) {
		this.#lab = lab;
		this.#client = lab.connectClient();
	}

	async mark(downloads: readonly Uint8Array[], worksheet: string | null, rules: TermRules): Promise<void> {
		const client = this.#client;
		await client.call("teaching.delete", { id: termKey.assignment.id });
		await openKey(client, JSON.stringify(termKey));
		for (const [index, archive] of downloads.entries()) {
			const path = `download-${index}.zip`;
			const { upload } = await client.call("uploads.begin", { name: path, bytes: archive.length });
			await client.call("uploads.part", { upload, part: archive });
			await client.call("marking.add", { ...this.#marking, upload, path, download: path });
		}
		await client.call("marking.run", this.#marking);
		if (worksheet !== null) await client.call("marking.roster", { ...this.#marking, table: Buffer.from(worksheet) });
		await this.#save([
			{ kind: "attemptRule", rule: rules.attempt },
			{ kind: "latePenalty", penalty: rules.penalty },
			{ kind: "replacedFiles", areCounted: rules.countsReplaced },
		]);
	}

	#save(changes: readonly Change[]): Promise<unknown> {
		return this.#client.call("marking.save", { ...this.#marking, changes });
	}

	async decide(students: readonly StudentDecisions[]): Promise<void> {
		for (const { name, extension, daysLate, textPoints, total } of students)
			for (const step of ["lateness", "text", "total"]) {
				const results = deriveClassResults((await this.#client.call("marking.continue", this.#marking)).records);
				const {
					student,
					attempts: [attempt],
				} = results.students.find((result) => result.student.name === name) ?? expect.unreachable(name);
				const text = attempt?.marks.find(({ question }) => question === "why");
				if (step === "lateness")
					await this.#save([
						{ kind: "extension", student, days: extension },
						withBasis({ kind: "daysLate", student, days: daysLate }, results),
					]);
				if (step === "text" && attempt !== undefined && text !== undefined)
					await this.#save([editMark(attempt, text, { points: textPoints })]);
				if (step === "total") await this.#save([withBasis({ kind: "total", student, points: total }, results)]);
			}
	}

	async correct(correction: KeyCorrection): Promise<void> {
		await this.#client.call("marking.correct", { ...this.#marking, correction });
		await this.#client.call("marking.run", this.#marking);
	}

	async rows(): ReturnType<Teacher["rows"]> {
		const request = { ...this.#marking, gradebook: "table", fill: null, column: null, overwrite: false } as const;
		const reply = await this.#client.call("marking.table", request);
		if (reply.kind !== "exported") return expect.unreachable("the table needs no column");
		return parse(readFileSync(this.#lab.service.files.get(reply.file.ticket).path), { bom: true, columns: true });
	}
}
