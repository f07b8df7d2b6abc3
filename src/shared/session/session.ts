/**
 * Types and limits for the contents of a session: header, branches, commands and notes. The file layout belongs to the
 * store (docs/reference/session-format.md); this module must not depend on SQLite, files or threads.
 */

import type { CheckResult } from "../check/result.ts";
import type { JsonValue } from "../encoding/canonical-json.ts";
import { type CommandOrigin, type EventKind, eventKinds, eventSchema } from "../events/event-schema.ts";
import type { Curve } from "../view/curve.ts";

/**
 * File format version. Add a version when an older program could not read a new file. Version 3 adds WebAssembly
 * modules, 4 `skip` commands, 5 spares, and 6 attachments.
 */
export const sessionFormatVersion = 6;
export const moduleSessionFormatVersion = 3;
export const attachmentSessionFormatVersion = 6;

/**
 * How much of the log is stored. The digest covers every event in all three.
 * - `full`: every record with its body.
 * - `messages`: faults, commands, messages (bodies too), spans, log lines, measures, answers and disk
 *   failures; without timers, CPU work and disk traffic.
 * - `summary`: faults and commands only.
 */
export const sessionDetails = ["full", "messages", "summary"] as const;
export type SessionDetail = (typeof sessionDetails)[number];

const omittedAtMessagesDetail: ReadonlySet<EventKind> = new Set<EventKind>([
	"timerFired",
	"computeFinished",
	"diskWritten",
	"diskSynced",
	"diskRead",
]);

function isStored(kind: EventKind, detail: SessionDetail): boolean {
	switch (detail) {
		case "full":
			return true;
		case "messages":
			return !omittedAtMessagesDetail.has(kind);
		case "summary":
			return eventSchema[kind].class === "control";
	}
}

/** Lookup table by kind id: 1 if the kind is stored at this detail level. */
export function storedKinds(detail: SessionDetail): Uint8Array {
	const stored = new Uint8Array(256);
	for (const kind of eventKinds) if (isStored(kind, detail)) stored[eventSchema[kind].id] = 1;
	return stored;
}

/** Identifies a run and how it was produced. Written once, when the session is created. */
export interface SessionHeader {
	/** Format version at recording time. An older file is upgraded when it is written to. */
	readonly formatVersion: number;
	/** Version of the kernel. */
	readonly engineVersion: number;
	/** Version of each service that the run uses, and of each of their invariants that is above 1. */
	readonly serviceVersions: { readonly [service: string]: number };
	readonly eventSchemaVersion: number;
	readonly labId: string;
	readonly labVersion: number;
	readonly seed: number;
	readonly detail: SessionDetail;
	/** Informational; the executor does not affect the events. */
	readonly executor: "inline" | "threads";
	/** Initial input of the digest chain. */
	readonly digestHeader: string;
	/** File creation time in Unix milliseconds; 0 if unknown. */
	readonly createdMs: number;
}

/** A command that the kernel processed, whether applied or refused. */
export interface RecordedCommand {
	/** The `commandSequence` of its events; ascending within a branch. */
	readonly sequence: number;
	/** The simulation time at which it took effect. */
	readonly atUs: number;
	/** `lab` commands come from the scenario in the plan. Others must be reissued to reproduce the run. */
	readonly origin: CommandOrigin;
	/** Canonical line of the command grammar. */
	readonly line: string;
}

/**
 * The outcome of a check, with its evidence. Read it with `readStoredResult`, because older sessions have only `ok`.
 */
export interface RecordedCheckResult {
	readonly id: string;
	/** True only for `passed`. */
	readonly ok: boolean;
	readonly result?: CheckResult;
	readonly [detail: string]: JsonValue;
}

/** How far a branch has been recorded. */
export interface SessionHead {
	/** Also the index of the next event. */
	readonly eventCount: number;
	/** Simulation time that the run has reached; not before its last event. */
	readonly untilUs: number;
	/** Digest chain after `eventCount` events: 32 bytes. */
	readonly digest: Uint8Array;
	/** False if the recording was interrupted or is still in progress. */
	readonly finished: boolean;
	/** Results of the checks. */
	readonly verdicts: readonly RecordedCheckResult[];
}

