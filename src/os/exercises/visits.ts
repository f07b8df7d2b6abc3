/** Sends requests to a student's load balancer, and publishes how each one ended. */
import type { NodeContext, Task } from "../../core/node-api.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { excerpt, jsonText } from "../maelstrom/json.ts";
import { RpcClient } from "../maelstrom/rpc.ts";
import { answerUsMax } from "./balancing-invariants.ts";
import { burstSizes } from "./balancing-shares.ts";
import { type Burst, visitEnded } from "./fact-names.ts";
import { judgeTimer, ms, sleepBetween, sleepUntil } from "./judging.ts";
import { drawUnusedToken } from "./strict-rules.ts";

/** Leaves time for a first round of health checks. */
export const firstRequestUs = 500 * ms;
export const gapUsMax = 250 * ms;
/** Without requests, only health checks can notice a crash. */
const silenceUsMax = 1_000 * ms;
const burstGapUsMin = 1 * ms;
const idsPerBoot = 1_000_000;

export const balancerSetting = {
	key: "balancer",
	label: "Balancer",
	help: "The node that runs the program.",
	type: { kind: "node" },
	isRequired: true,
	isBasic: true,
} as const satisfies Setting;

export const burstGapSetting = {
	key: "burstGap",
	label: "Gap in a burst",
	help: "The longest gap within a burst. Shorter bursts more often show that a restart is noticed late.",
	type: { kind: "duration", from: "2ms" },
	default: "12ms",
} as const satisfies Setting;

interface VisitOptions {
	readonly balancer: string;
	readonly burstGapUs: number;
	/** A balancer that can predict an id can have the work done before a crash. */
	readonly hasRandomIds: boolean;
}

interface Phase {
	readonly isSettled: boolean;
	readonly burst?: Burst;
}

export class Visits {
	readonly on: RpcClient["on"];
	readonly #ctx: NodeContext;
	readonly #options: VisitOptions;
	readonly #rpc: RpcClient;
	readonly #usedIds = new Set<number>();
	#lastId: number;

	constructor(ctx: NodeContext, options: VisitOptions) {
		this.#ctx = ctx;
		this.#options = options;
		this.#rpc = new RpcClient(ctx);
		this.#lastId = (ctx.incarnation - 1) * idsPerBoot;
		this.on = this.#rpc.on;
	}

	/** Sends one request, without waiting for its answer. */
	send(phase: Phase = { isSettled: false }): void {
		this.#ctx.spawn(this.#visit(phase));
	}

	*sendBurst(): Task {
		const ctx = this.#ctx;
		const burst = {
			startUs: ctx.monoUs(),
			size: burstSizes.min + ctx.random.below(burstSizes.max - burstSizes.min + 1),
		};
		for (let count = 0; count < burst.size; count++) {
			this.send({ isSettled: false, burst });
			yield* sleepBetween(ctx, { minUs: burstGapUsMin, maxUs: this.#options.burstGapUs });
		}
	}

	/** Sends single requests and at least one burst, at times drawn from the seed. */
	*sendUntil(untilUs: number): Task {
		const ctx = this.#ctx;
		yield* ctx.sleep(firstRequestUs, judgeTimer);
		do {
			yield* this.sendNowAndThen(ctx.monoUs() + ctx.random.below(Math.max(1, untilUs - ctx.monoUs())));
			yield* this.sendBurst();
		} while (ctx.monoUs() < untilUs && ctx.random.chance(1 / 6));
		yield* this.sendNowAndThen(untilUs);
	}

	/** Sends single requests, with random pauses. */
	*sendNowAndThen(endUs: number): Task {
		const ctx = this.#ctx;
		while (ctx.monoUs() < endUs) {
			const gapUs = 1 + ctx.random.below(ctx.random.chance(1 / 8) ? silenceUsMax : gapUsMax);
			yield* sleepUntil(ctx, Math.min(endUs, ctx.monoUs() + gapUs));
			this.send();
		}
	}

	*#visit(phase: Phase): Task {
		const ctx = this.#ctx;
		const id = this.#options.hasRandomIds ? drawUnusedToken(ctx, this.#usedIds) : ++this.#lastId;
		const askedUs = ctx.monoUs();
		const reply = yield* this.#rpc.call(this.#options.balancer, { type: "request", id }, answerUsMax);
		const result = reply.kind === "ok" ? excerpt(jsonText(reply.body.result)) : null;
		ctx.fact(visitEnded, {
			id: String(id),
			ageUs: ctx.monoUs() - askedUs,
			result,
			problem: reply.kind === "ok" ? "" : reply.problem,
			...phase,
		});
	}
}
