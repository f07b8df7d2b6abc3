/**
 * Randomised testing of the Raft core: reordered, duplicated and lost messages, timeouts, crashes, snapshots,
 * membership changes, wipes and leadership transfers. The safety properties of thesis figure 3.2 are checked against the
 * servers' logs. Without a kernel, it runs thousands of steps per second.
 */
import { Philox, wordToIntBelow } from "../../../src/core/random.ts";
import type { RaftLog } from "../../../src/os/raft/log.ts";
import { diskOf } from "../../../src/os/raft/membership.ts";
import type { Entry, RaftOptions } from "../../../src/os/raft/types.ts";
import { RaftCluster, type RoutedMessage } from "./raft-cluster.ts";

/** Deliberate bugs that the property checks must detect. */
export interface Mutations {
	/** A restart loses the last written entry (thesis 3.8). */
	readonly forgetEntries?: boolean;
	/** A leader sometimes overwrites its last entry (thesis 3.5). */
	readonly leaderOverwrites?: boolean;
}

/**
 * `oneAtATime`: only while every server has a vote, and without other changes of members, so that the cluster must
 * recover. `any`: it may stop for good, but must stay safe.
 */
type Wipes = "oneAtATime" | "any";

interface WalkOptions extends Mutations {
	readonly wipes?: Wipes;
}

/** Philox purpose word for the walk's draws; distinct from the kernel's purposes. */
const walkPurpose = 98;
const inFlightMax = 120;

function entryKey({ term, body }: Entry): string {
	return `${term} ${JSON.stringify(body)}`;
}

class RaftWalk {
	readonly cluster: RaftCluster;
	readonly names: readonly string[];
	readonly #randomBelow: (count: number) => number;
	/** The leader of each term. */
	readonly #leaderByTerm = new Map<number, string>();
	/** Each leader's last log entry at the previous check. */
	readonly #leaderLogEnds = new Map<
		string,
		{ readonly leaderTerm: number; readonly index: number; readonly term: number }
	>();
	/** The first entry that any server applied at each index. */
	readonly #applied = new Map<number, string>();
	#proposalCount = 0;
	/** The first violated property. */
	violation: string | null = null;

	readonly #mutations: Mutations;
	readonly #wipes: Wipes | undefined;

	constructor(seed: number, serverCount: number, options: Partial<RaftOptions>, { wipes, ...mutations }: WalkOptions) {
		this.#mutations = mutations;
		this.#wipes = wipes;
		const philox = new Philox(seed);
		let draws = 0;
		this.#randomBelow = (count) => {
			philox.draw(walkPurpose, ++draws, 0, 0);
			return wordToIntBelow(philox.w0, count);
		};
		this.names = Array.from({ length: serverCount }, (_, i) => String.fromCharCode(97 + i));
		this.cluster = new RaftCluster(this.names, options, this.#randomBelow);
		this.cluster.onReady = (name, { committed }) => {
			for (const entry of committed) this.#checkStateMachineSafety(name, entry);
		};
	}

