/** What the clients of the load publish, in a run with real servers. */
import { describe, expect, test } from "vitest";
import { EventList } from "../../../test/support/kernel/event-list.ts";
import { runStore, type StoreLab, storePlan } from "../../../test/support/services/store-run.ts";
import { answerReceived, requestSent } from "../store/fact-names.ts";

const lab: StoreLab = { loads: 2, load: { clients: 2, keys: 3, lasts: "2s" } };

function accountOf(seed: number) {
	const list = new EventList(storePlan(lab));
	const run = runStore(lab, seed, list);
	const answers = new Map(list.facts(answerReceived).map(({ node, body }) => [`${node} ${body.id}`, body]));
	const calls = list.facts(requestSent).map(({ node, body }) => ({ ...body, node }));
	return { run, calls: calls.map((call) => ({ ...call, answer: answers.get(`${call.node} ${call.id}`) })) };
}

describe("the clients of the load", () => {
	const { run, calls } = accountOf(1);

	test("read everything that they wrote, so that the store's guarantee is decided", () => {
		expect(calls.length).toBeGreaterThan(100);
		expect(run.verdicts.find(({ name }) => name === "store.linearizable")).toMatchObject({
			violation: null,
			undecided: "",
		});
		for (const key of ["key-0", "key-1", "key-2"])
			expect(calls.findLast((call) => call.key === key)?.operation.kind).toBe("read");
	});

	test("swap the last value that they saw of a key, so that many swaps succeed", () => {
		const swaps = calls.filter(({ operation }) => operation.kind === "swap");
		const keyOf = new Map(
			calls.flatMap(({ key, operation }) => (operation.kind === "read" ? [] : [[operation.value, key] as const])),
		);
		for (const { key, operation } of swaps)
			expect(operation.kind === "swap" && keyOf.get(operation.expected)).toBe(key);
		expect(swaps.filter(({ answer }) => answer?.succeeded).length).toBeGreaterThan(swaps.length / 5);
	});

	test("publish what every change replaced", () => {
		for (const { operation, answer } of calls) if (operation.kind !== "read") expect(answer).toHaveProperty("found");
	});
});
