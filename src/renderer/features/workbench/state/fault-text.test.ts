import { expect, test } from "vitest";
import { tinyPlan } from "../../../../../test/support/kernel/tiny-plan.ts";
import { asSentence, faultText, isRestart } from "./fault-text.ts";

const idle = { services: [] };
const plan = tinyPlan(
	{
		nodes: { a: idle, b: idle, c: idle },
		links: [
			{ a: "a", b: "b" },
			{ a: "a", b: "c" },
		],
	},
	new Map(),
);

test.each([
	["1200ms partition {a} {b c} for 2s", "At 1.2 s, a partition separates a from b and c for 2 s."],
	["250ms crash a b for 1s", "At 250 ms, a and b crash, and begin to restart 1 s later."],
	["250ms crash a", "At 250 ms, a crashes and stays down."],
	["1s cut a -> b", "At 1 s, the link from a to b is cut."],
	["1s cut a * for 1s", "At 1 s, each link between a and another node is cut for 1 s."],
	["1s cut a role:node", "At 1 s, each link between a and a node with the role node is cut."],
	["1s set link a b lossRatio 0.3 for 1s", "At 1 s, the link between a and b loses 30% of its messages for 1 s."],
	["1s set link a -> b floorUs 800ms", "At 1 s, the link from a to b gets a latency of 800 ms."],
	["1s clock a -2s", "At 1 s, the clock of a jumps 2 s back."],
	["1s delay a#4 300ms", "At 1 s, message #4 from a is delayed by 300 ms."],
	["1s heal all", "At 1 s, the network is healed."],
	["1s ask a status", "1s ask a status"],
	["1s crash gone", "1s crash gone"],
])("%s", (line, text) => expect(faultText(line, plan)).toBe(text));

test("only a restart counts as one", () => {
	const lines = ["3.8s restart a b", "1s crash a for 1s", "1s cut restart a", "1s every 1s 2 times restart a"];
	expect(lines.map((line) => isRestart({ line }, plan))).toEqual([true, false, false, true]);
});

test("an explanation begins with a capital, unless it begins with a name", () => {
	const texts = ["the bank charged twice.", "b never got 0.", "main.js:3: wrong"];
	expect(texts.map((text) => asSentence(text, plan))).toEqual([
		"The bank charged twice.",
		"b never got 0.",
		"main.js:3: wrong",
	]);
});
