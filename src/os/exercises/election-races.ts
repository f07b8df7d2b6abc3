/**
 * Sequences in which the election's judge aims at races: a message during an `await`, or a restart just after a vote.
 * Random faults hit these windows too rarely, so slow links and disks widen them. They test only safety.
 */
import type { NodeContext, Task } from "../../core/node-api.ts";
import { type DrawnFaults, longLagUs, triggerUs } from "./drawn-faults.ts";
import { judgeTimer, ms, racesPerRun, sleepBetween } from "./judging.ts";
import type { LeaderQuestions } from "./leader-questions.ts";
import { electionUs } from "./leadership-invariants.ts";

interface Roles {
	readonly leader: string;
	readonly rival: string;
	readonly voter: string;
}

const questionGap = { minUs: 20 * ms, maxUs: 50 * ms };
/** Most programs begin an election in this time without a heartbeat. */
const silence = { minUs: 500 * ms, maxUs: 1_100 * ms };
/** In this time, a node with a long timeout also begins more than one election. */
const absence = { minUs: silence.minUs, maxUs: 2 * silence.maxUs };
/** Few programs begin an election sooner. */
const timeoutUsMin = 250 * ms;
const lagUs = 800 * ms;
/** A lag that grows by this much at a time leaves no gap that a timeout would notice. */
const lagStepUs = 100 * ms;
/** In the lab, a disk stalls for this long. */
const stallUs = 3_000 * ms;
/** A program may write something else first. A number that is listed more often is drawn more often. */
const stalledWrites = [1, 1, 1, 2];
const repeatedRestarts = 3;
/** In the lab, long enough for a boot and a sync. */
const restartGap = { minUs: 25 * ms, maxUs: 50 * ms };
/** Long enough for a second winner of the same election to answer. */
const aftermathUs = 150 * ms;

export class ElectionRaces {
	readonly #ctx: NodeContext;
	readonly #nodes: readonly string[];
	readonly #questions: LeaderQuestions;
	readonly #faults: DrawnFaults;

	constructor(ctx: NodeContext, nodes: readonly string[], questions: LeaderQuestions, faults: DrawnFaults) {
		this.#ctx = ctx;
		this.#nodes = nodes;
		this.#questions = questions;
		this.#faults = faults;
	}

