/**
 * The exercise on leader election. The judge keeps asking the nodes whether they lead. After the faults it expects one
 * stable leader, has the lab's scenario cut that leader off, and expects another one. After that it only watches for a
 * split-brain.
 */
import type { NodeContext, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { excerpt, jsonText } from "../maelstrom/json.ts";
import { RpcClient, rpcNames } from "../maelstrom/rpc.ts";
import { isolationWanted, type LeaderClaim, leadershipClaimed, leadersPolled } from "./fact-names.ts";
import { judgeTimer, ms, nodesSetting, settledSetting, sleepUntil } from "./judging.ts";
import { leadershipInvariants, pollsPerPhase } from "./leadership-invariants.ts";

const answerTimeoutUs = 200 * ms;
const stablePollGapUs = 250 * ms;
const failoverUs = 2_000 * ms;

const settings = [nodesSetting, settledSetting] as const;

interface Answer {
	readonly claim: LeaderClaim | null;
	readonly problem: string;
}

class LeadershipJudge implements Service {
	readonly on: RpcClient["on"];
	readonly #ctx: NodeContext;
	readonly #config: ConfigOf<typeof settings>;
	readonly #rpc: RpcClient;
	#latest: LeaderClaim | null = null;

	constructor(ctx: NodeContext, config: ConfigOf<typeof settings>) {
		this.#ctx = ctx;
		this.#config = config;
		this.#rpc = new RpcClient(ctx);
		this.on = this.#rpc.on;
	}

	*boot(): Task {
		yield* this.#watchUntil(this.#config.settledUs);
		const leader = yield* this.#expectStableLeader(null);
		if (leader === undefined) return;
		this.#ctx.fact(isolationWanted, { node: leader });
		yield* this.#watchUntil(this.#ctx.monoUs() + failoverUs);
		yield* this.#expectStableLeader(leader);
		yield* this.#watchUntil(Number.POSITIVE_INFINITY);
	}

	*#watchUntil(endUs: number): Task {
		const ctx = this.#ctx;
		while (ctx.monoUs() < endUs) {
			for (const node of this.#config.nodes) ctx.spawn(this.#ask(node, true));
			yield* sleepUntil(ctx, Math.min(endUs, ctx.monoUs() + 100 * ms + ctx.random.below(300 * ms)));
		}
	}

	/** @returns a node that claimed to lead in the last poll */
	*#expectStableLeader(isolated: string | null): Task<string | undefined> {
		const ctx = this.#ctx;
		let leaders: readonly LeaderClaim[] = [];
		for (let poll = 0; poll < pollsPerPhase; poll++) {
			const askedUs = ctx.monoUs();
			const answers = yield* this.#askAll();
			leaders = answers.flatMap(({ claim }) => claim ?? []);
			ctx.fact(leadersPolled, {
				leaders,
				isolated,
				ageUs: ctx.monoUs() - askedUs,
				problem: answers.find(({ problem }) => problem !== "")?.problem ?? "",
			});
			yield* sleepUntil(ctx, askedUs + stablePollGapUs);
		}
		return leaders[0]?.node;
	}

	*#askAll(): Task<readonly Answer[]> {
		const ctx = this.#ctx;
		const signals = this.#config.nodes.map((node) => {
			const signal = ctx.signal<Answer>();
			const asking = this.#ask(node, false);
			ctx.spawn(
				(function* (): Task {
					signal.fire(yield* asking);
				})(),
			);
			return signal;
		});
		const answers: Answer[] = [];
		for (const signal of signals) answers.push(yield* signal.wait());
		return answers;
	}

	/**
	 * @param checksPredecessor a new leader makes the judge ask the previous one at once, when a split-brain is most
	 * likely
	 */
	*#ask(node: string, checksPredecessor: boolean): Task<Answer> {
		const ctx = this.#ctx;
		const askedUs = ctx.monoUs();
		const result = yield* this.#rpc.call(node, { type: "status" }, answerTimeoutUs);
		if (result.kind !== "ok") return { claim: null, problem: `the question to ${node} ${result.problem}` };
		const { leader, term } = result.body;
		if (leader === false) return { claim: null, problem: "" };
		if (leader !== true || typeof term !== "number" || !Number.isFinite(term))
			return {
				claim: null,
				problem: `${node} answered ${excerpt(jsonText({ leader, term }))}, but leader must be true or false, and a leader's term a number`,
			};
		const previous = this.#latest;
		const claim = { node, term };
		ctx.fact(leadershipClaimed, { ...claim, ageUs: ctx.monoUs() - askedUs });
		if (previous === null || term > previous.term) this.#latest = claim;
		if (checksPredecessor && previous !== null && term > previous.term && previous.node !== node)
			ctx.spawn(this.#ask(previous.node, false));
		return { claim, problem: "" };
	}
}

export const leadershipJudgeDefinition: ServiceDefinition = {
	name: "exercise-leader-judge",
	version: 1,
	summary: "Asks nodes that run a program whether they lead, and judges whether there is always at most one leader.",
	names: [
		...rpcNames,
		judgeTimer,
		leadershipClaimed,
		leadersPolled,
		isolationWanted,
		...leadershipInvariants.map(({ name }) => name),
	],
	invariants: leadershipInvariants,
	settings,
	configure: (config, lab?: LabContext) => readSettings("exercise-leader-judge", settings, config, lab).config,
	start: (ctx, config: ConfigOf<typeof settings>) => new LeadershipJudge(ctx, config),
};
