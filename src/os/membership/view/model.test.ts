/** Tests the membership view model. */
import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/drawing/fact-table.ts";
import { readMembers, summariseMembership } from "./model.ts";

const propsFor = factTableBuilder({ a: ["membership"], b: ["membership"], c: ["membership"] });
const stateFact = (node: string, key: string, state: string) =>
	[node, "membership.state", { key, state, life: 1, incarnation: 0 }] as const;
const facts = [
	stateFact("a", "b", "suspected"),
	stateFact("a", "c", "dead"),
	stateFact("b", "c", "alive"),
	stateFact("c", "a", "dead"),
];

test("member states are indexed by observer and subject", () => {
	const [a, b] = readMembers(propsFor(facts));
	expect([
		a?.peerStates.get(1)?.state,
		a?.peerStates.get(2)?.state,
		b?.peerStates.get(2)?.state,
		b?.peerStates.get(0),
	]).toEqual(["suspected", "dead", "alive", undefined]);
});

test("ignores crashed observers and reports undetected crashes and false positives", () => {
	expect(summariseMembership(readMembers(propsFor(facts, { down: ["c"] })))).toEqual({
		suspicions: 1,
		falselyDead: [],
		undetected: [{ name: "c", observerCount: 1 }],
	});
	expect(summariseMembership(readMembers(propsFor(facts))).falselyDead).toEqual(["a", "c"]);
});
