/**
 * Tampers with hand-in files, for tests of tamper detection: by editing the database, or by rewriting the file with a
 * valid seal.
 */
import { renameSync } from "node:fs";
import { blockEvents } from "../../../src/core/log-sink.ts";
import { Database } from "../../../src/main/database/database.ts";
import { packRecords } from "../../../src/main/session-store/compression.ts";
import { openSession } from "../../../src/main/session-store/reader.ts";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import type { JsonValue } from "../../../src/shared/encoding/canonical-json.ts";
import { recordLengthWord } from "../../../src/shared/events/event-record.ts";
import type { RecordedCommand, SessionHeader } from "../../../src/shared/session/session.ts";
import { handInField } from "../../../src/teaching/assignment/hand-in.ts";

/** Runs SQL on the file without updating its seal. */
export function edit(path: string, sql: string): void {
	const database = Database.open(path, "write");
	try {
		database.execute(sql);
	} finally {
		database.close();
	}
}

export interface Forgery {
	readonly header?: Partial<SessionHeader>;
	readonly commands?: (commands: readonly RecordedCommand[]) => readonly RecordedCommand[];
	/** Changes the records of a block. */
	readonly records?: (words: Int32Array, block: number) => void;
}

/** Rewrites the first run with the given changes and a valid seal. */
export function forge(path: string, { header = {}, commands = (all) => all, records = () => {} }: Forgery): void {
	const session = openSession(path);
	const target = `${path}.new`;
	const { plan: _, planText, labText, damage: __ } = session;
	const writer = SessionWriter.create(target, { header: { ...session.header, ...header }, planText, labText });
	for (const command of commands([...session.commands()])) writer.writeCommand(0, command);
	const events = [...session.events()];
	for (const { block, eventCount, fromUs, untilUs, digest } of session.blocks()) {
		const blockEventList = events.slice(block * blockEvents, block * blockEvents + eventCount);
		const words = Int32Array.from(
			blockEventList.flatMap((event) => [
				...event.words.subarray(event.start, event.start + (event.words[event.start + recordLengthWord] as number)),
			]),
		);
		records(words, block);
		const parts = packRecords({ words, wordCount: words.length, storedCount: eventCount, prefixed: false });
		writer.writeBlock(0, {
			block,
			eventCount,
			fromUs,
			untilUs,
			digest,
			complete: eventCount === blockEvents,
			storedCount: eventCount,
			parts,
		});
	}
	const { untilUs, finished, verdicts } = session.head();
	writer.setHead(0, { untilUs, finished, verdicts });
	writer.annotations.setField(handInField, session.field(handInField) as JsonValue);
	writer.close();
	session.close();
	renameSync(target, path);
}
