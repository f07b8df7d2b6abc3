import { expect, test } from "vitest";
import { factTableBuilder } from "../../../../test/support/fact-table.ts";
import { membershipCaptions } from "./captions.ts";

const names = ["node-1", "node-2", "node-3"] as const;

test("a caption counts the live nodes that consider the node crashed", () => {
	const propsFor = factTableBuilder(Object.fromEntries(names.map((name) => [name, ["membership"]])));
	const dead = (key: string) => ({ key, state: "dead", life: 1, incarnation: 0 });
	const facts = [
		["node-1", "membership.state", dead("node-3")],
		["node-2", "membership.state", dead("node-3")],
	] as const;
	expect([...membershipCaptions.read(propsFor(facts)).byNode]).toEqual([
		[2, { text: "“crashed”, say 2 nodes", tone: "bad" }],
	]);
	expect([...membershipCaptions.read(propsFor(facts, { down: ["node-2"] })).byNode]).toEqual([
		[2, { text: "“crashed”, says 1 node", tone: "bad" }],
	]);
});
