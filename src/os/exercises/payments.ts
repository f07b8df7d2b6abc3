/**
 * The exercise on at-most-once requests. Customers repeat a payment until the shop, which is the student's program,
 * answers. The bank charges every request that it gets, so its record shows how often the shop really executed a
 * payment.
 */
import type { Message, NodeContext, Service, ServiceDefinition, Task } from "../../core/node-api.ts";
import type { LabContext } from "../../shared/lab/lab-context.ts";
import type { Setting } from "../../shared/lab/settings.ts";
import { programMessageName, toProgramMessage } from "../../shared/program/message.ts";
import { type ConfigOf, readSettings } from "../common/config/read-settings.ts";
import { excerpt, isTooDeep, jsonText, parseBody } from "../maelstrom/json.ts";
import { errorCodes, RpcClient, rpcNames } from "../maelstrom/rpc.ts";
import { type Payment, paymentAbandoned, paymentAnswered, paymentCharged, paymentOrdered } from "./fact-names.ts";
import { drawToken, judgeTimer, ms, settledSetting, sleepUntil } from "./judging.ts";
import { paymentInvariants } from "./payments-invariants.ts";

const retryUs = 150 * ms;
/** How long a customer keeps asking once the faults are over. */
const patienceUs = 1_500 * ms;
const settledPayments = 2;
const numbersPerBoot = 1_000;
/** The slow answer takes longer than `retryUs`, so that a retry arrives while its payment is in progress. */
const bankDelaysUs = [10 * ms, 10 * ms, 250 * ms];

const customerSettings = [
	{
		key: "shop",
		label: "Shop",
		help: "The node that runs the program.",
		type: { kind: "node" },
		isRequired: true,
		isBasic: true,
	},
	settledSetting,
] as const satisfies readonly Setting[];

function startCustomer(ctx: NodeContext, { shop, settledUs }: ConfigOf<typeof customerSettings>): Service {
	const rpc = new RpcClient(ctx);

	/** @returns the receipt as JSON; null if the customer gave up */
	function* askUntilAnswered(payment: Payment): Task<string | null> {
		const startUs = ctx.monoUs();
		for (;;) {
			const askedUs = ctx.monoUs();
			const result = yield* rpc.call(shop, { type: "pay", ...payment }, retryUs);
			if (result.kind === "ok" && result.body.receipt !== undefined) return excerpt(jsonText(result.body.receipt));
			yield* sleepUntil(ctx, askedUs + retryUs);
			if (ctx.monoUs() < Math.max(startUs, settledUs) + patienceUs) continue;
			const problem = result.kind === "ok" ? "got a reply without the field receipt" : result.problem;
			ctx.fact(paymentAbandoned, { ...payment, ageUs: ctx.monoUs() - startUs, problem });
			return null;
		}
	}

	/** @returns whether the shop answered */
	function* pay(payment: Payment, isSettled: boolean): Task<boolean> {
		ctx.fact(paymentOrdered, payment);
		for (const isRepeat of [false, true]) {
			const receipt = yield* askUntilAnswered(payment);
			if (receipt === null) return false;
			ctx.fact(paymentAnswered, { ...payment, shop, receipt, isSettled, isRepeat });
			// To the shop, a repeat looks as if its answer had been lost.
			if (receipt === "null" || !ctx.random.chance(1 / 3)) break;
		}
		return true;
	}

	function* boot(): Task {
		let number = (ctx.incarnation - 1) * numbersPerBoot;
		for (let settledLeft = settledPayments; settledLeft > 0; ) {
			yield* ctx.sleep(50 * ms + ctx.random.below(500 * ms), judgeTimer);
			const isSettled = ctx.monoUs() >= settledUs;
			if (isSettled) settledLeft--;
			// Few amounts, so that different payments often look alike.
			if (!(yield* pay({ customer: ctx.self.name, number: ++number, amount: ctx.random.pick([5, 20]) }, isSettled)))
				return;
		}
	}

	return { boot, on: rpc.on };
}

function startBank(ctx: NodeContext): Service {
	/** The shop cannot prevent the network's duplicates of its own message, so the bank ignores them. */
	const seen = new Set<string>();

	function* receive({ from, sequence, body: message }: Message<unknown>): Task {
		const body = parseBody(message);
		if (body === null || isTooDeep(body) || seen.has(`${from}#${sequence}`)) return;
		seen.add(`${from}#${sequence}`);
		const { type, msg_id, customer, number, amount } = body;
		const reply = (type: string, fields: object): void => {
			if (typeof msg_id === "number")
				ctx.send(from, programMessageName, toProgramMessage({ type, ...fields, in_reply_to: msg_id }));
		};
		if (type !== "charge") return reply("error", { code: errorCodes.notSupported, text: "the bank knows only charge" });
		const receipt = `R${drawToken(ctx)}`;
		ctx.fact(paymentCharged, { payment: excerpt(jsonText({ customer, number, amount })), receipt });
		yield* ctx.sleep(ctx.random.pick(bankDelaysUs), judgeTimer);
		reply("charge_ok", { receipt });
	}

	return { on: { [programMessageName]: receive } };
}

export const payerDefinition: ServiceDefinition = {
	name: "exercise-customer",
	version: 1,
	summary: "Repeats each payment until a program answers, and judges whether it was charged at most once.",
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
	configure: (config, lab?: LabContext) => readSettings("exercise-customer", customerSettings, config, lab).config,
	start: startCustomer,
};

export const bankDefinition: ServiceDefinition = {
	name: "exercise-bank",
	version: 1,
	summary: "Charges every payment that a program sends, also one that it has charged before.",
	names: [programMessageName, judgeTimer, paymentCharged],
	settings: [],
	configure: (config) => readSettings("exercise-bank", [], config).config,
	start: startBank,
};