	step(): void {
		const { cluster } = this;
		const name = this.names[this.#randomBelow(this.names.length)] as string;
		const { raft, up } = cluster.server(name);
		const choice = this.#randomBelow(100);
		cluster.nowUs += this.#randomBelow(6);
		if (cluster.inFlight.length > inFlightMax) cluster.inFlight.splice(0, cluster.inFlight.length - inFlightMax);
		if (choice < 62) this.#deliverRandomMessage();
		else if (choice < 66) this.#pickMessage(true);
		else if (!up) {
			if (choice < 80) this.#restart(name);
		} else if (choice < 76) {
			raft.tick(cluster.nowUs);
			cluster.flush(name);
		} else if (choice < 80) cluster.timeOut(name);
		else if (choice < 92) cluster.propose(name, `p${++this.#proposalCount}`);
		else if (choice < 95) cluster.crash(name);
		else if (choice < 96) this.#compact(name);
		else if (choice < 97) this.#changeMembers(name);
		else if (choice < 98) {
			raft.transfer(this.names[this.#randomBelow(this.names.length)] as string);
			cluster.flush(name);
		} else if (choice < 99) this.#maybeWipe(name);
		if (this.#mutations.leaderOverwrites === true && raft.role === "leader") this.#maybeOverwriteLastEntry(name);
		this.#checkLeaders();
	}

	get #haveAllVotes(): boolean {
		return [...this.cluster.servers.values()].every(({ raft }) => !raft.hasLostDisk);
	}

	get #areAllKnownVoters(): boolean {
		const servers = [...this.cluster.servers];
		return servers.every(([, { raft }]) =>
			servers.every(([name, { stored }]) => diskOf(raft.members, name) === stored.hardState.disk),
		);
	}

	#maybeWipe(name: string): void {
		if (this.#wipes === undefined) return;
		// With an even number, a promotion raises the quorum. If a new leader undoes it, two losses overlap after all.
		const isSettled = this.names.length % 2 === 1 || this.#areAllKnownVoters;
		if ((this.#haveAllVotes && isSettled) || (this.#wipes === "any" && this.#randomBelow(8) === 0))
			this.cluster.wipe(name);
	}

	#maybeOverwriteLastEntry(name: string): void {
		const { raft } = this.cluster.server(name);
		const [last] = raft.log.slice(raft.log.lastIndex, raft.log.lastIndex);
		if (last !== undefined && last.index > raft.commit && this.#randomBelow(10) === 0)
			(raft.log as RaftLog).merge([{ ...last, term: last.term - 1 }]);
	}

	/** Stops all faults and lets the cluster converge. Returns why it did not, or null. */
	settle(rounds: number): string | null {
		const { cluster } = this;
		for (const name of this.names) if (!cluster.server(name).up) this.#restart(name);
		for (let round = 0; round < rounds; round++) {
			cluster.nowUs += 10;
			for (const name of this.names) {
				cluster.server(name).raft.tick(cluster.nowUs);
				cluster.flush(name);
			}
			cluster.deliverAll();
			this.#checkLeaders();
		}
		const leaders = this.names.filter((name) => cluster.server(name).raft.role === "leader");
		const { members } = cluster.server(leaders[0] ?? "a").raft;
		const finalStates = new Set(
			[...members.voters, ...members.learners].map(
				(name) => `${cluster.server(name).raft.commit} ${cluster.server(name).applied.join()}`,
			),
		);
		if (leaders.length !== 1) return `${leaders.length} leaders`;
		if (!this.#haveAllVotes) return "a wiped server has no vote";
		return finalStates.size === 1 ? null : "members differ in what they applied";
	}

	#pickMessage(shouldRemove: boolean): RoutedMessage | undefined {
		const { inFlight } = this.cluster;
		if (inFlight.length === 0) return undefined;
		// Mostly in order, so that there is progress.
		const index = this.#randomBelow(3) === 0 ? this.#randomBelow(inFlight.length) : 0;
		return shouldRemove ? inFlight.splice(index, 1)[0] : inFlight[index];
	}

	#deliverRandomMessage(): void {
		const envelope = this.#pickMessage(this.#randomBelow(20) > 0);
		if (envelope !== undefined) this.cluster.deliver(envelope);
	}

	#restart(name: string): void {
		const server = this.cluster.server(name);
		const { entries } = server.stored;
		if (this.#mutations.forgetEntries) server.stored = { ...server.stored, entries: entries.slice(0, -1) };
		this.cluster.restart(name);
	}

	#compact(name: string): void {
		const { raft, appliedIndex } = this.cluster.server(name);
		if (appliedIndex > raft.log.snapshotIndex) this.cluster.compact(name);
	}

	#changeMembers(name: string): void {
		if (this.#wipes === "oneAtATime") return;
		const node = this.names[this.#randomBelow(this.names.length)] as string;
		this.cluster.change(name, {
			kind: (["learner", "voter", "remove"] as const)[this.#randomBelow(3)] ?? "voter",
			node,
			disk: this.cluster.server(node).stored.hardState.disk,
		});
	}

	#fail(description: string): void {
		this.violation ??= description;
	}

	#checkStateMachineSafety(name: string, entry: Entry): void {
		const known = this.#applied.get(entry.index);
		if (known === undefined) this.#applied.set(entry.index, entryKey(entry));
		else if (known !== entryKey(entry))
			this.#fail(`state-machine safety: ${name} applies another entry ${entry.index}`);
	}

	#checkLeaders(): void {
		for (const name of this.names) {
			const { raft, up } = this.cluster.server(name);
			if (!up || raft.role !== "leader") continue;
			this.#checkLeaderAppendOnly(name);
			const other = this.#leaderByTerm.get(raft.term);
			if (other === name) continue;
			if (other !== undefined) this.#fail(`election safety: ${other} and ${name} lead term ${raft.term}`);
			this.#leaderByTerm.set(raft.term, name);
			this.#checkLeaderCompleteness(name);
			this.#checkLogMatching();
		}
	}

	#checkLeaderAppendOnly(leader: string): void {
		const { term: leaderTerm, log } = this.cluster.server(leader).raft;
		const end = this.#leaderLogEnds.get(leader);
		if (end?.leaderTerm === leaderTerm && end.index >= log.snapshotIndex && log.termAt(end.index) !== end.term)
			this.#fail(`leader append-only: ${leader} overwrites entry ${end.index} of its own log`);
		this.#leaderLogEnds.set(leader, { leaderTerm, index: log.lastIndex, term: log.lastTerm });
	}

