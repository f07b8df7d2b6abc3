/** Why a Raft group cannot serve a request, and the words for its messages. Pure. */

import { is, matchesSchema, type SchemaType } from "../../shared/encoding/value-schema.ts";
import { pluralise } from "../../shared/plural.ts";
import type { LoggedMessage } from "../../shared/story/story-log.ts";
import type {
	ClusterState,
	MessageWording,
	NodeReason,
	Passage,
	Scene,
	Tale,
	Telling,
} from "../../shared/story/storyteller.ts";
import { usPerSecond } from "../../shared/units.ts";
import {
	fieldsOf,
	hasArrived,
	haveSameFaults,
	listIn,
	reasonAt,
	secondsBefore,
	serversText,
	silenceClause,
	whichClause,
} from "../common/story.ts";
import { countVotesInReach } from "./electorate.ts";

const serverSchema = {
	role: is.string,
	term: is.number,
	leader: is.nullable(is.string),
	quorum: is.number,
	hasLostDisk: is.boolean,
	members: { voters: is.list(is.string) },
};
type Server = SchemaType<typeof serverSchema> & { readonly name: string };

/** How far back the latest election or heartbeat is sought. */
const recentSeconds = 5;

const isGranted = (answer: LoggedMessage): boolean => fieldsOf(answer).granted === true;
const voteAnswer: MessageWording = (answer) =>
	isGranted(answer) ? { label: "yes" } : { label: "no", isRefusal: true };

export const raftWords: { readonly [name: string]: MessageWording } = {
	"raft.preVote": () => ({ label: "pre-vote?", phrase: "a request for a pre-vote", isPreliminary: true }),
	"raft.vote": () => ({ label: "vote for me?", phrase: "a request for a vote" }),
	"raft.preVoteReply": voteAnswer,
	"raft.voteReply": voteAnswer,
	"raft.append": (message) =>
		listIn(fieldsOf(message).entries).length === 0
			? { label: "heartbeat", phrase: "a heartbeat", isRoutine: true }
			: { label: "new entry", phrase: "a new log entry", isRoutine: true, isReplication: true },
	"raft.appendReply": (message) => ({ label: fieldsOf(message).ok === true ? "OK" : "no match", isRoutine: true }),
	"raft.snapshot": () => ({ label: "snapshot", phrase: "a snapshot", isRoutine: true }),
	"raft.snapshotReply": () => ({ label: "OK", isRoutine: true }),
	"raft.timeoutNow": () => ({ label: "take over" }),
};

export const raftAnswers = Object.fromEntries(
	["raft.preVote", "raft.vote", "raft.append", "raft.snapshot"].map((name) => [`${name}Reply`, name]),
);

/** Those that are up and have read their disks. */
export function raftServers({ nodesOf }: Scene, state: ClusterState): readonly Server[] {
	return nodesOf("store").flatMap((name) => {
		const server = state.get(name)?.store;
		return matchesSchema(serverSchema, server) ? { ...server, name } : [];
	});
}

/** The requests for votes that a candidate sent at one time, and the answers that reached it. */
interface Round {
	readonly candidate: string;
	readonly atUs: number;
	/** Infinite if a message is in transit at the end of the log. */
	readonly endUs: number;
	/** Including its own. */
	readonly voteCount: number;
	readonly passage: Passage;
}

