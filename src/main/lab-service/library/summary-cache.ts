/** Caches the session summaries of the library list by file size and modification time. */

import type { CallReply } from "../../../contract/calls.ts";
import type { ErrorCode, SerialisedError } from "../../../shared/errors.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { SearchedNote } from "../../log-queries/summaries.ts";
import type { LibraryEntry } from "./library.ts";

type SessionView = CallReply<"sessions.list">["sessions"][number];
type Summary = Pick<SessionView, "content" | "problem"> & { readonly notes: readonly SearchedNote[] };

const noThumbnail: NonNullable<SessionView["content"]>["thumbnail"] = {
	nodes: [],
	links: [],
	frames: [],
	slots: [],
	untilUs: 0,
	counts: [],
	marks: [],
	marksOmitted: 0,
};
const cacheSizeMax = 10_000;
const permanentErrors: ReadonlySet<ErrorCode> = new Set(["session-damaged", "session-unsupported"]);
/** Limits concurrent reads, so that a large library cannot fill the reader's queue. */
const concurrentReadsMax = 16;

export class SummaryCache {
	readonly #reader: ReaderClient;
	readonly #errorView: (error: unknown) => SerialisedError;
	readonly #cache = new Map<string, { readonly stamp: string; readonly summary: Summary }>();
	#activeReads = 0;
	readonly #queue: (() => void)[] = [];

	constructor(reader: ReaderClient, errorView: (error: unknown) => SerialisedError) {
		this.#reader = reader;
		this.#errorView = errorView;
	}

	/** Reads in progress or queued. */
	get pendingCount(): number {
		return this.#activeReads + this.#queue.length;
	}

	async get(
		entry: LibraryEntry,
		path: string,
		{ isLive, hasThumbnail }: { readonly isLive: boolean; readonly hasThumbnail: boolean },
	): Promise<SessionView> {
		const { content, problem } = await this.summaryOf(entry, path, isLive);
		return {
			...entry,
			isLive,
			content: content === null || hasThumbnail ? content : { ...content, thumbnail: noThumbnail },
			problem,
		};
	}

	/** With the texts of its notes, which a list leaves out. */
	async summaryOf({ bytes, changedMs }: LibraryEntry, path: string, isLive: boolean): Promise<Summary> {
		const stamp = `${bytes} ${changedMs}`;
		const cached = this.#cache.get(path);
		if (cached !== undefined && cached.stamp === stamp && !isLive) return cached.summary;
		const summary = await this.#read(path);
		this.#cache.delete(path);
		// Cache only errors caused by the file's content; I/O and lock errors may be transient.
		if (summary.problem === null || permanentErrors.has(summary.problem.code))
			this.#cache.set(path, { stamp, summary });
		for (const oldest of this.#cache.keys()) {
			if (this.#cache.size <= cacheSizeMax) break;
			this.#cache.delete(oldest);
		}
		return summary;
	}

	async #read(path: string): Promise<Summary> {
		while (this.#activeReads >= concurrentReadsMax) await new Promise<void>((resolve) => this.#queue.push(resolve));
		this.#activeReads++;
		try {
			return await this.#reader.query("summary", { path });
		} catch (error) {
			return { content: null, problem: this.#errorView(error), notes: [] };
		} finally {
			this.#activeReads--;
			this.#queue.shift()?.();
		}
	}
}
