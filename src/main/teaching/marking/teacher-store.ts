/**
 * SQLite store of the teacher's input for one assignment: marks (points and a comment for one answer in one attempt, a
 * submitted file) and decisions (rules, extensions, overridden totals and the authors of files). Both are append-only, so no entered
 * value is ever erased. Only undoing a merge removes rows, those that came from the merged file.
 */

import { randomBytes } from "node:crypto";
import { type Infer, z } from "../../../shared/encoding/schema.ts";
import { applicationIds } from "../../../shared/text/file-kind.ts";
import { mergeEdit } from "../../../teaching/marking/concurrent-edits.ts";
import { extendIndex } from "../../../teaching/marking/criteria.ts";
import { type SharedChange, sharedChanges } from "../../../teaching/marking/merge/shared-marks.ts";
import {
	type CriteriaIndex,
	criteriaIndex,
	type Decision,
	decision,
	inheritedClass,
	type MarkEdit,
	type MarkTarget,
	markingLimits,
	markValue,
	roster,
	type TeacherMark,
	teacherMark,
} from "../../../teaching/marking/records.ts";
import { type DecisionOf, decisionsOf } from "../../../teaching/marking/rules.ts";
import type { Database, Row } from "../../database/database.ts";
import { type DatabaseFormat, TransactionalDatabase } from "../../database/transactional-database.ts";

const format: DatabaseFormat = {
	applicationId: applicationIds.marksDatabase,
	migrations: [
		`CREATE TABLE marks (id INTEGER PRIMARY KEY, attempt TEXT NOT NULL, question TEXT NOT NULL, revision TEXT NOT NULL UNIQUE, json TEXT NOT NULL) STRICT;
		CREATE INDEX marks_by_answer ON marks (attempt, question);
		CREATE TABLE decisions (id INTEGER PRIMARY KEY, json TEXT NOT NULL) STRICT;
		CREATE TABLE entries (id INTEGER PRIMARY KEY, topic TEXT NOT NULL, name TEXT NOT NULL, json TEXT NOT NULL, UNIQUE (topic, name)) STRICT;`,
		// Marks formats 3 to 9 change only the JSON values. A new version makes earlier releases refuse the file as newer.
		...Array.from({ length: 7 }, () => "SELECT 1"),
	],
	versionName: "marks format",
	// Format 1 had no database.
	firstVersion: 2,
	subject: "Your marking",
	folderName: "its folder",
	recoveryAdvice:
		"Restore it from a backup. Or move it away and mark again: points and comments in a texts.csv are read again.",
};

const points = z.number().nullable();

/** What it takes to undo a merge. */
const storedMerge = z.strictObject({
	/** `before` and `after` ignore the key's revisions. */
	key: z.strictObject({ beforeId: z.string(), before: z.string(), after: z.string() }),
	marks: z.array(z.strictObject({ before: markValue, after: teacherMark })),
	/** The range of the rows that it added. */
	decisions: z.strictObject({ afterId: z.int(), lastId: z.int() }),
	roster: z.strictObject({ scope: z.string(), before: roster.nullable(), after: roster.nullable() }).nullable(),
	inherited: z.strictObject({ before: inheritedClass, after: inheritedClass }),
	history: z.strictObject({ before: sharedChanges, merged: sharedChanges }),
});
export type StoredMerge = Infer<typeof storedMerge>;

/** Value schemas of the key-value table `entries`, by topic. */
const topics = {
	/** The class list, by output folder, because classes can share an answer key and thus a database. */
	roster,
	/**
	 * By output folder: present if the folder has a texts.csv, the spreadsheet in which the teacher marks free-text
	 * answers.
	 */
	sheet: z.literal(true),
	/** The files of each download that the window has opened, by their path in its hand-in folder. */
	download: z.strictObject({ download: z.string(), path: z.string() }),
	/** By `lesson/question`. Earlier releases ignore it, and cannot read a key or marks that depend on it. */
	criteria: criteriaIndex,
	/** One entry: the teacher's input as it was last saved in a backup or merged. Earlier releases ignore it. */
	history: sharedChanges,
	/** One entry: the last merge, until it is undone. */
	merge: storedMerge,
	/** By revision: the marks of undone merges. A texts.csv that still shows one must not count as an edit. */
	retracted: teacherMark,
	/** One entry: on the command line, the class list and the late rule of a course in a merged file. */
	inherited: inheritedClass,
	/** By row of a texts.csv: the cells at the last import. */
	imported: markValue,
	/** By student: totals that Quorate wrote into gradebooks, and may therefore replace there. */
	exported: z.array(z.number()),
	/** By student: the times of the grade in the Moodle worksheets that Quorate has filled in. */
	worksheetTimes: z.array(z.string()),
	/**
	 * By student: the last total, the digest of the answer key that produced it (`key`), and the change from the total
	 * under the previous answer key.
	 */
	total: z.strictObject({
		key: z.string(),
		points,
		change: z.strictObject({ before: points, after: points }).nullable(),
	}),
} as const;
type Topic = keyof typeof topics;
type Entry<Name extends Topic> = Infer<(typeof topics)[Name]>;

const parseRow = <Schema extends z.ZodType>(schema: Schema, { json }: Row): Infer<Schema> =>
	schema.parse(JSON.parse(String(json))) as Infer<Schema>;

/** Typed access to the tables. Valid during one transaction. */
export class TeacherTables {
	readonly #database: Database;

	constructor(database: Database) {
		this.#database = database;
	}