	#checkLeaderCompleteness(leader: string): void {
		const { log } = this.cluster.server(leader).raft;
		for (const [index, text] of this.#applied) {
			if (index <= log.snapshotIndex) continue;
			const [entry] = log.slice(index, index);
			if (entry === undefined || entryKey(entry) !== text)
				this.#fail(`leader completeness: ${leader} leads without entry ${index}`);
		}
	}

	#checkLogMatching(): void {
		const seen = new Map<string, string>();
		for (const name of this.names) {
			const { log } = this.cluster.server(name).raft;
			let previous = "";
			for (const entry of log.slice(log.snapshotIndex + 1, log.lastIndex)) {
				const position = `${entry.index} ${entry.term}`;
				const text = entryKey(entry);
				const known = seen.get(position);
				if (known !== undefined && known !== text) this.#fail(`log matching: ${name} has another entry ${position}`);
				const before = seen.get(`before ${position}`);
				if (previous !== "" && before !== undefined && before !== previous)
					this.#fail(`log matching: ${name} has another entry before ${position}`);
				seen.set(position, text);
				if (previous !== "") seen.set(`before ${position}`, previous);
				previous = `${entry.index} ${text}`;
			}
		}
	}
}

/** Takes `steps` random steps, then checks convergence. Returns the first violation, or null. */
export function walk(
	seed: number,
	options: Partial<RaftOptions> = {},
	{ steps = 400, ...walkOptions }: WalkOptions & { readonly steps?: number } = {},
): string | null {
	const serverCount = 3 + (seed % 3);
	const randomWalk = new RaftWalk(
		seed,
		serverCount,
		{ batchEntries: 1 + (seed % 4), preVote: seed % 2 === 0, ...options },
		walkOptions,
	);
	for (let i = 0; i < steps && randomWalk.violation === null; i++) randomWalk.step();
	const mustRecover = options.unsafe !== true && walkOptions.wipes !== "any";
	const mustSettle = randomWalk.violation === null && mustRecover;
	// Elections end only by chance. A server with an outdated list of voters can raise its term unheard by the one that
	// could win, which must then time out twice in a row. Ten timeouts are not always enough for that.
	const livenessFailure = mustSettle && randomWalk.settle(150) !== null ? randomWalk.settle(1_500) : null;
	return randomWalk.violation ?? (livenessFailure === null ? null : `liveness: ${livenessFailure}`);
}