	/** Draws one sequence and repeats it. */
	*run(): Task {
		const { random } = this.#ctx;
		const sequence = random.pick([
			// It is listed twice, because it has the most variants and a run has time for only three.
			this.#electWithStalledDisk,
			this.#electWithStalledDisk,
			this.#electWithSlowSyncs,
			this.#electWithSlowLinks,
			this.#rejoinDuringQuestions,
			this.#restartVoter,
			this.#resumeFormerLeader,
			this.#hideNewTerm,
			this.#delayAcknowledgements,
			this.#delayBeyondDeadline,
		]);
		for (let count = 0; count < racesPerRun; count++) {
			yield* this.#ctx.sleep(aftermathUs, judgeTimer);
			const leader = yield* this.#findLeader(this.#nodes, electionUs);
			const [rival, voter] = random.shuffle(this.#nodes.filter((node) => node !== leader));
			if (leader === null || rival === undefined || voter === undefined) continue;
			yield* sequence.call(this, { leader, rival, voter });
			this.#faults.repair();
		}
	}

	/** Only one of the two disks saves a vote, so no node may win. If one does, the other disk forgets the term. */
	*#electWithStalledDisk({ leader, rival, voter }: Roles): Task {
		this.#faults.isolate(leader);
		if (this.#ctx.random.chance(0.5)) yield* this.#restartRepeatedly(rival);
		this.#faults.stallDiskAtWrite(voter, this.#ctx.random.pick(stalledWrites));
		if ((yield* this.#findLeader([rival, voter], electionUs)) === null) return;
		// A stall outlasts a restart. The former leader would use up terms while it waits for the voter.
		for (const node of [leader, voter]) this.#faults.crash(node);
		yield* this.#ctx.sleep(stallUs, judgeTimer);
		yield* this.#restartWithoutRival({ leader, rival, voter });
	}

	/** A second request for a vote arrives while the first vote is being saved. */
	*#electWithSlowSyncs(): Task {
		this.#faults.slowSyncs();
		this.#faults.restartAll();
		yield* this.#findLeader(this.#nodes, electionUs);
		yield* this.#keepAsking(this.#nodes, aftermathUs);
	}

	/**
	 * The rival returns with a higher term, which reaches another candidate while that waits for its votes. If the
	 * candidate then leads in that term, no majority has saved it.
	 */
	*#electWithSlowLinks({ leader, rival, voter }: Roles): Task {
		yield* this.#rejoinOverSlowLinks(rival);
		this.#faults.restartAll();
		const previous = this.#questions.latest;
		const endUs = this.#ctx.monoUs() + electionUs;
		while (this.#ctx.monoUs() < endUs) {
			yield* this.#findLeader([leader, voter], timeoutUsMin);
			if (this.#questions.latest !== previous) return yield* this.#restartWithoutRival({ leader, rival, voter });
			// Otherwise the rival would usually win an election of its own first.
			this.#faults.restart(rival);
		}
	}

	/** The rival's higher term reaches the leader while that waits for a confirmation of its own. */
	*#rejoinDuringQuestions({ leader, rival, voter }: Roles): Task {
		yield* this.#rejoinOverSlowLinks(rival);
		yield* this.#keepAsking([leader], silence.minUs);
		yield* this.#findLeader([rival, voter], aftermathUs);
	}

	/** A voter that has granted a lease must still respect it after a restart. */
	*#restartVoter({ leader, rival, voter }: Roles): Task {
		this.#faults.cut([leader, rival]);
		yield* sleepBetween(this.#ctx, silence);
		this.#faults.isolate(leader);
		this.#faults.restart(voter);
		if ((yield* this.#findLeader([rival, voter], electionUs)) === null) return;
		this.#faults.repair();
		yield* this.#ctx.sleep(triggerUs, judgeTimer);
		yield* this.#restartWithoutRival({ leader, rival, voter });
	}

	/** Its overdue heartbeat is lost, so only the replies that confirm its answer can tell it of the new term. */
	*#resumeFormerLeader({ leader, rival, voter }: Roles): Task {
		this.#faults.pause(leader);
		yield* this.#findLeader([rival, voter], electionUs);
		this.#faults.resume(leader);
		yield* this.#ctx.sleep(triggerUs, judgeTimer);
		this.#faults.repair();
		yield* this.#questions.ask(leader, false);
	}

	/** The former leader gets replies to its pings, but no message with the new term. */
	*#hideNewTerm({ leader, rival, voter }: Roles): Task {
		this.#faults.pause(leader);
		yield* this.#findLeader([rival, voter], electionUs);
		const term = this.#questions.latest?.term;
		if (term === undefined || !Number.isSafeInteger(term) || term <= 0) return;
		this.#faults.repair();
		yield* this.#faults.filter(leader, term);
		yield* this.#keepAsking([leader], silence.minUs);
	}

	/** Old acknowledgements still reach the leader after its successor was elected. They must not extend a lease. */
	*#delayAcknowledgements({ leader, rival, voter }: Roles): Task {
		yield* this.#faults.lag(leader, lagUs);
		yield* sleepBetween(this.#ctx, { minUs: lagUs / 4, maxUs: lagUs });
		this.#faults.mute(leader);
		yield* this.#findLeader([rival, voter], electionUs);
		yield* this.#keepAsking([leader], aftermathUs);
	}

	/** Likewise for a program whose new leader waits for as long as the deadline allows, or that resigns after a gap. */
	*#delayBeyondDeadline({ leader, rival, voter }: Roles): Task {
		for (let latencyUs = lagStepUs; latencyUs <= longLagUs; latencyUs += lagStepUs) {
			yield* this.#faults.lag(leader, latencyUs);
			yield* this.#ctx.sleep(lagStepUs, judgeTimer);
		}
		this.#faults.mute(leader);
		yield* this.#findLeader([rival, voter], electionUs);
		yield* this.#keepAsking([leader], aftermathUs);
	}

	/** The voter's disk alone must keep the latest term from being used again. */
	*#restartWithoutRival({ leader, rival, voter }: Roles): Task {
		this.#faults.isolate(rival);
		this.#faults.restartAll();
		yield* this.#findLeader([leader, voter], electionUs);
	}

	/** If a program adds a margin at each boot, this node gets further ahead than one boot of the others makes up. */
	*#restartRepeatedly(node: string): Task {
		for (let count = 0; count < repeatedRestarts; count++) {
			this.#faults.restart(node);
			yield* sleepBetween(this.#ctx, restartGap);
		}
	}

	*#rejoinOverSlowLinks(node: string): Task {
		this.#faults.isolate(node);
		yield* sleepBetween(this.#ctx, absence);
		this.#faults.repair();
		yield* this.#ctx.sleep(triggerUs, judgeTimer);
		this.#faults.delay("all");
	}

	/** @returns the first of the nodes to answer as leader; null after the timeout */
	*#findLeader(nodes: readonly string[], timeoutUs: number): Task<string | null> {
		const ctx = this.#ctx;
		const questions = this.#questions;
		const endUs = ctx.monoUs() + timeoutUs;
		let leader: string | null = null;
		function* ask(node: string): Task {
			const { claim } = yield* questions.ask(node, true);
			if (claim !== null) leader ??= node;
		}
		while (leader === null && ctx.monoUs() < endUs) {
			for (const node of nodes) ctx.spawn(ask(node));
			yield* sleepBetween(ctx, questionGap);
		}
		return leader;
	}

	*#keepAsking(nodes: readonly string[], durationUs: number): Task {
		const ctx = this.#ctx;
		const endUs = ctx.monoUs() + durationUs;
		while (ctx.monoUs() < endUs) yield* this.#findLeader(nodes, endUs - ctx.monoUs());
	}
}
