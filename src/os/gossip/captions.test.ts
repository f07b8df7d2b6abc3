import { expect, test } from "vitest";
import { factTableBuilder } from "../../../test/support/drawing/fact-table.ts";
import { readForLesson } from "./captions.ts";
import { rumourLearned, spreadExpected } from "./fact-names.ts";

const names = ["node-1", "node-2", "node-3"] as const;

test("nodes that have received the rumour are filled", () => {
	const propsFor = factTableBuilder(Object.fromEntries(names.map((name) => [name, ["gossip"]])));
	const expected = { mode: "push", roundUs: 100_000, interest: 0, members: 3, knowing: [1, 2, 3], pushRounds: 3 };
	const { byNode, fill } = readForLesson(
		propsFor([
			["node-1", spreadExpected, expected],
			["node-1", rumourLearned, 0],
		]),
	);
	expect([...byNode.values()].map(({ text }) => text)).toEqual(["knew it first", "has not heard", "has not heard"]);
	expect(fill?.nodes).toEqual([0]);
	expect(readForLesson(propsFor([], { down: names })), "before the run").toEqual({ byNode, fill });
});
