/** Tells who leads Raft: votes, terms, and whether a majority is in reach. Pure. */

import { decodeOrNull } from "../../shared/events/preview.ts";
import type { FactValue } from "../../shared/fact.ts";
import type { Clause, Narration, Narrator, QuorumNeed, Source } from "../../shared/narration/narration.ts";
import { who } from "../../shared/narration/turning-point.ts";
import { listText } from "../../shared/narration/turning-point-text.ts";
import { pluralise } from "../../shared/plural.ts";
import { usPerSecond } from "../../shared/units.ts";
import { tellProblemAtEnd } from "../common/period-narration.ts";
import { quorumCause, type Vote } from "../common/quorum-narration.ts";
import { isRunning } from "../common/work.ts";
import { countVotesInReach, readVotingRules } from "./electorate.ts";
import { leaderElected, serverState, storeServiceName, storeWordsOf } from "./fact-names.ts";
import { majorityOf } from "./safety.ts";
import { VoteNarration } from "./vote-narration.ts";

type ServerState = FactValue<typeof serverState>;

/** Servers notice a change within a few election timeouts of each other. */
const togetherUs = 2 * usPerSecond;

class RaftNarration {
	readonly #run: Narration;
	readonly #servers: readonly number[];
	/** Of the servers that run. */
	readonly #states = new Map<number, ServerState>();
	/** The leader that each server followed last. */
	readonly #followed = new Map<number, number>();
	/** Servers that were told to be out of reach of a majority, and have not followed a leader since. */
	readonly #stranded = new Set<number>();
	#latestLeader = -1;
	readonly #votes: VoteNarration;
	/** Where no fact names the voters, after a request to change them, any server may be one. */
	#mayHaveNewVoters = false;