/** The last round that the candidate began by that time. */
export function latestRound({ log, untilUs }: Scene, candidate: string, byUs: number): Round | null {
	const range = { ...secondsBefore(byUs, recentSeconds), toUs: byUs + usPerSecond };
	const own = ["raft.preVote", "raft.vote"]
		.flatMap((name) => log.messages(range, name))
		.filter(({ from }) => from === candidate)
		.sort((a, b) => a.index - b.index);
	const last = own.findLast(({ atUs }) => atUs <= byUs);
	if (last === undefined) return null;
	const { atUs, name } = last;
	const requests = own.filter((request) => request.atUs === atUs);
	const toUs = own.find((request) => request.atUs > atUs)?.atUs ?? Math.min(untilUs, range.toUs);
	const replies = log.messages({ fromUs: atUs, toUs }, `${name}Reply`).filter(({ to }) => to === candidate);
	const answers = requests.flatMap((request) => {
		const isAnswer = (reply: LoggedMessage): boolean => reply.from === request.to && hasArrived(request, reply.atUs);
		return (log.stopOf(request.to, atUs) === null && replies.find(isAnswer)) || [];
	});
	const heard = answers.filter((answer) => hasArrived(answer, toUs));
	const granters = heard.filter(isGranted).map(({ from }) => from);
	const refusers = heard.filter((answer) => !isGranted(answer)).map(({ from }) => from);
	const messages = [...requests, ...answers];
	const moving = messages.filter(
		(one) => log.stopOf(one.to, atUs) !== "paused" && log.obstacleOf(one, atUs) !== "clogged",
	);
	const endUs = Math.max(atUs, ...moving.map((message) => message.endUs ?? Number.POSITIVE_INFINITY));
	const says = (names: readonly string[], word: string): readonly string[] =>
		names.length === 0 ? [] : [`${serversText(names)} ${names.length === 1 ? "says" : "say"} ${word}`];
	const said = [...says(granters, "yes"), ...says(refusers, "no")].join(", but ");
	const only = refusers.length === 0 && heard.length < requests.length ? "only " : "";
	const text = `${candidate} votes for itself and asks the others: ${said === "" ? "no answer arrives" : only + said}.`;
	return { candidate, atUs, endUs, voteCount: 1 + granters.length, passage: { text, messages } };
}

const lostVote = (name: string): NodeReason =>
	reasonAt(name, "raft.lostDisk", `${name} has no vote,`, "because its disk was wiped.");

/** A tale's part that is about the group. Its evidence is one passage at most. */
type GroupTale = Tale & { readonly atUs: number };

interface Moment {
	readonly scene: Scene;
	readonly atUs: number;
	readonly servers: readonly Server[];
}

function reachOf({ scene, atUs, servers }: Moment, { name: from, members }: Server): number {
	const voters = servers.flatMap(({ name, hasLostDisk }) =>
		members.voters.includes(name) && !hasLostDisk ? name : [],
	);
	return countVotesInReach({ voters, canAnswer: (way) => silenceClause(scene, way, atUs) === null }, from);
}

function wipedOf({ servers }: Moment): Pick<Tale, "reasons" | "notes"> {
	const wiped = servers.filter(({ name, hasLostDisk, members }) => hasLostDisk && members.voters.includes(name));
	return {
		reasons: wiped.slice(0, 1).map(({ name }) => lostVote(name)),
		notes: wiped.map(({ name }) => ({ node: name, text: "disk wiped" })),
	};
}

function cannotCommit(moment: Moment, leader: Server): GroupTale {
	const { scene, atUs } = moment;
	const { name, quorum } = leader;
	const sent = scene.log
		.messages(secondsBefore(atUs, 1), "raft.append")
		.filter((one) => one.from === name && (one.endUs === null ? one.fate === "held" : one.endUs <= atUs));
	const latest = [...Map.groupBy(sent, ({ to }) => to).values()].flatMap((all) => all.slice(-1));
	const reach = reachOf(moment, leader);
	const detail = `it needs ${quorum} servers, and reaches only ${reach === 1 ? "itself" : `${reach}, counting itself`}.`;
	const { reasons, notes = [] } = wipedOf(moment);
	return {
		reasons: [reasonAt(name, "raft.cannotCommit", `${name} cannot commit:`, detail), ...reasons],
		evidence: [{ text: `${name} is the leader, but too few followers can confirm what it sends.`, messages: latest }],
		notes,
		atUs,
	};
}

export function* lostElection(moment: Moment, candidates: readonly Server[]): Telling<GroupTale | null> {
	const { scene, servers } = moment;
	for (const { name, quorum } of candidates) {
		const round = latestRound(scene, name, moment.atUs);
		if (round === null || round.voteCount >= quorum || round.endUs > scene.untilUs) continue;
		const atUs = Math.max(moment.atUs, round.endUs);
		if (!haveSameFaults(scene, scene.nodesOf("store"), { fromUs: round.atUs, toUs: atUs })) continue;
		const later = atUs === moment.atUs ? servers : raftServers(scene, yield atUs);
		if (later.find((server) => server.name === name)?.leader !== null) continue;
		const detail = `it has ${pluralise(round.voteCount, "vote")} and needs ${quorum}.`;
		const { reasons, notes = [] } = wipedOf(moment);
		return {
			reasons: [reasonAt(name, "raft.tooFewVotes", `${name} cannot be leader:`, detail), ...reasons],
			evidence: [round.passage],
			notes,
			atUs,
		};
	}
	return null;
}

