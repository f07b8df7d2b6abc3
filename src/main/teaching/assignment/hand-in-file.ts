/**
 * Opens a hand-in, the session file that a student submits. Damage, tampering and unsupported versions are returned as
 * flags (warnings for the teacher). The "seal" is the file's checksum of its answers. Simulates nothing.
 */
import { statSync } from "node:fs";
import type { JsonValue } from "../../../shared/encoding/canonical-json.ts";
import { errorSentences, QuorateError } from "../../../shared/errors.ts";
import { describeNewerFormat, type FormatLimit, updateAdvice } from "../../../shared/newer-format.ts";
import type { DamagedPart } from "../../../shared/session/session.ts";
import { recogniseDatabase } from "../../../shared/text/file-kind.ts";
import { type HandIn, handInField, handInSchema, handInVersion } from "../../../teaching/assignment/hand-in.ts";
import type { Flag } from "../../../teaching/assignment/marked-hand-in.ts";
import { FileError } from "../../files/file-error.ts";
import { readHead } from "../../files/text-file.ts";
import { openSession, type Session } from "../../session-store/reader.ts";
import { sessionFormatLimit } from "../../session-store/schema.ts";

export interface OpenedHandIn {
	readonly session: Session | null;
	/** The student's identity and answers; null if they are missing or unreadable. */
	readonly handIn: HandIn | null;
	readonly flags: readonly Flag[];
}

/** Byte offsets of SQLite header fields: https://www.sqlite.org/fileformat2.html#the_database_header */
const pageSizeOffset = 16;
const pageCountOffset = 28;
const versionOffset = 60;
const headerBytes = 100;

interface FileHeader {
	/** Session format version. */
	readonly format: number;
	/** False if the file is shorter than its header declares. */
	readonly isComplete: boolean;
}

/** @returns null if the file is not a Quorate session */
function readFileHeader(path: string): FileHeader | null {
	const header = readHead(path);
	if (header.length < headerBytes || recogniseDatabase(header) !== "session") return null;
	return {
		format: header.readInt32BE(versionOffset),
		isComplete: statSync(path).size >= header.readUInt16BE(pageSizeOffset) * header.readUInt32BE(pageCountOffset),
	};
}

function newerVersionFlag(subject: string, version: number, limit: FormatLimit): Flag {
	return { kind: "version", reason: `Not marked: ${subject} ${describeNewerFormat(version, limit)}. ${updateAdvice}` };
}

function incompleteFlag(reason: string, anonymousReason = reason): Flag {
	return { kind: "incomplete", reason, anonymousReason };
}

function errorFlag(error: QuorateError): Flag {
	const join = (message: string, advice = ""): string => errorSentences({ message, kept: "", advice }).join(". ");
	if (!(error instanceof FileError))
		return incompleteFlag(join(error.message, error.advice), "This file cannot be opened.");
	// Files with the same content share one result, so it must not name any of them.
	const { predicate, advice } = error.problem;
	return incompleteFlag(join(`This file ${predicate}`, advice));
}

const damageFlags: { readonly [part in DamagedPart]: Flag } = {
	end: incompleteFlag("The end of the file is missing. Ask for the file again."),
	pages: incompleteFlag("The file is damaged. Ask for the file again."),
	events: {
		kind: "events",
		reason: "Events in the file were changed after the run: they do not match their checksums.",
	},
	commands: {
		kind: "commands",
		reason: "Commands in the file were changed after the run: they do not match their checksums.",
	},
	annotations: {
		kind: "seal",
		reason: "The answers do not match the seal of the file: something was changed after it was handed in.",
	},
};

const partsBySeverity: readonly DamagedPart[] = ["end", "pages", "events", "commands", "annotations"];

/** Flags the most severe damage in the session, if any. */
export function flagDamage({ damage }: Session): readonly Flag[] {
	const worstPart = partsBySeverity.find((part) => damage?.parts.has(part));
	return worstPart === undefined ? [] : [damageFlags[worstPart]];
}

/** Reports a bad file as flags instead of throwing, so that it cannot abort marking the class. */
export function openHandIn(path: string): OpenedHandIn {
	let session: Session | undefined;
	try {
		const header = readFileHeader(path);
		if (header !== null && header.format > sessionFormatLimit.versionMax)
			return { session: null, handIn: null, flags: [newerVersionFlag("this file", header.format, sessionFormatLimit)] };
		if (header?.isComplete === false) return { session: null, handIn: null, flags: [damageFlags.end] };
		session = openSession(path, { damaged: "prefix" });
		return {
			session,
			...parseHandIn(
				session.damage === null ? session.field(handInField) : session.unsealedField(handInField),
				flagDamage(session),
			),
		};
	} catch (error) {
		session?.close();
		if (!(error instanceof QuorateError) || error.code === "internal") throw error;
		return { session: null, handIn: null, flags: [errorFlag(error)] };
	}
}

function parseHandIn(value: JsonValue | undefined, flags: readonly Flag[]): Pick<OpenedHandIn, "handIn" | "flags"> {
	const { version, quorate } = (value ?? {}) as { readonly version?: unknown; readonly quorate?: unknown };
	if (typeof version === "number" && version > handInVersion) {
		const limit = { name: "hand-in format", versionMax: handInVersion };
		const flag = newerVersionFlag(`this file from Quorate ${String(quorate)}`, version, limit);
		return { handIn: null, flags: [flag, ...flags] };
	}
	const parsed = handInSchema.safeParse(value);
	if (parsed.success) return { handIn: parsed.data, flags };
	if (flags.length > 0) return { handIn: null, flags };
	const reason =
		value === undefined
			? "This session was not handed in for an assignment. Ask for the file from “Save the file to hand in…”."
			: "The answers in the file cannot be read.";
	return { handIn: null, flags: [{ kind: value === undefined ? "assignment" : "seal", reason }] };
}
