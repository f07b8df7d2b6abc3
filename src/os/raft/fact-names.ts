/** What a Raft server publishes. Raft's invariants, its view and the drawing of a replicated log read it. */

import { is, type SchemaType } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";
import { isOneComputer } from "../../shared/plan/node-noun.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import type { NodeGroup } from "../../shared/view/outline.ts";
import { runsAny } from "../../shared/view/plan-nodes.ts";

/**
 * One entry of a log: its term and chain value. If two logs have the same chain value at an index, they are equal up to
 * there.
 */
export type Link = SchemaType<typeof link>;
const link = is.tuple(is.number, is.number);

/** The server is the leader of a term. */
export const leaderElected = factName("raft.leader", { term: is.number });

/** The complete log, as found on the disk. */
export const logRecovered = factName("raft.recovered", { index: is.number, chain: is.number, links: is.list(link) });

/**
 * Entries after `after` were removed, then these were appended; all is synced. `tail`: terms of the last entries, for
 * the window.
 */
export const entriesAppended = factName("raft.appended", {
	after: is.number,
	links: is.list(link),
	tail: is.list(is.number),
});

/** A snapshot, which ends with this entry, has replaced the log. */
export const snapshotInstalled = factName("raft.installed", { index: is.number, chain: is.number });

/** All entries up to this one are committed. */
export const entriesCommitted = factName("raft.committed", { index: is.number, chain: is.number, term: is.number });

/** The voters according to a server's log, since the entry `index`. With `hasLostDisk`, this server has no vote. */
export type VoterRoll = SchemaType<typeof voterRoll>;
const voterRoll = { index: is.number, voters: is.list(is.string), hasLostDisk: is.boolean };

/** `votes`: servers that voted for it, if it is a candidate or leader. `quorum`: number of votes that is enough. */
export const serverState = factName("raft.server", {
	role: is.literal("follower", "preCandidate", "candidate", "leader"),
	term: is.number,
	vote: is.nullable(is.string),
	leader: is.nullable(is.string),
	votes: is.list(is.string),
	quorum: is.number,
	/** Only where wiped servers are readmitted, so that other labs keep their digests. */
	roll: is.optional(voterRoll),
});

/** What a leader knows of the logs of its followers: the name, match index and next index of each. */
export const followersProgress = factName(
	"raft.marks",
	is.union({ followers: is.list(is.tuple(is.string, is.number, is.number)) }, { gone: is.literal(true) }),
);

/**
 * No message from a leader for half an election timeout. Without one, the server starts an election in `inUs` on its
 * own clock.
 */
export const leaderSilent = factName("raft.waiting", is.union({ inUs: is.number }, { gone: is.literal(true) }));

/** The one service that runs a Raft server. */
export const storeServiceName = "store";

/** What the drawing and the status call a store that keeps the records of another service. */
export function storeWordsOf(plan: Plan): Pick<NodeGroup, "title" | "name"> {
	const hasOnlyFileNames = runsAny(plan, "files-blocks") && !runsAny(plan, "jobs", "cart-server");
	return hasOnlyFileNames || isOneComputer(plan)
		? { title: "Name servers", name: "the name service" }
		: { title: "Database", name: "the database" };
}
