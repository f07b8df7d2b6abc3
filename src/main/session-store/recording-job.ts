/**
 * The file side of a recording: compresses and writes blocks, and commits periodically. Used by both the recorder
 * thread and the direct recorder.
 */

import { QuorateError } from "../../shared/errors.ts";
import type { NoteChange } from "../../shared/session/session.ts";
import { packRecords } from "./compression.ts";
import type { BlockInput, CommandToRecord, RecordingEnd, RecordingTarget } from "./recording.ts";
import { translateError } from "./session-errors.ts";
import { SessionWriter } from "./writer.ts";

/** Longest time that written data stays uncommitted. */
export const commitEveryMs = 500;
const commitBlocksMax = 256;
const commitBytesMax = 16_777_216;

function openTarget(target: RecordingTarget): { readonly writer: SessionWriter; readonly branch: number } {
	if (target.kind === "create") return { writer: SessionWriter.create(target.path, target.session, target), branch: 0 };
	const writer = SessionWriter.open(target.path, { bytesMax: target.bytesMax });
	try {
		if (target.kind !== "fork") return { writer, branch: target.branch };
		const branch = writer.createBranch(target.branch);
		// No event count can show that a branch without events is in the file, so it must be there from the start.
		if (target.branch.forkIndex === 0) writer.commit();
		return { writer, branch };
	} catch (error) {
		writer.close();
		throw error;
	}
}

export function asQuorateError(error: unknown, path: string): QuorateError {
	const translated = translateError(error, path);
	if (translated instanceof QuorateError) return translated;
	const unexpected = new QuorateError("internal", `${path} could not be written: ${translated.message}`);
	if (translated.stack !== undefined) unexpected.stack = translated.stack;
	return unexpected;
}

export class RecordingJob {
	readonly branch: number;
	readonly writer: SessionWriter;
	readonly #nowMs: () => number;
	#dirtySinceMs = -1;
	#uncommittedBlocks = 0;
	#uncommittedBytes = 0;

	/** @param nowMs a wall clock, used only to schedule commits */
	constructor(target: RecordingTarget, nowMs: () => number) {
		const { writer, branch } = openTarget(target);
		this.writer = writer;
		this.branch = branch;
		this.#nowMs = nowMs;
		// A new branch is not in the file until its first commit.
		if (target.kind === "fork") this.#markDirty();
	}

	block(input: BlockInput): void {
		const { selection, ...rest } = input;
		const parts = packRecords(selection);
		this.writer.writeBlock(this.branch, { ...rest, storedCount: selection.storedCount, parts });
		this.#markDirty();
		this.#uncommittedBlocks++;
		for (const part of parts) this.#uncommittedBytes += part.records.length;
		this.commitIfDue();
	}

	/** Whether there are uncommitted changes. */
	get isDirty(): boolean {
		return this.#dirtySinceMs >= 0;
	}

	command(command: CommandToRecord): void {
		this.writer.writeCommand(this.branch, command);
		this.#markDirty();
	}

	note(note: NoteChange): void {
		this.writer.annotations.changeNote(note);
		this.#markDirty();
	}

	commitIfDue(): void {
		if (!this.isDirty) return;
		const isDue =
			this.#nowMs() - this.#dirtySinceMs >= commitEveryMs ||
			this.#uncommittedBlocks >= commitBlocksMax ||
			this.#uncommittedBytes >= commitBytesMax;
		if (isDue) this.commit();
	}

	commit(): void {
		this.writer.commit();
		this.#dirtySinceMs = this.writer.isCommitted ? -1 : this.#nowMs();
		this.#uncommittedBlocks = 0;
		this.#uncommittedBytes = 0;
	}

	/** @throws QuorateError as SessionWriter.moveTo does */
	moveTo(path: string): void {
		this.commit();
		this.writer.moveTo(path);
	}

	get committedEvents(): number {
		return this.writer.isCommitted ? this.writer.eventCount(this.branch) : 0;
	}

	close(end: RecordingEnd | undefined): void {
		try {
			if (end !== undefined) this.writer.setHead(this.branch, end);
		} finally {
			this.writer.close();
		}
	}

	#markDirty(): void {
		if (this.#dirtySinceMs < 0) this.#dirtySinceMs = this.#nowMs();
	}
}
