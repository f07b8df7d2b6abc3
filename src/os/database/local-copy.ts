/**
 * What a database server keeps on its disk: its log and what it has promised. Every change goes to the journal at once,
 * and output commit holds back the messages and facts that follow it.
 */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import type { FactValue } from "../../shared/fact.ts";
import { Journal } from "../common/journal/journal.ts";
import type { Layout } from "./config.ts";
import {
	commonLength,
	entriesDropped,
	type History,
	includes,
	journalFolder,
	type Position,
	type View,
} from "./fact-names.ts";
import type { Entry, Snapshot } from "./protocol.ts";
import { ShardLog } from "./shard-log.ts";

type Standing = {
	readonly view: View;
	/**
	 * The in-sync set that this primary has asked for, in place of that of `view`. The monitor may store it at any time,
	 * even after a restart of the primary, so writes wait for its members too.
	 */
	readonly proposed: readonly string[] | null;
	/** The drive's generation when the copy was last known to be whole. */
	readonly generation: number;
};

/** A crash can lose any record that is not synced. Entries that do not continue the log are then skipped. */
type JournalRecord = {
	readonly snapshot?: Snapshot;
	readonly log?: { readonly after: Position; readonly entries: readonly Entry[] };
	readonly standing?: Standing;
};

export class LocalCopy {
	readonly log: ShardLog;
	readonly #ctx: NodeContext;
	readonly #journal: Journal;
	readonly #generation: number;
	/** As JSON, by name. */
	readonly #published = new Map<string, string>();
	#standing: Standing;

	constructor(ctx: NodeContext, shard: string, layout: Layout) {
		this.#ctx = ctx;
		this.#journal = new Journal(ctx, journalFolder);
		this.#generation = required(ctx.drives[0], "the journal's drive").generation;
		this.log = new ShardLog(shard, layout);
		this.#standing = { view: layout.firstViewOf(shard), proposed: null, generation: 1 };
	}

	get view(): View {
		return this.#standing.view;
	}

	get proposed(): readonly string[] | null {
		return this.#standing.proposed;
	}

	/** Whether the disk was wiped, and the server has not caught up since. */
	get isBlank(): boolean {
		return this.#standing.generation !== this.#generation;
	}

	*load(): Task {
		for (const record of yield* this.#journal.load()) {
			const { snapshot, log, standing } = record as JournalRecord;
			if (snapshot !== undefined) this.log.install(snapshot);
			if (log !== undefined) this.log.merge(log.after, log.entries);
			if (standing !== undefined) this.#standing = standing;
		}
	}

	setView(view: View): void {
		this.#stand({ view, proposed: null });
	}

	propose(inSync: readonly string[]): void {
		this.#stand({ proposed: inSync });
	}

	markWhole(): void {
		this.#stand({ generation: this.#generation });
	}

	/** For a blank server without replicas: its empty log is the shard's, in an epoch that it has not used before. */
	startOver(): void {
		this.#stand({ view: { ...this.view, epoch: this.#generation }, generation: this.#generation });
	}

	#stand(change: Partial<Standing>): void {
		this.#standing = { ...this.#standing, ...change };
		this.#write({ standing: this.#standing });
	}

	/** As `ShardLog.merge`. */
	merge(after: Position, entries: readonly Entry[]): boolean {
		const before = this.log.history;
		if (!this.log.merge(after, entries)) return false;
		if (this.log.history === before) return true;
		this.#write({ log: { after, entries } });
		this.#reportDropped(before, this.log.history);
		return true;
	}

	/** @param primaryLog tells which of the replaced entries are lost */
	install(snapshot: Snapshot, primaryLog: History): void {
		const before = this.log.history;
		this.log.install(snapshot);
		this.#write({ snapshot });
		this.#reportDropped(before, primaryLog);
	}

	#reportDropped(before: History, now: History): void {
		const last = before.at(-1);
		if (last === undefined || includes(now, last)) return;
		const kept = commonLength(before, now);
		const primary = required(this.view.primary, "the sender of the entries");
		this.#ctx.fact(entriesDropped, { count: last.index - kept, kept, primary });
	}

	#write(record: JournalRecord): void {
		const { log } = this;
		this.#journal.append(record);
		if (!this.#journal.needsCompaction(log.snapshotKeyCount + log.last.index - log.start)) return;
		// One record, so that a crash cannot leave a part of it.
		const whole: JournalRecord = {
			snapshot: log.snapshot(),
			log: { after: log.positionAt(log.start), entries: log.entriesAfter(log.start) },
			standing: this.#standing,
		};
		this.#ctx.spawn(this.#journal.compact([whole]));
	}

	/** Publishes a fact, unless it has the same value as the last time. */
	publish<Name extends string>(name: Name, value: FactValue<Name>): void {
		const json = JSON.stringify(value);
		if (this.#published.get(name) === json) return;
		this.#published.set(name, json);
		this.#ctx.fact(name, value);
	}
}
