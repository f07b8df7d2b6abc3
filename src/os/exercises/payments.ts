/**
 * The exercise on at-most-once requests. Customers repeat a payment until the shop, which is the student's program,
 * answers.
 */
import type { NodeContext, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { excerpt, jsonText } from "../maelstrom/json.ts";
import { RpcClient, type RpcResult, rpcNames } from "../maelstrom/rpc.ts";
import { type Payment, paymentAbandoned, paymentAnswered, paymentCharged, paymentOrdered } from "./fact-names.ts";
import { judgeTimer, ms, sleepBetween, sleepUntil } from "./judging.ts";
import { answerUsMax, customerService, paymentInvariants } from "./payments-invariants.ts";
import { ruleSettings } from "./strict-rules.ts";

const retryUs = 150 * ms;
/** Under the strict rules a customer keeps asking this long, so that most payments outlast the faults that hit them. */
const patienceUs = 4_000 * ms;
const gap = { minUs: 50 * ms, maxUs: 550 * ms };
/** Long enough for a restart between an answer and its repeat. */
const repeatGap = { minUs: 0, maxUs: 300 * ms };
const settledPayments = 2;
const numbersPerBoot = 1_000;
/** A rush costs ten times the events of another run. 100 seeds miss it 3 times in 100,000. */
const rushRatio = 0.1;
/** The share of runs that end with stalled payments, and the number of these. */
const stallRatio = 0.2;
const stalledPayments = 6;
/** A program may write something else first. A number that is listed twice is drawn twice as often. */
const stalledWrites = [1, 1, 2, 3];

const customerSettings = [
	{
		key: "shop",
		label: "Shop",
		help: "The node that runs the program.",
		type: { kind: "node" },
		isRequired: true,
		isBasic: true,
	},
	...ruleSettings,
	{
		key: "startsBy",
		label: "Starts by",
		help: "The longest random wait before the first payment, so that a payment's number does not reveal its time.",
		type: { kind: "duration", from: "1ms" },
		onlyWith: { key: "rules", choices: ["strict"] },
	},
	{
		key: "lastCopy",
		label: "Last copy at",
		help: "Soon after this time, all payments are repeated, which catches a program that forgets one.",
		type: { kind: "duration", from: "1s" },
		onlyWith: { key: "rules", choices: ["strict"] },
	},
	{
		key: "rushUntil",
		label: "Rush until",
		help: "Some runs have payments until this time, without pauses or with a stalling disk. They catch a program that remembers a fixed number of payments, or does not await its sync.",
		type: { kind: "duration", from: "1s" },
		onlyWith: { key: "rules", choices: ["strict"] },
	},
	{
		key: "copyTries",
		label: "Tries of a copy",
		help: "How often an unanswered copy of an old payment is sent. From 12 on, retries do not reveal which payments are new.",
		type: { kind: "integer", from: 1, to: 100 },
		default: 4,
		onlyWith: { key: "rules", choices: ["strict"] },
	},
] as const satisfies readonly Setting[];

interface PayOptions {
	readonly isSettled: boolean;
	readonly mayRepeat: boolean;
	readonly stalledWrite?: number;
}

interface Answer {
	/** JSON. */
	readonly receipt: string;
	readonly isSettled: boolean;
	readonly isRepeat: boolean;
	readonly askedUs: number;
}

/** @returns the receipt as JSON; null if the result is no answer */
const receiptOf = (result: RpcResult): string | null =>
	result.kind === "ok" && result.body.receipt !== undefined ? excerpt(jsonText(result.body.receipt)) : null;

type CustomerConfig = ConfigOf<typeof customerSettings>;

class Customer implements Service {
	readonly on: RpcClient["on"];
	readonly #ctx: NodeContext;
	readonly #config: CustomerConfig;
	readonly #isStrict: boolean;
	readonly #rpc: RpcClient;
	readonly #payments: Payment[] = [];
	readonly #receipted = new Set<Payment>();

	constructor(ctx: NodeContext, config: CustomerConfig) {
		this.#ctx = ctx;
		this.#config = config;
		this.#isStrict = config.rules === "strict";
		this.#rpc = new RpcClient(ctx);
		this.on = this.#rpc.on;
	}

	boot(): Task {
		return this.#isStrict ? this.#payStrictly() : this.#payUntilSettled();
	}

	*#payUntilSettled(): Task {
		for (let settledLeft = settledPayments; settledLeft > 0;) {
			yield* sleepBetween(this.#ctx, gap);
			const isSettled = this.#ctx.monoUs() >= this.#config.settledUs;
			if (isSettled) settledLeft--;
			if (!(yield* this.#pay({ isSettled, mayRepeat: true }))) return;
		}
	}

	*#payStrictly(): Task {
		const ctx = this.#ctx;
		const { startsByUs, rushUntilUs, lastCopyUs } = this.#config;
		// Drawn first, so that the program's answers cannot change it.
		const ending = rushUntilUs === undefined ? null : this.#drawEnding(rushUntilUs);
		if (startsByUs !== undefined) yield* sleepBetween(ctx, { minUs: 0, maxUs: startsByUs });
		for (;;) {
			yield* sleepBetween(ctx, gap);
			// Without a receipt, the checks would not be decided.
			if (ctx.monoUs() >= this.#config.untilUs && this.#receipted.size > 0) break;
			if (this.#payments.length > 0 && ctx.random.chance(1 / 3))
				ctx.spawn(this.#sendLateCopy(ctx.random.pick(this.#payments)));
			yield* this.#pay({ isSettled: false, mayRepeat: true });
		}
		if (ending !== null) yield* ending;
		if (lastCopyUs === undefined) return;
		yield* sleepUntil(ctx, lastCopyUs);
		for (const payment of this.#payments) {
			const needsAnswer = payment === this.#payments.at(-1) && this.#receipted.has(payment);
			ctx.spawn(needsAnswer ? this.#repeatLatest(payment) : this.#sendLateCopy(payment));
		}
	}

	#drawEnding(untilUs: number): Task | null {
		const draw = this.#ctx.random.ratio();
		if (draw < rushRatio) return this.#rush(untilUs);
		return draw < rushRatio + stallRatio ? this.#payWithStalls(untilUs) : null;
	}

	*#rush(untilUs: number): Task {
		while (this.#ctx.monoUs() < untilUs) yield* this.#pay({ isSettled: false, mayRepeat: false });
	}

	*#payWithStalls(untilUs: number): Task {
		const ctx = this.#ctx;
		for (let count = 0; count < stalledPayments && ctx.monoUs() < untilUs - patienceUs; count++) {
			yield* this.#pay({ isSettled: false, mayRepeat: false, stalledWrite: ctx.random.pick(stalledWrites) });
			yield* sleepBetween(ctx, gap);
		}
	}

	/** @returns whether the shop answered */
	*#pay({ isSettled, mayRepeat, stalledWrite }: PayOptions): Task<boolean> {
		const ctx = this.#ctx;
		const number = (ctx.incarnation - 1) * numbersPerBoot + this.#payments.length + 1;
		// Few amounts, so that different payments often look alike.
		const payment = { customer: ctx.self.name, number, amount: ctx.random.pick([5, 20]) };
		this.#payments.push(payment);
		ctx.fact(paymentOrdered, { ...payment, ...(stalledWrite !== undefined && { stalledWrite }) });
		for (const isRepeat of [false, true]) {
			if (isRepeat && this.#isStrict) yield* sleepBetween(ctx, repeatGap);
			const askedUs = ctx.monoUs();
			const endUs = this.#isStrict ? askedUs + patienceUs : Math.max(askedUs, this.#config.settledUs) + answerUsMax;
			const receipt = yield* this.#askUntilAnswered(payment, endUs);
			if (receipt === null) return false;
			this.#publishAnswer(payment, { receipt, isSettled, isRepeat, askedUs });
			// To the shop, a repeat looks as if its answer had been lost.
			if (receipt === "null" || !mayRepeat || !ctx.random.chance(1 / 3)) break;
		}
		return true;
	}

	/** @returns the receipt as JSON; null if the customer gave up */
	*#askUntilAnswered(payment: Payment, endUs: number): Task<string | null> {
		const ctx = this.#ctx;
		const { shop } = this.#config;
		const startUs = ctx.monoUs();
		for (;;) {
			const askedUs = ctx.monoUs();
			const result = yield* this.#rpc.call(shop, { type: "pay", ...payment }, retryUs);
			const receipt = receiptOf(result);
			if (receipt !== null) return receipt;
			yield* sleepUntil(ctx, askedUs + retryUs);
			if (ctx.monoUs() < endUs) continue;
			const problem = result.kind === "ok" ? "got a reply without the field receipt" : result.problem;
			ctx.fact(paymentAbandoned, { ...payment, ageUs: ctx.monoUs() - startUs, problem });
			return null;
		}
	}

	/**
	 * To the shop, this looks like a duplicate that the network has held for long. It may have forgotten the answer, but
	 * not the payment.
	 */
	*#sendLateCopy(payment: Payment): Task {
		const ctx = this.#ctx;
		yield* sleepBetween(ctx, gap);
		// The network may have held several tries in a row, so a retry is no proof that a payment is new.
		for (let tries = 0; tries < this.#config.copyTries; tries++) {
			const askedUs = ctx.monoUs();
			const receipt = receiptOf(yield* this.#rpc.call(this.#config.shop, { type: "pay", ...payment }, retryUs));
			if (receipt === "null") return;
			if (receipt !== null) return this.#publishAnswer(payment, { receipt, isSettled: false, isRepeat: true, askedUs });
			yield* sleepUntil(ctx, askedUs + retryUs);
		}
	}

	/** The shop must answer the latest payment however late it comes, and may forget its receipt only in a crash. */
	*#repeatLatest(payment: Payment): Task {
		yield* sleepBetween(this.#ctx, gap);
		const askedUs = this.#ctx.monoUs();
		const receipt = yield* this.#askUntilAnswered(payment, askedUs + answerUsMax + retryUs);
		if (receipt !== null) this.#publishAnswer(payment, { receipt, isSettled: false, isRepeat: true, askedUs });
	}

	#publishAnswer(payment: Payment, { askedUs, ...answer }: Answer): void {
		if (answer.receipt !== "null") this.#receipted.add(payment);
		this.#ctx.fact(paymentAnswered, {
			...payment,
			shop: this.#config.shop,
			...answer,
			...(this.#isStrict && { ageUs: this.#ctx.monoUs() - askedUs }),
		});
	}
}

export const payerDefinition: ServiceDefinition = {
	name: customerService,
	version: 1,
	names: [
		...rpcNames,
		judgeTimer,
		paymentOrdered,
		paymentAnswered,
		paymentAbandoned,
		paymentCharged,
		...paymentInvariants.map(({ name }) => name),
	],
	invariants: paymentInvariants,
	settings: customerSettings,
	configure: (config, lab?: LabContext) => readSettings(customerService, customerSettings, config, lab).config,
	start: (ctx, config: CustomerConfig) => new Customer(ctx, config),
};
