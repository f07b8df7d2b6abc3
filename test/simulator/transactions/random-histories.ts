/** Small random histories. Most are nearly right, so that every model accepts some and rejects some. */
import { Choices } from "../../../src/engine/faults/choices.ts";
import type { Element, MicroOperation } from "../../../src/os/maelstrom/fact-names.ts";
import type { Transaction } from "../../../src/os/maelstrom/transactions/key-history.ts";
import type { SmallHistory } from "./executions.ts";

type Draft = Omit<Transaction, "steps"> & { readonly steps: MicroOperation[] };

function shuffled<T>(items: readonly T[], choices: Choices): T[] {
	const rest = [...items];
	return items.flatMap(() => rest.splice(choices.below(rest.length), 1));
}

/** Either random steps, or a ring in which only neighbours share a key, which gives long cycles. */
function randomRequests(choices: Choices, writeKind: "w" | "append"): MicroOperation[][] {
	const count = 2 + choices.below(5);
	let value = 0;
	const step = (key: number, isRead: boolean): MicroOperation =>
		isRead ? ["r", key, null] : [writeKind, key, ++value];
	if (choices.oneIn(3)) {
		const isAlternating = choices.oneIn(2);
		const sides = Array.from({ length: count }, (_, key) =>
			isAlternating ? (key % 2 === 0 ? "wr" : "rw") : choices.pick(["wr", "rw", "wr", "rw", "ww", "rr"]),
		);
		const ring = sides.map((side, key) => {
			const previous = (key + count - 1) % count;
			return [step(key, side[0] === "r"), step(previous, sides[previous]?.[1] === "r")];
		});
		return shuffled(ring, choices);
	}
	const keyCount = 1 + choices.below(4);
	return Array.from({ length: count }, () =>
		Array.from({ length: 1 + choices.below(4) }, () => step(choices.below(keyCount), choices.oneIn(2))),
	);
}

function randomCalls(choices: Choices, requests: readonly MicroOperation[][]): readonly Draft[] {
	const durationMax = choices.pick([2, 4, 12]);
	let calledUs = 0;
	return requests.map((steps) => {
		calledUs += 1 + choices.below(2);
		const outcome = choices.oneIn(8) ? choices.pick(["aborted", "unknown", "unknown"] as const) : "committed";
		const answeredUs = outcome === "unknown" && choices.oneIn(2) ? null : calledUs + 1 + choices.below(durationMax);
		const server = choices.oneIn(8) ? "n1" : "n0";
		return { client: `c${choices.below(3)}`, server, calledUs, answeredUs, outcome, steps };
	});
}

function corrupted(values: readonly Element[], choices: Choices): readonly Element[] {
	return choices.pick([
		values.slice(0, -1),
		values.slice(1),
		values.toReversed(),
		[...values, ...values.slice(-1)],
		[...values, 1 + choices.below(8)],
	]);
}

const writesIn = (steps: readonly MicroOperation[], key: number): readonly Element[] =>
	steps.flatMap((step) => (step[0] !== "r" && step[1] === key ? [step[2] as Element] : []));

export function randomHistory(seed: number, datatype: SmallHistory["datatype"]): SmallHistory {
	const choices = new Choices(seed);
	const transactions = randomCalls(choices, randomRequests(choices, datatype === "list" ? "append" : "w"));
	const applied = transactions.filter(({ outcome }) => outcome === "committed" || choices.oneIn(2));
	const commitOrder = choices.oneIn(2) ? applied : shuffled(applied, choices);
	const keyOrders = new Map<number, readonly Draft[]>();
	const disorder = choices.pick([1, 1, 3, 20]);
	for (const reader of transactions.filter(({ outcome }) => outcome === "committed")) {
		const snapshot = commitOrder.indexOf(reader) - (choices.oneIn(2) ? choices.below(3) : 0);
		for (const [position, [kind, key]] of reader.steps.entries()) {
			if (kind !== "r") continue;
			const order = keyOrders.get(key) ?? (choices.oneIn(4 * disorder) ? shuffled(applied, choices) : commitOrder);
			keyOrders.set(key, order);
			const anyCount = choices.pick([0, order.length, choices.below(order.length + 1)]);
			const visibleCount = choices.oneIn(disorder) ? anyCount : Math.max(0, snapshot);
			const others = order.slice(0, visibleCount).filter((writer) => writer !== reader);
			const seen = [...others.map(({ steps }) => steps), reader.steps.slice(0, position)];
			const correct = seen.flatMap((steps) => writesIn(steps, key));
			const values = choices.oneIn(20) ? corrupted(correct, choices) : correct;
			reader.steps[position] = ["r", key, datatype === "list" ? values : (values.at(-1) ?? null)];
		}
	}
	return { datatype, transactions };
}