	constructor(run: Narration) {
		this.#run = run;
		this.#servers = run.nodesOf(storeServiceName);
		this.#votes = new VoteNarration(run);
		tellProblemAtEnd(run, () =>
			this.#leaders.length > 0 ? null : { text: "no running server was the leader", label: "no leader" },
		);
		// Only the load generator uses the store directly.
		const storeName = run.nodesOf("store-load").length === 0 ? storeWordsOf(run.plan).name : null;
		run.watchReason(() => {
			const leaders = this.#leaders;
			if (leaders.some(([node, { quorum }]) => this.#reachOf(node) >= quorum)) return null;
			const lack = leaders[0] === undefined ? "no leader" : `no leader with a ${this.#quorumWord(leaders[0][0])}`;
			return storeName !== null
				? { text: `${storeName} has ${lack}`, pastText: `${storeName} had ${lack}` }
				: { text: `there is ${lack}`, pastText: `there was ${lack}` };
		});
		run.watchReason(() => this.#describeShortage(storeName));
		run.watchQuorum(() => this.#describeNeed(storeName));
	}

	#describeNeed(storeName: string | null): QuorumNeed | null {
		const shortage = this.#describeShortage(storeName);
		const vote = shortage && this.#vote;
		if (shortage === null || vote === null) return null;
		// Until it steps down, a leader may still complete a readmission.
		const hasLeader = [...this.#states.values()].some(({ role }) => role === "leader");
		const end = hasLeader ? null : this.#votes.describeEnd();
		if (end !== null) return { text: end, isTotal: true, hasOwnCause: true };
		const voteless = this.#votes.describeVoteless(vote);
		const cause = quorumCause(this.#run, { ...vote, voters: vote.voters.filter((node) => !this.#isVoteless(node)) });
		return { text: voteless ?? shortage.text, isTotal: true, hasOwnCause: voteless !== null, ...cause };
	}

	/** It runs, so only its lack of a vote keeps it from counting. */
	#isVoteless(node: number): boolean {
		return this.#votes.hasLostDisk(node) && isRunning(this.#run, node);
	}

	/** Null if the voters are unknown. */
	get #vote(): Pick<Vote, "voters" | "neededCount"> | null {
		const [first] = this.#servers;
		if (first === undefined || this.#mayHaveNewVoters) return null;
		const voters = this.#votersOf(first);
		return {
			// A server that is being readmitted is missing, too.
			voters: [...new Set([...voters, ...this.#servers.filter((node) => this.#votes.hasLostDisk(node))])],
			neededCount: readVotingRules(this.#run.plan, first).quorum ?? majorityOf(voters.length),
		};
	}

	/** Null while some server has enough voters in reach to win an election. */
	#describeShortage(storeName: string | null): Clause | null {
		const vote = this.#vote;
		if (vote === null) return null;
		const { voters, neededCount: quorum } = vote;
		const canWin = (server: number): boolean =>
			!this.#isSilent(server, { observer: server }) && this.#mayVote(server) && this.#reachOf(server) >= quorum;
		if (quorum > voters.length || this.#servers.some(canWin)) return null;
		const subject = storeName ?? "a leader";
		const article = storeName === null ? "the" : "its";
		const share = `${quorum} of ${article} ${pluralise(voters.length, "server")}`;
		const needed = voters.length === 1 && quorum === 1 ? `${article} only server` : share;
		return { text: `${subject} needs ${needed}`, pastText: `${subject} needed ${needed}`, isShortage: true };
	}

	/** The running servers that consider themselves the leader. */
	get #leaders(): readonly (readonly [node: number, state: ServerState])[] {
		return [...this.#states].filter(
			([node, { role }]) => role === "leader" && this.#run.faults.on(node, "paused") === null,
		);
	}

	onElected(term: number, { node }: Source): void {
		const previous = this.#latestLeader;
		const isSuccessor = previous !== node && this.#followed.get(node) === previous;
		const isReplacement = isSuccessor && this.#isSilent(previous, { observer: node });
		const absence = isReplacement ? `, while ${this.#run.nameOf(previous)} ${this.#absenceOf(previous)}` : "";
		this.#latestLeader = node;
		this.#stranded.delete(node);
		this.#followed.delete(node);
		// The server publishes its votes just after its victory.
		this.#run.tellAfterInstant(() => [
			{
				topic: "elections",
				tone: isReplacement ? "recovery" : "progress",
				importance: "major",
				text: `${who} became the leader`,
				pluralText: `each of ${who} became the leader`,
				detail: ` of term ${term}${this.#votesText(node, term)}${absence}`,
				label: `${who} leads term ${term}`,
				isStatus: true,
			},
		]);
	}

	onState(state: ServerState, { node }: Source): void {
		const before = this.#states.get(node);
		this.#states.set(node, state);
		if (state.roll !== undefined) this.#votes.onRoll(state.roll, node);
		if (before?.role !== state.role || before.quorum !== state.quorum || state.roll !== undefined)
			this.#run.checkReasons();
		if (before?.role === "leader" && state.role !== "leader") this.#tellStepDown(node, before, state);
		if (state.role === "candidate" || state.role === "preCandidate") this.#tellIfStranded(node, state);
		if (state.role !== "follower" || state.leader === null) return;
		this.#followed.set(node, this.#run.nodeOf(state.leader));
		if (!this.#stranded.delete(node)) return;
		this.#run.tell({
			topic: "returns to a leader",
			tone: "recovery",
			importance: "minor",
			text: `${who} rejoined and began to follow ${state.leader}`,
			label: `${who} rejoined`,
			togetherUs,
		});
	}

	onAsked(line: string, { node }: Source): void {
		if (this.#votes.voters !== undefined) return;
		this.#mayHaveNewVoters ||= this.#servers.includes(node) && /^\s*(learner|voter|remove)/i.test(line);
	}

	onCrash({ node, name }: Source): void {
		if (this.#states.get(node)?.role === "leader") this.#run.addFaultEffect(`${name} was the leader`);
		this.#states.delete(node);
		this.#stranded.delete(node);
	}

	/** A partition causes no election if the leader keeps its majority, which needs saying too. */
	onPartition(): void {
		const leader = this.#latestLeader;
		const state = this.#states.get(leader);
		if (state?.role !== "leader" || this.#run.faults.on(leader, "paused") !== null) return;
		const reachable = this.#reachOf(leader);
		if (this.#votersOf(leader).every((to) => this.#run.faults.blocking({ from: leader, to }) === null)) return;
		const hasQuorum = reachable >= state.quorum;
		if (hasQuorum && this.#mayHaveNewVoters) return;
		const word = this.#quorumWord(leader);
		const group = word === "majority" ? "the majority" : "a quorum";
		this.#run.tell({
			topic: "partitions of the leader",
			tone: hasQuorum ? "progress" : "problem",
			text: `the leader ${who} was ${hasQuorum ? "on the side of" : "cut off from"} ${group}`,
			detail: `: ${this.#reachText(reachable, state.quorum)}`,
			label: `leader ${hasQuorum ? "keeps" : "loses"} ${word}`,
			subject: this.#run.nameOf(leader),
			nodes: [leader],
		});
	}

	#tellStepDown(node: number, before: ServerState, state: ServerState): void {
		const reachable = this.#reachOf(node);
		const isOvertaken = state.term > before.term;
		const hasLostMajority = !isOvertaken && reachable < before.quorum;
		// Within its term, a leader steps down only for this reason, or because it was removed.
		const majorityDetail =
			hasLostMajority || !this.#mayHaveNewVoters ? `, because no ${this.#quorumWord(node)} answered it in time` : "";
		this.#run.tell({
			topic: "leaders that stepped down",
			tone: "progress",
			text: `${who} stepped down as the leader`,

			detail: ` of term ${before.term}${isOvertaken ? `, because term ${state.term} had begun` : majorityDetail}`,
			label: `${who} stepped down`,
		});
	}

	#tellIfStranded(node: number, { quorum }: ServerState): void {
		if (this.#stranded.has(node)) return;
		const reachable = this.#reachOf(node);
		if (reachable >= quorum) return;
		this.#stranded.add(node);
		this.#run.tell({
			topic: "elections without enough votes",
			tone: "problem",
			text: `${who} could not be elected`,
			detail: `: ${this.#reachText(reachable, quorum)}`,
			label: `${who}: no ${this.#quorumWord(node)}`,
			togetherUs,
		});
	}

	/** The number of voters that can answer a server, itself included. */
	#reachOf(observer: number): number {
		const voters = [...new Set([observer, ...this.#votersOf(observer)])].filter((node) => this.#mayVote(node));
		return countVotesInReach({ voters, canAnswer: ({ to }) => !this.#isSilent(to, { observer }) }, observer);
	}

	/** True unless the facts show that it has no vote. */
	#mayVote(server: number): boolean {
		return !this.#votes.hasLostDisk(server) && (this.#votes.voters?.includes(server) ?? true);
	}

	#isSilent(server: number, { observer }: { readonly observer: number }): boolean {
		return this.#run.faults.silencing(server, { observer }) !== null;
	}

	/** A lab can set any quorum, and only the smallest number above half is "a majority". */
	#quorumWord(server: number): "majority" | "quorum" {
		const { quorum } = readVotingRules(this.#run.plan, server);
		return quorum === null || quorum === majorityOf(this.#votersOf(server).length) ? "majority" : "quorum";
	}

	#votersOf(server: number): readonly number[] {
		const { voters } = readVotingRules(this.#run.plan, server);
		return this.#votes.voters ?? (voters === null || this.#mayHaveNewVoters ? this.#servers : voters);
	}

	#reachText(reachable: number, quorum: number): string {
		const votes = `${this.#mayHaveNewVoters ? "at most " : ""}${pluralise(reachable, "vote was", "votes were")}`;
		return `${votes} in reach, and ${pluralise(quorum, "is", "are")} needed`;
	}

	#absenceOf(node: number): string {
		if (this.#run.faults.on(node, "down") !== null) return "was down";
		return this.#run.faults.on(node, "paused") === null ? "was out of reach" : "was paused";
	}

	/** A leader that is busy with its disk publishes its votes late. Its voters have published theirs by then. */
	#votesText(node: number, term: number): string {
		const state = this.#states.get(node);
		const name = this.#run.nameOf(node);
		const voters = this.#servers.filter((server) => {
			const voter = this.#states.get(server);
			return server === node || (voter?.term === term && voter.vote === name);
		});
		const votes = state?.role === "leader" && state.term === term ? state.votes : voters.map(this.#run.nameOf);
		if (state === undefined || votes.length < state.quorum) return "";
		return ` with ${pluralise(votes.length, "vote")} (${listText(votes, "servers")})`;
	}
}

function narrateTotalLoss(run: Narration): void {
	/** The servers that have known a leader, and so may have data. */
	const holders = new Set<number>();
	run.onFact(serverState, ({ role, leader }, { node }) => {
		if (role === "leader" || leader !== null) holders.add(node);
	});
	run.onEvent("diskWiped", ({ node }) => {
		// A running server still has the data in memory.
		if (run.faults.on(node, "down") === null || !holders.delete(node) || holders.size > 0) return;
		const text = "all data of the store was lost: no server had a replica left";
		run.tell({ topic: "losses of the store", tone: "problem", importance: "major", text, label: "all data lost" });
	});
}

export const raftNarrator: Narrator = {
	start(run) {
		narrateTotalLoss(run);
		const narration = new RaftNarration(run);
		run.onFact(leaderElected, ({ term }, source) => narration.onElected(term, source));
		run.onFact(serverState, (state, source) => narration.onState(state, source));
		run.onEvent("asked", ({ body }, source) => narration.onAsked(String(decodeOrNull(body)), source));
		run.onEvent("nodeCrashed", (_event, source) => narration.onCrash(source));
		run.onEvent("networkPartitioned", () => narration.onPartition());
	},
};
