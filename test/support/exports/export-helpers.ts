/** Helpers for export tests: record a session with many kinds of fault, and export it to bytes or text. */
import { readFileSync, writeFileSync } from "node:fs";
import {
	type ExportFormat,
	type ExportOptions,
	type ExportSource,
	exportSession,
} from "../../../src/main/export/export.ts";
import { openSession, type Session } from "../../../src/main/session-store/reader.ts";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import { eventSchema } from "../../../src/shared/events/event-schema.ts";
import { completedRunCodes, runCli } from "../hosts/command-line.ts";
import type { TempFolder } from "../temp-folder.ts";

/** Faults that every export format must represent. */
const faultCommands = [
	"400ms crash web-3",
	"500ms partition {crowd balancer web-1 web-2} {web-4 web-5}",
	"600ms heal all",
	"650ms cut balancer -> web-1",
	"700ms heal all",
	"720ms pause web-2",
	"760ms resume web-2",
	"800ms restart web-3",
	"850ms clog balancer web-5",
	"880ms clock web-4 +20ms",
];

/** Test files that share a process share one recording. */
let faultySessionBytes: Uint8Array | undefined;

/**
 * Records one second of the front-door lab with faults, and adds two notes: one on the first crash, one on no event.
 */
export async function recordFaultySession(folder: TempFolder, name = "trouble.quorate"): Promise<string> {
	const path = folder.file(name);
	if (faultySessionBytes === undefined) {
		await recordWithFaults(path);
		faultySessionBytes = readFileSync(path);
	} else writeFileSync(path, faultySessionBytes);
	return path;
}

async function recordWithFaults(path: string): Promise<void> {
	const scenarioArgs = faultCommands.flatMap((line) => ["--at", line]);
	const run = await runCli([
		"run",
		"front-door",
		"--executor",
		"inline",
		"--until",
		"1s",
		"--save",
		path,
		"--set",
		"ratePerSecond=120",
		...scenarioArgs,
	]);
	if (!completedRunCodes.includes(run.code ?? -1)) throw new Error(run.err);
	const writer = SessionWriter.open(path);
	try {
		writer.annotations.addNote({
			branch: 0,
			eventIndex: firstCrashIndex(path),
			wallMs: 0,
			text: "Here it <breaks> & nobody notices.",
		});
		writer.annotations.addNote({ branch: 0, eventIndex: -1, wallMs: 0, text: "A remark about nothing in particular." });
	} finally {
		writer.close();
	}
}

function firstCrashIndex(path: string): number {
	const session = openSession(path);
	try {
		for (const { index, words, start } of session.events())
			if (words[start] === eventSchema.nodeCrashed.id) return index;
		throw new Error("nothing crashed");
	} finally {
		session.close();
	}
}

export async function exportBytes(
	source: ExportSource,
	format: ExportFormat,
	options: ExportOptions = {},
): Promise<Buffer> {
	const chunks: Uint8Array[] = [];
	await exportSession(source, format, { write: (bytes) => void chunks.push(bytes) }, options);
	return Buffer.concat(chunks);
}

export async function exportText(
	source: ExportSource,
	format: ExportFormat,
	options: ExportOptions = {},
): Promise<string> {
	return (await exportBytes(source, format, options)).toString("utf8");
}

export async function withSession<Result>(path: string, use: (session: Session) => Promise<Result>): Promise<Result> {
	const session = openSession(path);
	try {
		return await use(session);
	} finally {
		session.close();
	}
}

export interface JsonlEvent {
	readonly index: number;
	readonly atUs: number;
	readonly node: string | null;
	readonly kind: string;
	readonly lamport: number;
	readonly fields: { readonly [field: string]: string | number | null };
	readonly body?: unknown;
}

/** Returns all events from the lossless JSONL export, without its header line. Other formats are compared with this. */
export async function exportEvents(source: ExportSource, options: ExportOptions = {}): Promise<readonly JsonlEvent[]> {
	const [, ...lines] = (await exportText(source, "jsonl", options)).trimEnd().split("\n");
	return lines.map((line) => JSON.parse(line) as JsonlEvent);
}
