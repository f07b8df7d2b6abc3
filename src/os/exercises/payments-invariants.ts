/** Judges the exercise on at-most-once requests from the records of the customers and the bank. Pure. */
import type { ClusterView, Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { timeText } from "../common/time-text.ts";
import { jsonText } from "../maelstrom/json.ts";
import { type Payment, paymentAbandoned, paymentAnswered, paymentCharged, paymentOrdered } from "./fact-names.ts";

interface Order {
	readonly payment: Payment;
	readonly atUs: number;
	charge: { readonly receipt: string; readonly atUs: number } | null;
}

const keyOf = ({ customer, number, amount }: Payment): string => jsonText({ customer, number, amount });
const paymentText = ({ customer, number }: Payment): string => `payment ${number} of ${customer}`;

class AtMostOnce implements InvariantFold {
	readonly #orders = new Map<string, Order>();
	#hasCharge = false;

	onFact(fact: Fact): string | null {
		if (isFact(fact, paymentOrdered))
			this.#orders.set(keyOf(fact.value), { payment: fact.value, atUs: fact.atUs, charge: null });
		if (isFact(fact, paymentCharged))
			return this.#onCharge(fact.value.payment, { receipt: jsonText(fact.value.receipt), atUs: fact.atUs });
		if (!isFact(fact, paymentAnswered) || fact.value.receipt === "null") return null;
		const charge = this.#orders.get(keyOf(fact.value))?.charge ?? null;
		if (charge?.receipt === fact.value.receipt) return null;
		const owner = [...this.#orders.values()].find((order) => order.charge?.receipt === fact.value.receipt);
		const atBank =
			charge === null ? "the bank has not charged this payment" : `the bank gave it the receipt ${charge.receipt}`;
		const truth = owner === undefined ? atBank : `that is the receipt for ${paymentText(owner.payment)}`;
		return `at ${timeText(fact.atUs)}, ${fact.value.shop} answered ${paymentText(fact.value)} with the receipt ${fact.value.receipt}, but ${truth}`;
	}

	#onCharge(key: string, charge: NonNullable<Order["charge"]>): string | null {
		this.#hasCharge = true;
		const order = this.#orders.get(key);
		if (order === undefined)
			return `at ${timeText(charge.atUs)}, the bank was asked to charge ${key}, which no customer had ordered`;
		if (order.charge !== null)
			return `the bank charged ${paymentText(order.payment)} twice, at ${timeText(order.charge.atUs)} and at ${timeText(charge.atUs)}`;
		order.charge = charge;
		return null;
	}

	undecided(): string | null {
		return this.#hasCharge ? null : "the bank has not charged any payment";
	}
}

class Answered implements InvariantFold {
	readonly #cluster: ClusterView;
	readonly #orderedUs = new Map<string, number>();
	#hasSettledReceipt = false;

	constructor(cluster: ClusterView) {
		this.#cluster = cluster;
	}

	onFact(fact: Fact): string | null {
		if (isFact(fact, paymentOrdered)) this.#orderedUs.set(keyOf(fact.value), fact.atUs);
		if (isFact(fact, paymentAbandoned)) {
			const { ageUs, problem } = fact.value;
			return `${paymentText(fact.value)} was repeated from ${timeText(fact.atUs - ageUs)} to ${timeText(fact.atUs)}, and the last try still ${problem}`;
		}
		if (!isFact(fact, paymentAnswered)) return null;
		const { shop, receipt, isSettled, isRepeat } = fact.value;
		if (receipt !== "null") {
			this.#hasSettledReceipt ||= isSettled;
			return null;
		}
		const answer = `at ${timeText(fact.atUs)}, ${shop} answered ${paymentText(fact.value)} without a receipt`;
		const hasCrashed = (this.#cluster.bootOf(shop)?.atUs ?? fact.atUs) > (this.#orderedUs.get(keyOf(fact.value)) ?? 0);
		if (isRepeat && !hasCrashed) return `${answer}, although it had already sent one and has not crashed since`;
		return isSettled ? `${answer}, although no message was lost and no node crashed during this payment` : null;
	}

	/** Keeps the view of the cluster current. */
	onNodeEvent(): null {
		return null;
	}

	undecided(): string | null {
		return this.#hasSettledReceipt ? null : "no payment has been completed after the faults";
	}
}

export const paymentInvariants: readonly Invariant[] = [
	{
		name: "payments.atMostOnce",
		shows: "The bank charges each payment at most once, and customers get only their own receipts.",
		facts: [paymentOrdered, paymentCharged, paymentAnswered],
		start: () => new AtMostOnce(),
	},
	{
		name: "payments.answered",
		shows: "Every payment is answered. Without a fault, the answer is a receipt.",
		facts: [paymentOrdered, paymentAnswered, paymentAbandoned],
		start: (cluster) => new Answered(cluster),
	},
];