	/** The latest revision for each answer, oldest first. */
	marks(): readonly TeacherMark[] {
		const rows = this.#database
			.prepare("SELECT json FROM marks WHERE id IN (SELECT max(id) FROM marks GROUP BY attempt, question) ORDER BY id")
			.all();
		return rows.map((row) => parseRow(teacherMark, row));
	}

	revision(revision: string): TeacherMark | undefined {
		const row = this.#database.prepare("SELECT json FROM marks WHERE revision = ?").get(revision);
		return row === undefined ? this.entries("retracted").get(revision) : parseRow(teacherMark, row);
	}

	latest({ attempt, question }: MarkTarget): TeacherMark | undefined {
		const row = this.#database
			.prepare("SELECT json FROM marks WHERE attempt = ? AND question = ? ORDER BY id DESC LIMIT 1")
			.get(attempt, question);
		return row && parseRow(teacherMark, row);
	}

	/**
	 * Merges an edit into the answer's latest mark, and appends the result as a new revision. @returns a description of
	 * each conflict with another writer
	 */
	edit(edit: MarkEdit): readonly string[] {
		const current = this.latest(edit.target)?.value ?? edit.before;
		const { value, conflicts } = mergeEdit(current, edit);
		if (JSON.stringify(value) !== JSON.stringify(current)) this.append({ target: edit.target, value });
		return conflicts;
	}

	/** Adds a revision, whatever the latest one is. */
	append({ target, value }: Omit<TeacherMark, "revision">): TeacherMark {
		const mark = teacherMark.parse({ target, value, revision: randomBytes(8).toString("hex") });
		this.#database
			.prepare("INSERT INTO marks (attempt, question, revision, json) VALUES (?, ?, ?, ?)")
			.run(target.attempt, target.question, mark.revision, JSON.stringify(mark));
		return mark;
	}

	/** Removes a revision, so that the one before it counts again. */
	retract(mark: TeacherMark): void {
		this.#database.prepare("DELETE FROM marks WHERE revision = ?").run(mark.revision);
		this.put("retracted", mark.revision, mark);
	}

	lastDecisionId(): number {
		return Number(this.#database.prepare("SELECT coalesce(max(id), 0) AS id FROM decisions").get()?.id);
	}

	removeDecisions({ afterId, lastId }: StoredMerge["decisions"]): void {
		this.#database.prepare("DELETE FROM decisions WHERE id > ? AND id <= ?").run(afterId, lastId);
	}

	history(): readonly SharedChange[] {
		return this.entries("history").get("") ?? [];
	}

	has(topic: Topic): boolean {
		return this.#database.prepare("SELECT 1 FROM entries WHERE topic = ?").get(topic) !== undefined;
	}

	criteria(): { readonly [question: string]: CriteriaIndex } {
		return Object.fromEntries(this.entries("criteria"));
	}

	/** Gives each new criterion of the question the next index. */
	indexCriteria(question: string, ids: readonly string[]): CriteriaIndex {
		const known = this.criteria()[question];
		const extended = extendIndex(known, ids);
		if (extended.ids.length !== known?.ids.length) this.put("criteria", question, extended);
		return extended;
	}

	#findTextConflicts({ question, id, text, before }: DecisionOf<"criterionText">): readonly string[] {
		if (!this.indexCriteria(question, [id]).ids.includes(id))
			return [`“${text}” was not added, because ${question} has had ${markingLimits.criteria} criteria.`];
		const texts = decisionsOf(this.decisions(), "criterionText");
		const current = texts.findLast((entry) => entry.question === question && entry.id === id)?.text ?? "";
		if (["", text, before].includes(current)) return [];
		return [`A criterion of ${question} was also reworded elsewhere. Your text replaces “${current}”.`];
	}

	decisions(): readonly Decision[] {
		return this.#database
			.prepare("SELECT json FROM decisions ORDER BY id")
			.all()
			.map((row) => parseRow(decision, row));
	}

	/** Stores a decision or a mark edit. @returns a description of each conflict with another writer */
	apply(change: Decision | MarkEdit): readonly string[] {
		if ("target" in change) return this.edit(change);
		const conflicts = change.kind === "criterionText" ? this.#findTextConflicts(change) : [];
		this.#database.prepare("INSERT INTO decisions (json) VALUES (?)").run(JSON.stringify(decision.parse(change)));
		return conflicts;
	}

	/** All key-value entries of a topic, oldest first. */
	entries<Name extends Topic>(topic: Name): ReadonlyMap<string, Entry<Name>> {
		const rows = this.#database.prepare("SELECT name, json FROM entries WHERE topic = ? ORDER BY id").all(topic);
		return new Map(rows.map((row) => [String(row.name), parseRow(topics[topic], row) as Entry<Name>]));
	}

	put<Name extends Topic>(topic: Name, name: string, entry: Entry<Name>): void {
		this.#database
			.prepare("REPLACE INTO entries (topic, name, json) VALUES (?, ?, ?)")
			.run(topic, name, JSON.stringify(entry));
	}

	remove(topic: Topic, name: string): void {
		this.#database.prepare("DELETE FROM entries WHERE topic = ? AND name = ?").run(topic, name);
	}
}

export class TeacherStore {
	readonly #database: TransactionalDatabase;

	constructor(path: string) {
		this.#database = new TransactionalDatabase(path, format);
	}

	get path(): string {
		return this.#database.path;
	}

	/** @returns undefined if nothing was ever saved */
	read<Result>(query: (tables: TeacherTables) => Result): Result | undefined {
		return this.#database.read((database) => query(new TeacherTables(database)));
	}

	/** Runs `change` in an exclusive transaction, which is durable when this returns. */
	write<Result>(change: (tables: TeacherTables) => Result): Result {
		return this.#database.write((database) => change(new TeacherTables(database)));
	}
}
