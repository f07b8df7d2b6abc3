/** A learner's record as the body of the platform's copy: a checksum, and a progress file in zstd and base64. */
import { constants, zstdCompressSync, zstdDecompressSync } from "node:zlib";
import type { CallReply } from "../../../../contract/calls.ts";
import { progressLimits } from "../../../../contract/progress-calls.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import { isProgramAction, type LessonAction } from "../../../../teaching/lesson/progress/action-log.ts";
import { bodyCharsMax, type UnreadableCopy } from "../../../../teaching/platform/copy-text.ts";
import { shortHash } from "../format-1.ts";
import { allLogs, type LearnerRecord, type LessonLogs } from "../learner-record.ts";
import { type LogEntry, withoutOldCode } from "../log-entries.ts";
import { encodeProgressFile, parseProgressFile } from "../progress-file.ts";

const compression = { params: { [constants.ZSTD_c_compressionLevel]: 9 } };
/** Without these, a lesson would no longer be finished, or would seem to have new steps. */
const outlineKinds: readonly LessonAction["kind"][] = ["next", "finish", "repeat", "restore", "pin"];

function encode(record: LearnerRecord): string {
	const compressed = zstdCompressSync(encodeProgressFile(record, { isIndented: false }), compression);
	const base64 = Buffer.from(compressed).toString("base64");
	return `${shortHash(base64)}:${base64}`;
}

const mapLogs = (logs: LessonLogs, change: (entries: readonly LogEntry[]) => readonly LogEntry[]): LessonLogs =>
	logs.map(({ lesson, entries }) => ({ lesson, entries: change(entries) }));

function withOnlyCurrentCode(record: LearnerRecord): LearnerRecord {
	const trim = (logs: LessonLogs): LessonLogs => mapLogs(logs, (entries) => withoutOldCode(entries, 1));
	const works = record.works.map((work) => ({ ...work, lessons: trim(work.lessons) }));
	return { ...record, lessons: trim(record.lessons), works };
}

function toOutlineIfFinished(entries: readonly LogEntry[]): readonly LogEntry[] {
	const lastEnd = entries.findLast(({ action }) => action.kind === "finish" || action.kind === "repeat");
	if (lastEnd?.action.kind !== "finish") return entries;
	return entries.filter(({ action }) => isProgramAction(action) || outlineKinds.includes(action.kind));
}

/** Leaves out as little as it can, and never an assignment's answers or current code. */
export function encodeCopyBody(record: LearnerRecord): CallReply<"progress.encodeCopy"> {
	if (record.works.length === 0 && allLogs(record).length === 0) return { body: "", omitted: "nothing" };
	const whole = encode(record);
	if (whole.length <= bodyCharsMax) return { body: whole, omitted: "nothing" };
	const trimmed = withOnlyCurrentCode(record);
	const withoutVersions = encode(trimmed);
	if (withoutVersions.length <= bodyCharsMax) return { body: withoutVersions, omitted: "earlierCode" };
	const smallest = encode({ ...trimmed, lessons: mapLogs(trimmed.lessons, toOutlineIfFinished) });
	return { body: smallest.length <= bodyCharsMax ? smallest : null, omitted: "finishedPractice" };
}

export function decodeCopyBody(body: string): LearnerRecord | UnreadableCopy {
	const [checksum, base64 = ""] = body.split(":");
	if (checksum !== shortHash(base64)) return "damaged";
	let bytes: Uint8Array;
	try {
		bytes = zstdDecompressSync(Buffer.from(base64, "base64"), { maxOutputLength: progressLimits.fileBytes });
	} catch {
		return "damaged";
	}
	try {
		const file = parseProgressFile(new TextDecoder().decode(bytes), { name: "the platform's copy" });
		return file.version === 1 ? "damaged" : file;
	} catch (error) {
		if (!(error instanceof QuorateError)) throw error;
		return error.code === "session-unsupported" ? "newer" : "damaged";
	}
}
