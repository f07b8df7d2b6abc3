/**
 * The judge of the exercise on leader election. It polls the nodes at random times, all through the run and always in
 * the same way, so a poll reveals nothing. Independently, it draws rounds of faults and aims most of them at the
 * leader. Some runs have the races of election-races.ts instead.
 */
import type { NodeContext, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { RpcClient, rpcNames } from "../maelstrom/rpc.ts";
import { DrawnFaults } from "./drawn-faults.ts";
import { ElectionRaces } from "./election-races.ts";
import { faultWanted, leadershipClaimed, pollAnswered } from "./fact-names.ts";
import {
	allOf,
	drawMessageId,
	judgeTimer,
	ms,
	nodesSetting,
	raceRunsSetting,
	sleepBetween,
	sleepUntil,
} from "./judging.ts";
import { LeaderQuestions } from "./leader-questions.ts";
import { electionUs, noSplitBrain, stableLeader } from "./leadership-invariants.ts";

const service = "exercise-election-judge";
const settings = [
	nodesSetting,
	// Labs that were handed out with assignments do not set it, so `regular` must never change an event.
	{
		key: "polls",
		label: "Polls",
		help: "After cutting a link of the leader, the judge can poll its other end more often, to catch a lease that others do not respect.",
		type: { kind: "choice", choices: ["regular", "also-after-cuts"] },
		default: "regular",
		isBasic: true,
	},
	raceRunsSetting,
] as const satisfies readonly Setting[];

const pollGapUsMin = 100 * ms;
const pollGapUsMax = 400 * ms;
const rivalGap = { minUs: 10 * ms, maxUs: 25 * ms };
/** Covers a boot, a poll that begins after the deadline, and the timeout of that poll. */
const patienceUs = electionUs + 750 * ms;
/** The share of rounds that outlast the deadline. Only these show that a leader stays. */
const longRoundRatio = 0.3;
/** After this share of rounds, nothing changes any more. A leader must then stay for longer than any round. */
const lastRoundRatio = 0.12;
/** The share of runs that have rounds, if the lab allows races. It includes seed 1, which students see first. */
const roundsRatio = 3 / 7;

/** A kind that is listed twice is drawn twice as often. */
const faultKinds = ["isolate", "isolate", "crash", "pause", "pause", "cut", "cut", "restartAll", "restartAll"] as const;

class ElectionJudge implements Service {
	readonly on: RpcClient["on"];
	readonly #ctx: NodeContext;
	readonly #nodes: readonly string[];
	readonly #watchesRival: boolean;
	readonly #allowsRaces: boolean;
	readonly #questions: LeaderQuestions;
	readonly #faults: DrawnFaults;
	/** The start of the latest poll in which a node led that the judge had not cut off. */
	#ledUs = -1;

	constructor(ctx: NodeContext, { nodes, polls, runs }: ConfigOf<typeof settings>) {
		const rpc = new RpcClient(ctx, undefined, () => drawMessageId(ctx));
		this.on = rpc.on;
		this.#ctx = ctx;
		this.#nodes = nodes;
		this.#watchesRival = polls === "also-after-cuts";
		this.#allowsRaces = runs === "also-races";
		this.#questions = new LeaderQuestions(ctx, rpc);
		this.#faults = new DrawnFaults(ctx);
	}

	boot(): Task {
		return !this.#allowsRaces || this.#ctx.random.chance(roundsRatio) ? this.#drawRounds() : this.#repeatRace();
	}

	*#repeatRace(): Task {
		// Only polls judge progress, so a program that elects no leader fails here.
		while (this.#ledUs < 0) {
			yield* this.#ctx.sleep(pollGapUsMin, judgeTimer);
			yield* this.#poll();
		}
		yield* new ElectionRaces(this.#ctx, this.#nodes, this.#questions, this.#faults).run();
		// Added faults excuse most of the early failovers. This one lasts until the run ends.
		yield* this.#ctx.sleep(pollGapUsMin, judgeTimer);
		this.#faults.isolate(this.#leader());
		yield* this.#ctx.sleep(electionUs, judgeTimer);
		yield* this.#keepPolling();
	}

	*#drawRounds(): Task {
		const ctx = this.#ctx;
		ctx.spawn(this.#keepPolling());
		yield* this.#watchRound();
		// Every run shows the failover that the exercise is about.
		this.#faults.isolate(this.#leader());
		for (;;) {
			yield* this.#watchRound();
			if (ctx.random.chance(lastRoundRatio)) return;
			const isRepairOnly = this.#faults.current !== null && ctx.random.chance(0.4);
			this.#faults.repair();
			if (isRepairOnly) continue;
			yield* sleepBetween(ctx, { minUs: 5 * ms, maxUs: 300 * ms });
			this.#beginFault();
		}
	}

	#leader(): string {
		return this.#questions.latest?.node ?? this.#ctx.random.pick(this.#nodes);
	}

	#beginFault(): void {
		const { random } = this.#ctx;
		const kind = random.pick(faultKinds);
		const node = random.chance(0.7) ? this.#leader() : random.pick(this.#nodes);
		if (kind === "restartAll") {
			// Otherwise the nodes could recover their terms from the one that has saved the highest.
			if (random.chance(0.5)) this.#faults.isolate(node);
			this.#faults.restartAll();
		} else if (kind === "cut") {
			const ends = [node, ...random.shuffle(this.#nodes.filter((other) => other !== node)).slice(0, 1)];
			this.#faults.cut(ends);
			if (this.#watchesRival) this.#ctx.spawn(this.#watchRival(ends));
		} else this.#faults[kind](node);
	}

	/**
	 * Across a cut link, a rival can win the third node's vote while the leader still has a fresh acknowledgement. This
	 * lasts only until the leader's next heartbeat. The leader is asked only when its rival leads, so it is not warned.
	 */
	*#watchRival(ends: readonly string[]): Task {
		const ctx = this.#ctx;
		const endUs = ctx.monoUs() + electionUs;
		while (ctx.monoUs() < endUs) {
			const leader = this.#leader();
			const rival = ends.find((node) => node !== leader);
			if (rival === undefined || !ends.includes(leader)) return;
			yield* this.#questions.ask(rival, true);
			yield* sleepBetween(ctx, rivalGap);
		}
	}

	/** A round ends only after a leader has answered or the deadline has passed, so waiting for its end never pays. */
	*#watchRound(): Task {
		const ctx = this.#ctx;
		const startUs = ctx.monoUs();
		// A cut link misleads a node only once its timeout has passed, and the timeout may be as long as the deadline.
		const isLong = this.#faults.current?.action === "cut" || ctx.random.chance(longRoundRatio);
		if (isLong) yield* sleepUntil(ctx, startUs + patienceUs);
		while (this.#ledUs <= startUs && ctx.monoUs() < startUs + patienceUs) yield* ctx.sleep(pollGapUsMin, judgeTimer);
		yield* sleepBetween(ctx, { minUs: 1 * ms, maxUs: 700 * ms });
	}

	*#keepPolling(): Task {
		for (;;) {
			this.#ctx.spawn(this.#poll());
			yield* sleepBetween(this.#ctx, { minUs: pollGapUsMin, maxUs: pollGapUsMax });
		}
	}

	*#poll(): Task {
		const ctx = this.#ctx;
		const askedUs = ctx.monoUs();
		const answers = yield* allOf(
			ctx,
			this.#nodes.map((node) => this.#questions.ask(node, true)),
		);
		ctx.fact(pollAnswered, {
			answers: answers.map(({ node, claim, problem }) => ({ node, term: claim?.term ?? null, problem })),
			ageUs: ctx.monoUs() - askedUs,
		});
		if (answers.some(({ node, claim }) => claim !== null && node !== this.#faults.current?.target))
			this.#ledUs = Math.max(this.#ledUs, askedUs);
	}
}

const invariants = [noSplitBrain, stableLeader];

export const electionJudgeDefinition: ServiceDefinition = {
	name: service,
	version: 1,
	names: [...rpcNames, judgeTimer, leadershipClaimed, pollAnswered, faultWanted, ...invariants.map(({ name }) => name)],
	invariants,
	settings,
	configure: (config, lab?: LabContext) => readSettings(service, settings, config, lab).config,
	start: (ctx, config: ConfigOf<typeof settings>) => new ElectionJudge(ctx, config),
};
