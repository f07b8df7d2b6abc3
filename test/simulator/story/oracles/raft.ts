/** The oracles of Raft and of its store. */
import { entriesAppended, entriesCommitted, leaderElected, serverState } from "../../../../src/os/raft/fact-names.ts";
import { arrivalUs, isAnswered } from "../run-truth.ts";
import {
	blames,
	bodyOf,
	canAnswer,
	currentFact,
	drawn,
	facts,
	isUp,
	majorityOf,
	roundOf,
	sent,
	settingOf,
	wasWiped,
} from "./history.ts";
import { type Claims, counts, numberOf, type Oracles, speaks, type Told } from "./oracle.ts";

/** The voters. No checked run changes them. */
function serversOf(told: Told): readonly string[] {
	const servers = told.truth.nodesOf("store");
	return (settingOf(told, servers[0] ?? "", "store", "voters") as readonly string[] | undefined) ?? servers;
}

const stateOf = (told: Told, node: string) => currentFact(told, serverState, node)?.body;

const needs = (told: Told, quorum: string): Claims =>
	counts(
		"the quorum",
		quorum,
		Number(settingOf(told, told.node, "store", "quorum")) || majorityOf(serversOf(told).length),
	);

/** These reasons restate the violation that the invariant has found. */
const violates =
	(invariant: string, fact: string) =>
	(told: Told, node: string): Claims => ({
		...speaks(told, node),
		"that invariant is violated": told.verdict?.expression.includes(invariant) === true,
		[`the evidence is its fact ${fact}`]: facts(told, fact, node).some(({ index }) =>
			told.verdict?.evidence.some((evidence) => evidence.index === index),
		),
	});

function staleClaims(told: Told, node: string): Claims {
	const calls = drawn(told, {}).filter(({ name }) => name === "store.run" || name === "store.read");
	const [write, read] = [calls[0], calls.at(-1)];
	return {
		...speaks(told, node),
		"it answered after the write was acknowledged":
			write?.name === "store.run" && read?.to === node && isAnswered(write, read.atUs) && read.replies.length > 0,
	};
}

function voteClaims(told: Told, node: string, votes: string, quorum: string): Claims {
	const isRequest = ({ name }: { readonly name: string }): boolean => name === "raft.preVote" || name === "raft.vote";
	const round = roundOf(told, drawn(told, { from: node }).findLast(isRequest));
	const [first] = round;
	if (first === undefined) return { "its requests for votes are drawn": false };
	const next = told.truth.messages.find((one) => one.from === node && one.name === first.name && one.atUs > first.atUs);
	const nextUs = next?.atUs ?? Number.POSITIVE_INFINITY;
	// Votes that arrive after the story's time count too: the round must be finished.
	const grants = told.truth.messages.filter(
		(one) =>
			one.name === `${first.name}Reply` &&
			one.to === node &&
			one.atUs >= first.atUs &&
			arrivalUs(one) < nextUs &&
			bodyOf(one).granted === true,
	);
	return {
		...speaks(told, node),
		...needs(told, quorum),
		...counts("its number of votes", votes, 1 + new Set(grants.map(({ from }) => from)).size),
		"they are too few": numberOf(votes) < numberOf(quorum),
		"it is no leader": stateOf(told, node)?.role !== "leader",
	};
}

