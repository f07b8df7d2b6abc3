/** Judges the exercise on at-most-once requests from the records of the customers and the bank. Pure. */
import type { ClusterView, Fact, FaultState, Invariant, InvariantFold } from "../../core/node-api.ts";
import type { CitedRequest } from "../../shared/check/violation.ts";
import { isFact } from "../../shared/fact.ts";
import { isConfigMap } from "../../shared/lab/settings.ts";
import { formatNearestMs } from "../../shared/time-text.ts";
import { jsonText } from "../maelstrom/json.ts";
import { type Cite, citing } from "./citing.ts";
import { type Payment, paymentAbandoned, paymentAnswered, paymentCharged, paymentOrdered } from "./fact-names.ts";
import { ms } from "./judging.ts";
import { calmSinceUs, hasStrictRules } from "./strict-rules.ts";

export const customerService = "exercise-customer";
/** Without a fault, an answer may take this long. It allows for one call to the bank with the default timeout. */
export const answerUsMax = 1_500 * ms;

interface Order {
	readonly payment: Payment;
	readonly atUs: number;
	charge: { readonly receipt: string; readonly atUs: number } | null;
}

const keyOf = ({ customer, number, amount }: Payment): string => jsonText({ customer, number, amount });
const paymentText = ({ customer, number }: Payment): string => `payment ${number} of ${customer}`;

/** Its repeats are followed with it. */
const firstTry = ({ payment, atUs }: Pick<Order, "payment" | "atUs">): CitedRequest => ({
	client: payment.customer,
	calledUs: atUs,
});

class AtMostOnce implements InvariantFold {
	readonly #orders = new Map<string, Order>();
	readonly #cite: Cite;
	#hasCharge = false;

	constructor(cite: Cite) {
		this.#cite = cite;
	}

	onFact(fact: Fact): string | null {
		if (isFact(fact, paymentOrdered))
			this.#orders.set(keyOf(fact.value), { payment: fact.value, atUs: fact.atUs, charge: null });
		if (isFact(fact, paymentCharged))
			return this.#onCharge(fact.value.payment, { receipt: jsonText(fact.value.receipt), atUs: fact.atUs });
		if (!isFact(fact, paymentAnswered) || fact.value.receipt === "null") return null;
		const answered = this.#orders.get(keyOf(fact.value));
		const charge = answered?.charge ?? null;
		if (charge?.receipt === fact.value.receipt) return null;
		const owner = [...this.#orders.values()].find((order) => order.charge?.receipt === fact.value.receipt);
		this.#cite(...[answered ?? [], owner ?? []].flat().map(firstTry));
		const atBank =
			charge === null ? "the bank has not charged this payment" : `the bank gave it the receipt ${charge.receipt}`;
		const truth = owner === undefined ? atBank : `that is the receipt for ${paymentText(owner.payment)}`;
		return `at ${formatNearestMs(fact.atUs)}, ${fact.value.shop} answered ${paymentText(fact.value)} with the receipt ${fact.value.receipt}, but ${truth}`;
	}

	#onCharge(key: string, charge: NonNullable<Order["charge"]>): string | null {
		this.#hasCharge = true;
		const order = this.#orders.get(key);
		this.#cite(...(order === undefined ? [] : [firstTry(order)]));
		if (order === undefined)
			return `at ${formatNearestMs(charge.atUs)}, the bank was asked to charge ${key}, which no customer had ordered`;
		if (order.charge !== null)
			return `the bank charged ${paymentText(order.payment)} twice, at ${formatNearestMs(order.charge.atUs)} and at ${formatNearestMs(charge.atUs)}`;
		order.charge = charge;
		return null;
	}

	undecided(): string | null {
		return this.#hasCharge ? null : "the bank has not charged any payment";
	}
}

class Answered implements InvariantFold {
	readonly #cluster: ClusterView;
	readonly #isStrict: boolean;
	/** The customers, their shops and the banks. */
	readonly #nodes: readonly string[];
	readonly #orderedUs = new Map<string, number>();
	readonly #cite: Cite;
	#faults: FaultState | null = null;
	#isDecided = false;

