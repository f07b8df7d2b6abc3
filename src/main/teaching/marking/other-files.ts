/** Recognises a student's work in a received file that is not a hand-in, and reads the names in it. */
import { statSync } from "node:fs";
import { QuorateError } from "../../../shared/errors.ts";
import { fileKinds, recogniseFile } from "../../../shared/text/file-kind.ts";
import type { Author } from "../../../teaching/marking/names.ts";
import { markingLimits, type OtherWork, type ReceivedFile } from "../../../teaching/marking/records.ts";
import { Database, isSqliteError } from "../../database/database.ts";
import { readArchivedProgress } from "../progress/archive-file.ts";
import { convertFormat1 } from "../progress/format-1.ts";
import { parseProgressFile, readProgressFile } from "../progress/progress-file.ts";

type Content = ReceivedFile["content"];

/** A name in a student's progress. `assignment` is null for practice. */
type Signature = Author & { readonly assignment: string | null };

export interface OtherFile {
	readonly path: string;
	readonly name: string;
	/** The first bytes. */
	readonly head: Buffer;
}

const databaseBytesMax = 268_435_456;
const sourceNamePattern = /\.([cm]?js|ts|py|go|rs|wasm|ya?ml)(\.txt)?$/i;

export const notAHandIn: Content = {
	kind: "skipped",
	reason: "This file is not a hand-in.",
	otherWork: { form: "unknown", authors: [] },
};

function toContent(description: string, otherWork: OtherWork): Content {
	const reason = `This is ${description}, not a hand-in. Ask for the file from “Save the file to hand in…”.`;
	return { kind: "skipped", reason, otherWork };
}

/** @returns null if the file is not a readable progress file */
function readFileSignatures(file: OtherFile, { isArchive = false } = {}): readonly Signature[] | null {
	try {
		const progress = isArchive ? parseProgressFile(readArchivedProgress(file), file) : readProgressFile(file);
		const { works, people } = progress.version === 1 ? convertFormat1(progress, () => null) : progress;
		return [
			...works.map(({ student, assignment }) => ({ ...student, assignment })),
			...people.map((name) => ({ name, number: "", assignment: null })),
		];
	} catch (error) {
		if (error instanceof QuorateError) return null;
		throw error;
	}
}

/** A view or a computed column in a stranger's database could run without end. */
const hasPlainWorksTable = (database: Database): boolean =>
	database.prepare("PRAGMA table_list(works)").get()?.type === "table" &&
	database
		.prepare("PRAGMA table_xinfo(works)")
		.all()
		.every(({ hidden }) => hidden === 0);

/** @returns null if the database is damaged or too large */
function readDatabaseSignatures({ path }: OtherFile): readonly Signature[] | null {
	if (statSync(path).size > databaseBytesMax) return null;
	let database: Database | undefined;
	try {
		database = Database.open(path, "read");
		if (!hasPlainWorksTable(database)) return null;
		const toText = (cell: unknown): string => (typeof cell === "string" ? cell.slice(0, markingLimits.nameChars) : "");
		return database
			.prepare("SELECT name, number, assignment FROM works LIMIT ?")
			.all(markingLimits.students)
			.map((row) => ({ name: toText(row.name), number: toText(row.number), assignment: toText(row.assignment) }));
	} catch (error) {
		if (isSqliteError(error)) return null;
		throw error;
	} finally {
		database?.close();
	}
}

function describeProgress(signatures: readonly Signature[] | null, assignment: string): Content {
	if (signatures === null) return toContent("a progress file that cannot be read", { form: "progress", authors: [] });
	const own = signatures.filter((signature) => signature.assignment === assignment);
	const authors = (own.length > 0 ? own : signatures).map(({ name, number }) => ({ name, number }));
	const description = `a progress file ${own.length > 0 ? "with" : "without"} work on this assignment`;
	return toContent(description, { form: "progress", authors });
}

/** The reason names nobody, because anonymous marking shows it too. @param assignment the id of the one being marked */
export function describeOtherFile(file: OtherFile, assignment: string): Content {
	const { name, head } = file;
	const kind = recogniseFile(head);
	if (kind === "progressDatabase") return describeProgress(readDatabaseSignatures(file), assignment);
	if (kind === "archive") return describeProgress(readFileSignatures(file, { isArchive: true }), assignment);
	const namesFormat = kind === "progress";
	// An editor may have sorted the keys.
	const signatures = namesFormat || /\.json$/i.test(name) ? readFileSignatures(file) : null;
	if (namesFormat || signatures !== null) return describeProgress(signatures, assignment);
	if (!sourceNamePattern.test(name))
		return kind === null ? notAHandIn : toContent(fileKinds[kind].noun, { form: "unknown", authors: [] });
	return toContent(/\.ya?ml/i.test(name) ? "a lab or an answer sheet" : "a program", { form: "source", authors: [] });
}
