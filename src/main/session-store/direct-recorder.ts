/** Recorder that writes synchronously on the kernel's thread. */

import type { LogBlock } from "../../core/log-sink.ts";
import type { QuorateError } from "../../shared/errors.ts";
import type { NoteChange } from "../../shared/session/session.ts";
import {
	BlockSelector,
	type CommandToRecord,
	type RecordingEnd,
	type RecordingTarget,
	type SessionRecorder,
} from "./recording.ts";
import { asQuorateError, RecordingJob } from "./recording-job.ts";

export class DirectRecorder implements SessionRecorder {
	readonly branch: number;
	readonly #job: RecordingJob;
	readonly #selector: BlockSelector;
	#failure: QuorateError | null = null;
	#committedEvents = 0;
	#isClosed = false;

	/** @throws QuorateError as SessionWriter.create and SessionWriter.open do */
	constructor(target: RecordingTarget, nowMs: () => number = () => performance.now()) {
		this.#job = new RecordingJob(target, nowMs);
		this.branch = this.#job.branch;
		this.#selector = new BlockSelector(this.#job.writer.header.detail);
	}

	get path(): string {
		return this.#job.writer.path;
	}

	moveTo(path: string): void {
		this.#job.moveTo(path);
	}

	get failure(): QuorateError | null {
		return this.#failure;
	}

	get committedEvents(): number {
		return this.#committedEvents;
	}

	onBlock(block: LogBlock): void {
		this.#try(() => this.#job.block(this.#selector.input(block, this.#selector.select(block))));
	}

	onCommand(command: CommandToRecord): void {
		this.#try(() => this.#job.command(command));
	}

	onNote(note: NoteChange): void {
		this.#try(() => this.#job.note(note));
	}

	commit(): void {
		this.#try(() => this.#job.commit());
	}

	close(end?: RecordingEnd): void {
		if (this.#isClosed) return;
		this.#isClosed = true;
		const endUnlessFailed = this.#failure === null ? end : undefined;
		try {
			this.#job.close(endUnlessFailed);
		} catch (error) {
			this.#failure ??= asQuorateError(error, this.path);
		}
	}

	#try(action: () => void): void {
		if (this.#failure !== null || this.#isClosed) return;
		try {
			action();
			this.#committedEvents = Math.max(this.#committedEvents, this.#job.committedEvents);
		} catch (error) {
			this.#failure = asQuorateError(error, this.path);
		}
	}
}
