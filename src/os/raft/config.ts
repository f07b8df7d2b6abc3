/** Settings of Raft. They are part of the settings of the service that uses it. */

import type { Setting } from "../../shared/lab/settings.ts";
import { refuseTogether } from "../common/config/agreement.ts";
import type { ConfigOf } from "../common/config/read-settings.ts";
import type { RaftOptions } from "./types.ts";

export const raftSettings = [
	{
		key: "electionTimeout",
		label: "Election timeout",
		help: "A follower starts an election after this time without a leader, plus a random part.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "150ms",
		isBasic: true,
		isTimeout: true,
	},
	{
		key: "electionSpread",
		label: "Random part of the timeout",
		help: "Each election timeout is longer by a random time below this one. With 0s, votes can split for ever.",
		type: { kind: "duration", from: "0s", to: "1h" },
		defaultText: "the election timeout",
		isTimeout: true,
	},
	{
		key: "heartbeat",
		label: "Heartbeat every",
		help: "A leader sends messages at least this often.",
		type: { kind: "duration", from: "1ms", to: "1h" },
		default: "50ms",
		isBasic: true,
	},
	{
		key: "voters",
		label: "Voters",
		help: "The first members.",
		type: { kind: "nodes" },
		defaultText: "all nodes with the service",
	},
	{
		key: "compactEntries",
		label: "Snapshot after",
		help: "A snapshot is made after this many entries.",
		type: { kind: "integer", from: 1, to: 1_000_000, unit: "entries" },
		default: 1_000,
	},
	{
		key: "batchEntries",
		label: "Batch size",
		help: "The maximum number of entries in a message.",
		type: { kind: "integer", from: 1, to: 1_000, unit: "entries" },
		default: 256,
	},
	{
		key: "reads",
		label: "Reads",
		help: "How the leader makes sure that a read is up to date.",
		type: {
			kind: "choice",
			choices: ["index", "lease", "unchecked"],
			labels: {
				index: "a round of heartbeats",
				lease: "by its lease",
				unchecked: "an error: the leader answers at once",
			},
		},
		default: "index",
		isBasic: true,
	},
	{
		key: "driftBound",
		label: "Drift bound",
		help: "The maximum assumed drift between clocks; a lease is shorter by this ratio.",
		onlyWith: { key: "reads", choices: ["lease"] },
		type: { kind: "number", from: 0, to: 0.9 },
		default: 0.1,
	},
	{
		key: "preVote",
		label: "Pre-vote",
		help: "Whether a server asks the others before it starts an election.",
		type: {
			kind: "choice",
			choices: ["on", "off"],
			labels: { off: "a returning server disturbs the others with a higher term" },
		},
		default: "on",
	},
	{
		key: "stickiness",
		label: "Leader stickiness",
		help: "Whether a server that hears from a leader ignores requests for votes.",
		type: {
			kind: "choice",
			choices: ["on", "off"],
			labels: { off: "a server that cannot reach the leader can depose it" },
		},
		default: "on",
	},
	{
		key: "checkQuorum",
		label: "Check quorum",
		help: "Whether a leader steps down after an election timeout without a majority's answer.",
		type: {
			kind: "choice",
			choices: ["on", "off"],
			labels: { off: "it leads until it hears of a newer term" },
		},
		default: "on",
	},
	{
		key: "sync",
		label: "Sync",
		help: "Whether a server waits for its disk.",
		type: {
			kind: "choice",
			choices: ["on", "off"],
			labels: { off: "an error: a server answers before its disk is synced" },
		},
		default: "on",
	},
	{
		key: "quorum",
		label: "Quorum",
		help: "How many votes and copies are enough; 0: a majority. Fewer are an error.",
		type: { kind: "integer", from: 0, to: 100, unit: "servers" },
		default: 0,
	},
	{
		key: "commitOldTerms",
		label: "Commit old terms",
		help: "Whether a leader commits entries of earlier terms by counting their copies.",
		type: { kind: "choice", choices: ["yes", "no"], labels: { yes: "the error in figure 3.7 of the Raft thesis" } },
		default: "no",
	},
] as const satisfies readonly Setting[];

export interface RaftConfig extends Pick<ConfigOf<typeof raftSettings>, "sync" | "compactEntries" | "reads"> {
	readonly options: RaftOptions;
	/** Names of the first voters; empty: all nodes that run the service. */
	readonly voters: readonly string[];
}

export function readRaftConfig(config: ConfigOf<typeof raftSettings>): RaftConfig {
	const { sync, quorum, heartbeatUs, batchEntries, preVote, stickiness, compactEntries, reads } = config;
	const commitOldTerms = config.commitOldTerms === "yes";
	const options: RaftOptions = {
		electionUs: config.electionTimeoutUs,
		electionSpreadUs: config.electionSpreadUs ?? config.electionTimeoutUs,
		heartbeatUs,
		driftBoundRatio: config.driftBound,
		batchEntries,
		preVote,
		stickiness,
		checkQuorum: config.checkQuorum,
		commitOldTerms,
		quorum,
		unsafe: !sync || commitOldTerms || quorum !== 0,
	};
	return { options, sync, voters: config.voters ?? [], compactEntries, reads };
}

/**
 * Finds settings of servers that contradict each other.
 * @param service that has these settings
 * @param others the same service on the other nodes
 */
export function checkRaftAgreement(
	service: string,
	own: RaftConfig,
	others: readonly { readonly node: string; readonly config: RaftConfig }[],
): void {
	const { electionUs, heartbeatUs, driftBoundRatio, quorum } = own.options;
	const setting = (key: string, value: number | string) => ({ service, key, value });
	if (heartbeatUs >= electionUs)
		refuseTogether(
			setting("heartbeat", heartbeatUs),
			setting("electionTimeout", electionUs),
			"followers would elect another leader between two heartbeats; heartbeat must be shorter",
		);
	const voters = own.voters.length > 0 ? own.voters.length : others.length + 1;
	if (quorum > voters)
		refuseTogether(
			setting("quorum", String(quorum)),
			setting("voters", String(voters)),
			"no server could be elected; quorum must not be larger",
		);
	if (own.reads !== "lease") return;
	for (const { node, config } of [{ node: undefined, config: own }, ...others])
		if (!config.options.stickiness)
			refuseTogether(
				setting("reads", own.reads),
				{ ...setting("stickiness", "off"), ...(node !== undefined && { node }) },
				"another leader could be elected during the lease; use reads: index",
			);
	const leaseUs = Math.floor(electionUs * (1 - driftBoundRatio));
	for (const { node, config } of others)
		if (config.options.electionUs < leaseUs)
			refuseTogether(
				setting("electionTimeout", electionUs),
				{ ...setting("electionTimeout", config.options.electionUs), node },
				"with reads: lease this leader would still answer reads when that server elects another leader; both must have the same value",
			);
}
