/** The reasons of the services for quorums, commits, Paxos, locks, snapshots, tickets, elections and membership. */
import { expect, test } from "vitest";
import { reasonText } from "../../../src/shared/story/story.ts";
import { usPerSecond } from "../../../src/shared/units.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { ToldRun } from "../../support/runs/told-run.ts";
import { trueStoryOf } from "./check-story.ts";

interface Case {
	readonly lab: string;
	/** Default: free play. */
	readonly variant?: string;
	readonly parameters?: { readonly [name: string]: string };
	readonly commands?: readonly string[];
	readonly seconds: number;
	/** Default: the first outage. */
	readonly check?: string;
}

const cases: readonly (readonly [code: string, run: Case, sentence: string])[] = [
	[
		"quorum.tooFewReplicas",
		{ lab: "leaderless", commands: ["3s crash store-2", "3s crash store-4"], seconds: 5 },
		"store-1 cannot read cart-1: only 1 replica answers, and it needs 2.",
	],
	[
		"quorum.recovering",
		{
			lab: "leaderless",
			commands: ["2s crash store-2", "2s crash store-4", "3s wipe store-2", "3.1s restart store-2"],
			seconds: 5,
		},
		"store-2 answers no reads: it lost its disk, and must first copy its data from all other nodes.",
	],
	[
		"quorum.noOverlap",
		{ lab: "leaderless", variant: "one-is-enough", seconds: 9.3, check: "reads-see-writes" },
		"store-2 returns an old cart-2: the write was confirmed by store-1, and the read is answered by store-2.",
	],
	[
		"quorum.lastWriterWins",
		{ lab: "leaderless", variant: "last-writer-wins", seconds: 2, check: "reads-see-writes" },
		"store-2 drops bob's item: it keeps only the write with the latest timestamp, which lacks this item.",
	],
	[
		"quorum.clockAhead",
		{ lab: "leaderless", variant: "fast-clock", seconds: 3.2, check: "reads-see-writes" },
		"store-3 drops bob's item: an earlier write has a later timestamp, because store-3's clock is ahead of store-4's.",
	],
	[
		"commit.voteMissing",
		{ lab: "two-phase-commit", commands: ["3s crash participant-2"], seconds: 5 },
		"coordinator aborts transaction 3: it needs a yes from everyone, and no vote came from participant-2 in time.",
	],
	[
		"commit.noDecisionOnDisk",
		{ lab: "two-phase-commit", commands: ["3.15s crash coordinator", "3.3s restart coordinator"], seconds: 5 },
		"coordinator aborts transaction 3: it has crashed, and finds no decision on its disk.",
	],
	[
		"commit.abortedAlone",
		{
			lab: "two-phase-commit",
			parameters: { protocol: "three-phase" },
			commands: ["3.15s crash coordinator"],
			seconds: 6,
		},
		"participant-1 aborts transaction 3: coordinator is down, and no answer tells it to commit.",
	],
	[
		"commit.blocked",
		{ lab: "two-phase-commit", variant: "coordinator-gone", seconds: 11, check: "not-blocked" },
		"participant-3 is blocked in transaction 8: it voted yes and may not decide alone, but coordinator is down.",
	],
	[
		"commit.tooFewAcceptors",
		{
			lab: "two-phase-commit",
			parameters: { protocol: "paxos" },
			commands: ["3s crash participant-1", "3s crash participant-2"],
			seconds: 12,
		},
		"coordinator cannot decide transaction 3: it needs 2 of the 3 acceptors, and hears from 1.",
	],
	[
		"commit.noCoordinator",
		{ lab: "two-phase-commit", commands: ["2.9s crash coordinator"], seconds: 12 },
		"Only coordinator starts transactions, and it is down.",
	],
	[
		"commit.votedNo",
		{ lab: "two-phase-commit", variant: "ignore-votes", seconds: 2, check: "votes-count" },
		"participant-1 aborts, although coordinator commits: it voted no, and its vote was ignored.",
	],
	[
		"commit.voteForgotten",
		{ lab: "two-phase-commit", variant: "unsynced-vote", seconds: 2, check: "atomic" },
		"participant-2 aborts, although coordinator commits: it sent its yes before saving it, and forgot it in a crash.",
	],
	[
		"commit.noPrecommit",
		{ lab: "two-phase-commit", variant: "three-phase-cut-in-two", seconds: 3, check: "atomic" },
		"participant-3 aborts, although coordinator commits: it got no precommit, and decides without the coordinator.",
	],
	[
		"mutex.permissionMissing",
		{ lab: "mutual-exclusion", commands: ["3s crash node-2"], seconds: 5 },
		"node-5 needs everyone's permission, but node-2 is down.",
	],
	[
		"mutex.holderSilent",
		{
			lab: "mutual-exclusion",
			parameters: { algorithm: "central", hold: "1s", think: "100ms" },
			commands: ["1s crash node-2", "1s crash node-3", "1s crash node-4", "1s crash node-5"],
			seconds: 12,
		},
		"node-1 needs a permission that node-3 still has, but node-3 is down.",
	],
	[
		"mutex.tokenLost",
		{ lab: "mutual-exclusion", parameters: { algorithm: "token-ring" }, commands: ["3s crash node-2"], seconds: 5 },
		"node-5 needs the token, but it was lost on its way from node-1 to node-2.",
	],
	[
		"mutex.tokenStuck",
		{ lab: "mutual-exclusion", parameters: { algorithm: "token-ring" }, commands: ["3s pause node-2"], seconds: 5 },
		"node-5 needs the token, but it was last sent to node-2, and node-2 is paused.",
	],
	[
		"mutex.cycle",
		{ lab: "mutual-exclusion", variant: "no-inquiry", seconds: 6 },
		"3 nodes are deadlocked: node-3 waits for node-4, node-4 for node-7, and node-7 for node-3.",
	],
	[
		"mutex.notDeferred",
		{ lab: "mutual-exclusion", variant: "never-defer", seconds: 0.1, check: "one-at-a-time" },
		"node-1 enters while node-3 is inside: each gave the other its permission, and neither made the other wait.",
	],
	[
		"mutex.splitQuorums",
		{ lab: "mutual-exclusion", variant: "split-quorums", seconds: 0.1, check: "one-at-a-time" },
		"node-1 enters while node-3 is inside: their quorums have no node in common.",
	],
	[
		"mutex.twoTokens",
		{ lab: "mutual-exclusion", variant: "two-tokens", seconds: 0.1, check: "one-at-a-time" },
		"node-5 enters while node-2 is inside: each of them has a token.",
	],
	[
		"deadlock.keeperSilent",
		{ lab: "deadlock", commands: ["3s cut node-1 node-2"], seconds: 9 },
		"node-2 needs a lock from node-1, but node-2 cannot reach node-1.",
	],
	[
		"deadlock.holderSilent",
		{ lab: "deadlock", commands: ["3s crash node-2"], seconds: 9 },
		"node-4 needs a lock that node-2 holds, but node-2 is down.",
	],
	[
		"deadlock.cycle",
		{ lab: "deadlock", variant: "nobody-looks", seconds: 6 },
		"4 nodes are deadlocked: node-3 waits for node-5, node-5 for node-2, node-2 for node-1, and node-1 for node-3.",
	],
	[
		"deadlock.falseAlarm",
		{ lab: "deadlock", variant: "impatient", seconds: 0.1, check: "none-imagined" },
		"node-2 reports a deadlock by mistake: it has waited a long time, but it is in no cycle.",
	],
	[
		"group.recovering",
		{ lab: "deadlock", commands: ["3s crash node-1", "3s crash node-2", "5s restart node-1"], seconds: 12 },
		"node-1 is recovering from a fault: it must hear from every node first, but node-2 is down.",
	],
	[
		"snapshot.moneyChanged",
		{
			lab: "bank-snapshot",
			commands: ["3s crash branch-3", "6s restart branch-3"],
			seconds: 9,
			check: "total-constant",
		},
		"Snapshot 4 is correct: the bank lost 3,959 coins on the way to branch-3, and branch-3 restarted with 205 coins too many.",
	],
	[
		"snapshot.channelIgnored",
		{ lab: "bank-snapshot", variant: "forget-channels", seconds: 1, check: "total-constant" },
		"Snapshot 1 misses 1,921 coins: branch-1 records only its balance, without the money in transit.",
	],
	[
		"snapshot.overtaken",
		{ lab: "bank-snapshot", variant: "overtaking", seconds: 1, check: "total-constant" },
		"Snapshot 1 misses 513 coins: the marker overtakes the transfer on the way to branch-5.",
	],
	[
		"snapshot.messageMissing",
		{ lab: "bank-snapshot", commands: ["3s pause branch-2"], seconds: 10 },
		"Snapshot 2 cannot finish: it needs a marker on every channel, but branch-2 is paused.",
	],
	[
		"snapshot.noStarter",
		{ lab: "bank-snapshot", commands: ["3s crash branch-1"], seconds: 9 },
		"Only branch-1 takes snapshots, and it is down.",
	],
	[
		"paxos.ownValue",
		{ lab: "paxos", variant: "own-value", seconds: 3, check: "one-value" },
		"bob proposes “sushi” in ballot 2, although a promise reported “pizza”.",
	],
	[
		"paxos.forgotten",
		{ lab: "paxos", variant: "forgotten-promise", seconds: 4, check: "one-value" },
		"acceptor-2 forgets its promise for ballot 2: it crashed, and had not saved it.",
	],
	[
		"paxos.forgotten",
		{
			lab: "paxos",
			commands: [
				"100ms cut ann acceptor-3",
				"100ms cut bob acceptor-1",
				"1400ms crash acceptor-2",
				"1410ms wipe acceptor-2",
				"1420ms restart acceptor-2",
			],
			seconds: 3,
			check: "one-value",
		},
		"acceptor-2 forgets what it accepted in ballot 1: its disk was wiped.",
	],
	[
		"paxos.noMajority",
		{ lab: "paxos", commands: ["3s crash acceptor-1", "3s crash acceptor-2"], seconds: 6 },
		"ann cannot finish: it can reach 1 of the 3 acceptors, and needs 2.",
	],
	[
		"paxos.interrupted",
		{ lab: "paxos", variant: "duel", seconds: 12, check: "decides" },
		"ann's ballot 7 is refused: acceptor-3 has promised ballot 8 to bob in the meantime.",
	],
	[
		"tickets.counterLost",
		{ lab: "tickets", variant: "in-memory", seconds: 6, check: "no-ticket-twice" },
		"server gives out ticket 1-1 again: it keeps its counter only in memory, and lost it in a crash.",
	],
	[
		"tickets.noServer",
		{ lab: "tickets", commands: ["3s crash server"], seconds: 5 },
		"client-1 gets no ticket: it asks only server, and server is down.",
	],
	[
		"elections.impatient",
		{ lab: "elections", variant: "impatient", seconds: 0.1, check: "one-leader-a-round" },
		"node-3 wins round 1 as well as node-4: it does not wait for the higher nodes to answer.",
	],
	[
		"elections.noAnswerInTime",
		{ lab: "elections", variant: "cut-in-two", seconds: 7, check: "one-leader-a-round" },
		"node-2 wins round 2 as well as node-4: no answer from a higher node arrived within 100 ms.",
	],
	[
		"elections.sameId",
		{ lab: "elections", variant: "same-identity", seconds: 0.1, check: "one-leader-a-round" },
		"node-4 wins round 1 as well as node-5: both have the same id, and a node wins when its id reaches it.",
	],
	[
		"elections.ringSplit",
		{
			lab: "elections",
			variant: "cut-in-two",
			parameters: { algorithm: "ring" },
			seconds: 9,
			check: "one-leader-a-round",
		},
		"node-2 wins round 2 as well as node-4: the ring skips nodes that do not answer, and node-2 cannot reach node-4.",
	],
	[
		"elections.undecided",
		{ lab: "elections", variant: "same-identity", seconds: 10 },
		"node-5 has no leader: it is still waiting for the winner of round 2 to announce itself.",
	],
	[
		"elections.leaderSilent",
		{ lab: "elections", parameters: { answerTimeout: "2s" }, commands: ["3s crash node-5"], seconds: 6 },
		"node-1 still follows node-5, but node-5 is down.",
	],
	[
		"elections.winnerSilent",
		{ lab: "elections", commands: ["3s cut node-1 node-5"], seconds: 5 },
		"node-1 has no leader: node-5 has won round 2, but node-1 cannot reach node-5.",
	],
	[
		"membership.noHeartbeat",
		{ lab: "failure-detectors", variant: "impatient", seconds: 0.3, check: "none-buried-alive" },
		"node-3 considers node-6 dead: no heartbeat has arrived for 205 ms.",
	],
	[
		"membership.noAck",
		{
			lab: "failure-detectors",
			commands: ["3s partition {node-1 node-2} {node-3 node-4 node-5 node-6 node-7 node-8}"],
			seconds: 6,
			check: "none-buried-alive",
		},
		"node-3 considers node-1 dead: a ping from node-3 got no answer in time.",
	],
	[
		"membership.notNoticed",
		{ lab: "failure-detectors", variant: "too-patient", seconds: 11.1, check: "crash-noticed" },
		"node-1 still considers node-3 alive: node-3 is down, but the timeout for its heartbeats has not run out.",
	],
];

test.each(cases)(
	"%s is the reason of its failure",
	(code, { lab, variant, parameters = {}, commands = [], seconds, check }, sentence) => {
		const plan = labPlan(lab, { parameters, ...(variant === undefined ? { freePlay: true } : { variant }) });
		const run = new ToldRun(plan, { seed: 42, commands, untilUs: seconds * usPerSecond });
		const { reasons } = trueStoryOf(run, check);
		run.close();
		expect(reasons.filter((reason) => reason.code === code).map(reasonText)).toEqual([sentence]);
	},
);