	constructor(cluster: ClusterView, cite: Cite) {
		this.#cite = cite;
		this.#cluster = cluster;
		this.#isStrict = hasStrictRules(cluster, customerService);
		this.#nodes = [
			...cluster
				.nodesWith(customerService)
				.flatMap(({ name, config }) => [name, isConfigMap(config) ? String(config.shop) : name]),
			...cluster.nodesWith("exercise-bank").map(({ name }) => name),
		];
	}

	onFact(fact: Fact): string | null {
		const { atUs } = fact;
		if (isFact(fact, paymentOrdered)) this.#orderedUs.set(keyOf(fact.value), atUs);
		if (!isFact(fact, paymentAbandoned) && !isFact(fact, paymentAnswered)) return null;
		const orderedUs = this.#orderedUs.get(keyOf(fact.value)) ?? 0;
		this.#cite(firstTry({ payment: fact.value, atUs: orderedUs }));
		if (isFact(fact, paymentAbandoned)) {
			const { ageUs, problem } = fact.value;
			const repeats = `${paymentText(fact.value)} was repeated from ${formatNearestMs(atUs - ageUs)} to ${formatNearestMs(atUs)}, and the last try still ${problem}`;
			if (this.#isStrict) return this.#judgeWait(repeats, { atUs, ageUs });
			return this.#isExcused(atUs - answerUsMax) ? null : repeats;
		}
		const { shop, receipt, isSettled, isRepeat, ageUs = 0 } = fact.value;
		const wait = `${paymentText(fact.value)} had no answer from ${formatNearestMs(atUs - ageUs)} to ${formatNearestMs(atUs)}`;
		const lateness = this.#judgeWait(wait, { atUs, ageUs });
		if (lateness !== null) return lateness;
		if (receipt !== "null") {
			this.#isDecided ||= isSettled || this.#isStrict;
			return null;
		}
		const answer = `at ${formatNearestMs(atUs)}, ${shop} answered ${paymentText(fact.value)} without a receipt`;
		const hasCrashed = (this.#cluster.bootOf(shop)?.atUs ?? atUs) > orderedUs;
		if (isRepeat && !hasCrashed) return `${answer}, although it had already sent one and has not crashed since`;
		const needsReceipt = this.#isStrict
			? calmSinceUs(this.#faults, this.#nodes) <= orderedUs
			: isSettled && !this.#isExcused(orderedUs);
		return needsReceipt ? `${answer}, although no message was lost and no node crashed during this payment` : null;
	}

	/** For the basic rules: whether a fault has come or lasted after this time. */
	#isExcused(sinceUs: number): boolean {
		return calmSinceUs(this.#faults, this.#nodes) > sinceUs;
	}

	#judgeWait(wait: string, { atUs, ageUs }: { readonly atUs: number; readonly ageUs: number }): string | null {
		const calmUs = calmSinceUs(this.#faults, this.#nodes);
		if (Math.min(ageUs, atUs - calmUs) <= answerUsMax) return null;
		const calm =
			calmUs === 0 ? "The lab had caused no fault" : `The last fault had ended at ${formatNearestMs(calmUs)}`;
		return `${wait}. ${calm}, and without a fault the limit is ${formatNearestMs(answerUsMax)}`;
	}

	/** Keeps the view of the cluster current. */
	onNodeEvent(): null {
		return null;
	}

	onFaults(faults: FaultState): void {
		this.#faults = faults;
	}

	undecided(): string | null {
		if (this.#isDecided) return null;
		return this.#isStrict ? "no payment has got a receipt" : "no payment has been completed after the faults";
	}
}

export const paymentInvariants: readonly Invariant[] = [
	{
		name: "payments.atMostOnce",
		shows: "The bank charges each payment at most once, and customers get only their own receipts.",
		facts: [paymentOrdered, paymentCharged, paymentAnswered],
		start: citing((_, cite) => new AtMostOnce(cite)),
	},
	{
		name: "payments.answered",
		shows: "Every payment is answered. Without a fault, the answer is a receipt.",
		version: 2,
		facts: [paymentOrdered, paymentAnswered, paymentAbandoned],
		start: citing((cluster, cite) => new Answered(cluster, cite)),
	},
];
