import { expect, test } from "vitest";
import { factTableBuilder } from "../../../test/support/drawing/fact-table.ts";
import { readForLesson } from "./captions.ts";

const names = ["node-1", "node-2", "node-3"] as const;

test("a caption gives the opinion of a running node, and a dead node outranks a suspected one", () => {
	const propsFor = factTableBuilder(Object.fromEntries(names.map((name) => [name, ["membership"]])));
	const opinion = (observer: string, key: string, state: string) =>
		[observer, "membership.state", { key, state, life: 1, incarnation: 0 }] as const;
	const facts = [
		opinion("node-1", "node-2", "suspected"),
		opinion("node-1", "node-3", "dead"),
		opinion("node-2", "node-3", "suspected"),
		opinion("node-3", "node-1", "alive"),
	];
	const textsWith = (down: readonly string[]): readonly string[] =>
		[...readForLesson(propsFor(facts, { down })).byNode.values()].map(({ text }) => text);
	expect(textsWith([])).toEqual(["“node-3 is dead”", "suspects node-3", "“all are alive”"]);
	expect(textsWith(["node-1"])).toEqual(["suspects node-3", "“all are alive”"]);
});
