/** Opens the file of a hand-in and says what is wrong with it, each thing with its own reason. Runs nothing. */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { type HandIn, handInField, handInSchema, handInVersion } from "../../shared/assignment/hand-in.ts";
import type { Flag } from "../../shared/assignment/marked-hand-in.ts";
import type { JsonValue } from "../../shared/canonical-json.ts";
import { errorSentences, QuorateError } from "../../shared/errors.ts";
import type { DamagedPart } from "../../shared/session.ts";
import { openSession, type Session } from "../session-store/reader.ts";
import { applicationId, schemaVersion } from "../session-store/schema.ts";

export interface OpenedHandIn {
	readonly session: Session | null;
	readonly handIn: HandIn | null;
	readonly flags: readonly Flag[];
}

/** Where the header of an SQLite file has its numbers: https://www.sqlite.org/fileformat2.html#the_database_header */
const [pageBytesAt, pagesAt, versionAt, applicationAt, headerBytes] = [16, 28, 60, 68, 100];

interface FileHead {
	/** Version of its format. */
	readonly format: number;
	/** As long as it was written. */
	readonly isWhole: boolean;
}

/** @returns null when it is no session of any version */
function headOf(path: string): FileHead | null {
	const header = Buffer.alloc(headerBytes);
	const file = openSync(path, "r");
	try {
		if (readSync(file, header, 0, headerBytes, 0) < headerBytes || header.readInt32BE(applicationAt) !== applicationId) return null;
		return { format: header.readInt32BE(versionAt), isWhole: fstatSync(file).size >= header.readUInt16BE(pageBytesAt) * header.readUInt32BE(pagesAt) };
	} finally {
		closeSync(file);
	}
}

function newerVersion(made: string): Flag {
	return { kind: "version", reason: `Not marked: made with ${made}. This version of Quorate cannot run it again.` };
}

const reasons: { readonly [part in DamagedPart]: Flag } = {
	end: { kind: "incomplete", reason: "The end of the file is missing. Ask for the file again." },
	pages: { kind: "incomplete", reason: "The file is damaged. Ask for the file again." },
	events: { kind: "events", reason: "Events in the file were changed after the run: they do not match their checksums." },
	commands: { kind: "commands", reason: "Commands in the file were changed after the run: they do not match their checksums." },
	annotations: { kind: "seal", reason: "The answers do not match the seal of the file: something was changed after it was handed in." },
};

const partsByGravity: readonly DamagedPart[] = ["end", "pages", "events", "commands", "annotations"];

/** The worst that was changed in the file since it was written. */
export function damageOf({ damage }: Session): readonly Flag[] {
	const first = partsByGravity.find((part) => damage?.parts.has(part));
	return first === undefined ? [] : [reasons[first]];
}

/** Never throws for what a file holds: one bad file stops nothing. */
export function openHandIn(path: string): OpenedHandIn {
	let session: Session | undefined;
	try {
		const head = headOf(path);
		if (head !== null && head.format > schemaVersion)
			return { session: null, handIn: null, flags: [newerVersion(`a newer version of Quorate (session format ${head.format})`)] };
		if (head?.isWhole === false) return { session: null, handIn: null, flags: [reasons.end] };
		session = openSession(path, { damaged: "prefix" });
		return { session, ...contentOf(session.damage === null ? session.field(handInField) : session.unsealedField(handInField), damageOf(session)) };
	} catch (error) {
		session?.close();
		if (!(error instanceof QuorateError) || error.code === "internal") throw error;
		const said = errorSentences({ message: error.message.replace(`${path} is `, "This file is "), kept: "", advice: error.advice }).join(". ");
		return { session: null, handIn: null, flags: [{ kind: "incomplete", reason: said }] };
	}
}

function contentOf(value: JsonValue | undefined, flags: readonly Flag[]): Pick<OpenedHandIn, "handIn" | "flags"> {
	const { version, quorate } = (value ?? {}) as { readonly version?: unknown; readonly quorate?: unknown };
	if (typeof version === "number" && version > handInVersion) return { handIn: null, flags: [newerVersion(`Quorate ${String(quorate)}`), ...flags] };
	const read = handInSchema.safeParse(value);
	if (read.success) return { handIn: read.data, flags };
	if (flags.length > 0) return { handIn: null, flags };
	const reason =
		value === undefined
			? "This session was not handed in for an assignment. Ask for the file that “Hand in” saves."
			: "The answers in the file cannot be read.";
	return { handIn: null, flags: [{ kind: value === undefined ? "assignment" : "seal", reason }] };
}