/** No election has been lost yet, so the missing votes are drawn as waits. */
function tooFewRunning({ scene, atUs, servers }: Moment, { name: from, quorum, members }: Server): GroupTale | null {
	const stopped = members.voters.filter((name) => scene.log.stopOf(name, atUs) !== null);
	const running = servers.filter(({ name }) => members.voters.includes(name) && !stopped.includes(name));
	if (running.length >= quorum) return null;
	const few = running.length === 0 ? "none of its voters is" : `only ${pluralise(running.length, "is", "are")}`;
	const detail = `an election needs ${pluralise(quorum, "server")}, and ${few} running.`;
	const text = `${from} can get no vote from ${serversText(stopped)}, ${whichClause(scene, stopped, atUs)}.`;
	const waits = stopped.map((to) => ({ from, to, label: "vote", sinceUs: atUs }));
	return {
		reasons: [reasonAt(from, "raft.tooFewRunning", `${from} cannot get a leader:`, detail)],
		evidence: waits.length === 0 ? [] : [{ text, waits }],
		atUs,
	};
}

/** For a server that has not lost an election under the present faults. */
function waitingTale(moment: Moment, server: Server): GroupTale | null {
	const reason = waitingReason(moment, server);
	return tooFewRunning(moment, server) ?? (reason && { reasons: [reason], atUs: moment.atUs });
}

function waitingReason({ scene, atUs }: Moment, server: Server): NodeReason | null {
	const { name: node, leader, role } = server;
	if (server.hasLostDisk) return lostVote(node);
	if (leader === null) {
		const detail = role === "follower" ? "it waits for its election timeout." : "its election is not over yet.";
		return reasonAt(node, "raft.noLeaderYet", `${node} knows no leader:`, detail);
	}
	const silence = silenceClause(scene, { from: leader, to: node }, atUs);
	const stop = scene.log.stopOf(leader, atUs);
	if (stop === null && silence === null) return null;
	const headline = `${node} still follows ${leader}, although ${stop === null ? silence : `${leader} is ${stop}`}:`;
	return reasonAt(node, "raft.awaitsTimeout", headline, `${node}'s election timeout has not run out.`);
}

/**
 * @param client null if no request is known
 * @param asked the servers that its request has reached, the latest first
 * @returns null if a leader could serve the client at that time
 */
export function* whyNoService(
	scene: Scene,
	{ atUs, client, asked }: { readonly atUs: number; readonly client: string | null; readonly asked: readonly string[] },
): Telling<GroupTale | null> {
	const moment = { scene, atUs, servers: raftServers(scene, yield atUs) };
	const running = moment.servers.filter(({ name }) => scene.log.stopOf(name, atUs) === null);
	if (client !== null && scene.nodesOf("store").every((name) => scene.log.stopOf(name, atUs) !== null)) {
		const detail = "because no server of the store is running.";
		return {
			reasons: [reasonAt(client, "raft.noneRunning", `${client} gets no answer,`, detail)],
			atUs,
		};
	}
	const reached = asked.flatMap((name) => running.find((server) => server.name === name) ?? []);
	const leaders = running.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term);
	const able = leaders.filter((leader) => reachOf(moment, leader) >= leader.quorum);
	if (able.some(({ name: to }) => client === null || silenceClause(scene, { from: client, to }, atUs) === null))
		return null;
	const [working] = able;
	const concerned = [...new Set([...reached, ...(working === undefined ? running : [])])];
	const stranded = concerned.find((server) => server !== working && leaders.includes(server));
	if (stranded?.members.voters.includes(stranded.name) && reachOf(moment, stranded) < stranded.quorum)
		return cannotCommit(moment, stranded);
	const election = yield* lostElection(
		moment,
		concerned.filter(({ leader, hasLostDisk }) => leader === null && !hasLostDisk),
	);
	if (working === undefined || client === null)
		return election ?? concerned.map((server) => waitingTale(moment, server)).find((tale) => tale !== null) ?? null;
	const headline = `${client} gets no answer from the leader, ${working.name}:`;
	const cutOff = reasonAt(client, "raft.leaderOutOfReach", headline, "the network separates them.");
	const notes = [{ node: working.name, text: "leader" }];
	return { atUs, ...election, reasons: [...(election?.reasons.slice(0, 1) ?? []), cutOff], notes };
}