export const raftOracles: Oracles = {
	"raft.tooFewVotes": { "NODE cannot be leader: it has NUMBER votes? and needs NUMBER.": voteClaims },
	"raft.lostDisk": {
		"NODE has no vote, because its disk was wiped.": (told, node) => {
			const wipeUs = told.truth.events("diskWiped").findLast((one) => one.node === node && one.atUs <= told.atUs)?.atUs;
			const votes = sent(told, { name: "raft.voteReply", from: node, sinceUs: wipeUs ?? 0 });
			return {
				...speaks(told, node),
				"its disk was wiped": wasWiped(told, node),
				"it has not voted since": votes.every((vote) => bodyOf(vote).granted !== true),
			};
		},
	},
	"raft.cannotCommit": {
		"NODE cannot commit: it needs NUMBER servers, and reaches only (?:itself|NUMBER, counting itself).": (
			told,
			node,
			quorum,
			reach,
		) => ({
			...speaks(told, node),
			...needs(told, quorum),
			...counts("its reach", reach || "1", serversOf(told).filter((to) => canAnswer(told, { from: node, to })).length),
			"it is the leader": stateOf(told, node)?.role === "leader",
		}),
	},
	"raft.tooFewRunning": {
		"NODE cannot get a leader: an election needs NUMBER servers?, and none of its voters is running.": (
			told,
			node,
			quorum,
		) => ({
			...speaks(told, node),
			...needs(told, quorum),
			"no voter runs": serversOf(told).every((server) => !isUp(told, server)),
		}),
		"NODE cannot get a leader: an election needs NUMBER servers, and only NUMBER (?:is|are) running.": (
			told,
			node,
			quorum,
			running,
		) => ({
			...speaks(told, node),
			...needs(told, quorum),
			...counts("the number of running servers", running, serversOf(told).filter((one) => isUp(told, one)).length),
			"they are too few": numberOf(running) < numberOf(quorum),
		}),
	},
	"raft.noLeaderYet": {
		"NODE knows no leader: (it waits for its election timeout|its election is not over yet).": (told, node, why) => {
			const state = stateOf(told, node);
			return {
				...speaks(told, node),
				"it runs and knows no leader": isUp(told, node) && (state?.leader ?? null) === null,
				[`its role is ${state?.role}`]: ((state?.role ?? "follower") === "follower") === why.startsWith("it waits"),
			};
		},
	},
	"raft.awaitsTimeout": {
		"NODE still follows NODE, although SILENCE: NODE's election timeout has not run out.": (
			told,
			node,
			leader,
			silence,
			waiter,
		) => ({
			"the timeout is its own": waiter === node,
			...speaks(told, node),
			...blames(silence, leader),
			"it follows that leader": stateOf(told, node)?.leader === leader && stateOf(told, node)?.role === "follower",
		}),
	},
	"raft.noneRunning": {
		"NODE gets no answer, because no server of the store is running.": (told, node) => ({
			...speaks(told, node),
			"no server runs": serversOf(told).every((server) => !isUp(told, server)),
		}),
	},
	"raft.leaderOutOfReach": {
		"NODE gets no answer from the leader, NODE: the network separates them.": (told, node, leader) => ({
			...speaks(told, node),
			"that is the leader": isUp(told, leader) && stateOf(told, leader)?.role === "leader",
			"they are cut off": told.truth.isCutOff([node, leader], told.atUs),
		}),
	},
	"raft.electionSafety": { "NODE becomes leader, although TEXT.": violates("electionSafety", leaderElected) },
	"raft.leaderCompleteness": { "NODE becomes leader, although TEXT.": violates("leaderCompleteness", leaderElected) },
	"raft.stateMachineSafety": {
		"NODE commits an entry, although TEXT.": violates("stateMachineSafety", entriesCommitted),
	},
	"raft.logMatching": { "NODE stores an entry with TEXT.": violates("logMatching", entriesAppended) },
	"store.lostWrite": {
		"NODE answers without the acknowledged write: its copy of the data does not have it.": staleClaims,
	},
	"store.deposedLeader": {
		"NODE answers without the acknowledged write: it does not know that NODE is the leader now.": (
			told,
			node,
			leader,
		) => {
			const [own, other] = [node, leader].map((one) => stateOf(told, one));
			return {
				...staleClaims(told, node),
				"both lead, the other in a later term":
					own?.role === "leader" && other?.role === "leader" && other.term > own.term,
			};
		},
	},
	"store.sessionLost": {
		"NODE does not run the write: it no longer knows the session of NODE.": (told, node, client) => ({
			...speaks(told, node),
			"that client's write is drawn": drawn(told, { name: "store.run", from: client }).length > 0,
			"it said so": drawn(told, { name: "store.run", to: node }).some(
				({ replies: [reply] }) => bodyOf(reply).kind === "expired" || bodyOf(reply).result === null,
			),
		}),
	},
};