export interface SessionBranch {
	/** 0 is the main branch. */
	readonly branch: number;
	/** -1 for the main branch. */
	readonly parent: number;
	/** Number of events shared with the parent, which is also the index of the first event after the branch point. */
	readonly forkIndex: number;
	/** Simulation time of the branch point. */
	readonly forkUs: number;
	readonly name: string;
	readonly head: SessionHead;
}

/** The time that a note is about. */
export interface NotePin {
	readonly atUs: number;
	/** -1 for none. */
	readonly node: number;
}

/** A user's note, attached to an event or to none (`eventIndex` -1). */
export interface SessionNote {
	readonly id: number;
	readonly branch: number;
	readonly eventIndex: number;
	readonly wallMs: number;
	readonly text: string;
	/** Stored as a field, so that releases without pins still show the text. */
	readonly pin?: NotePin | undefined;
	/** What the note comments on. Stored as a field too. */
	readonly curve?: Curve | undefined;
}

/** Adds, changes or removes a note. The note is identified by its content, because ids are only assigned in the file. */
export interface NoteChange extends Omit<SessionNote, "id"> {
	/** Undefined adds the note; null removes it. */
	readonly newText?: string | null;
	/** With `newText`: moves the note, which detaches it from its event. */
	readonly newPin?: NotePin | undefined;
}

/** A user's answer to a question in the lab's guide. */
export interface SessionAnswer {
	readonly id: number;
	readonly branch: number;
	/** The event that the answer refers to, or -1. */
	readonly eventIndex: number;
	readonly wallMs: number;
	/** The question text at the time of answering. */
	readonly question: string;
	readonly answer: string;
}

/** A companion file in the lab's folder, such as the guide. */
export interface LabFile {
	/** Relative to the folder, `/`-separated. */
	readonly path: string;
	readonly content: Uint8Array;
}

export const guideFile = "guide.md";
/** Companion file that contains the title of the lesson from which a session was branched. */
export const lessonTitleFile = "lesson.txt";

/**
 * Key of an extension field of the session or one of its parts. Later versions store new data in such fields, so that
 * this version can preserve the data and include it in the seal (the file's integrity hash) without interpreting it.
 */
export interface SessionFieldKey {
	readonly subject: "session" | "run" | "branch" | "note" | "answer";
	/** Id of the branch, note or answer; 0 otherwise. */
	readonly of: number;
	readonly name: string;
}

/** The author of the session. */
export const personField: SessionFieldKey = { subject: "session", of: 0, name: "person" };

/**
 * `annotations`: headers, check results, notes, answers, fields and files, which are covered by the seal but not by the
 * event digest.
 */
export type DamagedPart = "end" | "pages" | "events" | "commands" | "annotations";

/** Describes the damage to a session and how much of it can be trusted. */
export interface SessionDamage {
	/** One user-facing sentence per problem; never empty. */
	readonly reasons: readonly string[];
	readonly parts: ReadonlySet<DamagedPart>;
	/** For each readable branch, the length of the intact prefix of its events. */
	readonly readableEvents: ReadonlyMap<number, number>;
}

/** Size limits of a session file, enforced on both reading and writing. */
export const sessionLimits = {
	headerBytes: 65_536,
	labBytes: 8_388_608,
	planBytes: 67_108_864,
	verdictBytes: 16_777_216,
	runs: 1_024,
	branches: 4_096,
	nameBytes: 1_024,
	/** Per branch, at 1,024 events each: about four billion events. */
	blocks: 4_194_304,
	/** Target uncompressed size of a stored part; exceeded only by a single larger record. */
	partBytesWanted: 4_194_304,
	partBytes: 67_108_864,
	partsPerBlock: 1_024,
	commands: 4_000_000,
	lineBytes: 1_048_576,
	notes: 100_000,
	noteBytes: 65_536,
	/** Per run. */
	labFiles: 256,
	labFileBytes: 16_777_216,
	fields: 100_000,
	fieldBytes: 1_048_576,
} as const;
