/** What a Raft server publishes. Raft's invariants, its view and the drawing of a replicated log read it. */
import { factName, type Gone } from "../../shared/fact.ts";

/** One entry of a log. If two logs have the same chain value at an index, they are equal up to there. */
export type Link = readonly [term: number, chain: number];

/** The server is the leader of a term. */
export const leaderElected = factName<{ readonly term: number }>("raft.leader");

/** The complete log, as found on the disk. */
export const logRecovered = factName<{
	readonly index: number;
	readonly chain: number;
	readonly links: readonly Link[];
}>("raft.recovered");

/**
 * Entries after `after` were removed, then these were appended; all is synced. `tail`: terms of the last entries, for
 * the window.
 */
export const entriesAppended = factName<{
	readonly after: number;
	readonly links: readonly Link[];
	readonly tail: readonly number[];
}>("raft.appended");

/** A snapshot, which ends with this entry, has replaced the log. */
export const snapshotInstalled = factName<{ readonly index: number; readonly chain: number }>("raft.installed");

/** All entries up to this one are committed. */
export const entriesCommitted = factName<{ readonly index: number; readonly chain: number; readonly term: number }>(
	"raft.committed",
);

/** `votes`: servers that voted for it, if it is a candidate or leader. `quorum`: number of votes that is enough. */
export const serverState = factName<{
	readonly role: string;
	readonly term: number;
	readonly vote: string | null;
	readonly leader: string | null;
	readonly votes: readonly string[];
	readonly quorum: number;
}>("raft.server");

/** What a leader knows of the logs of its followers. */
export const followersProgress = factName<
	{ readonly followers: readonly (readonly [node: string, match: number, next: number])[] } | Gone
>("raft.marks");

/**
 * No message from a leader for half an election timeout. Without one, the server starts an election in `inUs` on its
 * own clock.
 */
export const leaderSilent = factName<{ readonly inUs: number } | Gone>("raft.waiting");
